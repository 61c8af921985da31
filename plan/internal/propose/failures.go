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

// The rules for failures are in package recovery. This file only describes a group to it.

// decideRecovery applies the recovery policy to a group, without an escalation; nil if there is nothing to record.
func decideRecovery(o *outcome, g *arbiter.Group, lost map[*arbiter.Group][]*target.Replica) *recovery.Output {
	switch {
	case !g.Wanted, len(g.Recoveries) == 0 && len(lost[g]) == 0 && g.IsUntroubled():
		return nil
	case g.Removing, g.Target() == nil:
		return &recovery.Output{Records: g.Recoveries}
	}
	in := recoveryInput(o, g, lost[g])
	in.DeferEscalation = true
	return ptr.To(recovery.Decide(in))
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
		// A group that serves is not given up for a late in-place update, because the rollout has moved on to others.
		isSpared := g.Serving && o.RecreatesGroups()
		isLate := r.Update != nil && !o.Clock.Now.Before(o.UpdateDeadline(r.Update))
		if isLate && !isSpared {
			replica.MissedDeadline = o.UpdateDeadline(r.Update)
		}
		in.Replicas = append(in.Replicas, replica)
	}
	return in
}

// findDeletedPods returns the role replicas with Pods that another client deleted and that were never observed terminating.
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

// likeliestDeleted returns the incomplete replicas of a role that have most likely lost a Pod. had is the last status of
// the role, and has is how many of its replicas are complete now, or were evicted.
func likeliestDeleted(o *outcome, had workloadv1alpha1.RoleStatus, has int) (deleted []quotaClaim) {
	var claims []quotaClaim
	var units []recovery.Incomplete
	previous := o.History.PreviousReplicas(had.Name)
	for g, r := range o.KeptReplicas() {
		if c := (quotaClaim{g, r}); r.Role == had.Name && mayHaveLostPod(o, g, r.Replica) {
			// A rollout that begins in this plan has no previous number yet, and its surge must not be taken for the loss.
			isAdded := r.Surge || r.Position >= previous
			claims, units = append(claims, c), append(units, describeIncomplete(r.Replica, !g.HasPods(), isAdded || c.mayBeWithheld(o)))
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
		if i < len(claims) && (len(units) <= int(had.Replicas)-has || !claims[i].mayBeWithheld(o)) {
			deleted = append(deleted, claims[i])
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

// mayBeWithheld reports whether a role replica may have no Pods only because others needed the capacity or the quota.
func (c quotaClaim) mayBeWithheld(o *outcome) bool {
	wasScarce := len(o.Status.Groups)+len(o.Status.Recoveries) > 0 || o.QuotaExceeded
	yields := o.QuotaExceeded || c.r.Priority == target.Optional || o.Unproven.IsAtRisk(c.g.Group)
	return wasScarce && yields && !c.r.HasPods()
}

// lastRecovery returns when a role replica was last recreated; zero for no record.
func lastRecovery(g *arbiter.Group, r *target.Replica) time.Time {
	for _, record := range g.Recovery.Records {
		if record.RoleID == r.ID {
			return record.LastRecoveryTime.Time
		}
	}
	return time.Time{}
}
