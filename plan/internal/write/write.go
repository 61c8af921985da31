// Package write turns the arbiter's decisions into API writes, and orders them so that open requests can finish. It
// decides when a Pod is deleted (see drain.go), but never whether it is deleted.
package write

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/avoidnodes"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// These are the values of action.Action.Reason for writes that do not take their reason from an arbiter.Proposal.
const (
	reasonCreate          = "Create"
	reasonDrift           = "Drift"
	reasonFinishRemoval   = "FinishRemoval"
	reasonRevision        = "Revision"
	reasonRevisionHistory = "RevisionHistory"
)

// Writes holds a plan's sequences of API writes, and the information that the status reports about them.
type Writes struct {
	Sequences []action.Sequence
	// Groups has one entry for each of the Outcome's groups, in the same order.
	Groups []Group
	// Creates is the sum of Group.Creates over all groups.
	Creates   int
	Selection Selection
	Route     route.Output
	// NameSplit is the new status.nameSplit. UnservedName is a message about a model name that the route matches but
	// the Pods do not serve, or "" if there is no such name.
	NameSplit    *workloadv1alpha1.NameSplitStatus
	UnservedName string
}

// Group describes the writes that a plan makes for one ServingGroup.
type Group struct {
	arbiter.Drain
	// Creates is the number of Pods that the plan creates in the group, plus the number of Services that it creates or
	// updates.
	Creates int
	// Rests is true if the group needs no writes for as long as its objects and the Selection stay the same.
	Rests bool
	// OpenRequests lists the Pods whose open requests the group is waiting for. Events report the drains that have just
	// timed out.
	OpenRequests []workloadv1alpha1.OpenRequestsStatus
	Events       []action.Event

	// canceled lists the group's entries in status.removals that are dropped without deleting anything.
	canceled []removalKey
}

// Sequences returns the writes for the ServingGroups, the weights download and the route. last is the Selection of the
// earlier plan that filled the Memo (the planner's cache of unchanged groups), or nil if there is no Memo.
func Sequences(o *arbiter.Outcome, last *Selection) Writes {
	earlier := indexRemovals(o.Status.Removals)
	all := Writes{Groups: make([]Group, len(o.Groups)), Selection: selectPods(o, earlier)}
	add := func(name string, stages [][]action.Action) {
		if len(stages) > 0 {
			all.Sequences = append(all.Sequences, action.Sequence{Name: name, Stages: stages})
		}
	}
	for i, g := range o.Groups {
		quiet := last != nil && isLeftAlone(o, g)
		all.Groups[i].Rests = quiet && g.Remembered && all.Selection.equalFor(g, last)
		if all.Groups[i].Rests {
			continue
		}
		w := writer{o: o, g: g, selection: &all.Selection, earlier: earlier, Group: &all.Groups[i]}
		stages := w.stages()
		add(g.Name, stages)
		w.Rests, all.Creates = quiet && len(stages) == 0, all.Creates+w.Creates
	}

	strays := writer{o: o}
	strays.deleteSinglePods(func(arbiter.Proposal) bool { return true })
	for _, pg := range o.View.UnexpectedGangs {
		strays.delete(pg, arbiter.ReasonUnwanted)
	}
	add("unexpected", action.Stages(strays.deletes))
	add("weights", action.Stages(o.Download.Actions))

	all.addRoute(o)
	add("route", all.Route.Stages)
	if all.Route.RequeueAfter > 0 {
		o.Clock.RequeueAt(o.Clock.Now.Add(all.Route.RequeueAfter))
	}
	return all
}

// isLeftAlone reports whether a group is healthy and on the update revision, and no planner stage has decided to change
// it.
func isLeftAlone(o *arbiter.Outcome, g *arbiter.Group) bool {
	for r := range g.WantedReplicas() {
		if !r.Available || r.Target() != o.Update || r.Surge {
			return false
		}
	}
	isUpdated := g.Target() == o.Update && !g.Outdated && !g.HasUnknownPods
	isComplete := g.Available && g.Record.MinRoleReplicas == nil
	losesObjects := g.LosesReplicas() || len(g.Surplus)+len(o.PodDeletions(g)) > 0
	hasStuckPods := o.Stuck.Units[facts.UnitName{Group: g.Name}] // The group's gangs count stuck Pods, and the Memo (the planner's cache of unchanged groups) would not notice when those Pods disappear.
	if losesObjects || hasStuckPods {
		return false
	}
	return isUpdated && isComplete && g.IsUntroubled()
}

