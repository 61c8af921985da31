package swapping

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// A standby replica does not receive new requests, because its replacement serves them. Its capacity therefore counts as free for the
// other models in its pool, regardless of their priority, and even while its own model is busy. The replica is deleted only when a
// waiting model has claimed that capacity.

// standbyPods returns the Pods of the ServingGroups and role replicas that are on standby, or that are being drained because their
// replacements have taken over. Only Pods that received requests have the standby annotation, so the rest are found by their labels.
func standbyPods(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod) (standby []*corev1.Pod) {
	type replicaKey struct{ group, roleID string }
	units := sets.New[replicaKey]()
	for _, r := range ms.Status.Removals {
		if r.Reason == modelinfo.RemovalReasonReplacement {
			units.Insert(replicaKey{r.Group, r.RoleID})
		}
	}
	replacesGroups := slices.ContainsFunc(ms.Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool { return s.RoleID == "" })
	for _, pod := range pods {
		switch {
		case pod.Annotations[podreport.AnnotationStandby] == "":
		case replacesGroups:
			units.Insert(replicaKey{group: pod.Labels[names.LabelGroup]})
		default:
			units.Insert(replicaKey{pod.Labels[names.LabelGroup], pod.Labels[names.LabelRoleID]})
		}
	}
	for _, pod := range pods {
		if group := pod.Labels[names.LabelGroup]; isActive(pod) && units.HasAny(replicaKey{group: group}, replicaKey{group, pod.Labels[names.LabelRoleID]}) {
			standby = append(standby, pod)
		}
	}
	return standby
}

// continueRelease carries forward the decision to remove a model's standby replicas until they are gone. The removal
// can take long, for example because of an open stream or minReadySeconds. Their capacity then no longer counts as
// free, so that a waiting model looks for an idle model instead.
func (p *pass) continueRelease(m *modelState) {
	if len(m.Standby) == 0 {
		return
	}
	m.standbyNeeded = m.Swap.StandbyNeeded
	if m.standbyNeeded.IsZero() || p.isBefore(m.standbyNeeded.Add(managerTimeout)) {
		m.standby = m.Standby
	}
}

// yieldsStandbyPod reports whether a Pod of m is on standby and the waiting model can count the Pod's capacity as free.
// Once the standby replicas have been released for a model that needs their capacity, all models count it as free,
// because their estimates also include that model's claim on it.
func (m *modelState) yieldsStandbyPod(pod *corev1.Pod, waiting *modelState) bool {
	return slices.Contains(m.standby, pod) && (!m.standbyNeeded.IsZero() || m.offersStandbyTo(waiting))
}

// offersStandbyTo reports whether a waiting model may take the capacity of m's standby replicas. A model that is not in demand cannot
// claim that capacity, because a standby replica might hold stored responses.
func (m *modelState) offersStandbyTo(waiting *modelState) bool {
	return m.Pool == waiting.Pool && (waiting.isInDemand() || waiting.Swap.Phase == swapstate.Next)
}

// releaseStandbyFor releases the standby replicas whose capacity is needed by a model that has just claimed capacity.
// The manager then deletes them.
func (p *pass) releaseStandbyFor(claimant *modelState) {
	var kept []*modelState
	for _, m := range p.models {
		if len(m.standby) == 0 || !m.isHolder() || !m.standbyNeeded.IsZero() || !m.offersStandbyTo(claimant) {
			continue
		}
		if p.expectedWithStandby(claimant, nil, append(kept, m)).HasRoom(p.withClaims(claimant, nil)) {
			kept = append(kept, m)
		} else {
			m.standbyNeeded = p.now
		}
	}
}
