package node

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

// behaviorFor returns the behavior that the node gives to a Pod, or "" to leave it to kwok.
func behaviorFor(pod *corev1.Pod) string {
	if pod.Annotations[cluster.BehaviorAnnotation] != "" || imageOf(pod) == nil {
		return ""
	}
	return cluster.BehaviorExternal
}

// claimed reports whether the node, and not kwok, reports the status of a Pod and removes it.
func claimed(pod *corev1.Pod) bool {
	return pod.Annotations[cluster.BehaviorAnnotation] == cluster.BehaviorExternal
}

// claim takes over a Pod that is older than the node's webhook.
func (p *pods) claim(pod *corev1.Pod) error {
	behavior := behaviorFor(pod)
	if behavior == "" {
		return nil
	}
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q,"annotations":{%q:%q}}}`, pod.UID, cluster.BehaviorAnnotation, behavior)
	_, err := p.k8s.CoreV1().Pods(pod.Namespace).Patch(p.ctx, pod.Name, types.MergePatchType, patch, metav1.PatchOptions{})
	return err
}

// release removes the object of a terminating Pod that has no process.
func (p *pods) release(pod *corev1.Pod) {
	if current, err := p.lister.Pods(pod.Namespace).Get(pod.Name); err != nil || !claimed(current) {
		return
	}
	err := p.k8s.CoreV1().Pods(pod.Namespace).Delete(p.ctx, pod.Name, metav1.DeleteOptions{
		GracePeriodSeconds: ptr.To[int64](0), Preconditions: metav1.NewUIDPreconditions(string(pod.UID)),
	})
	if !apierrors.IsConflict(err) { // The name belongs to the next Pod.
		p.logError(pod, client.IgnoreNotFound(err))
	}
}

// report writes the state of the container to the status of the Pod.
func (c *container) report(state corev1.ContainerState, started, ready bool) {
	c.status.State, c.status.Started, c.status.Ready = state, &started, ready
	api := c.k8s.CoreV1().Pods(c.pod.Namespace)
	for {
		pod, err := api.Get(c.killed, c.pod.Name, metav1.GetOptions{})
		if err == nil && pod.UID == c.pod.UID && claimed(pod) {
			setStatus(pod, c.status)
			_, err = api.UpdateStatus(c.killed, pod, metav1.UpdateOptions{})
		}
		if !apierrors.IsConflict(err) {
			c.logError(c.pod, client.IgnoreNotFound(err))
			return
		}
	}
}

// setStatus sets the status of a Pod from that of its first container. The others are ready when it is.
func setStatus(pod *corev1.Pod, first corev1.ContainerStatus) {
	for i := range pod.Status.ContainerStatuses {
		s := &pod.Status.ContainerStatuses[i]
		s.Ready = first.Ready
		if s.Name == first.Name {
			*s = first
		}
	}
	status, reason := corev1.ConditionFalse, "ContainersNotReady"
	if first.Ready {
		status, reason = corev1.ConditionTrue, ""
	}
	for i, c := range pod.Status.Conditions {
		switch {
		case c.Status == status:
		case c.Type == corev1.PodReady && first.Ready && len(pod.Spec.ReadinessGates) > 0:
			pod.Status.Conditions[i].Reason = "ReadinessGatesNotReady" // A stage of kwok follows the gates.
		case c.Type == corev1.PodReady, c.Type == corev1.ContainersReady:
			pod.Status.Conditions[i] = corev1.PodCondition{Type: c.Type, Status: status, Reason: reason, LastTransitionTime: metav1.Now()}
		}
	}
	if end := first.State.Terminated; end != nil && pod.DeletionTimestamp != nil {
		pod.Status.Phase = corev1.PodSucceeded
		if end.ExitCode != 0 {
			pod.Status.Phase = corev1.PodFailed
		}
	}
}
