// Package ganginjection is the contract between the controller, which sends a Pod without its scheduler and its
// gang, and the Pod webhook, which injects them.
//
// The scheduler of a stored Pod cannot be changed, so a Pod that has missed the webhook would have to be found and
// replaced. Instead, its scheduling gate has a name that is invalid on purpose. The API server validates a Pod after
// the mutating webhooks: it stores the Pod only if the webhook has removed the gate, and otherwise rejects the request.
//
// The name of the gate is also the key of an annotation, which is just as invalid. Webhooks of other projects that
// were built with old API types drop scheduling gates.
package ganginjection

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

const (
	// Webhook is the name of the Pod webhook in config/webhook.
	Webhook = "pod.gangway.dev"
	// GatePrefix is followed by the scheduler of the Pod's revision in the name of the gate. So all replicas of the
	// webhook give the same answer, whichever revisions their caches have.
	GatePrefix = Prefix + "="
	// JoinAnnotation has the name of the PodGroup of Kubernetes that the Pod joins, which only the planner knows. An older
	// webhook leaves it, so that the Pod is rejected rather than stored without its gang.
	JoinAnnotation = Prefix + "-group="
	// QueueGroupAnnotation has the name of the Pod's group in Kueue, and works in the same way. The rest of Kueue's metadata is on
	// the Pod from the start, so that the Pod gets Kueue's gate even if Kueue's webhook runs first.
	QueueGroupAnnotation = Prefix + "-queue-group="
	// Prefix starts all of these invalid names.
	Prefix = "gangway.dev/inject"
)

// Annotations returns the gang annotations of a Pod with that scheduler, as the planner computes them.
func Annotations(pod *corev1.Pod, scheduler string) map[string]string {
	if scheduler != volcano.API.SchedulerName() {
		return nil
	}
	member := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Labels: pod.Labels}}
	volcano.API.Join(member, pod.Labels[podmeta.LabelGroup])
	maps.DeleteFunc(member.Annotations, func(_, value string) bool { return value == "" })
	return member.Annotations
}

// Gate returns a copy of a complete Pod with the gate instead of its scheduler and its gang. It returns nil
// if the webhook would not restore the Pod, which happens if the ModelServing leaves the scheduler to the template.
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

// Scheduler returns the scheduler that a gated Pod waits for, and "" for other Pods.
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
