package change

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/revision"
)

func TestRollBackGivesTheSameRevisionAndKeepsReplicas(t *testing.T) {
	role := func(name string) *RoleWrapper { return MakeRole(name).Replicas(4).Workers(1).Port(8000) }
	old := MakeModelServing("m").Role(role("prefill").Obj()).Role(role("decode").Obj())
	ChangeSpec(old.Obj(), "plugin", "demo-pod-tweaks") // None of the cases has it.
	cases := map[string]struct {
		now      *ModelServingWrapper
		replicas map[string]int32
	}{
		"another image": {
			MakeModelServing("m").Role(role("prefill").Image("other:2").Obj()).Role(role("decode").Replicas(7).Obj()),
			map[string]int32{"prefill": 4, "decode": 7},
		},
		"no workers": {
			MakeModelServing("m").Role(MakeRole("prefill").Replicas(2).Port(8000).Obj()).Role(role("decode").Obj()),
			map[string]int32{"prefill": 2, "decode": 4},
		},
		"a role that was removed, and another one that the gang requires": {
			MakeModelServing("m").Role(role("decode").Obj()).Role(role("router").Obj()).MinRoleReplicas("router", 1).MinRoleReplicas("decode", 2),
			map[string]int32{"prefill": 4, "decode": 4},
		},
		"another scheduler": {
			MakeModelServing("m").SchedulerName("other").Role(role("prefill").Obj()).Role(role("decode").Obj()),
			map[string]int32{"prefill": 4, "decode": 4},
		},
		"another order": {
			MakeModelServing("m").Role(role("decode").Obj()).Role(role("prefill").Obj()),
			map[string]int32{"prefill": 4, "decode": 4},
		},
	}
	target, _, _, err := revision.Resolve(old.Obj(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			obj := toUnstructured(t, tc.now.Obj())
			if _, err := rollBack(tc.now.Obj(), obj, target); err != nil {
				t.Fatal(err)
			}
			ms := &workloadv1alpha1.ModelServing{}
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, ms); err != nil {
				t.Fatal(err)
			}
			again, create, _, err := revision.Resolve(ms, []*appsv1.ControllerRevision{target})
			if err != nil || create || again.Name != target.Name {
				t.Errorf("revision %s, created: %v, error: %v; want the existing revision %s", again.Name, create, err, target.Name)
			}
			got := map[string]int32{}
			for _, r := range ms.Spec.Template.Roles {
				got[r.Name] = *r.Replicas
			}
			if diff := cmp.Diff(tc.replicas, got); diff != "" {
				t.Errorf("replicas of the roles (-want +got):\n%s", diff)
			}
			if gang := ms.Spec.Template.GangPolicy; gang != nil {
				if diff := cmp.Diff(map[string]int32{"decode": 2}, gang.MinRoleReplicas); diff != "" {
					t.Errorf("minRoleReplicas (-want +got):\n%s", diff)
				}
			}
		})
	}
	t.Run("the same template", func(t *testing.T) {
		now := old.Clone().Replicas(9)
		obj := toUnstructured(t, now.Obj())
		before := obj.DeepCopy()
		result, err := rollBack(now.Obj(), obj, target)
		if err != nil || result != (outcome{done: "already has the template of revision 1"}) {
			t.Errorf("outcome %+v, error %v", result, err)
		}
		if diff := cmp.Diff(before, obj); diff != "" {
			t.Errorf("the object changed (-before +after):\n%s", diff)
		}
	})
}

func toUnstructured(t *testing.T, ms *workloadv1alpha1.ModelServing) *unstructured.Unstructured {
	t.Helper()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(ms)
	if err != nil {
		t.Fatal(err)
	}
	return &unstructured.Unstructured{Object: content}
}

func TestUndoOfAHeldRolloutSkipsTheRevisionsThatFailed(t *testing.T) {
	for rolloutType, fallback := range map[string]int{"group": 1, "role": 0} {
		ms := ParseSpec("m", "roles=a:1:0,b:1:0 type="+rolloutType)
		h := &history{ms: ms}
		// The edit of role b has worked. In a rollout of roles, the Pods of role a still have the first revision.
		for _, edit := range [][2]string{{"a", "1"}, {"b", "2"}, {"a", "fails"}, {"a", "fails-too"}} {
			ChangeSpec(ms, "image", edit[0], edit[1])
			rev, _, _, err := revision.Resolve(ms, h.revisions)
			if err != nil {
				t.Fatal(err)
			}
			h.revisions, h.update = append(h.revisions, rev), rev
		}
		ms.Status.FallbackRevision = h.revisions[fallback].Name
		ms.Status.Roles = []workloadv1alpha1.RoleStatus{{Name: "a", FallbackRevision: ms.Status.FallbackRevision}, {Name: "b"}}
		ms.Status.Conditions = []metav1.Condition{{Type: workloadv1alpha1.ConditionRolloutStalled, Status: metav1.ConditionTrue}}
		if got := h.previous().Revision; got != 2 {
			t.Errorf("%s: undo returns to revision %d, want 2", rolloutType, got)
		}
	}
}
