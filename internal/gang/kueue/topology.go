package kueue

import (
	"fmt"
	"iter"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/words"
)

// ReservesNodes reports whether Kueue has admitted a Workload with topology-aware scheduling.
func ReservesNodes(w *Workload) bool {
	return slices.ContainsFunc(w.Status.Admission.PodSetAssignments, func(a PodSetAssignment) bool { return a.TopologyAssignment != nil })
}

// UnusedNodes describes the nodes that a Workload keeps for removed role replicas, or returns "". pods must include all Pods of the
// ServingGroup.
func UnusedNodes(w *Workload, pods iter.Seq[*corev1.Pod]) string {
	if !w.isAdmitted() || !ReservesNodes(w) {
		return ""
	}
	for pod := range pods {
		// Use the total in the annotation, because unlike the number of existing Pods, it does not drop during a
		// recovery.
		total, err := strconv.Atoi(pod.Annotations[annotationTotal])
		if unused := w.counts().total() - total; API.GangOf(pod) == w.Name && err == nil && unused > 0 {
			return fmt.Sprintf("Workload %q keeps quota and nodes for %s, because Kueue's topology-aware scheduling cannot release part of a Workload; "+
				"if one of those nodes is lost and Kueue finds no other, it evicts the whole Workload", w.Name, words.Count(unused, "removed Pod"))
		}
	}
	return ""
}

// podSetGroup describes the PodSets of a main Workload that have the same value for kueuepod.AnnotationPodSetGroup.
type podSetGroup struct {
	name string
	// field is the path of the first annotation that names the group.
	field  string
	counts []int
}

// unsupportedPodSetGroups finds the groups that Kueue's topology-aware scheduling cannot place. Kueue supports one leader Pod together
// with one set of workers. It admits any other group too, but assigns no node to the remaining Pods, which then stay gated.
func unsupportedPodSetGroups(ms *workloadv1alpha1.ModelServing) (findings []gang.Finding) {
	if !slices.ContainsFunc(ms.Spec.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return podSetGroupOf(&r.EntryTemplate) != "" || podSetGroupOf(r.WorkerTemplate) != ""
	}) {
		return nil
	}
	for _, g := range podSetGroups(engineplugin.Expand(ms)) {
		if len(g.counts) > 2 || len(g.counts) == 2 && slices.Min(g.counts) > 1 {
			findings = append(findings, gang.Finding{Field: g.field, Certain: true, Message: fmt.Sprintf(
				"Kueue places only one entry Pod and its workers in the PodSet group %q, so the other Pods stay gated; "+
					"either remove the annotation, or give each role its own group name and one required replica (use spec.replicas for more) and then delete any existing Workloads", g.name)})
		}
	}
	return findings
}

func podSetGroups(ms *workloadv1alpha1.ModelServing) (groups []*podSetGroup) {
	add := func(t *workloadv1alpha1.PodTemplateSpec, path string, count int) {
		name := podSetGroupOf(t)
		if name == "" || count == 0 {
			return
		}
		i := slices.IndexFunc(groups, func(g *podSetGroup) bool { return g.name == name })
		if i < 0 {
			i, groups = len(groups), append(groups, &podSetGroup{name: name, field: path + ".metadata.annotations[" + kueuepod.AnnotationPodSetGroup + "]"})
		}
		groups[i].counts = append(groups[i].counts, count)
	}
	for i := range ms.Spec.Template.Roles {
		role, path := &ms.Spec.Template.Roles[i], fmt.Sprintf("spec.template.roles[%d]", i)
		replicas := gang.Needed(ms, role.Name, int(ptr.Deref(role.Replicas, 1)))
		add(&role.EntryTemplate, path+".entryTemplate", replicas)
		add(role.WorkerTemplate, path+".workerTemplate", replicas*int(role.WorkerReplicas))
	}
	return groups
}

// podSetGroupOf returns the name of a template's PodSet group. It returns "" unless the template also names a topology
// level, because Kueue ignores the group without one.
func podSetGroupOf(t *workloadv1alpha1.PodTemplateSpec) string {
	if t == nil || t.Metadata == nil {
		return ""
	}
	annotations := t.Metadata.Annotations
	if annotations[Prefix+"podset-required-topology"] == "" && annotations[Prefix+"podset-preferred-topology"] == "" {
		return ""
	}
	return annotations[kueuepod.AnnotationPodSetGroup]
}
