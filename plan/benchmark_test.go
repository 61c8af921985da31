package plan_test

import (
	"runtime"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// BenchmarkCompute measures a pass without writes over 1,000 groups of 8 Pods. The bar is 50 ms.
func BenchmarkCompute(b *testing.B) {
	s, now := newLargeSnapshot(b, 1000)
	b.ReportAllocs()
	runtime.GC() // The garbage of the setup does not count.
	defer gangwaytesting.ReportCPU(b, gangwaytesting.CPUTime())
	for b.Loop() {
		plan.Compute(s, now)
	}
}

// BenchmarkComputeSmallGroups measures a pass for 10,000 Pods in groups of 2.
func BenchmarkComputeSmallGroups(b *testing.B) {
	ms := gangwaytesting.MakeModelServing("large").Replicas(5000).Role(gangwaytesting.MakeRole("main").Workers(1).Request(corev1.ResourceCPU, "4").Obj())
	s, now := reconcileUntilStable(b, state.Snapshot{ModelServing: ms.Obj(), Schedulers: gangtest.Volcano()})
	b.ReportAllocs()
	for b.Loop() {
		plan.Compute(s, now)
	}
}

// BenchmarkComputeCreate measures the first pass, which creates all objects.
func BenchmarkComputeCreate(b *testing.B) {
	s := state.Snapshot{ModelServing: large(1000), Schedulers: gangtest.Volcano()}
	b.ReportAllocs()
	for b.Loop() {
		plan.Compute(s, startTime)
	}
}

var startTime = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// large returns a ModelServing with groups of 8 Pods: 2 prefill and 2 decode replicas with a worker each.
func large(groups int32) *workloadv1alpha1.ModelServing {
	return gangwaytesting.MakeModelServing("large").Replicas(groups).
		Role(gangwaytesting.MakeRole("prefill").Replicas(2).Workers(1).Request(corev1.ResourceCPU, "4").Obj()).
		Role(gangwaytesting.MakeRole("decode").Replicas(2).Workers(1).Request(corev1.ResourceCPU, "4").Obj()).
		Obj()
}

// newLargeSnapshot lets a large ModelServing of so many groups come to rest.
func newLargeSnapshot(tb testing.TB, groups int32) (state.Snapshot, time.Time) {
	tb.Helper()
	return reconcileUntilStable(tb, state.Snapshot{ModelServing: large(groups), Schedulers: gangtest.Volcano()})
}

// reconcileUntilStable makes all that a ModelServing wants. Two hours later, its Pods are still Ready.
func reconcileUntilStable(tb testing.TB, s state.Snapshot) (state.Snapshot, time.Time) {
	tb.Helper()
	s.Route = route.ForModelServing(s.ModelServing)
	f, err := forecast.Run(forecast.Input{Snapshot: s, Now: startTime})
	if err != nil {
		tb.Fatal(err)
	}
	return f.End, startTime.Add(2 * time.Hour)
}

// TestLargeModelServingConverges holds that the benchmark measures what it says.
func TestLargeModelServingConverges(t *testing.T) {
	s, now := newLargeSnapshot(t, 10)
	if len(s.Pods) != 80 || len(s.Gangs) != 10 || len(s.Services) != 40 {
		t.Errorf("%d Pods, %d PodGroups, %d Services", len(s.Pods), len(s.Gangs), len(s.Services))
	}
	if p := plan.Compute(s, now); p.Status.AvailableReplicas != 10 || p.StatusFirst || len(p.Events) > 0 {
		t.Errorf("after convergence: %d available, StatusFirst %v, %d Events", p.Status.AvailableReplicas, p.StatusFirst, len(p.Events))
	}
}
