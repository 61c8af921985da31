package controllers

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestDesiredReplicas(t *testing.T) {
	for name, tc := range map[string]struct {
		replicas *int32
		asleep   metav1.ConditionStatus
		want     float64
	}{
		"the default":    {nil, metav1.ConditionFalse, 1},
		"awake":          {new(int32(3)), metav1.ConditionFalse, 3},
		"asleep":         {new(int32(3)), metav1.ConditionTrue, 0},
		"scaled to zero": {new(int32(0)), metav1.ConditionFalse, 0},
	} {
		v := &aiinfrav1alpha1.VLLMService{Namespace: "team", Name: "llm"}
		v.Spec.Replicas = tc.replicas
		reportVLLMMetrics(v, &aiinfrav1alpha1.VLLMServiceStatus{Conditions: []metav1.Condition{{Type: workloadv1alpha1.ConditionAsleep, Status: tc.asleep}}})
		if got := testutil.ToFloat64(vllmReplicasDesired); got != tc.want {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}
