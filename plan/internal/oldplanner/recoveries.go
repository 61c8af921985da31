package oldplanner

import (
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/status"
)

// findDeletedPods marks the groups and role replicas with Pods that another client deleted and that were
// never observed terminating.
func (c *computation) findDeletedPods() {
	for i := range c.ms.Status.Roles {
		had := &c.ms.Status.Roles[i]
		has := 0
		for _, g := range c.view.Groups {
			for _, r := range g.OfRole(had.Name) {
				if r.Complete && !r.Removing {
					has++
				}
			}
		}
		if has >= int(had.Replicas) {
			continue
		}
		previous := c.previousReplicas(had.Name)
		var units []recovery.Incomplete
		var owners []*group
		var replicas []*replica
		for _, g := range c.groups {
			if g.decision != keep || g.Removing {
				continue
			}
			for _, r := range g.incomplete(had.Name) {
				u := recovery.Incomplete{HasPods: r.observed != nil && r.observed.ActivePods > 0, GroupEmpty: !g.HasPods(), New: r.ordinal >= previous || c.mayBeWithheld(g, r)}
				if r.observed != nil {
					for _, p := range r.observed.Pods {
						u.DeletionObserved = u.DeletionObserved || p.IsDeletedExternally()
						u.WasReady = u.WasReady || p.HasBeenReady()
					}
				}
				units, owners, replicas = append(units, u), append(owners, g), append(replicas, r)
			}
		}
		for _, i := range recovery.FindDeleted(int(had.Replicas), has, units) {
			if len(units) <= int(had.Replicas)-has || !c.mayBeWithheld(owners[i], replicas[i]) {
				replicas[i].podDeleted, owners[i].podDeleted = true, true
			}
		}
	}
}

// mayBeWithheld reports whether a role replica may have no Pods only because others needed the capacity or the quota.
func (c *computation) mayBeWithheld(g *group, r *replica) bool {
	st := &c.ms.Status
	return (r.priority == optional || c.trial.groups[g]) && !r.hasPods() && (len(st.Groups)+len(st.Recoveries) > 0 || c.isQuotaExceeded())
}

// previousReplicas returns how many replicas of a role the spec had in the previous reconciliation,
// according to the stored update revision; math.MaxInt when that is unknown.
func (c *computation) previousReplicas(role string) int {
	for _, stored := range c.snapshot.Revisions {
		if stored.Name != c.update.Name {
			continue
		}
		if t, err := revision.Decode(stored); err == nil {
			if r, ok := t.Role(role); ok && r.Replicas != nil {
				return int(*r.Replicas)
			}
		}
	}
	return math.MaxInt
}

// recoverGroups applies the recovery policy to the groups that are kept. It precedes the rollout, which
// must not count the groups that a recovery deletes as serving.
func (c *computation) recoverGroups() {
	grace := time.Duration(ptr.Deref(c.ms.Spec.Template.RestartGracePeriodSeconds, 0)) * time.Second
	allReadySince := status.AllAvailableSince(&c.ms.Status)
	for _, g := range c.groups {
		old := c.oldRecoveries[g.Name]
		switch {
		case g.decision != keep:
			continue // A group that is deleted needs no recovery records.
		case g.Removing, g.target == nil:
			g.recoveries = old
			continue
		case len(old) == 0 && g.isHealthy() && !c.isUpdating(g):
			continue
		}
		in := recovery.Input{
			Policy: c.ms.Spec.RecoveryPolicy, Grace: grace, Deadline: c.deadline, Serving: g.serving, DeferEscalation: true,
			Group: g.Name, Available: g.available, AllReadySince: allReadySince, Revision: c.revisions.NameOf(g.revisionHash),
			Records: old, Now: c.now,
		}
		for i := range g.roles {
			for _, r := range g.roles[i].replicas {
				in.Replicas = append(in.Replicas, c.recoveryReplica(g, r))
			}
		}
		out := recovery.Decide(in)
		if out.EscalationDue {
			in.DeferEscalation = false
			g.escalation = ptr.To(recovery.Decide(in))
		}
		c.applyRecovery(g, out)
	}
}

// isHealthy reports whether no Pod of the group has failed, restarted or been deleted.
func (g *group) isHealthy() bool {
	if g.podDeleted || g.TerminatingPods > 0 {
		return false
	}
	if g.remembered {
		return true
	}
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if p.IsFinished() || restarted(p.Status.ContainerStatuses) || restarted(p.Status.InitContainerStatuses) {
				return false
			}
		}
	}
	return true
}

func restarted(containers []corev1.ContainerStatus) bool {
	for i := range containers {
		if containers[i].RestartCount > 0 {
			return true
		}
	}
	return false
}

func (c *computation) recoveryReplica(g *group, r *replica) recovery.Replica {
	out := recovery.Replica{ID: r.id, Available: r.available(), PodDeleted: r.podDeleted, Unscheduled: !isScheduled(r.observed)}
	if r.target != nil {
		out.Size = 1 + r.target.Workers(r.role)
	}
	if r.observed != nil {
		out.Pods, out.MissedDeadline = r.observed.Pods, c.missedDeadline(g, r.observed)
		out.Revision = c.revisions.NameOf(r.observed.Revision)
		out.Removing = r.observed.Removing || g.isMarkedForDeletion(r)
	}
	return out
}

func (c *computation) applyRecovery(g *group, out recovery.Output) {
	g.recoveries, g.recoveryEvents = out.Records, out.Events
	c.requeueAt(out.Next)
	g.pendingRecovery, g.blocked, g.delays = out.Pending, out.Blocked, out.Waits
	if out.Group {
		if g.HasPods() || g.PodGroup != nil {
			g.decision, g.reason = recreate, reasonRecovery
		}
		return
	}
	for i := range g.roles {
		for _, r := range g.roles[i].replicas {
			if r.hasPods() && slices.Contains(out.Replicas, r.id) {
				g.markForDeletion(r.observed, reasonRecovery)
			}
		}
	}
	g.podsToDelete = out.Pods
}

// escalate recreates the groups whose recovery has missed its deadline, as far as the budget allows.
func (c *computation) escalate() {
	for _, g := range c.disruptions.order {
		switch {
		case g.escalation == nil || g.decision != keep:
		case c.refusal != nil:
			g.heldBy = action.WaitQueue
		case c.disruptions.Take(g.Name):
			g.conditional = nil
			c.applyRecovery(g, *g.escalation)
		default:
			g.heldBy = action.WaitEscalation
		}
	}
}

// dropRecoveries forgets the recoveries of units that a rollout replaces.
func (g *group) dropRecoveries(of func(roleID string) bool) {
	g.recoveries = slices.DeleteFunc(slices.Clone(g.recoveries), func(r workloadv1alpha1.RecoveryStatus) bool { return of(r.RoleID) })
	g.recoveryEvents = slices.DeleteFunc(g.recoveryEvents, func(e recovery.Event) bool { return of(e.RoleID) })
	g.escalation = nil
}

// lastRecovery returns when a role replica was last recreated; zero for no record.
func (g *group) lastRecovery(roleID string) time.Time {
	for _, r := range g.recoveries {
		if r.RoleID == roleID {
			return r.LastRecoveryTime.Time
		}
	}
	return time.Time{}
}
