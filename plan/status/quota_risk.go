package status

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// quotaAtRisk returns the QuotaAtRisk condition, which warns that the model may lose its Kueue quota. It returns nil if
// there is no such risk.
func (r *report) quotaAtRisk() *metav1.Condition {
	if _, grantsQuota := r.scheduler().(gang.QuotaScheduler); !grantsQuota {
		return nil
	}
	var c *metav1.Condition
	if r.hasOutdatedLabels() {
		c = new(condition(kueue.ConditionQuotaAtRisk, true, kueue.ReasonNewQuotaNeeded, kueue.WarningOutdatedLabels))
	} else if roles := r.rolesNeedingNewQuota(); len(roles) > 0 {
		c = new(kueue.NewQuotaNeeded(slices.ContainsFunc(roles, r.stopsFirst)))
	}
	switch reason, message := r.evictionRisk(); {
	case reason == "":
	case c != nil:
		// Keep the condition's existing reason, because the admission webhook needs it to warn about a change of the
		// rollout strategy.
		c.Status, c.Message = metav1.ConditionTrue, c.Message+"; "+message
	default:
		c = new(condition(kueue.ConditionQuotaAtRisk, true, reason, message))
	}
	return c
}

// evictionRisk describes the first Workload that Kueue may evict although it has serving replicas. A risk from a
// running waitForPodsReady timer is reported in preference to a risk from unused nodes. The reason is "" if there is no
// such Workload.
func (r *report) evictionRisk() (reason, message string) {
	for i := range r.Groups {
		g := &r.Groups[i]
		if !g.Kept || !g.Serving {
			continue
		}
		for _, w := range r.workloadsOf(g) {
			isServing := func(r *state.Replica) bool { return r.Available && kueue.API.GangOf(r.Pods[0].Pod) == w.Name }
			// A readiness deadline means that all Pods have just become Ready, and Kueue has not noticed yet.
			if timeout := kueue.PendingTimeout(w); timeout != "" && slices.ContainsFunc(g.Replicas, isServing) && kueue.ReadinessDeadline(w, g.pods).IsZero() {
				return kueue.ReasonPodsReadyTimeout, timeout
			}
			if unused := kueue.UnusedNodes(w, g.pods); unused != "" && reason == "" {
				reason, message = kueue.ReasonUnusedNodes, unused
			}
		}
	}
	return reason, message
}

func (r *report) workloadsOf(g *Group) (all []*kueue.Workload) {
	for _, o := range g.AllGangs {
		if w, isWorkload := o.(*kueue.Workload); isWorkload {
			all = append(all, w)
		}
	}
	return all
}

func isStarted(r *state.Replica) bool {
	return r.ActivePods > 0 && !kueue.API.AwaitsQuota(r.Pods[0].Pod)
}

// hasOutdatedLabels reports whether a replica that Kueue has admitted has a different queue or priority than the model.
// In that case, even a recovery loses the replica's quota.
func (r *report) hasOutdatedLabels() bool {
	isOutdated := func(replica *state.Replica) bool {
		return isStarted(replica) && kueue.ChangedLabel(replica.Pods[0], r.ModelServing) != ""
	}
	return slices.ContainsFunc(r.Groups, func(g Group) bool { return (g.Kept || g.Recreating) && slices.ContainsFunc(g.Replicas, isOutdated) })
}

// rolesNeedingNewQuota returns the roles with an admitted replica whose successor in the rollout will have to queue for
// quota.
func (r *report) rolesNeedingNewQuota() (roles []string) {
	// The result for a role and a revision is the same in all groups, and building Pods is expensive.
	keepsQuota := map[[2]string]bool{}
	byRole := rollout.IsRoleRollingUpdate(&r.ModelServing.Spec)
	for i := range r.Groups {
		g := &r.Groups[i]
		if !g.Outdated || !g.Kept && !g.Recreating {
			continue
		}
		lacksQuota := r.lacksRequiredQuota(g)
		for _, replica := range g.Replicas {
			if !isStarted(replica) || slices.Contains(roles, replica.Role) {
				continue
			}
			isReplaced := !byRole || !r.Update.Matches(replica.Role, replica.Revision, replica.RoleHash)
			switch key := [2]string{replica.Role, replica.Revision}; {
			case isReplaced && lacksQuota:
				roles = append(roles, replica.Role)
			case !isReplaced || keepsQuota[key]:
			case r.updateKeepsQuota(replica):
				keepsQuota[key] = true
			default:
				roles = append(roles, replica.Role)
			}
		}
	}
	return roles
}

// updateKeepsQuota reports whether a replica's successor can reuse its quota. It is also true for a role that the update revision removes,
// because its replicas have no successors.
func (r *report) updateKeepsQuota(replica *state.Replica) bool {
	role, exists := r.Update.Template.Role(replica.Role)
	return !exists || kueue.QuotaKeyOf(replica.Pods[0].Pod) == kueue.QuotaKey(r.ModelServing, &role, func(index int) *corev1.Pod {
		return children.Pod(r.ModelServing, r.Update.Template, r.Update.Hash, children.PodID{Group: replica.Group.Ordinal, Role: role.Name, Index: index})
	})
}

// lacksRequiredQuota reports whether the spec requires more replicas than a group has quota for. Such a group releases
// its quota and queues as a whole once its last replica has stopped.
func (r *report) lacksRequiredQuota(g *Group) bool {
	workloads := slices.DeleteFunc(r.workloadsOf(g), func(w *kueue.Workload) bool { return !kueue.API.State(w).Running })
	if len(workloads) == 0 {
		return false
	}
	for i := range r.ModelServing.Spec.Template.Roles {
		role, admittedReplicas := &r.ModelServing.Spec.Template.Roles[i], 0
		for _, w := range workloads {
			admittedReplicas += kueue.API.MinReplicas(w, role.Name, 0)
		}
		if gang.Needed(r.ModelServing, role.Name, int(ptr.Deref(role.Replicas, 1))) > admittedReplicas {
			return true
		}
	}
	return false
}

// stopsFirst reports whether a rollout stops a replica of the named role before its replacement is Ready.
func (r *report) stopsFirst(name string) bool {
	// The errors can be ignored, because the planner has already rejected malformed limits.
	spec := &r.ModelServing.Spec
	limits, _ := rollout.GroupLimits(spec, r.Replicas)
	for i := range spec.Template.Roles {
		if role := &spec.Template.Roles[i]; role.Name == name && rollout.IsRoleRollingUpdate(spec) {
			limits, _ = rollout.RoleLimits(role, int(ptr.Deref(role.Replicas, 1)))
		}
	}
	return limits.MaxUnavailable > 0
}
