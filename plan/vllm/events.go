package vllm

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/route"
)

// conditionEvents reports every condition with a new status or reason. Ready repeats the message of another
// condition, so it is reported only when it becomes True, or when no other condition has its message, as for a
// problem of the Service.
func conditionEvents(before, after []metav1.Condition) []action.Event {
	var events []action.Event
	reported := map[string]bool{}
	for _, c := range after {
		if c.Type == route.ConditionHostClaimed || c.Type == workloadv1alpha1.ConditionEnginesHung {
			continue // The first only repeats the spec, and each deletion for the second has an Event.
		}
		old := meta.FindStatusCondition(before, c.Type)
		changed := old == nil || old.Status != c.Status || old.Reason != c.Reason
		isReady := c.Type == v1alpha1.ConditionReady
		// The Deployment itself reports the normal changes of its replicas.
		routine := c.Type == v1alpha1.ConditionAvailable && (c.Status == metav1.ConditionTrue || c.Reason == v1alpha1.ReasonReplicasNotReady)
		if changed && !routine && (!reported[c.Message] || isReady && c.Status == metav1.ConditionTrue) {
			events = append(events, action.Event{Type: eventType(c), Reason: c.Reason, Message: c.Message, Field: "status.conditions{" + c.Type + "}"})
		}
		reported[c.Message] = true
	}
	return events
}

// eventType returns Warning for conditions that need an action by a user.
func eventType(c metav1.Condition) string {
	if c.Status == metav1.ConditionTrue || c.Type == workloadv1alpha1.ConditionAsleep {
		return corev1.EventTypeNormal
	}
	switch c.Reason {
	case v1alpha1.ReasonDeploymentProgressing, v1alpha1.ReasonReplicasNotReady, v1alpha1.ReasonTerminating,
		v1alpha1.ReasonPVCNotBound, workloadv1alpha1.ReasonWaitingForGatewayController:
		return corev1.EventTypeNormal
	}
	return corev1.EventTypeWarning
}
