package status

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestMergeConditions(t *testing.T) {
	before := metav1.Unix(1, 0)
	condition := func(name string, status metav1.ConditionStatus, reason string, at metav1.Time) metav1.Condition {
		return metav1.Condition{Type: name, Status: status, Reason: reason, LastTransitionTime: at}
	}
	current := []metav1.Condition{
		condition("Accepted", metav1.ConditionTrue, "Accepted", before),
		condition("example.com/Protected", metav1.ConditionTrue, "Protected", before),
		condition("gangway.dev/IgnoredFields", metav1.ConditionTrue, "UnsupportedField", before),
		condition("gangway.dev/Closed", metav1.ConditionTrue, "PolicyNotEnforced", before),
		condition("gangway.dev/Shadowed", metav1.ConditionTrue, "OtherRoute", before),
		condition("PartiallyInvalid", metav1.ConditionTrue, "UnsupportedValue", before),
		condition("ResolvedRefs", metav1.ConditionFalse, "BackendNotFound", before),
	}
	got := mergeConditions(current, []metav1.Condition{
		condition("ResolvedRefs", metav1.ConditionTrue, "ResolvedRefs", metav1.Time{}),
		condition("Accepted", metav1.ConditionTrue, "Other", metav1.Time{}),
	})
	if got[len(got)-1].LastTransitionTime.Equal(&before) {
		t.Error("the time does not change with the status")
	}
	got[len(got)-1].LastTransitionTime = metav1.Time{}
	if diff := cmp.Diff([]metav1.Condition{
		condition("Accepted", metav1.ConditionTrue, "Other", before),
		condition("example.com/Protected", metav1.ConditionTrue, "Protected", before),
		condition("ResolvedRefs", metav1.ConditionTrue, "ResolvedRefs", metav1.Time{}),
	}, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
