// Package children builds the Pods and Services that a ModelServing owns. It is deterministic, so equal arguments give
// equal objects.
package children

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// PodID identifies a Pod of a ModelServing.
type PodID struct {
	// Group is the ordinal of the ServingGroup.
	Group int
	// Role is the name of the role, and Replica is the role replica's ordinal within its group.
	Role    string
	Replica int
	// Index is 0 for the entry Pod, and 1 or more for workers.
	Index int
}

// Name returns the name of the Pod.
func (id PodID) Name(modelServing string) string {
	return names.Pod(names.Group(modelServing, id.Group), names.RoleReplica(id.Role, id.Replica), id.Index)
}

// Pod builds a Pod from a revision's template, which must contain the role.
//
// It sets the revision's schedulerName and, for Volcano, the gang annotations. The Pod webhook also sets them, for Pods
// that other clients create, but the webhook does not know an older revision's scheduler, and may not be installed.
//
// If the role has no worker template, a worker's spec is empty and the API server rejects the Pod. The validating
// webhook rejects such a ModelServing.
func Pod(ms *workloadv1alpha1.ModelServing, t revision.Template, revisionHash string, id PodID) *corev1.Pod {
	role, _ := t.Role(id.Role)
	template := templateOf(&role, id)
	group, roleID := names.Group(ms.Name, id.Group), names.RoleReplica(id.Role, id.Replica)

	labels, annotations := map[string]string{}, map[string]string(nil)
	if m := template.Metadata; m != nil {
		maps.Copy(labels, m.Labels)
		annotations = maps.Clone(m.Annotations)
	}
	identity := Identity{
		ModelServing: ms.Name, Group: group, Role: id.Role, RoleID: roleID, Entry: id.Index == 0,
		Revision: revisionHash, RoleHash: t.RoleHashes[id.Role],
		Gang: t.SchedulerName == names.SchedulerVolcano,
	}

	pod := &corev1.Pod{
		APIVersion: "v1", Kind: "Pod",
		Name:            id.Name(ms.Name),
		Namespace:       ms.Namespace,
		Labels:          labels,
		Annotations:     annotations,
		OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)},
		Spec:            *template.Spec.DeepCopy(),
	}
	applyPlugins(ms, t, pod, id)
	addWeights(ms, t, pod, id)
	for _, key := range append(names.ReservedLabels(), names.LabelServing, names.LabelCounted) {
		delete(pod.Labels, key)
	}
	for _, key := range append(names.ReservedAnnotations(),
		names.AnnotationDrainHook, names.AnnotationServedUntil, podreport.AnnotationStandby, names.AnnotationInPlaceUpdate) {
		delete(pod.Annotations, key)
	}
	identity.set(pod)
	if t.SchedulerName != "" {
		pod.Spec.SchedulerName = t.SchedulerName
	}
	env := []corev1.EnvVar{
		{Name: names.EnvEntryAddress, Value: names.EntryAddress(group, roleID, ms.Namespace)},
		{Name: names.EnvGroupSize, Value: strconv.Itoa(1 + int(role.WorkerReplicas))},
		{Name: names.EnvWorkerIndex, Value: strconv.Itoa(id.Index)},
	}
	for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range containers {
			containers[i].Env = withEnv(env, containers[i].Env)
		}
	}
	addSideChannel(ms, pod, id)
	addDrainHook(ms, pod, id)
	keepExitLogs(ms, pod, id)
	return pod
}

func templateOf(role *workloadv1alpha1.Role, id PodID) *workloadv1alpha1.PodTemplateSpec {
	if id.Index == 0 {
		return &role.EntryTemplate
	}
	return cmp.Or(role.WorkerTemplate, &workloadv1alpha1.PodTemplateSpec{})
}

// withEnv returns Gangway's reserved variables followed by the template's variables, which can then refer to the
// reserved ones as $(NAME). It omits any template variable that has a reserved name.
func withEnv(reserved, template []corev1.EnvVar) []corev1.EnvVar {
	env := make([]corev1.EnvVar, 0, len(reserved)+len(template))
	env = append(env, reserved...)
	for _, v := range template {
		if !slices.ContainsFunc(reserved, func(r corev1.EnvVar) bool { return r.Name == v.Name }) {
			env = append(env, v)
		}
	}
	return env
}
