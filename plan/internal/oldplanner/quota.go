package oldplanner

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

// A ResourceQuota that is too small must not be divided among gangs and role replicas that are then all incomplete. So
// all gangs get their required Pods before any gets optional ones. After a quota has rejected a Pod, Pods are created only
// for the gang or optional replica with the best claim. Other incomplete ones that were never Ready release their quota,
// one per reconciliation.
//
// This terminates: what released its quota gets Pods again only when the best claim is met or the quota no longer rejects
// Pods, and each release leaves one fewer that can do so.

// isQuotaExceeded reports whether a quota rejected a Pod in the previous reconciliation.
func (c *computation) isQuotaExceeded() bool {
	p := meta.FindStatusCondition(c.ms.Status.Conditions, workloadv1alpha1.ConditionProgressing)
	return p != nil && p.Reason == workloadv1alpha1.ReasonQuotaExceeded
}

// claim is a role replica that lacks Pods.
type claim struct {
	g *group
	r *replica
}

// rank puts first what the model has lost, then gangs, and last optional replicas.
func (cl claim) rank() int {
	switch essential := cl.r.priority != optional; {
	case essential && (len(cl.g.recoveries) > 0 || hasServed(cl.g.Replicas...)):
		return 0
	case !cl.g.lastRecovery(cl.r.id).IsZero():
		return 1
	case essential && cl.g.record.Replacement != nil:
		return 2
	case essential:
		return 3
	case cl.r.isActive():
		return 4
	default:
		return 5
	}
}

// spendQuota decides which of the missing Pods have to wait.
func (c *computation) spendQuota() {
	var claims []claim
	for g, r := range c.keptReplicas() {
		if c.lacksPods(g, r) {
			claims = append(claims, claim{g, r})
		}
	}
	if len(claims) == 0 || !c.isQuotaExceeded() {
		c.deferOptional(claims)
		return
	}
	best := slices.MinFunc(claims, func(a, b claim) int { return a.rank() - b.rank() })
	released := false
	for _, cl := range slices.Backward(claims) {
		if cl != best && (cl.g != best.g || cl.r.priority == optional) {
			cl.r.heldBy = action.WaitQuota
			released = released || c.releaseQuota(cl)
		}
	}
}

// deferOptional leaves optional replicas to the next plan if another group lacks other Pods, because groups are written in
// parallel. It does not wait for Pods that the API server rejects.
func (c *computation) deferOptional(claims []claim) {
	if r := meta.FindStatusCondition(c.ms.Status.Conditions, workloadv1alpha1.ConditionReady); r != nil &&
		(r.Reason == workloadv1alpha1.ReasonCreateFailed || r.Reason == workloadv1alpha1.ReasonNameConflict) {
		return
	}
	lacking := map[*group]bool{}
	for _, cl := range claims {
		if cl.r.priority != optional {
			lacking[cl.g] = true
		}
	}
	for _, cl := range claims {
		if cl.r.priority == optional && (len(lacking) > 1 || len(lacking) == 1 && !lacking[cl.g]) {
			cl.r.heldBy = action.WaitQuota
		}
	}
}

// releaseQuota deletes an incomplete gang or optional replica, unless it has been Ready.
func (c *computation) releaseQuota(cl claim) (released bool) {
	switch g, r := cl.g, cl.r; {
	case !g.waiting && !c.isRecreatedUnchanged(g):
		return false
	case r.priority == optional && r.isActive() && !hasServed(r.observed):
		g.markForDeletion(r.observed, reasonQuota)
	case r.priority != optional && g.ActivePods > 0 && !hasServed(g.Replicas...):
		g.decision, g.reason = recreate, reasonQuota
	default:
		return false
	}
	return true
}

// isRecreatedUnchanged reports whether a group that is deleted gets the same revision when it is created
// again: the update revision or, with a partition, the current revision.
func (c *computation) isRecreatedUnchanged(g *group) bool {
	partition := g.protected
	for _, l := range c.roleLimits {
		partition = partition || (c.byRole && l.Partition > 0)
	}
	return !g.outdated && (!partition || g.revisionHash == c.current)
}

// hasServed reports whether a Pod of the role replicas has ever been Ready.
func hasServed(replicas ...*state.Replica) bool {
	return slices.ContainsFunc(replicas, func(r *state.Replica) bool { return slices.ContainsFunc(r.Pods, (*state.Pod).HasBeenReady) })
}
