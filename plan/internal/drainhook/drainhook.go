// Package drainhook adds the preStop hook that gives a Pod's in-flight requests time to finish.
package drainhook

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/plan/names"
)

// Add delays SIGTERM by the given number of seconds in each container that has no preStop hook of its own. It does
// nothing if seconds is 0.
func Add(pod *corev1.Pod, seconds int64) {
	if seconds == 0 {
		return
	}
	// Every container gets the hook, because the container with the port may be a proxy in front of the engine.
	for i := range pod.Spec.Containers {
		if c := &pod.Spec.Containers[i]; c.Lifecycle == nil || c.Lifecycle.PreStop == nil {
			c.Lifecycle = new(ptr.Deref(c.Lifecycle, corev1.Lifecycle{}))
			c.Lifecycle.PreStop = &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: seconds}}
		}
	}
	// Extend the grace period, so that the containers still get the template's full grace period after SIGTERM.
	grace := ptr.Deref(pod.Spec.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
	pod.Spec.TerminationGracePeriodSeconds = new(seconds + max(0, grace))
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationDrainHook, "true")
}
