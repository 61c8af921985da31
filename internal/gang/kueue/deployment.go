package kueue

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

// The Pods of a Deployment do not form a Pod group, so Kueue creates one Workload for each Pod.
//
// Kueue has its own webhook for Deployments. It acts on Deployments that have the queue label themselves, and adds that
// label in a namespace with a default LocalQueue. It then overwrites the queue and the parent annotation in the Pod
// template on every write.

// DefaultQueue is the name of the LocalQueue that Kueue assigns to jobs without a queue label.
const DefaultQueue = "default"

// parentDeployment is the value of annotationParent that Kueue's Deployment webhook sets.
const parentDeployment = "deployment"

var submissionLabels = []string{LabelQueue, LabelPriorityClass, kueuepod.LabelManaged}

// HasGate reports whether a Pod or a template has Kueue's scheduling gate.
func HasGate(spec *corev1.PodSpec) bool { return slices.Contains(spec.SchedulingGates, admissionGate) }

// IsRewritten reports whether Kueue's Deployment webhook maintains a template.
func IsRewritten(t *corev1.PodTemplateSpec) bool {
	return t.Annotations[annotationParent] == parentDeployment
}

// IsDenial reports whether an error message is a rejection by Kueue's Deployment webhook.
func IsDenial(message string) bool {
	return strings.Contains(message, `"vdeployment.kb.io" denied the request`)
}

// IsSubmittedTo reports whether Kueue admits the Pods of a template through a queue, with a priority class that can be empty.
func IsSubmittedTo(t *corev1.PodTemplateSpec, queue, priorityClass string) bool {
	return kueuepod.IsManaged(t) && QueueOf(t) == queue && t.Labels[LabelPriorityClass] == priorityClass
}

// Withdraw removes from a template what Submit and Kueue's Deployment webhook add, except for the user's own metadata.
func Withdraw(t *corev1.PodTemplateSpec, own *metav1.ObjectMeta) {
	for _, key := range submissionLabels {
		if !metav1.HasLabel(*own, key) {
			delete(t.Labels, key)
		}
	}
	delete(t.Annotations, annotationParent)
	if parent, isSet := own.Annotations[annotationParent]; isSet {
		metav1.SetMetaDataAnnotation(&t.ObjectMeta, annotationParent, parent)
	}
	RemoveGate(&t.Spec)
}

// RemoveGate removes Kueue's scheduling gate from a template.
func RemoveGate(spec *corev1.PodSpec) {
	spec.SchedulingGates = slices.DeleteFunc(spec.SchedulingGates, func(g corev1.PodSchedulingGate) bool { return g == admissionGate })
}

// Restore copies Kueue's labels, parent annotation and scheduling gate, which Withdraw removes, from an earlier version
// of a template into t.
func Restore(t, earlier *corev1.PodTemplateSpec) {
	for _, key := range submissionLabels {
		if value, isSet := earlier.Labels[key]; isSet && !metav1.HasLabel(t.ObjectMeta, key) {
			metav1.SetMetaDataLabel(&t.ObjectMeta, key, value)
		}
	}
	if parent, isSet := earlier.Annotations[annotationParent]; isSet {
		metav1.SetMetaDataAnnotation(&t.ObjectMeta, annotationParent, parent)
	}
	if HasGate(&earlier.Spec) && !HasGate(&t.Spec) {
		t.Spec.SchedulingGates = append(t.Spec.SchedulingGates, admissionGate)
	}
}

// IsGated reports whether a Pod is waiting for Kueue's admission, whoever submitted it.
func IsGated(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil && HasGate(&pod.Spec) }

// ForDeployment holds the Kueue state that was observed for one Deployment. The zero value means that Kueue is not
// enabled.
type ForDeployment struct {
	Scheduler
	// Workloads maps the UID of each gated Pod to its Workload.
	Workloads map[types.UID]*Workload
	// HasDefaultQueue is true if the namespace has the DefaultQueue. It is read only while the Deployment could still get a queue label.
	HasDefaultQueue bool
}

// WhyGated returns why Kueue has not admitted one gated Pod of the Deployment. The results have the same meaning as in
// Explain.
func (d *ForDeployment) WhyGated(pod *corev1.Pod, now time.Time) (why *gang.Refusal, recheck time.Time) {
	if known := cmp.Or(d.Recalled, d.Refusal()); known != nil {
		return known, time.Time{}
	}
	// Explain considers only Gangway's Pods, and Kueue's Deployment webhook may have replaced the annotation that marks them.
	marked := *pod
	marked.Annotations = map[string]string{annotationParent: parentName}
	return Explain(d.withReason(d.Workloads[pod.UID]), []*corev1.Pod{&marked}, now)
}

// withReason returns a Workload whose status explains why w is waiting. That is usually w itself. But if Kueue has not
// evaluated w, and has rejected another of the Deployment's Workloads in the same queue, it is that other Workload.
// Kueue skips Workloads that are equivalent to one that does not fit, so only the rejected Workload has a reason.
func (d *ForDeployment) withReason(w *Workload) *Workload {
	if w == nil || w.isEvaluated() {
		return w
	}
	rejected := slices.DeleteFunc(slices.Collect(maps.Values(d.Workloads)), func(other *Workload) bool {
		return other.Spec.QueueName != w.Spec.QueueName || other.DeletionTimestamp != nil || !meta.IsStatusConditionFalse(other.Status.Conditions, conditionQuotaReserved)
	})
	if len(rejected) == 0 {
		return w
	}
	return slices.MinFunc(rejected, func(a, b *Workload) int { return cmp.Compare(a.Name, b.Name) })
}
