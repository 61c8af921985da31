package vllm

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// stalled returns a model with 3 replicas, maxSurge 1 and maxUnavailable 0. Two old Pods serve, and two new Pods fail.
func stalled() *Snapshot {
	s := new(readySnapshot())
	s.VLLMService.Spec.Replicas = new(int32(3))
	s.VLLMService.Spec.Strategy = &appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{MaxUnavailable: new(intstr.FromInt32(0))}}
	s.Deployment = recordedDeployment(s.VLLMService)
	s.Deployment.Status = appsv1.DeploymentStatus{Replicas: 4, UpdatedReplicas: 2, AvailableReplicas: 2, UnavailableReplicas: 2}
	return s
}

// expectDeployment makes one pass. A write leaves the status stale until observe is called.
func (s *Snapshot) expectDeployment(t *testing.T, want string) {
	t.Helper()
	if written := s.carryOut(now); written != "" {
		s.Deployment.Generation++
	}
	d := s.Deployment
	got := fmt.Sprintf("replicas=%d maxSurge=%s", *d.Spec.Replicas, d.Spec.Strategy.RollingUpdate.MaxSurge)
	if d.Spec.Paused {
		got += " paused"
	}
	if d.Annotations[annotationResizing] != "" {
		got += " by Gangway"
	}
	if got != want {
		t.Fatalf("the Deployment has %q, want %q", got, want)
	}
}

func (s *Snapshot) observe() { s.Deployment.Status.ObservedGeneration = s.Deployment.Generation }

func TestScaleDownInAStalledRolloutAvoidsProportionalScaling(t *testing.T) {
	s := stalled()
	s.expectDeployment(t, "replicas=3 maxSurge=1")
	s.VLLMService.Spec.Replicas = new(int32(2))
	s.expectDeployment(t, "replicas=2 maxSurge=2 paused by Gangway")

	// Nothing changes before the controller has seen the first write, not even for another scale-down.
	s.expectDeployment(t, "replicas=2 maxSurge=2 paused by Gangway")
	s.VLLMService.Spec.Replicas = new(int32(1))
	s.expectDeployment(t, "replicas=2 maxSurge=2 paused by Gangway")
	s.observe()
	s.expectDeployment(t, "replicas=1 maxSurge=3 paused by Gangway")
	s.observe()
	s.expectDeployment(t, "replicas=1 maxSurge=1")
	s.observe()
	if written := s.carryOut(now); written != "" {
		t.Errorf("it writes %s at rest", written)
	}
}

func TestScalingThatCannotCostAReadyPodTakesOneWrite(t *testing.T) {
	for name, c := range map[string]struct {
		replicas int32
		change   func(*appsv1.DeploymentStatus)
	}{
		"a scale-up":         {4, func(*appsv1.DeploymentStatus) {}},
		"zero replicas":      {0, func(*appsv1.DeploymentStatus) {}},
		"all Pods are Ready": {2, func(st *appsv1.DeploymentStatus) { st.AvailableReplicas, st.UnavailableReplicas = 4, 0 }},
		"no Pod is Ready":    {2, func(st *appsv1.DeploymentStatus) { st.AvailableReplicas, st.UnavailableReplicas = 0, 4 }},
		"no rollout":         {2, func(st *appsv1.DeploymentStatus) { st.UpdatedReplicas = 4 }},
	} {
		t.Run(name, func(t *testing.T) {
			s := stalled()
			s.VLLMService.Spec.Replicas = &c.replicas
			c.change(&s.Deployment.Status)
			s.expectDeployment(t, fmt.Sprintf("replicas=%d maxSurge=1", c.replicas))
		})
	}
}

func TestScaleDownDoesNotResumeADeploymentThatTheUserHasPaused(t *testing.T) {
	s := stalled()
	s.Deployment.Spec.Paused, s.VLLMService.Spec.Replicas = true, new(int32(2))
	s.expectDeployment(t, "replicas=2 maxSurge=2 paused")
	s.observe()
	s.expectDeployment(t, "replicas=2 maxSurge=2 paused")
	s.Deployment.Spec.Paused = false
	s.expectDeployment(t, "replicas=2 maxSurge=1")
}

func TestScaleToZeroEndsThePauseForScaling(t *testing.T) {
	s := stalled()
	s.VLLMService.Spec.Replicas = new(int32(2))
	s.expectDeployment(t, "replicas=2 maxSurge=2 paused by Gangway")
	s.VLLMService.Spec.Replicas = new(int32(0))
	s.expectDeployment(t, "replicas=0 maxSurge=1")
}
