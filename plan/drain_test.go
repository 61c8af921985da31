package plan_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// newRoutedFixture returns two Ready groups with a gatewayRef. Role a gets the requests and has a worker.
func newRoutedFixture(t *testing.T, changes ...func(*workloadv1alpha1.ModelServingSpec)) *fixture {
	t.Helper()
	ms := twoRoles().Replicas(2)
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "gateway", SectionName: "http", Host: "llm.example.com"}
	for _, change := range changes {
		change(&ms.Spec)
	}
	f := newReadyFixture(t, ms)
	f.Nodes = map[string]*corev1.Node{"node-0": {}}
	return f
}

// carryOut expects some writes, and does those of Pods. Deleted Pods are terminating.
func (f *fixture) carryOut(want ...string) plan.Plan {
	f.t.Helper()
	p := f.expectWrites(want...)
	f.storeStatus(p)
	for _, sequence := range p.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			switch pod, ok := a.Object.(*corev1.Pod); {
			case ok && a.Verb == action.Update:
				f.pod(pod.Name).Pod = *pod
			case ok && a.Verb == action.Delete:
				f.pod(pod.Name).Terminating(f.now)
			}
		}
	}
	return p
}

func (f *fixture) setReplicas(n int32) {
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = &n })
}

func TestDrainHook(t *testing.T) {
	type spec = workloadv1alpha1.ModelServingSpec
	type termination struct{ Sleep, Grace int64 }
	own := &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: 5}}}
	entry := func(s *spec) *corev1.PodSpec { return &s.Template.Roles[0].EntryTemplate.Spec }
	for name, tc := range map[string]struct {
		change func(*spec)
		// want is for the entry and the worker of a, and the entry of b.
		want [3]termination
	}{
		"default":       {func(*spec) {}, [3]termination{{30, 60}}},
		"no gatewayRef": {func(s *spec) { s.GatewayRef = nil }, [3]termination{}},
		"turned off":    {func(s *spec) { s.GatewayRef.DrainSeconds = ptr.To[int32](0) }, [3]termination{}},
		"another role":  {func(s *spec) { s.GatewayRef.Role = "b" }, [3]termination{2: {30, 60}}},
		"own hook":      {func(s *spec) { entry(s).Containers[0].Lifecycle = own }, [3]termination{{5, 0}}},
		"hook of another container": {func(s *spec) {
			entry(s).Containers = append(entry(s).Containers, corev1.Container{Name: "logs", Lifecycle: own})
		}, [3]termination{{30, 60}}},
		"longer than the grace period": {func(s *spec) {
			s.GatewayRef.DrainSeconds, entry(s).TerminationGracePeriodSeconds = ptr.To[int32](600), ptr.To[int64](10)
		}, [3]termination{{600, 610}}},
		"evictionStrategy": {func(s *spec) {
			s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{EvictionStrategy: &apiextensionsv1.JSON{Raw: []byte(`{"minAvailable":1}`)}}
		}, [3]termination{{30, 60}, {30, 60}, {30, 60}}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newRoutedFixture(t, tc.change)
			var got [3]termination
			for i, name := range []string{"ms-0-a-0-0", "ms-0-a-0-1", "ms-0-b-0-0"} {
				pod := f.pod(name).Spec
				got[i].Grace = ptr.Deref(pod.TerminationGracePeriodSeconds, 0)
				if pod.Containers[0].Lifecycle != nil {
					got[i].Sleep = pod.Containers[0].Lifecycle.PreStop.Sleep.Seconds
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestChangeOfDrainSecondsRestartsNothing(t *testing.T) {
	f := newRoutedFixture(t)
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.DrainSeconds = ptr.To[int32](90) })
	f.expectWrites()
}

func TestPodsAreDeletedInTheOrderOfARequest(t *testing.T) {
	f := newRoutedFixture(t)
	f.setReplicas(1)
	p := f.carryOut("ms-1/0: Update Pod ms-1-a-0-0 (Select)", "ms-1/1: Delete Pod ms-1-a-0-0 (ScaleDown)")
	if seconds := p.Sequences[0].Stages[1][0].GracePeriodSeconds; seconds != 0 {
		t.Errorf("the grace period of the entry is shortened to %d s", seconds)
	}
	if p := f.carryOut(); p.RequeueAfter != 30*time.Second {
		t.Errorf("the next pass is after %s, not at the end of the grace period", p.RequeueAfter)
	}
	f.removePods("ms-1-a-0-0")
	f.expectWrites("ms-1/0: Delete Pod ms-1-a-0-1 (ScaleDown)", "ms-1/0: Delete Pod ms-1-b-0-0 (ScaleDown)",
		"ms-1/0: Delete Service ms-1-a-0-0 (ScaleDown)", "ms-1/1: Delete PodGroup ms-1 (ScaleDown)")
}

func TestPodWithoutHookDrainsBeforeItsDeletion(t *testing.T) {
	f := newRoutedFixture(t)
	f.pod("ms-1-a-0-0").Spec.Containers[0].Lifecycle = nil
	f.setReplicas(1)
	f.carryOut("ms-1/0: Update Pod ms-1-a-0-0 (Select)")
	f.now = f.now.Add(29 * time.Second)
	f.now = f.now.Add(f.carryOut().RequeueAfter)
	f.expectWrites("ms-1/0: Delete Pod ms-1-a-0-0 (ScaleDown)")
}

func TestLastReplicaBehindAnEntryWaitsForItsRequests(t *testing.T) {
	f := newRoutedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
		s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	})
	f.setImage(1, "registry.example/llm:2")
	f.Gangs, f.Schedulers.Volcano.Support.PodGroups = nil, false
	f.carryOut(createRevision, "ms-1/0: Update Pod ms-1-a-0-0 (Select)")
	f.now = f.now.Add(30 * time.Second)
	f.expectWrites("ms-1/0: Delete Pod ms-1-b-0-0 (Rollout)")
}

