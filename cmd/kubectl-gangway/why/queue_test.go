package why_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestWhyNamesTheQueueOfTheModel(t *testing.T) {
	s := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}
	policy := func(name gatewayv1.ObjectName) *gangwayv1alpha1.BackendLBPolicy {
		target := gatewayv1.LocalPolicyTargetReference{Group: "workload.serving.volcano.sh", Kind: workloadv1alpha1.ModelServingKind, Name: name}
		return &gangwayv1alpha1.BackendLBPolicy{Name: string(name), Spec: gangwayv1alpha1.BackendLBPolicySpec{
			TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: target}},
			Queue:      &gangwayv1alpha1.BackendQueue{RequestsPerServer: 8},
		}}
	}
	own := policy("sample")
	create(t, s.namespace, newModel(), own, policy("unrelated"))
	for status, want := range map[metav1.ConditionStatus]string{
		metav1.ConditionFalse: "BackendLBPolicy sample: its queue has no effect\n  Why:     The message\n",
		metav1.ConditionTrue:  "BackendLBPolicy sample: each server runs 8 requests; additional requests are queued in the Gateway for up to 5m\n",
	} {
		own.Status.Ancestors = []gatewayv1.PolicyAncestorStatus{{
			AncestorRef: gatewayv1.ParentReference{Name: "llm"}, ControllerName: "gangway.dev/gateway",
			Conditions: []metav1.Condition{{Type: "Accepted", Status: status, Reason: "Reason", Message: "The message", LastTransitionTime: metav1.Now()}},
		}}
		if err := server.Client.Status().Update(t.Context(), own); err != nil {
			t.Fatal(err)
		}
		if out, _, _ := s.run("ms/sample"); !strings.Contains(out, want) || strings.Contains(out, "unrelated") {
			t.Errorf("got:\n%s\nwant:\n%s", out, want)
		}
	}
}
