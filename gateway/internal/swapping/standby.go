package swapping

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/servers"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/names"
)

// A standby replica receives no new requests, because its replacement serves. Its capacity therefore counts as free for the other
// models of its pool, whatever their priority, and even while its own model is busy. The replica is deleted only when one of them
// has claimed that capacity.

// standbyPods returns the Pods of the ServingGroups and role replicas that are on standby, or that are being drained because
// their replacements have taken over. Only the Pods that took requests have the standby annotation.
func standbyPods(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod) (standby []*corev1.Pod) {
	type unit struct{ group, roleID string }
	units := sets.New[unit]()
	for _, r := range ms.Status.Removals {
		if r.Reason == modelinfo.RemovalReasonStandIn {
			units.Insert(unit{r.Group, r.RoleID})
		}
	}
	replacesGroups := slices.ContainsFunc(ms.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool { return s.RoleID == "" })
	for _, pod := range pods {
		switch {
		case pod.Annotations[servers.AnnotationStandby] == "":
		case replacesGroups:
			units.Insert(unit{group: pod.Labels[names.LabelGroup]})
		default:
			units.Insert(unit{pod.Labels[names.LabelGroup], pod.Labels[names.LabelRoleID]})
		}
	}
	for _, pod := range pods {
		if group := pod.Labels[names.LabelGroup]; isActive(pod) && units.HasAny(unit{group: group}, unit{group, pod.Labels[names.LabelRoleID]}) {
			standby = append(standby, pod)
		}
	}
	return standby
}

// yieldsStandbyPod reports whether one of a model's Pods is on standby, and available to a waiting model. A standby replica may hold
// stored responses, so it is not deleted for a model that nobody has requested.
func (m *member) yieldsStandbyPod(pod *corev1.Pod, waiting *member) bool {
	if m.keepsStandby || m.Pool != waiting.Pool || !slices.Contains(m.Standby, pod) {
		return false
	}
	return waiting.isInDemand() || waiting.Swap.Phase == turn.Next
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
