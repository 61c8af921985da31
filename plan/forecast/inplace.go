package forecast

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// isRestarting reports whether a Pod has been updated in place and is expected to become Ready again.
func isRestarting(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod, blockers state.Blockers) bool {
	if pod.Annotations[names.AnnotationInPlaceUpdate] == "" {
		return false
	}
	reason, _, transient := status.DiagnosePods(blockers, pod)
	hasLastingProblem := reason != "" && !transient
	return !hasLastingProblem && slices.ContainsFunc(ms.Status.InPlaceUpdates, func(u workloadv1alpha1.InPlaceUpdateStatus) bool {
		return !u.TimedOut && u.Group == pod.Labels[names.LabelGroup] && slices.Contains(u.RoleIDs, pod.Labels[names.LabelRoleID])
	})
}

// restartCount returns the restart count that a Pod's container will have once it runs the image in its spec.
func restartCount(pod *corev1.Pod, container string) int32 {
	for _, c := range pod.Status.ContainerStatuses {
		switch {
		case c.Name != container || pod.Annotations[names.AnnotationInPlaceUpdate] == "":
		case (&state.Pod{Pod: pod}).AwaitsRestart(c):
			return c.RestartCount + 1
		default:
			return c.RestartCount
		}
	}
	return 0
}

func sameImages(a, b *corev1.Pod) bool {
	return slices.EqualFunc(a.Spec.Containers, b.Spec.Containers, func(a, b corev1.Container) bool { return a.Image == b.Image })
}

// startsUpdate reports whether st records an in-place update that is not in the old status.
func startsUpdate(old, st *workloadv1alpha1.ModelServingStatus) bool {
	was, is := old.InPlaceUpdates, st.InPlaceUpdates
	return len(is) > 0 && (len(was) == 0 || is[len(is)-1].Time.After(was[len(was)-1].Time.Time))
}
