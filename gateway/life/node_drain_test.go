package life_test

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan"
)

// This file simulates kubectl drain, and the status records that the eviction webhook writes. Real code decides whether
// an eviction is allowed.

const (
	drainedNode    = "node-0"
	evictionReason = "EvictionByEvictionAPI"
)

func (t *team) isCordoned() bool { return named[*corev1.Node](t.store, drainedNode).Spec.Unschedulable }

func (t *team) setCordon(isCordoned bool) {
	if t.isCordoned() == isCordoned {
		return
	}
	t.tell("kubectl %s %s &", map[bool]string{true: "drain", false: "uncordon"}[isCordoned], drainedNode)
	node := clone(named[*corev1.Node](t.store, drainedNode))
	node.Spec.Unschedulable = isCordoned
	t.put(node)
	t.cordonedAt = t.now
	t.noteDisruption()
}

func (t *team) runNodeDrains() {
	if !t.isCordoned() {
		return
	}
	t.cordonedAt = t.now
	for _, m := range t.members {
		before := m.pods()
		m.evictFrom(drainedNode)
		if !slices.Equal(before, m.pods()) {
			t.noteDisruption()
		}
	}
}

func (m manifest) keepOneInADrain() {
	m.strategy().EvictionStrategy = &apiextensionsv1.JSON{Raw: []byte(`{"minAvailable":1}`)}
}

func isEvicted(p *corev1.Pod) bool {
	return slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool { return c.Reason == evictionReason })
}

// evictFrom makes one attempt to evict each of the model's Pods on a node.
func (w *world) evictFrom(node string) {
	var refused []string
	for _, p := range only(w.podsOn(node), isPlaced) {
		if w.rejectsEviction(p) {
			refused = append(refused, p.Name)
		} else {
			w.disrupt(p, evictionReason)
		}
	}
	if len(refused) > 0 && nodestate.IsCordoned(named[*corev1.Node](w.store, node)) {
		w.recordRejections(node, refused)
	}
}

func (w *world) rejectsEviction(pod *corev1.Pod) bool {
	ms := w.modelServing()
	if ms == nil || ms.Spec.RolloutStrategy == nil || ms.Spec.RolloutStrategy.EvictionStrategy == nil {
		return false
	}
	verdict := plan.CheckEviction(must(w.observer.ModelServing(context.Background(), ms)), pod.Name, plan.EvictionMinimum{Groups: 1}, w.now)
	if verdict.Allowed {
		w.checkEvictionInHold(pod)
	}
	return !verdict.Allowed
}

// recordRejections records the rejected evictions in status.drains, as the eviction webhook does. It renews the record
// once a minute, before the record expires.
func (w *world) recordRejections(node string, pods []string) {
	ms := w.modelServing()
	if len(ms.Status.Drains) > 0 && w.Since(ms.Status.Drains[0].Time.Time) < time.Minute {
		return
	}
	ms = clone(ms)
	ms.Status.Drains = []workloadv1alpha1.DrainStatus{{Node: node, Pods: pods, Refused: pods, Time: metav1.NewTime(w.now)}}
	w.put(ms)
}

// isDrainRenewed reports whether the only writes in the last round were renewals of the records in status.drains.
func (t *team) isDrainRenewed() bool {
	return !slices.ContainsFunc(t.writes[t.roundBegan:], func(w write) bool {
		ms, isModel := w.object.(*workloadv1alpha1.ModelServing)
		return !isModel || len(ms.Status.Drains) == 0 || !ms.Status.Drains[0].Time.Time.Equal(t.now)
	})
}
