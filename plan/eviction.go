package plan

import (
	"time"

	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// EvictionTimeout is how long the records in status.evictions and status.drains remain valid. A PodDisruptionBudget
// waits equally long for an admitted eviction.
const EvictionTimeout = facts.EvictionTimeout

// EvictionMinimum is the capacity that a model must still have after an eviction.
type EvictionMinimum struct {
	// Groups is the number of ServingGroups that must keep serving.
	Groups int
	// Roles maps a role to the number of its replicas that must stay available in each ServingGroup.
	Roles map[string]int
}

// EvictionVerdict is the decision on a request to evict a Pod.
type EvictionVerdict struct {
	Allowed bool
	// Spends is true if the eviction uses up part of the disruption budget. The caller must then record it in
	// status.evictions, at the observed resourceVersion, before allowing it.
	Spends bool
	// Reason explains why the eviction is rejected, and what it has to wait for.
	Reason string
}

// CheckEviction decides whether a Pod may be evicted now. It reads the ModelServing, the Pods, the Revisions and the
// HTTPRoute of s.
func CheckEviction(s state.Snapshot, pod string, minimum EvictionMinimum, now time.Time) EvictionVerdict {
	m, err := facts.Read(s, now, target.StrategyOf(&s.ModelServing.Spec), nil)
	if err != nil || m.DeletionTimestamp != nil {
		return EvictionVerdict{Allowed: true}
	}
	spends, refusal := arbiter.Evict(m, pod, minimum.Groups, minimum.Roles)
	switch {
	case refusal == "" || !m.Held:
	case m.WouldFailRequests("", m.Update):
		refusal += "; the held rollout's new Pods do not count, so undo the rollout or add a replica"
	default:
		refusal += "; the new Pod that fails requests does not count, so replace that Pod or add a replica"
	}
	return EvictionVerdict{Allowed: refusal == "", Spends: spends, Reason: refusal}
}
