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
	// settle is the delay between a change of an owned object and the pass for it. The Pods of a group
	// become Ready one after the other, and one pass for all of them is enough.
	settle = 50 * time.Millisecond
	// A pass takes time for each Pod, so the passes for a large model keep a distance.
	pausePerPod = time.Millisecond
	maxPause    = time.Second
)

// pace saves passes. If its state is lost, there is one more.
type pace struct {
	// next is the earliest time of a pass for changes of owned objects.
	next sync.Map
	// reported is the resourceVersion that a pass replaced by an update of the status that needs no further pass.
	reported sync.Map
}

func (p *pace) passed(key types.NamespacedName, pods int) {
	p.next.Store(key, time.Now().Add(min(time.Duration(pods)*pausePerPod, maxPause)))
}

// delay returns the time from a change of an owned object to its pass. The first change after a quiet time is not held.
func (p *pace) delay(key types.NamespacedName) time.Duration {
	if next, ok := p.next.Load(key); ok {
		return max(settle, time.Until(next.(time.Time)))
	}
	return settle
}

func (p *pace) forget(key types.NamespacedName) {
	p.next.Delete(key)
	p.reported.Delete(key)
}

// expectStatus is called before the status is updated. If another client is faster, the pass fails and is repeated.
func (p *pace) expectStatus(ms *workloadv1alpha1.ModelServing, status *workloadv1alpha1.ModelServingStatus) {
	if equality.Semantic.DeepEqual(withoutReadiness(&ms.Status), withoutReadiness(status)) && !equality.Semantic.DeepEqual(&ms.Status, status) {
		p.reported.Store(client.ObjectKeyFromObject(ms), ms.ResourceVersion)
	}
}

// withoutReadiness returns the part of a status that records decisions, which the next pass continues.
func withoutReadiness(st *workloadv1alpha1.ModelServingStatus) *workloadv1alpha1.ModelServingStatus {
	if len(st.Recoveries)+len(st.Removals)+len(st.Groups)+len(st.InPlaceUpdates) > 0 {
		return st // These end with the conditions.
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

// predicate drops the updates that expectStatus announced.
func (p *pace) predicate() predicate.Predicate {
	return onUpdate(func(before, after *workloadv1alpha1.ModelServing) bool {
		// After a broken watch, one event stands for several updates.
		return !p.reported.CompareAndDelete(client.ObjectKeyFromObject(after), before.ResourceVersion) ||
			before.Generation != after.Generation || metaChanged(before, after) ||
			!equality.Semantic.DeepEqual(withoutReadiness(&before.Status), withoutReadiness(&after.Status))
	})
}
