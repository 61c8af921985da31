package controllers

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/route"
)

const (
	// settleDelay is the minimum delay between a change to an owned object and the resulting reconcile. The Pods of a
	// ServingGroup become Ready one after another, and the delay lets one reconcile handle all of them.
	settleDelay = 50 * time.Millisecond
	// The cost of a reconcile grows with the number of Pods, so a model's reconciles are spaced out by pausePerPod for
	// each of its Pods, up to maxPause.
	pausePerPod = time.Millisecond
	maxPause    = time.Second
)

// pacer reduces the number of reconciles, by batching changes to owned objects and by ignoring some of the manager's
// own status updates. Losing its state only causes an extra reconcile.
type pacer struct {
	// next maps each ModelServing to the earliest time at which a change to an owned object may trigger a reconcile.
	next sync.Map
	// expectedUpdates maps a ModelServing to the resourceVersion that the manager is replacing with a status update
	// that does not need another reconcile.
	expectedUpdates sync.Map
}

func (p *pacer) recordReconcile(key types.NamespacedName, pods int) {
	p.next.Store(key, time.Now().Add(min(time.Duration(pods)*pausePerPod, maxPause)))
}

// delay returns how long to wait before reconciling a ModelServing after one of its objects has changed. The first
// change after a quiet period waits only for settleDelay.
func (p *pacer) delay(key types.NamespacedName) time.Duration {
	if next, ok := p.next.Load(key); ok {
		return max(settleDelay, time.Until(next.(time.Time)))
	}
	return settleDelay
}

func (p *pacer) forget(key types.NamespacedName) {
	p.next.Delete(key)
	p.expectedUpdates.Delete(key)
}

// expectStatus must be called before the status of ms is updated. If the update changes only readiness information,
// expectStatus makes the pacer's predicate drop the resulting event. If another client updates ms first, the status
// update fails and the reconcile is retried.
func (p *pacer) expectStatus(ms *workloadv1alpha1.ModelServing, status *workloadv1alpha1.ModelServingStatus) {
	if equality.Semantic.DeepEqual(withoutReadiness(&ms.Status), withoutReadiness(status)) && !equality.Semantic.DeepEqual(&ms.Status, status) {
		p.expectedUpdates.Store(client.ObjectKeyFromObject(ms), ms.ResourceVersion)
	}
}

// withoutReadiness returns st without the ready counts and conditions that only report observed state. What remains are
// the recorded decisions, which the next reconcile acts on.
func withoutReadiness(st *workloadv1alpha1.ModelServingStatus) *workloadv1alpha1.ModelServingStatus {
	if len(st.Recoveries)+len(st.Removals)+len(st.Groups)+len(st.InPlaceUpdates) > 0 {
		return st // The conditions determine when these operations finish, so keep the whole status.
	}
	st = st.DeepCopy()
	st.AvailableReplicas, st.ServingReplicas = 0, 0
	for i := range st.Roles {
		st.Roles[i].ReadyReplicas = 0
	}
	for i, c := range st.Conditions {
		if c.Type != workloadv1alpha1.ConditionUpdateInProgress && c.Type != route.ConditionHostClaimed {
			st.Conditions[i] = metav1.Condition{Type: c.Type}
		}
	}
	return st
}

// predicate returns a predicate that drops the events for the status updates that expectStatus announced.
func (p *pacer) predicate() predicate.Predicate {
	return onUpdate(func(before, after *workloadv1alpha1.ModelServing) bool {
		// After a watch is interrupted, one event can cover several updates, so check that nothing else has changed.
		return !p.expectedUpdates.CompareAndDelete(client.ObjectKeyFromObject(after), before.ResourceVersion) ||
			before.Generation != after.Generation || metaChanged(before, after) ||
			!equality.Semantic.DeepEqual(withoutReadiness(&before.Status), withoutReadiness(&after.Status))
	})
}
