package facts

import (
	"fmt"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/state"
)

// failedStartsOf returns a role replica's entry in status.failedStarts, or nil if it has none.
func (m *Model) failedStartsOf(r *state.Replica) *workloadv1alpha1.FailedStartsStatus {
	for i := range m.Status.FailedStarts {
		if record := &m.Status.FailedStarts[i]; record.Group == r.Group.Name && record.RoleID == r.ID {
			return record
		}
	}
	return nil
}

// HasAnnouncedMove reports whether the status says that a role replica has failed often enough to move, and that nothing except
// a lack of capacity prevents the move.
func (m *Model) HasAnnouncedMove(r *state.Replica) bool {
	record := m.failedStartsOf(r)
	return record != nil && (record.State == "" || record.State == workloadv1alpha1.ReasonNoCapacity) && modelinfo.HasFailedEnough(record)
}

// disruptionAfterFailedStarts returns a NodeDisruption, and so requests a replacement replica, if a role replica that
// fails to start should move but no other node can take it. The replica keeps its GPUs while the replacement's pending
// Pods make a node autoscaler add a node.
func (m *Model) disruptionAfterFailedStarts(r *state.Replica, recorded string) NodeDisruption {
	record := m.failedStartsOf(r)
	if record == nil || r.Available || !modelinfo.HasFailedEnough(record) || !modelinfo.LeavesFailingNodes(&m.Spec) || m.isPinned(r) {
		return NodeDisruption{}
	}
	suspects := modelinfo.SuspectedNodes(record.Nodes, m.Status.AvoidedNodes)
	// An existing replacement does not depend on needsNewReplacement, because the record's state also changes while the
	// replacement starts, or while another replica moves. The replacement is kept in both cases.
	hasReplacement := slices.Contains(suspects, recorded) && record.State != workloadv1alpha1.ReasonRevisionUnproven
	if !hasReplacement && !m.needsNewReplacement(record) {
		return NodeDisruption{}
	}
	for _, node := range suspects {
		for _, p := range r.Pods {
			if p.Spec.NodeName == node && !p.IsTerminating() && !p.IsFinished() {
				return NodeDisruption{Node: node, FailsToStart: true, Cause: fmt.Sprintf("the engine in Pod %s keeps failing to start on node %s", p.Name, node)}
			}
		}
	}
	return NodeDisruption{}
}

// needsNewReplacement reports whether a failing replica needs a replacement because no other node can take it. It is
// false during another model's swap, because the replacement would take the GPUs that are being freed.
func (m *Model) needsNewReplacement(record *workloadv1alpha1.FailedStartsStatus) bool {
	cannotMove := record.State == workloadv1alpha1.ReasonNoCapacity || record.State == workloadv1alpha1.ReasonNoOtherNode
	return cannotMove && !MustWithhold(&m.View.Route)
}

// isPinned reports whether one of a role replica's Pod templates sets nodeName, so that a replacement would get the same node.
func (m *Model) isPinned(r *state.Replica) bool {
	revision := m.Revisions.Get(r.Revision)
	if revision == nil {
		return false
	}
	role, _ := revision.Template.Role(r.Role)
	return role.EntryTemplate.Spec.NodeName != "" || role.WorkerTemplate != nil && role.WorkerTemplate.Spec.NodeName != ""
}