// writer collects the writes for one ServingGroup, with a separate list for each stage of the group's sequence.
type writer struct {
	drainer
	*Group

	prefillLabels, labels, deletes, gang, services, last []action.Action
	// pods holds the Pod writes, indexed by priority.
	pods [target.Optional + 1][]action.Action
	// gangMembers holds copies of the Pods whose gang metadata has been corrected and must be written.
	gangMembers []*corev1.Pod
}

// stages returns the group's writes in order: label changes and deletions first, then the PodGroup, the headless
// Services, and the Pods by priority. If the group is being deleted, its PodGroup is deleted after its Pods.
func (w *writer) stages() [][]action.Action {
	w.deleteSinglePods(func(p arbiter.Proposal) bool { return p.Reason == arbiter.ReasonStuck })
	next := w.nextDeletions()
	w.deletes = append(w.deletes, next.due...)
	w.Deletions = next.awaited
	switch {
	case w.g.IsKept():
		w.completeGroup()
	case len(w.Deletions) == 0:
		w.deleteNonPodObjects()
	}
	w.labels, w.Images = w.nextImageUpdates()
	w.OpenRequests, w.Events = w.openRequests(len(w.Deletions)+len(w.Images) > 0)
	if onlyWaits := len(w.OpenRequests) > 0 && len(w.deletes) == 0; onlyWaits {
		w.canceled = w.cancelableRemovals()
	}
	w.updateLabels()
	w.updateGangMembers()
	return action.Stages(next.conditional, w.prefillLabels, w.labels, w.deletes, w.gang, w.services, w.pods[target.Required], w.pods[target.Needed], w.pods[target.Optional], w.last)
}

func (w *writer) delete(o action.Object, reason string) {
	if o.GetDeletionTimestamp() == nil {
		w.deletes = append(w.deletes, action.Action{Verb: action.Delete, Object: o, Reason: reason})
	}
}

// deleteSinglePods adds a deletion for each of the group's single-Pod proposals that the predicate accepts.
func (w *writer) deleteSinglePods(matches func(arbiter.Proposal) bool) {
	for _, p := range w.o.PodDeletions(w.g) {
		switch {
		case !matches(p):
		case p.Reason == arbiter.ReasonStuck:
			w.deletes = append(w.deletes, action.Action{Verb: action.ForceDelete, Object: p.Pod, Reason: p.Reason})
		case p.Hung != nil: // Shorten the grace period, because the hung Pod's open requests would otherwise keep it running for the whole period.
			w.deletes = append(w.deletes, action.Action{Verb: action.Delete, Object: p.Pod, Reason: p.Reason, GracePeriodSeconds: 1})
		default:
			w.delete(p.Pod, p.Reason)
		}
	}
}

func (w *writer) isDeleting(o action.Object) bool {
	return slices.ContainsFunc(w.deletes, func(a action.Action) bool { return a.Object == o })
}

// deleteNonPodObjects deletes the Services and gangs of a group that is being deleted. A group that will be recreated
// keeps its Services and its quota.
func (w *writer) deleteNonPodObjects() {
	g := w.g
	for _, r := range g.Replicas {
		if !g.Wanted {
			w.deleteServices(r, g.Reason(nil))
		}
	}
	for _, pg := range g.Gangs {
		if pg.GetDeletionTimestamp() == nil && (g.IsDeleted() || g.GangRemoving) {
			reason := cmp.Or(g.Reason(nil), w.earlier[removalKey{group: g.Name}].Reason, reasonFinishRemoval)
			w.last = append(w.last, action.Action{Verb: action.Delete, Object: pg, Reason: reason})
		}
	}
	if !g.Wanted {
		w.releaseQuota(cmp.Or(g.Reason(nil), reasonFinishRemoval))
	}
}

// releaseQuota adds the writes that release the group's quota. It does nothing while the group has Pods, because they
// still use their resources, and the scheduler would stop them without a drain.
func (w *writer) releaseQuota(reason string) {
	if len(w.g.QuotaGangs) > 0 && !w.g.HasPods() {
		w.applyLayout(w.o.Release(w.g.Group), reason)
	}
}

