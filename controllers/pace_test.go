package controllers

import (
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/event"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestPauseGrowsWithTheModel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, key := &pacer{}, types.NamespacedName{Name: "llm"}
		for pods, want := range map[int]time.Duration{10: settleDelay, 500: 500 * time.Millisecond, 10000: time.Second} {
			if p.recordReconcile(key, pods); p.delay(key) != want {
				t.Errorf("%d Pods: delay %s, want %s", pods, p.delay(key), want)
			}
		}
	})
}

func TestOnlyOwnReportsOfReadinessNeedNoPass(t *testing.T) {
	type model = workloadv1alpha1.ModelServing
	for name, tc := range map[string]struct {
		also      func(*model)
		own, pass bool
	}{
		"own report":     {func(*model) {}, true, false},
		"another client": {func(*model) {}, false, true},
		"a decision":     {func(ms *model) { ms.Status.SurgeReplicas++ }, true, true},
		"a new spec":     {func(ms *model) { ms.Generation++ }, true, true},
	} {
		p, before, after := &pacer{}, &model{}, &model{}
		before.ResourceVersion, after.ResourceVersion, after.Status.AvailableReplicas = "1", "2", 1
		if tc.also(after); tc.own {
			p.expectStatus(before, &after.Status)
		}
		if pass := p.predicate().Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}); pass != tc.pass {
			t.Errorf("%s: pass = %t, want %t", name, pass, tc.pass)
		}
	}
}
