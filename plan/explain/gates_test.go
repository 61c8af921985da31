package explain_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan/explain"
)

func TestASchedulingGateIsNamed(t *testing.T) {
	f := fixture.New(t, gangwaytesting.MakeModelServing("ms").SchedulerName(corev1.DefaultSchedulerName).Role(gangwaytesting.MakeRole("a").Obj())).Converge()
	pod := f.Pod("ms-0-a-0-0")
	pod.Spec.SchedulingGates = []corev1.PodSchedulingGate{{Name: "example.com/approval"}, {Name: "kueue.x-k8s.io/topology"}}
	pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{
		{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonSchedulingGated},
	}}

	got := format(explain.ModelServing(f.Snapshot, f.Observed))

	for _, want := range []string{"has the scheduling gate example.com/approval", "waits for the scheduling gates to be removed", "remove the gate"} {
		if !strings.Contains(got, want) {
			t.Errorf("the explanation lacks %q:\n%s", want, got)
		}
	}
	for _, unwanted := range []string{"kueue.x-k8s.io", "a long time to load"} {
		if strings.Contains(got, unwanted) {
			t.Errorf("the explanation contains %q:\n%s", unwanted, got)
		}
	}
}
