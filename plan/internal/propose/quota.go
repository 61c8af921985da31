package propose

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// A ResourceQuota that is too small must not be divided among gangs and role replicas so that all of them stay
// incomplete. All gangs therefore get their required Pods before any gang gets optional Pods. After a quota has
// rejected a Pod, Pods are created only for the gang or optional replica with the highest priority. Other incomplete
// gangs and replicas that were never Ready release their quota, one per reconciliation.
//
// This process terminates. A gang or replica that released its quota gets Pods again only when the highest-priority one
// is complete or the quota no longer rejects Pods, and each release leaves one fewer that can release quota.

// incompleteReplica is a role replica that lacks Pods, together with its group.
type quotaClaim struct {
	g *arbiter.Group
	r *target.Replica
}

func (c quotaClaim) isEssential() bool { return c.r.Priority != target.Optional }
func (c quotaClaim) hasServed() bool   { return slices.ContainsFunc(c.r.Pods, (*state.Pod).HasBeenReady) }

// rank returns the replica's priority for quota, where lower is better. Replicas that the model has lost come first,
// then the replicas that gangs need to start, and optional replicas last.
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

// outrankedReplicas returns the role replicas whose missing Pods must not be created yet, because other replicas have a
// higher priority for quota.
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
	// The groups' Pods are created in parallel, so optional replicas wait if another group lacks essential Pods.
	return slices.DeleteFunc(claims, func(c quotaClaim) bool {
		noOtherGroupLacks := len(lacking) == 0 || len(lacking) == 1 && lacking[c.g]
		return c.isEssential() || noOtherGroupLacks
	})
}

// hasRejectedPods reports whether the Ready condition shows a failed creation or a name conflict. Waiting for those
// Pods to be created would be pointless.
func hasRejectedPods(o *outcome) bool {
	r := meta.FindStatusCondition(o.Status.Conditions, workloadv1alpha1.ConditionReady)
	return r != nil && (r.Reason == workloadv1alpha1.ReasonCreateFailed || r.Reason == workloadv1alpha1.ReasonNameConflict)
}

// holdsQuotaInVain reports whether an optional replica uses quota only for Pods that were never Ready. For a
// non-optional replica, it checks the whole gang. It returns false if deleting those Pods would change their revision
// against the user's intent.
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