func TestEvictedEntryKeepsItsWorker(t *testing.T) {
	f := newRoutedFixture(t)
	f.pod("ms-1-a-0-0").Terminating(f.now)
	f.carryOut()
	f.removePods("ms-1-a-0-0")
	f.expectWrites("ms-1/0: Delete Pod ms-1-a-0-1 (Recovery)")
}

func TestFailedReplicaIsNotDrained(t *testing.T) {
	f := newRoutedFixture(t)
	f.pod("ms-1-a-0-1").Restarted(f.now)
	p := f.expectWrites("ms-1/0: Update Pod ms-1-a-0-0 (Select)", "ms-1/1: Delete Pod ms-1-a-0-0 (Recovery)", "ms-1/1: Delete Pod ms-1-a-0-1 (Recovery)")
	if deletes := p.Sequences[0].Stages[1]; deletes[0].GracePeriodSeconds != 1 || deletes[1].GracePeriodSeconds != 0 {
		t.Errorf("grace periods %d and %d: only the hook of the entry is to be cut short", deletes[0].GracePeriodSeconds, deletes[1].GracePeriodSeconds)
	}
}

func TestPodsGetTheLabelBeforeTheServiceSelectsIt(t *testing.T) {
	f := newRoutedFixture(t)
	delete(f.Route.Service.Spec.Selector, names.LabelServing)
	delete(f.pod("ms-0-a-0-0").Labels, names.LabelServing)
	delete(f.pod("ms-1-a-0-0").Labels, names.LabelServing)
	f.carryOut("ms-0/0: Update Pod ms-0-a-0-0 (Select)", "ms-1/0: Update Pod ms-1-a-0-0 (Select)")
	f.expectWrites("route/0: Update Service ms (RouteDrift)")
}

func TestSuccessorGetsRequestsFirst(t *testing.T) {
	f := newRoutedFixture(t)
	delete(f.pod("ms-0-a-0-0").Labels, names.LabelServing)
	f.setReplicas(1)
	f.carryOut("ms-0/0: Update Pod ms-0-a-0-0 (Select)")
	f.expectWrites("ms-1/0: Update Pod ms-1-a-0-0 (Select)", "ms-1/1: Delete Pod ms-1-a-0-0 (ScaleDown)")
}

func TestRoleWithMinimumZeroIsNotNeeded(t *testing.T) {
	for minimum, want := range map[string]int32{"b": 2, "a": 1} {
		f := newRoutedFixture(t)
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { gangwaytesting.ChangeSpec(ms, "minimum", minimum, "0") })
		f.pod("ms-1-b-0-0").NotReady(f.now)
		if st := f.compute().Status; st.ServingReplicas != want || st.AvailableReplicas != 1 {
			t.Errorf("minRoleReplicas {%s: 0}: %d serving and %d available, want %d and 1", minimum, st.ServingReplicas, st.AvailableReplicas, want)
		}
	}
}
