package plan_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/names"
)

// disaggregate makes a, which has a worker, the prefill role, and b the decode role.
func disaggregate(s *workloadv1alpha1.ModelServingSpec) {
	s.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM, PrefillRole: "a", DecodeRole: "b"}
}

func twoPrefillReplicas(s *workloadv1alpha1.ModelServingSpec) {
	s.Template.Roles[0].Replicas = new(int32(2))
}

func (f *fixture) expectSelected(want ...string) {
	f.t.Helper()
	var got []string
	for _, p := range f.Pods {
		if labels.SelectorFromSet(f.Route.Service.Spec.Selector).Matches(labels.Set(p.Labels)) {
			got = append(got, p.Name)
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		f.t.Errorf("the Service selects %v, want %v", got, want)
	}
}

func TestServiceSelectsOnlyDecode(t *testing.T) {
	f := newRoutedFixture(t, disaggregate)
	f.expectSelected("ms-0-b-0-0", "ms-1-b-0-0")
	delete(f.Route.Service.Spec.Selector, names.LabelRole) // As while a rollout renames the role.
	f.expectSelected("ms-0-b-0-0", "ms-1-b-0-0")
}

func TestPodsGetTheSideChannelAndTheHook(t *testing.T) {
	type spec = workloadv1alpha1.ModelServingSpec
	for name, tc := range map[string]struct {
		change func(*spec)
		// want is for the entry and the worker of prefill, and the entry of decode.
		want [3]string
	}{
		"vLLM":   {func(*spec) {}, [3]string{"status.podIP", "status.podIP", "status.podIP"}},
		"SGLang": {func(s *spec) { s.GatewayRef.PrefillDecode.Protocol = workloadv1alpha1.ProtocolSGLang }, [3]string{}},
		"own value": {func(s *spec) {
			s.Template.Roles[1].EntryTemplate.Spec.Containers[0].Env = []corev1.EnvVar{{Name: engine.EnvSideChannelHost, Value: "$(RDMA_IP)"}}
		}, [3]string{"status.podIP", "status.podIP", "$(RDMA_IP)"}},
	} {
		f := newRoutedFixture(t, disaggregate, tc.change)
		var got [3]string
		for i, pod := range []string{"ms-0-a-0-0", "ms-0-a-0-1", "ms-0-b-0-0"} {
			server := f.pod(pod).Spec.Containers[0]
			if server.Lifecycle == nil {
				t.Errorf("%s: Pod %s has no hook", name, pod)
			}
			for _, v := range server.Env {
				if v.Name == engine.EnvSideChannelHost {
					got[i] += v.Value
					if v.ValueFrom != nil {
						got[i] += v.ValueFrom.FieldRef.FieldPath
					}
				}
			}
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAddingPrefillDecodeRestartsNothing(t *testing.T) {
	f := newRoutedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
		s.Template.Roles[0].EntryTemplate.Spec.Containers[0].Env = []corev1.EnvVar{{Name: engine.EnvSideChannelHost, Value: "$(POD_IP)"}}
	})
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { disaggregate(&ms.Spec) })
	f.carryOut("ms-0/0: Update Pod ms-0-b-0-0 (Select)", "ms-1/0: Update Pod ms-1-b-0-0 (Select)")
	f.carryOut("ms-0/0: Update Pod ms-0-a-0-0 (Select)", "ms-1/0: Update Pod ms-1-a-0-0 (Select)")
	f.expectWrites()
}

func TestRemovingPrefillDecodeRestartsNothing(t *testing.T) {
	f := newRoutedFixture(t, disaggregate)
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.GatewayRef.PrefillDecode, ms.Spec.GatewayRef.Role = nil, "b"
	})
	f.carryOut("ms-0/0: Update Pod ms-0-a-0-0 (Select)", "ms-1/0: Update Pod ms-1-a-0-0 (Select)")
	f.expectWrites()
	f.expectSelected("ms-0-b-0-0", "ms-1-b-0-0")
}

func TestDecodeServesWithoutPrefillReplicas(t *testing.T) {
	f := newRoutedFixture(t, disaggregate, func(s *workloadv1alpha1.ModelServingSpec) { s.Template.Roles[0].Replicas = new(int32(0)) })
	f.expectWrites()
	f.expectSelected("ms-0-b-0-0", "ms-1-b-0-0")
}

