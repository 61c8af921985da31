package propose

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// The rules for recovering from failures are in package recovery. This file only converts a group to that package's
// input.

// decideRecovery applies the recovery policy to a group, but leaves the handling of missed deadlines to the escalation
// proposer. It returns nil if there is nothing to record.
func decideRecovery(o *outcome, g *arbiter.Group, lost map[*arbiter.Group][]*target.Replica) *recovery.Output {
	switch {
	case !g.Wanted, len(g.Recoveries) == 0 && len(lost[g]) == 0 && g.IsUntroubled():
		return nil
	case g.Removing, g.Target() == nil:
		return &recovery.Output{Records: g.Recoveries}
	}
	in := recoveryInput(o, g, lost[g])
	in.DeferEscalation = true
	return new(recovery.Decide(in))
}

func recoveryInput(o *outcome, g *arbiter.Group, lost []*target.Replica) recovery.Input {
	in := recovery.Input{
		Policy: o.Spec.RecoveryPolicy, Grace: time.Duration(ptr.Deref(o.Spec.Template.RestartGracePeriodSeconds, 0)) * time.Second,
		Deadline: o.Deadline, Now: o.Clock.Now, AllReadySince: status.AllAvailableSince(&o.Status),
		Group: g.Name, Available: g.Available, Serving: g.Serving, Revision: o.Revisions.NameOf(o.HashToRecover(g.Group)), Records: g.Recoveries,
	}
	for r := range g.WantedReplicas() {
		replica := recovery.Replica{
			ID: r.ID, Pods: r.Pods, Revision: o.Revisions.NameOf(r.Revision), Removing: r.Removing,
			Available: r.Available, Unscheduled: !facts.IsScheduled(r.Replica), PodDeleted: slices.Contains(lost, r),
		}
		if slices.ContainsFunc(r.Pods, facts.HasLostQuota) {
			// Preemption is not a failure. The scheduler deletes the whole gang, and the Pods are recreated without a back-off.
			replica.Pods = slices.DeleteFunc(slices.Clone(r.Pods), facts.HasLostQuota)
		}
		if r.Target() != nil {
			replica.Size = 1 + r.Target().Workers(r.Role)
		}
		// An in-place update that misses its deadline does not cause a serving group to be recreated, because the
		// rollout has already moved on to other groups.
		isSpared := g.Serving && o.RecreatesGroups()
		isLate := r.Update != nil && !o.Clock.Now.Before(o.UpdateDeadline(r.Update))
		if isLate && !isSpared {
			replica.MissedDeadline = o.UpdateDeadline(r.Update)
		}
		in.Replicas = append(in.Replicas, replica)
	}
	return in
}

// findDeletedPods returns, by group, the role replicas that lost a Pod because another client deleted it, and whose Pod
// was never observed terminating.
func findDeletedPods(o *outcome) map[*arbiter.Group][]*target.Replica {
	lost := map[*arbiter.Group][]*target.Replica{}
	for _, had := range o.Status.Roles {
		has := 0
		for _, g := range o.View.Groups {
			has += facts.Count(g.OfRole(had.Name), func(r *state.Replica) bool { return r.Complete && !r.Removing })
		}
		if has < int(had.Replicas) {
			for _, g := range o.Groups {
				has += g.CountEvicted(had.Name)
			}
			for _, c := range likeliestDeleted(o, had, has) {
				lost[c.g] = append(lost[c.g], c.r)
			}
		}
	}
	return lost
}

// likeliestDeleted returns the incomplete replicas of a role that most likely lost a Pod because another client deleted
// it. The had argument is the role's previous status. The has argument is the number of its replicas that are complete
// now or were evicted.
func likeliestDeleted(o *outcome, had workloadv1alpha1.RoleStatus, has int) (deleted []incompleteReplica) {
	var candidates []incompleteReplica
	var units []recovery.Incomplete
	previous := o.History.PreviousReplicas(had.Name)
	for g, r := range o.KeptReplicas() {
		if c := (incompleteReplica{g, r}); r.Role == had.Name && mayHaveLostPod(o, g, r.Replica) {
			// A rollout that begins in this plan has no previous replica count yet, and its surge must not be mistaken
			// for the replica that lost a Pod.
			isAdded := r.Surge || r.Position >= previous
			candidates, units = append(candidates, c), append(units, describeIncomplete(r.Replica, !g.HasPods(), isAdded || c.mayBeWithheld(o)))
		}
	}
	// An unwanted replica does not need recovery, but it might be the replica that lost a Pod. Counting it avoids blaming another
	// replica.
	for _, g := range o.Groups {
		for _, r := range g.OfRole(had.Name) {
			if g.Gone(r) && r.HasPods() && mayHaveLostPod(o, g, r) {
				units = append(units, describeIncomplete(r, false, false))
			}
		}
	}
	for _, i := range recovery.FindDeleted(int(had.Replicas), has, units) {
		if i < len(candidates) && (len(units) <= int(had.Replicas)-has || !candidates[i].mayBeWithheld(o)) {
			deleted = append(deleted, candidates[i])
		}
	}
	return deleted
}

func mayHaveLostPod(o *outcome, g *arbiter.Group, r *state.Replica) bool {
	return !r.Complete && !r.Removing && !o.WasWithheld(g.Name, r.ID) && !g.IsLosingQuota(r)
}

func describeIncomplete(r *state.Replica, isGroupEmpty, isNew bool) recovery.Incomplete {
	return recovery.Incomplete{
		HasPods: r.ActivePods > 0, GroupEmpty: isGroupEmpty, New: isNew,
		DeletionObserved: slices.ContainsFunc(r.Pods, (*state.Pod).IsDeletedExternally),
		WasReady:         slices.ContainsFunc(r.Pods, (*state.Pod).HasBeenReady),
	}
}

// mayBeWithheld reports whether a role replica might have no Pods only because other replicas needed the capacity or
// the quota.
func (r incompleteReplica) mayBeWithheld(o *outcome) bool {
	wasScarce := len(o.Status.Groups)+len(o.Status.Recoveries) > 0 || o.QuotaExceeded
	yields := o.QuotaExceeded || r.r.Priority == target.Optional || o.Unproven.IsAtRisk(r.g.Group)
	return wasScarce && yields && !r.r.HasPods()
}

// lastRecovery returns when a role replica was last recreated after a failure, or the zero time if it has no recovery
// record.
func lastRecovery(g *arbiter.Group, r *target.Replica) time.Time {
	for _, record := range g.Recovery.Records {
		if record.RoleID == r.ID {
			return record.LastRecoveryTime.Time
		}
	}
	return time.Time{}
}
