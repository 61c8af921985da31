package kueue

import (
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

// API uses Kueue's Workloads as gangs.
var API gang.QuotaAPI = workloadAPI{}

type workloadAPI struct{}

// SchedulerName returns "", because a label selects Kueue, and any scheduler can place the Pods that Kueue has
// admitted.
func (workloadAPI) SchedulerName() string { return "" }

func (workloadAPI) GangKind() schema.GroupVersionKind { return GroupVersion.WithKind("Workload") }
func (workloadAPI) NewGang() gang.Object              { return &Workload{} }
func (workloadAPI) NewGangList() gang.List            { return &WorkloadList{} }

func (workloadAPI) AddToScheme(s *runtime.Scheme) error {
	s.AddKnownTypes(GroupVersion, &Workload{}, &WorkloadList{})
	metav1.AddToGroupVersion(s, GroupVersion)
	return nil
}

func (workloadAPI) IsGang(o runtime.Object) bool {
	_, is := o.(*Workload)
	return is
}

func (workloadAPI) Join(pod *corev1.Pod, name string) {
	metav1.SetMetaDataLabel(&pod.ObjectMeta, LabelGroup, name)
}

// GangOf returns the name of a Pod's Workload, or "" if Gangway did not submit the Pod. It thus ignores Pod groups that
// users have set up in their templates.
func (workloadAPI) GangOf(pod *corev1.Pod) string {
	if !IsSubmitted(pod) {
		return ""
	}
	return pod.Labels[LabelGroup]
}

func (workloadAPI) Changed(before, after gang.Object) bool {
	a, b := before.(*Workload), after.(*Workload)
	return !equality.Semantic.DeepEqual(a.Spec, b.Spec) || !equality.Semantic.DeepEqual(a.Status, b.Status)
}

// State implements gang.API. The result has no minimum Pod count, because the scheduler places the Pods of an admitted
// Workload individually.
func (workloadAPI) State(o gang.Object) gang.State {
	w := o.(*Workload)
	s := gang.State{Queue: w.Spec.QueueName, Phase: "Pending", Running: w.isAdmitted(), IsHeldBack: w.isHeldBack()}
	switch {
	case s.Running:
		s.Phase = conditionAdmitted
	case w.has(conditionEvicted):
		s.Phase = conditionEvicted
	}
	return s
}

func (workloadAPI) MinReplicas(o gang.Object, role string, _ int) (replicas int) {
	for _, set := range o.(*Workload).Spec.PodSets {
		if s := shapeOfPodSet(set.Name); s.role == role && set.Name == s.podSet(true) {
			replicas += set.Count
		}
	}
	return replicas
}

// AwaitsQuota reports whether a Pod that Gangway submitted still has Kueue's scheduling gate. It also requires the Pod
// to have no node, because the simulated cluster in package forecast starts Pods without removing their gates.
func (workloadAPI) AwaitsQuota(pod *corev1.Pod) bool {
	return pod.Spec.NodeName == "" && slices.Contains(pod.Spec.SchedulingGates, admissionGate) && IsSubmitted(pod)
}

func (workloadAPI) IsEvicted(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp != nil && IsSubmitted(pod) && kueuepod.Eviction(pod) != ""
}

func (workloadAPI) IsEvicting(o gang.Object) bool { return o.(*Workload).has(conditionEvicted) }

// JSONPatch returns the patch that writes a Workload's labels, annotations, owners and PodSet counts. It includes the
// resourceVersion, so that the patch fails with a conflict if the Workload has changed, as an update would.
func (workloadAPI) JSONPatch(o gang.Object) ([]byte, error) {
	type operation struct {
		Op    string `json:"op"`
		Path  string `json:"path"`
		Value any    `json:"value"`
	}
	w := o.(*Workload)
	patch := []operation{
		{"add", "/metadata/resourceVersion", w.ResourceVersion},
		{"add", "/metadata/labels", w.Labels},
		{"add", "/metadata/ownerReferences", w.OwnerReferences},
	}
	if len(w.Annotations) > 0 {
		patch = append(patch, operation{"add", "/metadata/annotations", w.Annotations})
	}
	for i, set := range w.Spec.PodSets {
		patch = append(patch, operation{"add", fmt.Sprintf("/spec/podSets/%d/count", i), set.Count})
	}
	return json.Marshal(patch)
}
