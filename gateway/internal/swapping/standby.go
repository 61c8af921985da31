package swapping

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/servers"
	"github.com/gangway-serving/gangway/plan/names"
)

// A standby replica receives no new requests, because its replacement serves. Its capacity therefore counts as free for the other
// models of its pool, whatever their priority, and even while its own model is busy. The replica is deleted only when one of them
// has claimed that capacity.

// standbyPods returns all Pods of a ModelServing's standby replicas. Only the Pods that took requests have the annotation.
func standbyPods(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod) (standby []*corev1.Pod) {
	replacesGroups := slices.ContainsFunc(ms.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool { return s.RoleID == "" })
	for _, entry := range pods {
		if entry.Annotations[servers.AnnotationStandby] == "" {
			continue
		}
		for _, pod := range pods {
			shares := func(label string) bool { return pod.Labels[label] == entry.Labels[label] }
			if shares(names.LabelGroup) && (replacesGroups || shares(names.LabelRoleID)) && isActive(pod) && !slices.Contains(standby, pod) {
				standby = append(standby, pod)
			}
		}
	}
	return standby
}

// yieldsStandbyPod reports whether one of a model's Pods is on standby, and available to a waiting model.
func (m *member) yieldsStandbyPod(pod *corev1.Pod, waiting *member) bool {
	return !m.keepsStandby && m.Pool == waiting.Pool && slices.Contains(m.Standby, pod)
}

// releaseStandby tells the models whose standby replicas the claimants need to delete those replicas.
func (p *pass) releaseStandby() {
	for _, m := range p.members {
		if len(m.Standby) == 0 || !m.isHolder() {
			continue
		}
		m.keepsStandby = true
		isNeeded := func(claimant *member) bool { return claimant.Pool == m.Pool && !p.willFit(claimant, nil, nil) }
		m.keepsStandby = !slices.ContainsFunc(p.claimants, isNeeded)
		m.releasesStandby = !m.keepsStandby
	}
}

// addToFootprint counts a Pod toward the capacity that swapping out its model frees.
func (m *member) addToFootprint(pod *corev1.Pod, dra *capacity.DRA) {
	if !slices.Contains(m.Standby, pod) {
		m.footprint.Add(pod, dra)
	}
}
