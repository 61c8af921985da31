package facts

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/state"
)

// ReasonScaleDown is the reason in status.removals for a group or role replica that is deleted because fewer replicas
// are needed.
const ReasonScaleDown = "ScaleDown"

// IsScaledDown reports whether an earlier plan has begun to delete a group or role replica because fewer replicas were
// needed.
func (m *Model) IsScaledDown(name UnitName) bool {
	return slices.ContainsFunc(m.Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Reason == ReasonScaleDown && name == UnitName{r.Group, r.RoleID}
	})
}

// KnowsServers reports whether the Gateway has reported any server as busy or unresponsive. In most plans, it has not.
func (m *Model) KnowsServers() bool { return !m.LoadQuery.IsEmpty() || len(m.Hung) > 0 }

// IsUnresponsive reports whether a role replica does not respond to the Gateway's requests, regardless of what its
// probes say.
func (m *Model) IsUnresponsive(r *state.Replica) bool {
	entry := r.Entry()
	return entry != nil && m.LoadQuery.Of(entry.Pod).Unresponsive || m.IsHung(r)
}

// OpenWork returns the number of sequences (responses being generated) that the Gateway has in flight on the given role
// replicas. That number is known only during a scale-down.
func (m *Model) OpenWork(replicas ...*state.Replica) (sequences int) {
	for _, r := range replicas {
		if entry := r.Entry(); entry != nil {
			sequences += m.LoadQuery.Of(entry.Pod).Work
		}
	}
	return sequences
}
