package vllm

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/route"
)

// sleepCondition returns the condition Asleep, or nil.
func sleepCondition(s Snapshot) *metav1.Condition {
	if observed := s.VLLMService.Status.Conditions; swapstartup.CannotStart(observed...) && !serves(s) {
		return route.Asleep(s.Route, observed, false)
	}
	rollingOut := s.Deployment != nil && s.Deployment.Status.UpdatedReplicas < s.Deployment.Status.Replicas
	// During a download, a Deployment with other weights wakes with those.
	cannotWake := s.awaitsWeights() && (s.Deployment == nil || deployedCommit(s) != "")
	return route.Asleep(s.Route, s.VLLMService.Status.Conditions, rollingOut || cannotWake)
}

// withSleep lets all decisions treat a sleeping model like one with 0 replicas.
func withSleep(s Snapshot) Snapshot {
	if c := sleepCondition(s); c != nil && c.Status == metav1.ConditionTrue {
		s.VLLMService = new(*s.VLLMService)
		s.VLLMService.Spec.Replicas = new(int32(0))
	}
	return s
}
