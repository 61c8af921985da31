// Package ganginjection defines the contract between the controller, which submits a Pod without its scheduler and
// gang, and the Pod webhook, which injects them.
//
// The scheduler of a stored Pod cannot be changed, so a Pod that missed the webhook would have to be found and
// replaced. To prevent that, the Pod carries a scheduling gate whose name is deliberately invalid. The API server
// validates a Pod after the mutating webhooks, so it stores the Pod only if the webhook has removed the gate, and
// otherwise rejects the request.
//
// The gate's name is also used as an annotation key, where it is equally invalid. This is needed because other
// projects' webhooks drop scheduling gates if they were built with old API types.
package ganginjection

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

const (
	// Webhook is the name of the Pod webhook in config/webhook.
	Webhook = "pod.gangway.dev"
	// GatePrefix is the start of the gate's name. The rest of the name is the scheduler of the Pod's revision. All
	// webhook replicas therefore inject the same scheduler, whichever revisions are in their caches.
	GatePrefix = Prefix + "="
	// JoinAnnotation holds the name of the Kubernetes PodGroup that the Pod joins, which only the planner knows. The
	// annotation's own name is deliberately invalid. An older webhook leaves the annotation in place, so the Pod is
	// rejected rather than stored without its gang.
	JoinAnnotation = Prefix + "-group="
	// QueueGroupAnnotation holds the name of the Pod's group in Kueue, and works like JoinAnnotation. The controller
	// sets Kueue's other metadata directly, so that the Pod gets Kueue's gate even if Kueue's webhook runs first.
	QueueGroupAnnotation = Prefix + "-queue-group="
	// Prefix is the common start of the deliberately invalid gate and annotation names.
	Prefix = "gangway.dev/inject"
)

// Annotations returns the gang annotations that the planner would give a Pod with the given scheduler. It returns nil
// unless the scheduler is Volcano.
func Annotations(pod *corev1.Pod, scheduler string) map[string]string {
	if scheduler != volcano.API.SchedulerName() {
		return nil
	}
	member := &corev1.Pod{Labels: pod.Labels}
	volcano.API.Join(member, pod.Labels[podmeta.LabelGroup])
	maps.DeleteFunc(member.Annotations, func(_, value string) bool { return value == "" })
	return member.Annotations
}

// Gate returns a copy of a complete Pod in which the injection gate replaces the scheduler and the gang. It returns nil
// if the webhook could not reconstruct the original Pod, which happens if the ModelServing leaves the choice of
// scheduler to the Pod template.
func Gate(complete *corev1.Pod) *corev1.Pod {
	scheduler := complete.Spec.SchedulerName
	if scheduler == "" {
		return nil
	}
	pod, gate := complete.DeepCopy(), GatePrefix+scheduler
	pod.Annotations = map[string]string{gate: ""}
	maps.Copy(pod.Annotations, complete.Annotations)
	for key, value := range Annotations(complete, scheduler) {
		if pod.Annotations[key] != value {
			return nil
		}
		delete(pod.Annotations, key)
	}
	if name := kubernetes.API.GangOf(pod); name != "" {
		pod.Annotations[JoinAnnotation], pod.Spec.SchedulingGroup = name, nil
	}
	if name := kueue.API.GangOf(pod); name != "" {
		pod.Annotations[QueueGroupAnnotation] = name
		delete(pod.Labels, kueue.LabelGroup)
	}
	pod.Spec.SchedulerName = ""
	pod.Spec.SchedulingGates = append(pod.Spec.SchedulingGates, corev1.PodSchedulingGate{Name: gate})
	return pod
}

// Scheduler returns the scheduler name encoded in a Pod's injection gate or annotation, or "" if the Pod has neither.
func Scheduler(pod *corev1.Pod) string {
	candidates := slices.Sorted(maps.Keys(pod.Annotations))
	for _, gate := range pod.Spec.SchedulingGates {
		candidates = append(candidates, gate.Name)
	}
	for _, name := range candidates {
		if scheduler, ok := strings.CutPrefix(name, GatePrefix); ok {
			return scheduler
		}
	}
	return ""
}
