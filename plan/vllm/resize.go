package vllm

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
)

// When the replica count changes during a rollout, the Deployment controller resizes all ReplicaSets in proportion,
// until they have replicas + maxSurge Pods in total. It ignores which Pods are Ready. If a Deployment with 2 old Pods
// that serve and 2 new Pods that crash goes from 3 replicas to 2, it loses an old Pod even with maxUnavailable: 0.
//
// Gangway avoids this step with two writes:
//  1. It changes the replica count, and raises maxSurge so that replicas + maxSurge is the current total. The
//     controller then accepts the new count without resizing any ReplicaSet. The same write pauses the Deployment,
//     because the rollout would otherwise use the higher maxSurge to create Pods.
//  2. Once the controller has observed that, Gangway restores maxSurge and resumes the Deployment. The rolling update
//     then removes the surplus. It starts with the old Pods that are not Ready, and it respects maxUnavailable.
//
// The controller repeats the proportional step for as long as a Deployment is paused. If the user has paused it, the
// second write therefore waits until the user resumes it or all Pods are Ready.

// annotationResizing marks a Deployment that Gangway has paused, so that Gangway never resumes a Deployment that the
// user has paused.
const annotationResizing = "gangway.dev/paused-for-scaling"

// protectReadyPods changes the desired Deployment so that proportional scaling cannot remove Ready Pods in place of failing Pods.
func protectReadyPods(desired, current *appsv1.Deployment) {
	if metav1.HasAnnotation(current.ObjectMeta, annotationResizing) {
		delete(desired.Annotations, annotationResizing)
		desired.Spec.Paused = false
	}
	replicas, st := *desired.Spec.Replicas, &current.Status
	isPartlyReady := st.AvailableReplicas > 0 && st.UnavailableReplicas > 0
	if replicas == 0 || desired.Spec.Strategy.RollingUpdate == nil || !isPartlyReady || st.UpdatedReplicas >= st.Replicas {
		return
	}
	// Unlike status.replicas, this sum includes the Pods that a quota has rejected.
	surplus := st.AvailableReplicas + st.UnavailableReplicas - replicas
	isScaled := replicas != ptr.Deref(current.Spec.Replicas, 1)
	switch {
	case isStatusStale(current) && (isScaled || current.Spec.Paused):
		// The total in the status may be outdated, or the controller has not seen the first write yet.
		desired.Spec.Replicas, desired.Spec.Strategy = new(ptr.Deref(current.Spec.Replicas, 1)), *current.Spec.Strategy.DeepCopy()
		if current.Spec.Paused {
			pauseForScaling(desired)
		}
	case surplus > maxSurge(desired, replicas) && (isScaled || desired.Spec.Paused):
		desired.Spec.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(surplus))
		pauseForScaling(desired)
	}
}

func pauseForScaling(d *appsv1.Deployment) {
	if !d.Spec.Paused {
		d.Spec.Paused = true
		metav1.SetMetaDataAnnotation(&d.ObjectMeta, annotationResizing, "true")
	}
}

// maxSurge returns the absolute maxSurge of a Deployment with the strategy RollingUpdate.
func maxSurge(d *appsv1.Deployment, replicas int32) int32 {
	// The error can be ignored, because the API server has validated the value.
	surge, _ := intstr.GetScaledValueFromIntOrPercent(d.Spec.Strategy.RollingUpdate.MaxSurge, int(replicas), true)
	return int32(surge)
}
