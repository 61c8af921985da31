package arbiter

import (
	"iter"
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/badnodemoves"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
)

// Outcome is a model with the rulings so far.
type Outcome struct {
	*target.Model
	// Groups correspond to those of the Model.
	Groups []*Group
	// Order has the groups that the forced proposals leave, first those whose loss costs least. It is empty if none is
	// outdated or due for an escalation.
	Order []*Group
	// Unproven includes the replacements.
	Unproven target.UnprovenLimiter
	// FreesCapacity: Pods that wait for nodes are deleted, so the rollout must free no nodes before the next plan.
	FreesCapacity bool
	// Withheld is the new status.turn.withheld.
	Withheld []string
	// Moves has the failed starts, and includes the move that begins.
	Moves badnodemoves.Ledger
	// Events report replacements that cannot happen in place.
	Events []action.Event

	budgets  map[*target.Pool]*budget
	progress map[*target.Pool]*target.Progress
	pods     map[*Group][]Proposal
}

// Group is a ServingGroup with the rulings so far.
type Group struct {
	*target.Group
	// Recovery is never nil.
	Recovery *recovery.Output
	// Replacement is that of the Record, or a new one. NewUpdate is the in-place update that starts; nil for none.
	Replacement *workloadv1alpha1.ReplacementStatus
	NewUpdate   *workloadv1alpha1.InPlaceUpdateStatus
	// Available and Serving leave out the replicas of NewUpdate, but no deletions.
	Available, Serving bool

	// updatesWhole is true if NewUpdate is for the whole group.
	updatesWhole bool
	// hasPostponedHang is true if Recovery has a wait for the recovery from a hang.
	hasPostponedHang bool
	// reason is why the group is deleted, and replicas why role replicas are.
	reason   string
	replicas map[*state.Replica]string
	// preconditions are Pods whose unit is deleted only because they are not Ready or not scheduled.
	preconditions []*corev1.Pod
	waits         map[*target.Unit]action.Wait
}

func newOutcome(t *target.Model) *Outcome {
	o := &Outcome{
		Model: t, Groups: make([]*Group, len(t.Groups)), Unproven: t.Unproven.Clone(), Moves: badnodemoves.Analyze(t),
		progress: map[*target.Pool]*target.Progress{}, pods: map[*Group][]Proposal{},
	}
	groups, none := make([]Group, len(t.Groups)), &recovery.Output{}
	for i, g := range t.Groups {
		groups[i] = Group{Group: g, Recovery: none, Replacement: g.Record.Replacement, Available: g.Available, Serving: g.Serving}
		o.Groups[i] = &groups[i]
		for r := range g.WantedReplicas() {
			if r.AwaitsDependency {
				groups[i].hold(&r.Unit, action.Wait{Reason: action.WaitDependency})
			}
		}
	}
	return o
}

// Group returns nil for a group that neither exists nor is wanted.
func (o *Outcome) Group(ordinal int) *Group {
	if i, found := o.Index(ordinal); found {
		return o.Groups[i]
	}
	return nil
}

// KeptReplicas returns the wanted replicas of the groups that are kept.
func (o *Outcome) KeptReplicas() iter.Seq2[*Group, *target.Replica] {
	return func(yield func(*Group, *target.Replica) bool) {
		for _, g := range o.Groups {
			for r := range g.WantedReplicas() {
				if g.IsKept() && !yield(g, r) {
					return
				}
			}
		}
	}
}

func (g *Group) deleteReplica(r *state.Replica, reason string) {
	if g.replicas == nil {
		g.replicas = map[*state.Replica]string{}
	}
	g.replicas[r] = reason
}

// Reason returns why this plan deletes a role replica or, with nil, the group; "" if it does not.
func (g *Group) Reason(r *state.Replica) string {
	if g.reason != "" {
		return g.reason
	}
	return g.replicas[r]
}

// Gone reports whether this plan deletes a role replica.
func (g *Group) Gone(r *state.Replica) bool { return g.Reason(r) != "" }

