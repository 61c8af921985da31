// Package write turns the rulings of the arbiter into writes, and puts them in order. It decides when a Pod is deleted
// (drain.go), but never whether.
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

// Values of action.Action.Reason besides those of proposals.
const (
	reasonCreate          = "Create"
	reasonDrift           = "Drift"
	reasonFinishRemoval   = "FinishRemoval"
	reasonRevision        = "Revision"
	reasonRevisionHistory = "RevisionHistory"
)

// Writes are the sequences of a plan, and what the status reports about them.
type Writes struct {
	Sequences []action.Sequence
	// Groups correspond to those of the Outcome.
	Groups []Group
	// Creates is their sum.
	Creates   int
	Selection Selection
	Route     route.Output
	// NameSplit is that of the status. UnservedName says which name of the route no Pod knows, and is empty if there is none.
	NameSplit    *workloadv1alpha1.NameSplitStatus
	UnservedName string
}

// Group describes the writes for a ServingGroup.
type Group struct {
	arbiter.Drain
	// Creates is the number of Pods and Services that it gets.
	Creates int
	// Rests: it needs no write as long as its objects and the Selection stay the same.
	Rests bool
	// OpenRequests are those that it waits for. Events report the ones that it no longer does.
	OpenRequests []workloadv1alpha1.OpenRequestsStatus
	Events       []action.Event

	// canceled are its removals that end without a deletion.
	canceled []removalKey
}

