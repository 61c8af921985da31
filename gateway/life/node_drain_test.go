package life_test

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// This file stands in for kubectl drain, and for the webhook that refuses to evict the last replica of a model.

const drainedNode = "node-0"

func (t *team) isCordoned() bool { return named[*corev1.Node](t.store, drainedNode).Spec.Unschedulable }

func (t *team) setCordon(isCordoned bool) {
	if t.isCordoned() == isCordoned {
		return
	}
	t.tell("kubectl %s %s &", map[bool]string{true: "drain", false: "uncordon"}[isCordoned], drainedNode)
	node := clone(named[*corev1.Node](t.store, drainedNode))
	node.Spec.Unschedulable = isCordoned
	t.put(node)
	t.noteUpset()
}

func (t *team) runNodeDrains() {
	if !t.isCordoned() {
		return
	}
	for _, m := range t.members {
		var refused []string
		for _, p := range only(m.pods(), func(p *corev1.Pod) bool { return isPlaced(p) && p.Spec.NodeName == drainedNode }) {
			if m.refusesEviction(p) {
				refused = append(refused, p.Name)
				continue
			}
			m.noteFailure([]*corev1.Pod{p})
			m.delete(p)
			t.noteUpset()
		}
		if len(refused) > 0 {
			m.recordRefusals(refused)
		}
	}
}

func (m *member) refusesEviction(pod *corev1.Pod) bool {
	ms := m.modelServing()
	if ms == nil || ms.Spec.RolloutStrategy == nil || ms.Spec.RolloutStrategy.EvictionStrategy == nil {
		return false
	}
	isNotServing := func(p *corev1.Pod) bool { return !isReady(p) || isTerminating(p) }
	available := replicasOf(m.pods()).Difference(replicasOf(only(m.pods(), isNotServing)))
	return available.Len() == 1 && available.Has(replicaOf(pod))
}

// recordRefusals renews the record before it expires.
func (m *member) recordRefusals(pods []string) {
	ms := m.modelServing()
	if len(ms.Status.Drains) > 0 && m.Since(ms.Status.Drains[0].Time.Time) < time.Minute {
		return
	}
	ms = clone(ms)
	ms.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: drainedNode, Pods: pods, Refused: pods, Time: metav1.NewTime(m.now)}}
	m.put(ms)
}

// isDrainRenewed reports whether the last round has written nothing but such records.
func (t *team) isDrainRenewed() bool {
	return !slices.ContainsFunc(t.writes[t.roundBegan:], func(w write) bool {
		ms, isModel := w.object.(*workloadv1alpha1.ModelServing)
		return !isModel || len(ms.Status.Drains) == 0 || !ms.Status.Drains[0].Time.Time.Equal(t.now)
	})
}
