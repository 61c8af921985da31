package admin

import (
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestTopHasTheAutoscalersOfItsModels(t *testing.T) {
	objects := &kubetest.Cache{}
	for namespace, desired := range map[string]int32{"own": 3, "other": 4, "inactive": 0} {
		name := metav1.ObjectMeta{Namespace: namespace, Name: "a"}
		objects.Put(
			&gangwayv1alpha1.RoleScalingAdapter{ObjectMeta: name, Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: "qwen", Role: "decode"}},
			&gangwayv1alpha1.ModelAutoscaler{
				ObjectMeta: name, Spec: gangwayv1alpha1.ModelAutoscalerSpec{ScaleTargetRef: gangwayv1alpha1.ScaleTargetRef{Kind: "RoleScalingAdapter", Name: "a"}},
				Status: gangwayv1alpha1.ModelAutoscalerStatus{DesiredReplicas: desired, ServingReplicas: 1, Conditions: []metav1.Condition{{Type: "Ready", Reason: "Why"}}},
			})
	}
	s := New(Options{Live: objects, Ready: http.NotFoundHandler()}, nil)
	models := []adminapi.Model{{Name: "own/qwen"}, {Name: "inactive/qwen"}}
	must(t, s.addAutoscalers(t.Context(), models))
	want := []adminapi.Model{
		{Name: "own/qwen", Autoscalers: []adminapi.Autoscaler{{Name: "a", Role: "decode", Serving: 1, Desired: 3, Reason: "Why"}}}, {Name: "inactive/qwen"},
	}
	if diff := cmp.Diff(want, models); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
