package mutating

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"gomodules.xyz/jsonpatch/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/pod/ganginjection"
	"github.com/gangway-serving/gangway/plan/names"
)

// Injection holds the scheduling settings that the webhook adds to a ServingGroup's Pod.
type Injection struct {
	// SchedulerName is the scheduler of the Pod's revision. If it is empty, the Pod's schedulerName is left unchanged.
	SchedulerName string
	// Annotations assign the Pod to its PodGroup. They are set only for Volcano. For the default scheduler, Apply and
	// Patch instead set the schedulingGroup or the Kueue Pod group that the controller requested.
	Annotations map[string]string
}

// ForPod returns the settings that the webhook must add to a Pod of ms. It returns an error if the Pod's owner
// reference or labels do not match ms.
//
// The task-spec annotation contains the role. Volcano counts a gang's Pods either by the role label (subgroups) or by
// the task (minTaskMember), and both give the same numbers.
func ForPod(pod *corev1.Pod, ms *workloadv1alpha1.ModelServing) (Injection, *field.Error) {
	ref, err := Owner(pod)
	if err != nil {
		return Injection{}, err
	}
	if !Owns(ms, ref) {
		return Injection{}, OwnerNotFound(ref, pod.Namespace)
	}
	if err := checkLabels(pod, ms); err != nil {
		return Injection{}, err
	}
	in := Injection{SchedulerName: ms.Spec.SchedulerName}
	// A Pod of an earlier revision may use a different scheduler than the current spec.
	if gated := ganginjection.Scheduler(pod); gated != "" {
		in.SchedulerName = gated
	} else if pod.Labels[names.LabelRevision] != "" && pod.Spec.SchedulerName != "" {
		in.SchedulerName = pod.Spec.SchedulerName
	}
	in.Annotations = ganginjection.Annotations(pod, in.SchedulerName)
	return in, nil
}

// Apply sets the scheduler and the annotations on pod, and removes Gangway's scheduling gate.
func (in Injection) Apply(pod *corev1.Pod) {
	gate := in.gate()
	if i := slices.Index(pod.Spec.SchedulingGates, gate); i >= 0 {
		pod.Spec.SchedulingGates = slices.Delete(pod.Spec.SchedulingGates, i, i+1)
	}
	delete(pod.Annotations, gate.Name)
	if name, asked := pod.Annotations[ganginjection.JoinAnnotation]; asked {
		delete(pod.Annotations, ganginjection.JoinAnnotation)
		kubernetes.API.Join(pod, name)
	}
	if name, asked := pod.Annotations[ganginjection.QueueGroupAnnotation]; asked {
		delete(pod.Annotations, ganginjection.QueueGroupAnnotation)
		kueue.API.Join(pod, name)
	}
	if in.SchedulerName != "" {
		pod.Spec.SchedulerName = in.SchedulerName
	}
	if len(in.Annotations) == 0 {
		return
	}
	if pod.Annotations == nil {
		pod.Annotations = map[string]string{}
	}
	maps.Copy(pod.Annotations, in.Annotations)
}

// Patch returns the changes that Apply would make, as a JSON patch. The patch contains only fields that differ, so it
// is empty for a Pod that was already patched. It does not affect Pod fields that this version of Gangway does not
// know.
func (in Injection) Patch(pod *corev1.Pod) []jsonpatch.JsonPatchOperation {
	var ops []jsonpatch.JsonPatchOperation
	gate := in.gate()
	if i := slices.Index(pod.Spec.SchedulingGates, gate); i >= 0 {
		ops = append(ops, jsonpatch.NewOperation("remove", "/spec/schedulingGates/"+strconv.Itoa(i), nil))
	}
	if _, ok := pod.Annotations[gate.Name]; ok {
		ops = append(ops, jsonpatch.NewOperation("remove", "/metadata/annotations/"+escape.Replace(gate.Name), nil))
	}
	if name, asked := pod.Annotations[ganginjection.JoinAnnotation]; asked {
		ops = append(ops, jsonpatch.NewOperation("remove", "/metadata/annotations/"+escape.Replace(ganginjection.JoinAnnotation), nil),
			jsonpatch.NewOperation("add", "/spec/schedulingGroup", corev1.PodSchedulingGroup{PodGroupName: &name}))
	}
	if name, asked := pod.Annotations[ganginjection.QueueGroupAnnotation]; asked {
		ops = append(ops, jsonpatch.NewOperation("remove", "/metadata/annotations/"+escape.Replace(ganginjection.QueueGroupAnnotation), nil),
			jsonpatch.NewOperation("add", "/metadata/labels/"+escape.Replace(kueue.LabelGroup), name))
	}
	if in.SchedulerName != "" && pod.Spec.SchedulerName != in.SchedulerName {
		ops = append(ops, jsonpatch.NewOperation("add", "/spec/schedulerName", in.SchedulerName))
	}
	if len(in.Annotations) == 0 {
		return ops
	}
	if pod.Annotations == nil {
		return append(ops, jsonpatch.NewOperation("add", "/metadata/annotations", in.Annotations))
	}
	for _, key := range slices.Sorted(maps.Keys(in.Annotations)) {
		if v, ok := pod.Annotations[key]; !ok || v != in.Annotations[key] {
			ops = append(ops, jsonpatch.NewOperation("add", "/metadata/annotations/"+escape.Replace(key), in.Annotations[key]))
		}
	}
	return ops
}

func (in Injection) gate() corev1.PodSchedulingGate {
	return corev1.PodSchedulingGate{Name: ganginjection.GatePrefix + in.SchedulerName}
}

// escape encodes a key for a JSON pointer (RFC 6901).
var escape = strings.NewReplacer("~", "~0", "/", "~1")
