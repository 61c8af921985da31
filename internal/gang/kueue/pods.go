package kueue

import (
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

// Prefix starts the names of Kueue's labels and annotations.
const Prefix = kueuepod.Prefix

// LabelQueue names the LocalQueue of a model or a Pod.
const LabelQueue = kueuepod.LabelQueue

// LabelPriorityClass names the WorkloadPriorityClass of a model or a Pod.
const LabelPriorityClass = kueuepod.LabelPriorityClass

// LabelGroup names a Pod's group, and the Workload that Kueue creates for the group.
const LabelGroup = kueuepod.LabelGroup

const (
	// annotationParent tells Kueue that a controller replaces the Pod. Kueue then adds no finalizer, which would keep a deleted Pod
	// until its replacement exists. That could never happen here, because the replacement needs the same name.
	annotationParent = Prefix + "pod-suspending-parent"
	parentName       = "gangway"
	// annotationTotal is the number of Pods that Kueue waits for before it creates the Workload. Afterward, waitForPodsReady evicts
	// the Workload if fewer Pods than this are Ready.
	annotationTotal = Prefix + "pod-group-total-count"
	// annotationServing makes Kueue keep the quota of a Pod that has terminated.
	annotationServing = Prefix + "pod-group-serving"
	// annotationPodSet names the Pod's PodSet in the Workload; see shape.go.
	annotationPodSet = kueuepod.AnnotationPodSet
)

var admissionGate = corev1.PodSchedulingGate{Name: kueuepod.Gate}

// QueueOf returns the LocalQueue that the label of a model or a Pod names, or "".
func QueueOf(o metav1.Object) string { return o.GetLabels()[LabelQueue] }

// ManagesAny reports whether Kueue manages any of the Pods, whoever submitted them.
func ManagesAny(pods []*corev1.Pod) bool {
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return kueuepod.IsManaged(pod) })
}

// IsSubmitted reports whether Gangway has submitted a Pod to Kueue.
func IsSubmitted(pod metav1.Object) bool { return pod.GetAnnotations()[annotationParent] == parentName }

// Submit makes a new Pod, or the Pods of a template, wait for quota in a LocalQueue. priorityClass can be empty.
//
// Submit adds Kueue's scheduling gate itself. The Pod therefore cannot start outside its quota if Kueue's webhook runs too early,
// skips the namespace, or is not installed.
func Submit(pod *metav1.ObjectMeta, spec *corev1.PodSpec, queue, priorityClass string) {
	metav1.SetMetaDataLabel(pod, LabelQueue, queue)
	metav1.SetMetaDataLabel(pod, kueuepod.LabelManaged, "true")
	if priorityClass != "" {
		metav1.SetMetaDataLabel(pod, LabelPriorityClass, priorityClass)
	}
	metav1.SetMetaDataAnnotation(pod, annotationParent, parentName)
	if !slices.Contains(spec.SchedulingGates, admissionGate) {
		spec.SchedulingGates = append(spec.SchedulingGates, admissionGate)
	}
}

// membership implements gang.Membership. It identifies the Workload, queue and PodSets that one role replica's Pods
// belong to.
type membership struct {
	workload, queue, priorityClass string
	shape                          shape
	// total is the number of Pods in the whole Workload.
	total int
}

// membershipOf reads a Pod's membership from the labels and annotations that Apply has written. It leaves total unset.
func membershipOf(pod *corev1.Pod) *membership {
	return &membership{
		workload: API.GangOf(pod), queue: QueueOf(pod), priorityClass: pod.Labels[LabelPriorityClass],
		shape: shapeOfPodSet(pod.Annotations[annotationPodSet]),
	}
}

func (m *membership) Apply(pod *corev1.Pod, isEntry bool) {
	Submit(&pod.ObjectMeta, &pod.Spec, m.queue, m.priorityClass)
	API.Join(pod, m.workload)
	delete(pod.Annotations, LabelGroup) // Kueue would prefer this annotation to the label.
	pod.Annotations[annotationTotal] = strconv.Itoa(m.total)
	pod.Annotations[annotationServing] = "true"
	pod.Annotations[annotationPodSet] = m.shape.podSet(isEntry)
}
