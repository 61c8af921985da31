package swapping

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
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

// continueRelease keeps a release in effect until the standby replicas are gone. If that takes long, for example because of an open
// stream or minReadySeconds, their capacity no longer counts as free, so that a waiting model looks for an idle model instead.
func (p *pass) continueRelease(m *member) {
	if len(m.Standby) == 0 {
		return
	}
	m.standbyNeeded = m.Swap.StandbyNeeded
	if m.standbyNeeded.IsZero() || p.isBefore(m.standbyNeeded.Add(managerTimeout)) {
		m.standby = m.Standby
	}
}

// yieldsStandbyPod reports whether one of a model's Pods is on standby, and counts as gone for a waiting model. Once it is released,
// it counts as gone for all models, because their estimates include the claim that needs it.
func (m *member) yieldsStandbyPod(pod *corev1.Pod, waiting *member) bool {
	return slices.Contains(m.standby, pod) && (!m.standbyNeeded.IsZero() || m.offersStandbyTo(waiting))
}

// offersStandbyTo is false for a model that nobody has requested, because a standby replica may hold stored responses.
func (m *member) offersStandbyTo(waiting *member) bool {
	return m.Pool == waiting.Pool && (waiting.isInDemand() || waiting.Swap.Phase == turn.Next)
}

// releaseStandbyFor tells the models whose standby replicas a new claimant needs to delete those replicas.
func (p *pass) releaseStandbyFor(claimant *member) {
	var kept []*member
	for _, m := range p.members {
		if len(m.standby) == 0 || !m.isHolder() || !m.standbyNeeded.IsZero() || !m.offersStandbyTo(claimant) {
			continue
		}
		if p.expectedBeside(claimant, nil, append(kept, m)).HasRoom(p.withClaims(claimant, nil)) {
			kept = append(kept, m)
		} else {
			m.standbyNeeded = p.now
		}
	}
}
