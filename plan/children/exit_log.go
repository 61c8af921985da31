package children

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// keepExitLogs makes the kubelet copy the end of a failed container's log into the Pod's status. This setting is not
// part of the revision, so it does not restart existing Pods.
//
// It changes only the containers whose terminationMessagePolicy is unset in the spec. It reads the spec because a
// revision drops the default value File, and so does not show whether the user set it.
func keepExitLogs(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod, id PodID) {
	roles := ms.Spec.Template.Roles
	role := slices.IndexFunc(roles, func(r workloadv1alpha1.Role) bool { return r.Name == id.Role })
	if role < 0 {
		return
	}
	spec := &templateOf(&roles[role], id).Spec
	if roles[role].WorkerReplicas > 0 && roles[role].WorkerTemplate == nil {
		spec = &roles[role].EntryTemplate.Spec // An engine plugin derives the workers' template from the entry template.
	}
	keep := func(containers, specified []corev1.Container) {
		for i := range containers {
			isOpen := func(c corev1.Container) bool { return c.Name == containers[i].Name && c.TerminationMessagePolicy == "" }
			if slices.ContainsFunc(specified, isOpen) {
				containers[i].TerminationMessagePolicy = corev1.TerminationMessageFallbackToLogsOnError
			}
		}
	}
	keep(pod.Spec.InitContainers, spec.InitContainers)
	keep(pod.Spec.Containers, spec.Containers)
}