// completeGroup deletes a group's surplus objects and creates its missing objects.
func (w *writer) completeGroup() {
	for _, r := range w.g.Surplus {
		if !r.HasPods() || w.g.Gone(r.Replica) && len(w.Deletions) == 0 {
			w.deleteServices(r.Replica, arbiter.ReasonUnwanted)
		}
	}
	w.deleteSinglePods(func(p arbiter.Proposal) bool { return p.Reason == arbiter.ReasonReplacePod && !w.isDeleting(p.Pod) })
	if w.g.Target() == nil || w.g.WaitsForSwap() {
		w.releaseQuota(arbiter.ReasonWithheld)
		return
	}
	w.applyLayout(*w.o.Layout(w.g.Group), arbiter.ReasonUnwanted)
	for r := range w.g.WantedReplicas() {
		if r.Target() != nil {
			w.reconcileServices(r)
			w.deleteSinglePods(func(p arbiter.Proposal) bool { return p.Reason == arbiter.ReasonUnwanted && p.Replica == r })
			w.createPods(r)
		}
	}
	w.Creates += len(w.services)
	for _, pg := range w.o.Layout(w.g.Group).DeleteUnlessJoined {
		joins := func(a action.Action) bool { return schedulers.APIOf(pg).GangOf(a.Object.(*corev1.Pod)) == pg.GetName() }
		if !slices.ContainsFunc(slices.Concat(w.pods[:]...), joins) {
			w.delete(pg, arbiter.ReasonUnwanted)
		}
	}
}

// applyLayout adds the writes for a group's gangs. reason is recorded for each deletion.
func (w *writer) applyLayout(layout gang.Layout, reason string) {
	for _, pg := range layout.Delete {
		w.delete(pg, reason)
	}
	for _, pg := range layout.Create {
		w.gang = append(w.gang, action.Action{Verb: action.Create, Object: pg, Reason: reasonCreate})
	}
	for _, pg := range layout.Update {
		// If a gang holds quota, new Pods do not depend on its update. The update is then optional, so that its
		// rejection does not block a recovery.
		w.gang = append(w.gang, action.Action{Verb: action.Update, Object: pg, Reason: reasonDrift, Optional: schedulers.HoldsQuota(pg)})
	}
	w.gangMembers = layout.UpdatePods
}

// updateGangMembers adds the updates that correct the Pods' gang metadata. It skips Pods that this plan already
// changes, because a second write would conflict. The next plan updates those Pods.
func (w *writer) updateGangMembers() {
	if len(w.gangMembers) == 0 {
		return
	}
	written := map[types.UID]bool{}
	for _, a := range slices.Concat(w.prefillLabels, w.labels, w.pods[target.Required]) {
		written[a.Object.GetUID()] = true
	}
	for r, p := range w.g.AllPods() {
		written[p.UID] = written[p.UID] || !w.stays(r, p) || w.isDeleting(p.Pod)
	}
	for _, pod := range w.gangMembers {
		if !written[pod.UID] {
			w.gang = append(w.gang, action.Action{Verb: action.Update, Object: pod, Reason: reasonDrift})
		}
	}
}

func (w *writer) createPods(r *target.Replica) {
	if !w.o.GetsPods(w.g, r) {
		return
	}
	// A missing Pod's name is reserved while an admitted eviction could still delete a new Pod with that name. GetsPods
	// does not check for that, because Pods that are only waiting for their names must keep their quota.
	reserved, _ := w.o.ReservedNames(w.g.Ordinal, r.ID)
	if len(reserved) > 0 {
		return
	}
	for n := range r.MissingPods() {
		id := children.PodID{Group: w.g.Ordinal, Role: r.Role, Replica: r.Ordinal, Index: n}
		pod := children.Pod(w.o.ModelServing, r.Target().Template, r.Target().Hash, id)
		w.o.Join(w.g.Group, r, pod)
		w.o.PlaceNearWeights(pod, r.Target())
		w.o.Moves.AvoidNodes(pod, r)
		avoidnodes.Nodes(pod, w.o.NodesToAvoid(pod))
		avoidnodes.Exclude(pod, facts.SwapState(&w.o.View.Route).Excluded())
		setLabel(pod, names.LabelServing, w.servesAlone(r.Replica, r.Target()))
		w.pods[r.Priority] = append(w.pods[r.Priority], action.Action{Verb: action.Create, Object: pod, Reason: reasonCreate})
		w.Creates++
	}
}