// IsDeleted reports whether this plan deletes the whole group.
func (g *Group) IsDeleted() bool { return g.reason != "" }

// IsKept reports whether neither this plan nor an earlier one deletes the group.
func (g *Group) IsKept() bool { return !g.IsDeleted() && !g.Removing }

// LosesReplicas reports whether this plan deletes the group or some of its role replicas.
func (g *Group) LosesReplicas() bool { return g.IsDeleted() || len(g.replicas) > 0 }

// PodDeletions returns the accepted proposals to delete single Pods of a group or, with nil, of none.
func (o *Outcome) PodDeletions(g *Group) []Proposal { return o.pods[g] }

// IsPrecondition reports whether the deletion of the unit of a Pod holds only while that Pod is unchanged. Otherwise a
// stale cache could make the plan exceed the budget.
func (g *Group) IsPrecondition(p *state.Pod) bool { return slices.Contains(g.preconditions, p.Pod) }

// Serves reports whether a group serves after the deletions.
func (o *Outcome) Serves(g *Group) bool {
	return g.Serving && (!g.LosesReplicas() || o.View.IsServing(g.Observed, g.Gone))
}

// StaysLoaded reports whether a role replica is whole or has only just failed a probe, and this plan does not delete it.
func (o *Outcome) StaysLoaded(g *Group, r *state.Replica) bool { return !g.Gone(r) && o.IsLoaded(r) }

// StaysAvailable reports whether a group is available after the deletions.
func (o *Outcome) StaysAvailable(g *Group) bool {
	if !g.Available || g.IsDeleted() || len(g.Recovery.Pods) > 0 {
		return false
	}
	return !g.LosesReplicas() || o.IsAvailable(g.Group, g.Gone)
}

// IsSettled reports whether a group stays as available as the capacity of the cluster lets it be.
func (o *Outcome) IsSettled(g *Group) bool {
	return o.StaysAvailable(g) || g.Serving && !g.LosesReplicas() && o.LacksOnlyCapacity(g.Observed)
}

// RequestTargets returns the role replicas that get requests after the deletions.
func (o *Outcome) RequestTargets() []*state.Replica {
	return o.View.RequestTargets(func(r *state.Replica) bool { return o.Group(r.Group.Ordinal).Gone(r) })
}

// Progress returns that of a coordinated role with the replacements; nil for other pools.
func (o *Outcome) Progress(p *target.Pool) *target.Progress {
	if after := o.progress[p]; after != nil || p == nil {
		return after
	}
	return p.Progress
}

// GetsPods reports whether Pods of a role replica are missing and can be created now.
func (o *Outcome) GetsPods(g *Group, r *target.Replica) bool {
	if r.Complete || r.Target() == nil || facts.LacksWeights(r.Target()) {
		return false
	}
	if isDeleted := r.Removing || g.Gone(r.Replica); isDeleted || g.isWithheld(r) {
		return false
	}
	// A Pod that came before the others are gone would join a replica that is still draining.
	drains := slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.Removing && p.DeletionTimestamp == nil })
	for range r.MissingPods() {
		awaitsOldPods := drains || r.HasPodsOfOtherTemplate() || g.OldPods
		return !awaitsOldPods && !o.WaitsForGang(g.Group, r)
	}
	return false
}

func (g *Group) isWithheld(r *target.Replica) bool {
	wait := g.WaitOf(&r.Unit)
	yieldsToOthers := wait == action.WaitCapacity || wait == action.WaitQuota || wait == WaitSwap || g.WaitsForSwap()
	isBlocked := g.isBlocked() || g.Recovery.Blocked[r.ID]
	return yieldsToOthers || isBlocked || r.AwaitsDependency
}

// isBlocked reports whether no Pod may be created in a group: it has failed, or they would get the revision that it leaves.
func (g *Group) isBlocked() bool { return g.Recovery.Blocked[""] || g.updatesWhole }
