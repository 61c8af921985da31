package plan

import (
	"time"

	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// EvictionTimeout is how long the records in status.evictions and status.drains count. A PodDisruptionBudget waits
// as long for an admitted eviction.
const EvictionTimeout = facts.EvictionTimeout

// EvictionMinimum is what evictions must leave.
type EvictionMinimum struct {
	// Groups is a number of serving ServingGroups.
	Groups int
	// Roles maps a role to a number of whole replicas in each ServingGroup.
	Roles map[string]int
}

// EvictionVerdict is the answer to an eviction.
type EvictionVerdict struct {
	Allowed bool
	// Spends: the eviction is allowed only once it is recorded in status.evictions, at the observed resourceVersion.
	Spends bool
	// Reason is what a refused eviction waits for.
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
