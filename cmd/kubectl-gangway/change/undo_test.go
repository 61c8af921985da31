package change_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	. "github.com/gangway-serving/gangway/internal/testing"
)

func TestUndoRestoresTheRolesInTheGatewayRef(t *testing.T) {
	env := newTestEnv(t)
	ms := env.create(small().GatewayRef("llm", "http", "llm.test"))
	// This edit creates no revision, so the manager must update the existing revision's record.
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}
	})
	env.waitForRollout(ms)
	if got := env.run("undo ms/sample"); got.Code != 1 || !strings.Contains(got.Stderr, "apply the earlier manifest") {
		t.Errorf("undo without an earlier revision: %+v", got)
	}
	want := ms.DeepCopy()

	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.GatewayRef.PrefillDecode, ms.Spec.Template.Roles = nil, []workloadv1alpha1.Role{MakeRole("server").Obj()}
	})
	env.waitForRollout(ms)
	adapter := &gangwayv1alpha1.RoleScalingAdapter{Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: ms.Name, Role: "server"}}
	adapter.Namespace, adapter.Name = ms.Namespace, "auto"
	if err := env.client.Create(t.Context(), adapter); err != nil {
		t.Fatal(err)
	}
	got := env.run("undo ms/sample")
	const warnings = `Warning: for revision 1, undo sets spec.gatewayRef.prefillDecode to {"protocol":"vLLM"}
Warning: revision 1 has no role server, so RoleScalingAdapter "auto" has no effect; delete it, or create one for a restored role
`
	if got.Code != 0 || got.Stderr != warnings {
		t.Errorf("undo: %+v", got)
	}
	env.waitForRollout(ms)
	if diff := cmp.Diff(want.Spec.GatewayRef, ms.Spec.GatewayRef); diff != "" || ms.Status.UpdateRevision != want.Status.UpdateRevision {
		t.Errorf("revision %s, want %s; gatewayRef (-want +got):\n%s", ms.Status.UpdateRevision, want.Status.UpdateRevision, diff)
	}
}

func TestUndoMovesAModelBackFromKueueToVolcano(t *testing.T) {
	env := newTestEnv(t)
	ms := env.create(small().Annotation(podmeta.AnnotationQueue, "default"))
	want := ms.DeepCopy()
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.SchedulerName, ms.Annotations = corev1.DefaultSchedulerName, nil
		ms.Labels = map[string]string{kueue.LabelQueue: "team", "owner": "a"}
	})
	env.waitForRollout(ms)

	got := env.run("undo ms/sample")
	const warnings = `Warning: for revision 1, undo removes metadata.labels[kueue.x-k8s.io/queue-name], which was "team"
Warning: for revision 1, undo sets metadata.annotations[scheduling.volcano.sh/queue-name] to "default"
`
	if got.Code != 0 || got.Stderr != warnings {
		t.Errorf("undo: %+v", got)
	}
	env.waitForRollout(ms)
	if diff := cmp.Diff([]any{map[string]string{"owner": "a"}, want.Annotations}, []any{ms.Labels, ms.Annotations}); diff != "" {
		t.Errorf("labels and annotations (-want +got):\n%s", diff)
	}
}