// Sequences returns the writes for the groups, the download and the route. last is the Selection of the plan for which the
// Memo was filled; nil without a Memo.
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
		w := writer{drainer: drainer{o: o, g: g, selection: &all.Selection, earlier: earlier}, Group: &all.Groups[i]}
		stages := w.stages()
		add(g.Name, stages)
		w.Rests, all.Creates = quiet && len(stages) == 0, all.Creates+w.Creates
	}

	strays := writer{drainer: drainer{o: o}}
	strays.deleteSingly(func(arbiter.Proposal) bool { return true })
	for _, pg := range o.UnexpectedGangs() {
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

// isLeftAlone reports whether a group is healthy, has the update revision, and no stage has decided anything about it.
func isLeftAlone(o *arbiter.Outcome, g *arbiter.Group) bool {
	for r := range g.WantedReplicas() {
		if !r.Available || r.Target() != o.Update || r.Surge {
			return false
		}
	}
	isUpdated := g.Target() == o.Update && !g.Outdated && !g.HasUnknownPods
	isComplete := g.Available && g.Record.MinRoleReplicas == nil
	losesObjects := g.LosesReplicas() || len(g.Surplus)+len(o.PodDeletions(g)) > 0
	hasStuckPods := o.Stuck.Units[facts.UnitName{Group: g.Name}] // Its gangs count them, and the Memo would not see them go.
	if losesObjects || hasStuckPods {
		return false
	}
	return isUpdated && isComplete && g.IsUntroubled()
}

// writer collects the writes for one group, in a list for each stage.
type writer struct {
	drainer
	*Group

	prefillLabels, labels, deletes, gang, services, last []action.Action
	// pods are indexed by their priority.
	pods [target.Optional + 1][]action.Action
	// members are Pods with corrected gang metadata.
	members []*corev1.Pod
}

// stages puts labels and deletions first, then the PodGroup, the headless Services and the Pods by priority. The PodGroup
// of a group that is deleted follows its Pods.
func (w *writer) stages() [][]action.Action {
	w.deleteSingly(func(p arbiter.Proposal) bool { return p.Reason == arbiter.ReasonStuck })
	next := w.nextDeletions()
	w.deletes = append(w.deletes, next.due...)
	w.Deletions = next.awaited
	switch {
	case w.g.IsKept():
		w.completeGroup()
	case len(w.Deletions) == 0:
		w.deleteRest()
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

// deleteSingly carries out some of the deletions of single Pods.
func (w *writer) deleteSingly(is func(arbiter.Proposal) bool) {
	for _, p := range w.o.PodDeletions(w.g) {
		switch {
		case !is(p):
		case p.Reason == arbiter.ReasonStuck:
			w.deletes = append(w.deletes, action.Action{Verb: action.ForceDelete, Object: p.Pod, Reason: p.Reason})
		case p.Hung != nil: // Its open requests would keep it for all of its grace period.
			w.deletes = append(w.deletes, action.Action{Verb: action.Delete, Object: p.Pod, Reason: p.Reason, GracePeriodSeconds: 1})
		default:
			w.delete(p.Pod, p.Reason)
		}
	}
}

func (w *writer) isDeleting(o action.Object) bool {
	return slices.ContainsFunc(w.deletes, func(a action.Action) bool { return a.Object == o })
}

// deleteRest deletes what a group has besides Pods. A group that is recreated keeps its Services and its quota.
func (w *writer) deleteRest() {
	g := w.g
	for _, r := range g.Replicas {
		if !g.Wanted {
			w.deleteServices(r, g.Reason(nil))
		}
	}
	for _, pg := range g.Gangs {
		if pg.GetDeletionTimestamp() == nil && (g.IsDeleted() || g.PodGroupRemoving) {
			reason := cmp.Or(g.Reason(nil), w.earlier[removalKey{group: g.Name}].Reason, reasonFinishRemoval)
			w.last = append(w.last, action.Action{Verb: action.Delete, Object: pg, Reason: reason})
		}
	}
	if !g.Wanted {
		w.releaseQuota(cmp.Or(g.Reason(nil), reasonFinishRemoval))
	}
}

// releaseQuota does nothing while the group has Pods. They still use their resources, and the scheduler would stop them without a drain.
func (w *writer) releaseQuota(reason string) {
	if len(w.g.QuotaGangs) > 0 && !w.g.HasPods() {
		w.applyLayout(w.o.Release(w.g.Group), reason)
	}
}

// completeGroup deletes the surplus objects of a group and creates the missing ones.
func (w *writer) completeGroup() {
	for _, r := range w.g.Surplus {
		if !r.HasPods() || w.g.Gone(r.Replica) && len(w.Deletions) == 0 {
			w.deleteServices(r.Replica, arbiter.ReasonUnwanted)
		}
	}
	w.deleteSingly(func(p arbiter.Proposal) bool { return p.Reason == arbiter.ReasonReplacePod && !w.isDeleting(p.Pod) })
	if w.g.Target() == nil || w.g.WaitsForSwap() {
		w.releaseQuota(arbiter.ReasonWithheld)
		return
	}
	w.applyLayout(*w.o.Layout(w.g.Group), arbiter.ReasonUnwanted)
	for r := range w.g.WantedReplicas() {
		if r.Target() != nil {
			w.reconcileServices(r)
			w.deleteSingly(func(p arbiter.Proposal) bool { return p.Reason == arbiter.ReasonUnwanted && p.Replica == r })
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
		// New Pods do not depend on the update of a gang that holds quota, so a rejected update must not block a recovery.
		w.gang = append(w.gang, action.Action{Verb: action.Update, Object: pg, Reason: reasonDrift, Optional: schedulers.HoldsQuota(pg)})
	}
	w.members = layout.UpdatePods
}

// updateGangMembers skips the Pods that this plan already changes, because a second write would conflict. The next plan updates them.
func (w *writer) updateGangMembers() {
	if len(w.members) == 0 {
		return
	}
	written := map[types.UID]bool{}
	for _, a := range slices.Concat(w.prefillLabels, w.labels, w.pods[target.Required]) {
		written[a.Object.GetUID()] = true
	}
	for r, p := range w.g.AllPods() {
		written[p.UID] = written[p.UID] || !w.stays(r, p) || w.isDeleting(p.Pod)
	}
	for _, pod := range w.members {
		if !written[pod.UID] {
			w.gang = append(w.gang, action.Action{Verb: action.Update, Object: pod, Reason: reasonDrift})
		}
	}
}

func (w *writer) createPods(r *target.Replica) {
	if !w.o.GetsPods(w.g, r) {
		return
	}
	// Pods that only wait for their names keep their claim to a quota, so GetsPods does not know of this.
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
