package gangwaytesting

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// PodWrapper builds a Pod with chained setters, which write the fields that the scheduler and the kubelet would write.
type PodWrapper struct {
	corev1.Pod
}

// WrapPod wraps a copy of pod as the API server would store it if it were created at t: with the UID "<name>-uid" and
// in phase Pending.
func WrapPod(pod *corev1.Pod, t time.Time) *PodWrapper {
	w := &PodWrapper{*pod.DeepCopy()}
	w.UID = types.UID(w.Name + "-uid")
	w.CreationTimestamp = metav1.NewTime(t)
	w.Status.Phase = corev1.PodPending
	return w
}

// Obj returns the wrapped Pod, without copying it.
func (w *PodWrapper) Obj() *corev1.Pod { return &w.Pod }

// SetUID sets the UID.
func (w *PodWrapper) SetUID(uid string) *PodWrapper {
	w.ObjectMeta.UID = types.UID(uid)
	return w
}

// DeletionCost sets the Pod's deletion cost annotation.
func (w *PodWrapper) DeletionCost(cost string) *PodWrapper {
	metav1.SetMetaDataAnnotation(&w.ObjectMeta, corev1.PodDeletionCost, cost)
	return w
}

// Unschedulable sets the condition that the scheduler writes when no node fits the Pod.
func (w *PodWrapper) Unschedulable(t time.Time, message string) *PodWrapper {
	w.condition(corev1.PodScheduled, corev1.ConditionFalse, t)
	w.Status.Conditions[len(w.Status.Conditions)-1].Reason = corev1.PodReasonUnschedulable
	w.Status.Conditions[len(w.Status.Conditions)-1].Message = message
	return w
}

// Scheduled binds the Pod to a node.
func (w *PodWrapper) Scheduled(t time.Time, node string) *PodWrapper {
	w.Spec.NodeName = node
	w.condition(corev1.PodScheduled, corev1.ConditionTrue, t)
	return w
}

// Starting sets the state of a Pod whose containers run but have never been Ready.
func (w *PodWrapper) Starting(t time.Time) *PodWrapper {
	if w.Spec.NodeName == "" {
		w.Scheduled(t, "node-0")
	}
	w.Status.Phase = corev1.PodRunning
	w.Status.StartTime = new(metav1.NewTime(t))
	w.condition(corev1.PodInitialized, corev1.ConditionTrue, t)
	w.condition(corev1.PodReady, corev1.ConditionFalse, t)
	w.condition(corev1.ContainersReady, corev1.ConditionFalse, t)
	w.containers(false, corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(t)}})
	return w
}

// Ready sets the state of a Pod whose containers became Ready at t.
func (w *PodWrapper) Ready(t time.Time) *PodWrapper {
	if w.Status.Phase != corev1.PodRunning {
		w.Starting(t)
	}
	w.condition(corev1.PodReady, corev1.ConditionTrue, t)
	w.condition(corev1.ContainersReady, corev1.ConditionTrue, t)
	for i := range w.Status.ContainerStatuses {
		s := &w.Status.ContainerStatuses[i]
		s.Ready = true
		if s.State.Running == nil {
			s.State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(t)}}
		}
	}
	return w
}

// NotReady sets the state of a Pod whose readiness probe failed at t.
func (w *PodWrapper) NotReady(t time.Time) *PodWrapper {
	w.condition(corev1.PodReady, corev1.ConditionFalse, t)
	w.condition(corev1.ContainersReady, corev1.ConditionFalse, t)
	for i := range w.Status.ContainerStatuses {
		w.Status.ContainerStatuses[i].Ready = false
	}
	return w
}

// Restarted sets the state of a Pod whose first container terminated at t and was restarted.
// The Pod is not Ready.
func (w *PodWrapper) Restarted(t time.Time) *PodWrapper {
	w.NotReady(t)
	s := &w.Status.ContainerStatuses[0]
	s.RestartCount++
	s.LastTerminationState = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		ExitCode: 1, Reason: "Error", FinishedAt: metav1.NewTime(t), StartedAt: metav1.NewTime(t),
	}}
	s.State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(t)}}
	return w
}

// Waiting puts the Pod's first container into the waiting state, with a reason such as ImagePullBackOff.
func (w *PodWrapper) Waiting(reason, message string) *PodWrapper {
	if len(w.Status.ContainerStatuses) == 0 {
		w.containers(false, corev1.ContainerState{})
	}
	s := &w.Status.ContainerStatuses[0]
	s.Ready = false
	s.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
	return w
}

// Failed sets the state of a Pod that failed at t, for example because it was evicted.
func (w *PodWrapper) Failed(t time.Time, reason, message string) *PodWrapper {
	if len(w.Status.ContainerStatuses) > 0 {
		w.NotReady(t)
	}
	w.Status.Phase = corev1.PodFailed
	w.Status.Reason = reason
	w.Status.Message = message
	return w
}

// Terminating sets the state of a Pod that was deleted at t with a grace period of 30 seconds.
func (w *PodWrapper) Terminating(t time.Time) *PodWrapper {
	w.DeletionTimestamp = new(metav1.NewTime(t.Add(30 * time.Second)))
	w.DeletionGracePeriodSeconds = ptr.To[int64](30)
	return w
}

func (w *PodWrapper) condition(ct corev1.PodConditionType, status corev1.ConditionStatus, t time.Time) {
	for i := range w.Status.Conditions {
		c := &w.Status.Conditions[i]
		if c.Type != ct {
			continue
		}
		if c.Status != status {
			c.Status = status
			c.LastTransitionTime = metav1.NewTime(t)
		}
		return
	}
	w.Status.Conditions = append(w.Status.Conditions, corev1.PodCondition{
		Type: ct, Status: status, LastTransitionTime: metav1.NewTime(t),
	})
}

func (w *PodWrapper) containers(ready bool, state corev1.ContainerState) {
	if len(w.Status.ContainerStatuses) == 0 {
		for _, c := range w.Spec.Containers {
			w.Status.ContainerStatuses = append(w.Status.ContainerStatuses, corev1.ContainerStatus{Name: c.Name, Image: c.Image})
		}
	}
	for i := range w.Status.ContainerStatuses {
		w.Status.ContainerStatuses[i].Ready = ready
		w.Status.ContainerStatuses[i].State = state
	}
}
