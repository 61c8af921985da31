package vllm

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/route"
)

// scaleToZeroCondition returns the Asleep (scaled to zero) condition, or nil if the model does not scale to zero.
func scaleToZeroCondition(s Snapshot) *metav1.Condition {
	if observed := s.VLLMService.Status.Conditions; swapstartup.CannotStart(observed...) && !serves(s) {
		return route.Asleep(s.Route, observed, false)
	}
	rollingOut := s.Deployment != nil && s.Deployment.Status.UpdatedReplicas < s.Deployment.Status.Replicas
	// While new weights are downloading, a Deployment that has other weights can still cold start with the weights that
	// it has.
	cannotColdStart := s.awaitsWeights() && (s.Deployment == nil || deployedCommit(s) != "")
	return route.Asleep(s.Route, s.VLLMService.Status.Conditions, rollingOut || cannotColdStart)
}

// withScaleToZero sets the replicas in the snapshot's spec to 0 while the model is scaled to zero, so that later
// decisions need no special case.
func withScaleToZero(s Snapshot) Snapshot {
	if c := scaleToZeroCondition(s); c != nil && c.Status == metav1.ConditionTrue {
		s.VLLMService = new(*s.VLLMService)
		s.VLLMService.Spec.Replicas = new(int32(0))
	}
	return s
}
