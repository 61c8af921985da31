package rolescaling_test

import (
	"testing"

	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

// Before each update, two ServingGroups have 3 replicas of decode. The update also moves the role to the front.
func TestKeep(t *testing.T) {
	asks := func(n int32) gangwayv1alpha1.RoleScalingAdapter { return adapter("a", "decode", &n) }
	for name, tt := range map[string]struct {
		adapter             gangwayv1alpha1.RoleScalingAdapter
		sent, minimum, want int32
	}{
		"lower number":                      {asks(6), 1, 0, 3},
		"higher number":                     {asks(6), 5, 0, 3},
		"number of the adapter":             {asks(7), 4, 0, 4},
		"number of the adapter is rejected": {asks(0), 2, 2, 3},
		"same number":                       {asks(8), 3, 0, 3},
		"higher minimum of the gang":        {asks(6), 5, 4, 4},
		"adapter without a number":          {adapter("a", "decode", nil), 1, 0, 3},
		"adapter of another role":           {adapter("a", "prefill", ptr.To[int32](4)), 1, 0, 1},
		"adapter that is being deleted":     {deleting(asks(6)), 1, 0, 1},
	} {
		ms := twoRoles(2)
		roles := ms.Spec.Template.Roles
		roles[0], roles[1] = roles[1], roles[0]
		roles[0].Replicas = new(tt.sent)
		ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"decode": tt.minimum}}
		changes, warnings := rolescaling.Keep(ms, twoRoles(2), []gangwayv1alpha1.RoleScalingAdapter{tt.adapter})
		for _, c := range changes {
			*roles[c.Index].Replicas = c.To
		}
		if got := *roles[0].Replicas; got != tt.want || (len(warnings) > 0) != (tt.sent != tt.want) {
			t.Errorf("%s: %d replicas, want %d; warnings: %q", name, got, tt.want, warnings)
		}
	}
}

// One apply adds a group, and has the number that the role gets once that serves.
func TestKeepWhileAnAddedGroupLoads(t *testing.T) {
	ms, old := twoRoles(3), twoRoles(2)
	old.Status.ServingReplicas, ms.Spec.Template.Roles[1].Replicas = 2, ptr.To[int32](2)
	changes, _ := rolescaling.Keep(ms, old, []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", ptr.To[int32](6))})
	if len(changes) != 1 || changes[0].To != 3 {
		t.Errorf("changes: %+v, want one to 3 replicas", changes)
	}
}
