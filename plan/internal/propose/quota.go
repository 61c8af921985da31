package propose

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// A ResourceQuota that is too small must not be divided among gangs and role replicas that are then all incomplete. So
// all gangs get their required Pods before any gets optional ones. After a quota has rejected a Pod, Pods are created only
// for the gang or optional replica with the best claim. Other incomplete ones that were never Ready release their quota,
// one per reconciliation.
//
// This terminates: what released its quota gets Pods again only when the best claim is met or the quota no longer rejects
// Pods, and each release leaves one fewer that can do so.

// quotaClaim is a role replica that lacks Pods.
type quotaClaim struct {
	g *arbiter.Group
	r *target.Replica
}

func (c quotaClaim) isEssential() bool { return c.r.Priority != target.Optional }
func (c quotaClaim) hasServed() bool   { return slices.ContainsFunc(c.r.Pods, (*state.Pod).HasBeenReady) }

// rank puts first what the model has lost, then gangs, and last optional replicas.
func (c quotaClaim) rank() int {
	switch {
	case c.isEssential() && (len(c.g.Recovery.Records) > 0 || c.g.HasServed()):
		return 0
	case !lastRecovery(c.g, c.r).IsZero():
		return 1
	case c.isEssential() && c.g.Replacement != nil:
		return 2
	case c.isEssential():
		return 3
	case c.r.ActivePods > 0:
		return 4
	default:
		return 5
	}
}

// outrankedClaims returns the role replicas whose missing Pods have to wait.
func outrankedClaims(o *outcome) []quotaClaim {
	var claims []quotaClaim
	lacking := map[*arbiter.Group]bool{}
	for g, r := range o.KeptReplicas() {
		if c := (quotaClaim{g, r}); o.GetsPods(g, r) {
			claims = append(claims, c)
			if c.isEssential() {
				lacking[g] = true
			}
		}
	}
	if len(claims) > 0 && o.QuotaExceeded {
		best := slices.MinFunc(claims, func(a, b quotaClaim) int { return a.rank() - b.rank() })
		return slices.DeleteFunc(claims, func(c quotaClaim) bool { return c == best || c.g == best.g && c.isEssential() })
	}
	if hasRejectedPods(o) {
		return nil
	}
	// Groups are written in parallel, so optional replicas wait if another group lacks essential Pods.
	return slices.DeleteFunc(claims, func(c quotaClaim) bool {
		noOtherGroupLacks := len(lacking) == 0 || len(lacking) == 1 && lacking[c.g]
		return c.isEssential() || noOtherGroupLacks
	})
}

// hasRejectedPods reports whether the API server rejects Pods for which it would be in vain to wait.
func hasRejectedPods(o *outcome) bool {
	r := meta.FindStatusCondition(o.Status.Conditions, workloadv1alpha1.ConditionReady)
	return r != nil && (r.Reason == workloadv1alpha1.ReasonCreateFailed || r.Reason == workloadv1alpha1.ReasonNameConflict)
}

// holdsQuotaInVain reports whether an optional replica, or else its whole gang, has only Pods that were never Ready. It is
// false if the deletion of these Pods would change their revision against the will of the user.
func (c quotaClaim) holdsQuotaInVain(o *outcome) bool {
	switch {
	case !c.g.Due && !o.IsRecreatedUnchanged(c.g.Group):
		return false
	case c.isEssential():
		return c.g.ActivePods > 0 && !c.g.HasServed()
	default:
		return c.r.ActivePods > 0 && !c.hasServed()
	}
}
