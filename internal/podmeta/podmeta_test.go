package podmeta

import "testing"

func TestReplicaWorkloadBelongsToOnlyOneModel(t *testing.T) {
	name := ReplicaWorkload("llm-3", RoleReplica("server", 1))
	if ordinal, ok := GroupOfGang("llm", name); !ok || ordinal != 3 {
		t.Errorf("Workload %q belongs to ServingGroup %d of llm (%t), want 3", name, ordinal, ok)
	}
	if ordinal, ok := GroupOfGang("llm-3-server", name); ok {
		t.Errorf("Workload %q also belongs to ServingGroup %d of llm-3-server", name, ordinal)
	}
}
