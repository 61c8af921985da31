package plan_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
)

// scriptEvents runs a script, and returns the Events of its plans whose reasons have a prefix.
func scriptEvents(t *testing.T, prefix string, script ...string) (reasons []string) {
	t.Helper()
	sim := newSimulation(makeModelServing(script[0]))
	sim.onPassStarted = func(p *pass) {
		for _, e := range p.plan.Events {
			if reason, ok := strings.CutPrefix(e.Reason, prefix); ok {
				reasons = append(reasons, reason)
			}
		}
	}
	if err := play(sim, script); err != nil {
		t.Fatal(err)
	}
	return reasons
}

func TestEventsOfInPlaceUpdates(t *testing.T) {
	for _, tc := range []struct{ steps, want string }{
		{"set image a 2", "Started Completed"},
		{"set workers a 2", "Fallback"},
		{"set plugin headless-service", "Fallback"},
		{"set image a latest", "Fallback"}, // The default of imagePullPolicy changes.
		{"sicken m-0-a-0-1;set image a 2;run;expect restarted 0", "Started Timeout"},
		{"set recovery None;sicken m-0-a-0-1;set image a 2;run", "Started Timeout Completed"},
		{"set grace -1;sicken m-0-a-0-1;set image a 2;run", "Started Timeout Completed"},
		{"set method Recreate;set image a 2", ""},
	} {
		for _, kind := range []string{"group", "role"} {
			got := scriptEvents(t, "InPlaceUpdate", strings.Split("cluster type="+kind+" method=InPlace roles=a:1:1;run;"+tc.steps, ";")...)
			if strings.Join(got, " ") != tc.want {
				t.Errorf("%s, by %s: got %v, want %s", tc.steps, kind, got, tc.want)
			}
		}
	}
}

func TestInPlaceUpdateAndWebhooks(t *testing.T) {
	f := newReadyFixture(t, oneRole(1))
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { gangwaytesting.ChangeSpec(ms, "method", "InPlace") })
	f.setImage(0, "llm:2")
	pod := f.pod("ms-0-a-0-0")
	pod.Spec.Containers = append([]corev1.Container{{Name: "injected", Image: "mesh:1"}}, pod.Spec.Containers...)
	got := f.compute().Sequences[0].Stages[0][0].Object.(*corev1.Pod).Spec.Containers
	if got[0].Image != "mesh:1" || got[1].Image != "llm:2" {
		t.Errorf("with an injected container, the images are %s and %s", got[0].Image, got[1].Image)
	}
	pod.Spec.Containers[1].Image = "mirror.example/llm:1"
	if a := f.compute().Sequences[0].Stages[0][0]; a.Verb != action.Delete {
		t.Errorf("a Pod with a rewritten image gets a %s, want Delete", a.Verb)
	}
}

func TestForecastFromEachStepOfAnInPlaceUpdate(t *testing.T) {
	sim := newSimulation(makeModelServing("cluster type=group method=InPlace route=30 replicas=2 roles=a:1:1,b:1:0"))
	sim.step("run")
	sim.step("set image a 2")
	sim.onPassStarted = func(p *pass) {
		f, err := forecast.Run(forecast.Input{Snapshot: p.snapshot, Now: sim.now})
		if err != nil || len(f.Kept) != 6 || f.Final.AvailableReplicas != 2 || f.Final.UpdatedReplicas != 2 || f.MinServing < 1 {
			t.Fatalf("pass %d: %v, kept %v, status %+v", sim.manager.passes, err, f.Kept, f.Final)
		}
	}
	sim.step("run")
}

// startUpdate changes the images of role a, and returns when the entry of the last group has got its own.
func (f *fixture) startUpdate() {
	f.t.Helper()
	f.set("method", "InPlace")
	f.setImage(0, "llm:2")
	f.expectImages()
	f.now = f.now.Add(time.Minute)
	f.expectImages("ms-1-a-0-0")
}

// expectImages carries out a plan, and expects the Pods of role a that get new images.
func (f *fixture) expectImages(want ...string) {
	f.t.Helper()
	var got []string
	for _, sequence := range f.next().Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if a.Reason == action.ReasonInPlace && a.Object.GetLabels()[names.LabelRole] == "a" {
				got = append(got, a.Object.GetName())
			}
		}
	}
	if !slices.Equal(got, want) {
		f.t.Fatalf("Pods %v get new images, want %v", got, want)
	}
}

func TestWorkersStopBeforeTheNewEntryStarts(t *testing.T) {
	for name, tc := range map[string]struct {
		hook *corev1.LifecycleHandler
		// want are those that follow while the old entry still runs.
		want []string
	}{
		"Gangway's hook":             {nil, []string{"ms-1-a-0-1"}},
		"a short sleep":              {&corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: 30}}, []string{"ms-1-a-0-1"}},
		"a sleep beyond the drain":   {&corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: 31}}, nil},
		"a hook that awaits streams": {&corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: []string{"await-streams"}}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newRoutedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
				s.Template.Roles[0].EntryTemplate.Spec.Containers[0].Lifecycle = &corev1.Lifecycle{PreStop: tc.hook}
			})
			f.startUpdate()
			f.expectImages(tc.want...)
		})
	}
}

func TestCorrectedEntryWaitsForItsOldWorkers(t *testing.T) {
	f := newRoutedFixture(t)
	f.startUpdate()
	f.expectImages("ms-1-a-0-1")
	entry := f.pod("ms-1-a-0-0").Restarted(f.now).Waiting("ImagePullBackOff", "not found")
	entry.Status.ContainerStatuses[0].RestartCount = 0
	f.pod("ms-1-a-0-1").Restarted(f.now)

	f.setImage(0, "llm:3")
	f.next()
	if image := f.pod("ms-1-a-0-0").Spec.Containers[0].Image; image != "llm:2" {
		t.Fatalf("the entry has got %s before its worker", image)
	}
	f.next()
	if image := f.pod("ms-1-a-0-1").Spec.Containers[0].Image; image != "llm:3" {
		t.Fatalf("the worker still has %s", image)
	}
	f.expectImages()
	f.pod("ms-1-a-0-1").Restarted(f.now)
	f.expectImages("ms-1-a-0-0")
}
