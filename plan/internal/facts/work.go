package facts

import (
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/state"
)

// ReasonScaleDown is the reason in status.removals for a unit that its pool no longer needs.
const ReasonScaleDown = "ScaleDown"

// IsScaledDown reports whether an earlier plan has begun to delete a unit because its pool no longer needed it.
func (m *Model) IsScaledDown(name UnitName) bool {
	return slices.ContainsFunc(m.Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Reason == ReasonScaleDown && name == UnitName{r.Group, r.RoleID}
	})
}

// KnowsServers reports whether the Gateway has named a server that is busy or does not answer. In most plans it has not.
func (m *Model) KnowsServers() bool { return !m.LoadQuery.IsEmpty() || len(m.Hung) > 0 }

// IsUnresponsive reports whether the Gateway gets no answers from a role replica, whatever its probes say.
func (m *Model) IsUnresponsive(r *state.Replica) bool {
	entry := r.Entry()
	return entry != nil && m.LoadQuery.Of(entry.Pod).Unresponsive || m.IsHung(r)
}

// OpenWork returns the sequences that the Gateway has open on some role replicas. It is known only during a scale-down.
func (m *Model) OpenWork(replicas ...*state.Replica) (sequences int) {
	for _, r := range replicas {
		if entry := r.Entry(); entry != nil {
			sequences += m.LoadQuery.Of(entry.Pod).Work
		}
	}
	return sequences
}
