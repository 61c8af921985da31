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

// Outcome is a model's target state together with the arbiter's decisions so far.
type Outcome struct {
	*target.Model
	// Groups has one entry for each of the Model's groups, in the same order.
	Groups []*Group
	// Order lists the groups that remain after scaling and recovery, starting with the groups whose loss costs the
	// least. It is empty if no group is outdated or due for an escalated recovery.
	Order []*Group
	// Unproven limits how many replicas get a revision that has not served yet. Unlike the Model's limiter, it includes
	// the replacements that this plan has accepted.
	Unproven target.UnprovenLimiter
	// FreesCapacity is true if this plan deletes Pods that are waiting for nodes. The rollout must then not free any
	// node before the next plan, because those Pods could take it.
	FreesCapacity bool
	// Withheld is the new value of status.turn.withheld, which lists the replicas that are withheld while another model
	// is swapped in.
	Withheld []string
	// Moves tracks the replicas' failed startups, and includes any move to another node that this plan begins.
	Moves badnodemoves.Ledger
	// Events report the replicas that are recreated because they cannot be updated in place.
	Events []action.Event

	budgets  map[*target.Pool]*budget
	progress map[*target.Pool]*target.Progress
	pods     map[*Group][]Proposal
}

// Group is a ServingGroup's target state together with the arbiter's decisions about it so far.
type Group struct {
	*target.Group
	// Recovery is the state of the group's recoveries. It is never nil.
	Recovery *recovery.Output
	// Replacement records the group's latest rollout step, either from the status or from this plan. NewUpdate is the
	// in-place update that this plan starts, or nil.
	Replacement *workloadv1alpha1.ReplacementStatus
	NewUpdate   *workloadv1alpha1.InPlaceUpdateStatus
	// Available and Serving treat the replicas in NewUpdate as unready, but ignore this plan's deletions.
	Available, Serving bool

	// updatesWhole is true if NewUpdate applies to the whole group rather than to individual role replicas.
	updatesWhole bool
	// hasPostponedHang is true if the Recovery field already records that the recovery from a hung engine has to wait.
	hasPostponedHang bool
	// reason is why this plan deletes the whole group, or "". replicas maps each individually deleted role replica to
	// its reason.
	reason   string
	replicas map[*state.Replica]string
	// preconditions are the unready or unscheduled Pods that justify deleting their group or role replica. The deletion
	// applies only if they are unchanged.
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
				groups[i].setWait(&r.Unit, action.Wait{Reason: action.WaitDependency})
			}
		}
	}
	return o
}

// Group returns the group with the given ordinal, or nil if that group neither exists nor is wanted.
func (o *Outcome) Group(ordinal int) *Group {
	if i, found := o.Index(ordinal); found {
		return o.Groups[i]
	}
	return nil
}

// KeptReplicas yields the desired role replicas of all groups that are not being deleted.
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

// Reason returns why this plan deletes a role replica, or the whole group if r is nil. It returns "" if the plan does
// not delete it.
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

// IsKept reports whether the group stays, meaning that neither this plan nor an earlier one deletes it.
func (g *Group) IsKept() bool { return !g.IsDeleted() && !g.Removing }

// LosesReplicas reports whether this plan deletes the group or some of its role replicas.
func (g *Group) LosesReplicas() bool { return g.IsDeleted() || len(g.replicas) > 0 }

// PodDeletions returns the accepted proposals to delete individual Pods of a group. If g is nil, it returns the
// proposals for Pods that do not belong to any group.
func (o *Outcome) PodDeletions(g *Group) []Proposal { return o.pods[g] }

// IsPrecondition reports whether the deletion of a Pod's group or role replica may go ahead only if that Pod is
// unchanged. Without this precondition, a stale cache could make the plan exceed the budget.
func (g *Group) IsPrecondition(p *state.Pod) bool { return slices.Contains(g.preconditions, p.Pod) }

// Serves reports whether a group still serves after this plan's deletions.
func (o *Outcome) Serves(g *Group) bool {
	return g.Serving && (!g.LosesReplicas() || o.View.IsServing(g.Observed, g.Gone))
}

// StaysLoaded reports whether a role replica is available or has only just failed a probe, and is not deleted by this
// plan.
func (o *Outcome) StaysLoaded(g *Group, r *state.Replica) bool { return !g.Gone(r) && o.IsLoaded(r) }

// StaysAvailable reports whether a group is still available after this plan's deletions.
func (o *Outcome) StaysAvailable(g *Group) bool {
	if !g.Available || g.IsDeleted() || len(g.Recovery.Pods) > 0 {
		return false
	}
	return !g.LosesReplicas() || o.IsAvailable(g.Group, g.Gone)
}

// IsSettled reports whether a group stays as available as the cluster's capacity allows: it is available, or it serves
// and its remaining replicas only lack capacity.
func (o *Outcome) IsSettled(g *Group) bool {
	return o.StaysAvailable(g) || g.Serving && !g.LosesReplicas() && o.LacksOnlyCapacity(g.Observed)
}

// RequestTargets returns the role replicas that receive requests after this plan's deletions.
func (o *Outcome) RequestTargets() []*state.Replica {
	return o.View.RequestTargets(func(r *state.Replica) bool { return o.Group(r.Group.Ordinal).Gone(r) })
}

// Progress returns the rollout progress of a role under roleCoordination, including the replacements that this plan has
// accepted. It returns nil for any other pool.
func (o *Outcome) Progress(p *target.Pool) *target.Progress {
	if after := o.progress[p]; after != nil || p == nil {
		return after
	}
	return p.Progress
}

// GetsPods reports whether a role replica has missing Pods that can be created now.
func (o *Outcome) GetsPods(g *Group, r *target.Replica) bool {
	if r.Complete || r.Target() == nil || facts.LacksWeights(r.Target()) {
		return false
	}
	if isDeleted := r.Removing || g.Gone(r.Replica); isDeleted || g.isWithheld(r) {
		return false
	}
	// Wait for the old Pods. A new Pod that is created before they are gone would join a replica that is still
	// draining.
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

// isBlocked reports whether Pods must not be created in a group, because the group has failed, or because they would
// get the revision that an in-place update is replacing.
func (g *Group) isBlocked() bool { return g.Recovery.Blocked[""] || g.updatesWhole }