func TestPrefillWithoutTheSideChannelGetsNoRequests(t *testing.T) {
	f := newRoutedFixture(t)
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { disaggregate(&ms.Spec) })
	f.next()
	f.next()
	f.expectWrites()
	if label := f.pod("ms-0-a-0-0").Labels[names.LabelServing]; label != "" {
		t.Errorf("its label is %q", label)
	}
	f.expectWhy("servers would be unable to read from ms-0-a-0-0", "kubectl gangway restart ms/ms")
}

func TestPrefillIsSelectedBeforeDecode(t *testing.T) {
	f := newRoutedFixture(t, disaggregate)
	delete(f.pod("ms-1-a-0-0").Labels, names.LabelServing)
	delete(f.pod("ms-1-b-0-0").Labels, names.LabelServing)
	f.expectWrites("ms-1/0: Update Pod ms-1-a-0-0 (Select)", "ms-1/1: Update Pod ms-1-b-0-0 (Select)")
}

func TestPrefillOutlivesTheDecodeServersOfItsGroup(t *testing.T) {
	f := newRoutedFixture(t, disaggregate)
	f.setReplicas(1)
	f.carryOut("ms-1/0: Update Pod ms-1-a-0-0 (Select)", "ms-1/0: Update Pod ms-1-b-0-0 (Select)", "ms-1/1: Delete Pod ms-1-b-0-0 (ScaleDown)")
	f.carryOut()
	f.removePods("ms-1-b-0-0")
	f.carryOut("ms-1/0: Delete Pod ms-1-a-0-0 (ScaleDown)")
}

func TestPrefillReplicaIsDrained(t *testing.T) {
	const record = "before: Update *v1.ControllerRevision (Revision)"
	const unselect, remove = "Update Pod ms-0-a-1-0 (Select)", "Delete Pod ms-0-a-1-0 (ScaleDown)"
	scaledDown := func() *fixture {
		f := newRoutedFixture(t, disaggregate, twoPrefillReplicas, func(s *workloadv1alpha1.ModelServingSpec) { s.Replicas = new(int32(1)) })
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = new(int32(1)) })
		f.Gangs, f.Schedulers.Volcano.Support.PodGroups = nil, false
		return f
	}
	p := scaledDown().carryOut(record, "ms-0/0: "+unselect, "ms-0/1: "+remove)
	if seconds := p.Sequences[0].Stages[1][0].GracePeriodSeconds; seconds != 0 {
		t.Errorf("its hook is cut to %d s", seconds)
	}

	f := scaledDown()
	f.pod("ms-0-a-1-0").Spec.Containers[0].Lifecycle = nil
	f.carryOut(record, "ms-0/0: "+unselect)
	f.now = f.now.Add(29 * time.Second)
	f.now = f.now.Add(f.carryOut(record).RequeueAfter)
	f.expectWrites(record, "ms-0/0: "+remove)
}

func TestPrefillReplicaWithAnEvictedWorkerDrains(t *testing.T) {
	f := newRoutedFixture(t, disaggregate, twoPrefillReplicas)
	f.pod("ms-1-a-1-1").Terminating(f.now)
	p := f.expectWrites("ms-1/0: Update Pod ms-1-a-1-0 (Select)", "ms-1/1: Delete Pod ms-1-a-1-0 (Recovery)")
	if seconds := p.Sequences[0].Stages[1][0].GracePeriodSeconds; seconds != 0 {
		t.Errorf("its hook is cut to %d s", seconds)
	}
}

func TestRenamedPrefillRoleKeepsItsRequestsInTheOldGroups(t *testing.T) {
	f := newRoutedFixture(t, disaggregate)
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0].Name, ms.Spec.GatewayRef.PrefillDecode.PrefillRole = "c", "c"
	})
	f.storeStatus(f.compute())
	got := writes(f.compute())
	if !slices.Contains(got, "ms-1/0: Update Pod ms-1-a-0-0 (Select)") || slices.ContainsFunc(got, func(w string) bool { return strings.HasPrefix(w, "ms-0/") }) {
		t.Errorf("only the group that is replaced is to lose its prefill server: %q", got)
	}
}
