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
type incompleteReplica struct {
	g *arbiter.Group
	r *target.Replica
}

func (r incompleteReplica) isEssential() bool { return r.r.Priority != target.Optional }
func (r incompleteReplica) hasServed() bool {
	return slices.ContainsFunc(r.r.Pods, (*state.Pod).HasBeenReady)
}

// rank returns the replica's priority for quota, where lower is better. Replicas that the model has lost come first,
// then the replicas that gangs need to start, and optional replicas last.
func (r incompleteReplica) rank() int {
	switch {
	case r.isEssential() && (len(r.g.Recovery.Records) > 0 || r.g.HasServed()):
		return 0
	case !lastRecovery(r.g, r.r).IsZero():
		return 1
	case r.isEssential() && r.g.Replacement != nil:
		return 2
	case r.isEssential():
		return 3
	case r.r.ActivePods > 0:
		return 4
	default:
		return 5
	}
}

// outrankedReplicas returns the role replicas whose missing Pods must not be created yet, because other replicas have a
// higher priority for quota.
func outrankedReplicas(o *outcome) []incompleteReplica {
	var replicas []incompleteReplica
	lacking := map[*arbiter.Group]bool{}
	for g, r := range o.KeptReplicas() {
		if c := (incompleteReplica{g, r}); o.GetsPods(g, r) {
			replicas = append(replicas, c)
			if c.isEssential() {
				lacking[g] = true
			}
		}
	}
	if len(replicas) > 0 && o.QuotaExceeded {
		best := slices.MinFunc(replicas, func(a, b incompleteReplica) int { return a.rank() - b.rank() })
		return slices.DeleteFunc(replicas, func(c incompleteReplica) bool { return c == best || c.g == best.g && c.isEssential() })
	}
	if hasRejectedPods(o) {
		return nil
	}
	// The groups' Pods are created in parallel, so optional replicas wait if another group lacks essential Pods.
	return slices.DeleteFunc(replicas, func(c incompleteReplica) bool {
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
func (r incompleteReplica) holdsQuotaInVain(o *outcome) bool {
	switch {
	case !r.g.Due && !o.IsRecreatedUnchanged(r.g.Group):
		return false
	case r.isEssential():
		return r.g.ActivePods > 0 && !r.g.HasServed()
	default:
		return r.r.ActivePods > 0 && !r.hasServed()
	}
}
