package plan_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	drainedEntry = "ms-1-a-0-0"
	unselect     = "ms-1/0: Update Pod " + drainedEntry + " (Select)"
	deleteEntry  = "ms-1/0: Delete Pod " + drainedEntry + " (ScaleDown)"
)

type specChange = func(*workloadv1alpha1.ModelServingSpec)

// newReportedFixture is newRoutedFixture behind Gangway's own Gateway.
func newReportedFixture(t *testing.T, changes ...specChange) *fixture {
	t.Helper()
	f := newRoutedFixture(t, changes...)
	f.now = f.now.Truncate(time.Second).Add(time.Hour)
	f.report(podreport.Report{})
	return f
}

func (f *fixture) report(r podreport.Report) {
	f.Route.HTTPRoute = gangwaytesting.ReportedRoute(f.ModelServing, &r)
}

// reportAfter lets time pass, and reports the open requests of drainedEntry.
func (f *fixture) reportAfter(d time.Duration, open int) {
	f.now = f.now.Add(d)
	f.report(podreport.Report{Time: f.now, Draining: map[string]int{podreport.DrainKey(&f.pod(drainedEntry).Pod): open}})
}

func (f *fixture) startScaleDown() {
	f.t.Helper()
	f.setReplicas(1)
	f.answerSurvey(nil)
	f.carryOut(unselect)
}

func gracePeriodOf(p plan.Plan) int64 {
	for _, a := range slices.Concat(p.Sequences[0].Stages...) {
		if a.Verb == action.Delete {
			return a.GracePeriodSeconds
		}
	}
	return -1
}

func messagesOf(p plan.Plan, reason string) (messages []string) {
	for _, e := range p.Events {
		if e.Reason == reason {
			messages = append(messages, e.Message)
		}
	}
	return messages
}

func TestDeletionWaitsForReportedRequests(t *testing.T) {
	f := newReportedFixture(t)
	began := f.now
	f.startScaleDown()
	f.reportAfter(5*time.Minute, 3)
	want := []workloadv1alpha1.OpenRequestsStatus{{Group: "ms-1", Pod: drainedEntry, Count: 3, Deadline: metav1.NewTime(began.Add(10 * time.Minute))}}
	if diff := cmp.Diff(want, f.carryOut().Status.OpenRequests); diff != "" {
		t.Errorf("status.openRequests (-want +got):\n%s", diff)
	}
	f.reportAfter(time.Minute, 0)
	if p := f.carryOut(deleteEntry); len(p.Status.OpenRequests)+len(messagesOf(p, workloadv1alpha1.EventDrainTimeout)) > 0 {
		t.Errorf("after the last request: %v, and the Events %v", p.Status.OpenRequests, p.Events)
	}
}

// A Service that ignores the label sends requests until the deletion.
func TestRequestsThatPassElsewhereKeepTheirTime(t *testing.T) {
	for _, waited := range []time.Duration{2 * time.Second, 2 * time.Minute} {
		f := newReportedFixture(t)
		f.startScaleDown()
		f.reportAfter(waited, 0)
		if got := gracePeriodOf(f.carryOut(deleteEntry)); got != 0 {
			t.Errorf("after %s, the grace period is cut to %d s", waited, got)
		}
	}
}

func TestDrainEndsAtItsLimit(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.GatewayRef.MaxDrainSeconds = ptr.To[int32](100) })
	f.startScaleDown()
	f.reportAfter(99*time.Second, 2)
	f.now = f.now.Add(f.carryOut().RequeueAfter)
	p := f.carryOut(deleteEntry)
	want := []string{`the drain of Pod "ms-1-a-0-0" timed out after 1m40s with 2 open requests; to give requests more time, raise gatewayRef.maxDrainSeconds`}
	if got := messagesOf(p, workloadv1alpha1.EventDrainTimeout); !slices.Equal(got, want) || gracePeriodOf(p) != 1 {
		t.Errorf("Events %q and a grace period of %d s", got, gracePeriodOf(p))
	}
	if got := messagesOf(f.carryOut(), workloadv1alpha1.EventDrainTimeout); len(got) > 0 {
		t.Errorf("the next plan repeats %q", got)
	}
}

func TestDrainOutlastsOnlyAShortGapInTheReports(t *testing.T) {
	for name, tc := range map[string]struct {
		gap   func(*fixture)
		holds time.Duration
	}{
		"the control plane is gone from the start": {func(*fixture) {}, 45 * time.Second},
		"the control plane goes":                   {func(f *fixture) { f.reportAfter(time.Minute, 1) }, 45 * time.Second},
		"a data plane goes": {func(f *fixture) {
			f.reportAfter(time.Minute, 1)
			f.carryOut()
			f.report(podreport.Report{Time: f.now, Missing: "proxy-0", MissingSince: f.now})
		}, 45 * time.Second},
		"a data plane cannot report": {func(f *fixture) { f.report(podreport.Report{Time: f.now, Missing: "proxy-0"}) }, 5 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReportedFixture(t)
			f.startScaleDown()
			tc.gap(f)
			f.now = f.now.Add(tc.holds - time.Second)
			if after := f.carryOut().RequeueAfter; after != time.Second {
				t.Errorf("the next pass is after %s", after)
			}
			f.now = f.now.Add(time.Second)
			if got := gracePeriodOf(f.carryOut(deleteEntry)); got != 0 {
				t.Errorf("the grace period is cut to %d s", got)
			}
		})
	}
}

func TestRequestsOfOneDataPlaneCountWhileAnotherIsMissing(t *testing.T) {
	f := newReportedFixture(t)
	f.startScaleDown()
	f.now = f.now.Add(5 * time.Minute)
	f.report(podreport.Report{Time: f.now, Missing: "proxy-0", Draining: map[string]int{podreport.DrainKey(&f.pod(drainedEntry).Pod): 1}})
	f.carryOut()
}

func TestWaitForRequestsCanBeTurnedOff(t *testing.T) {
	for name, tc := range map[string]struct {
		least, most *int32
		waits       bool
	}{
		"maxDrainSeconds 0":           {nil, ptr.To[int32](0), false},
		"drainSeconds 0":              {ptr.To[int32](0), nil, false},
		"drainSeconds at the limit":   {ptr.To[int32](600), nil, false},
		"drainSeconds 0 with a limit": {ptr.To[int32](0), ptr.To[int32](60), true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
				s.GatewayRef.DrainSeconds, s.GatewayRef.MaxDrainSeconds = tc.least, tc.most
			})
			f.setReplicas(1)
			f.answerSurvey(nil)
			if got := writes(f.compute()); (len(got) == 1) != tc.waits {
				t.Errorf("writes: %q", got)
			}
		})
	}
}

func TestChangeOfMaxDrainSecondsRestartsNothing(t *testing.T) {
	f := newReportedFixture(t)
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.MaxDrainSeconds = ptr.To[int32](90) })
	f.expectWrites()
}

func TestDrainGoesOnIfAPolicyRefusesToChangeThePod(t *testing.T) {
	for kind, goesOn := range map[action.FaultKind]bool{action.Refused: true, action.Transient: false} {
		f := newReportedFixture(t)
		f.setReplicas(1)
		f.answerSurvey(nil)
		p := f.expectWrites(unselect)
		p.Status, _ = p.StatusAfter(f.Snapshot, []action.Fault{{Action: p.Sequences[0].Stages[0][0], Kind: kind, Message: "denied"}}, f.now)
		f.storeStatus(p)
		want := int64(-1)
		if goesOn {
			want = 0 // It keeps its hook.
		}
		if got := gracePeriodOf(f.compute()); got != want {
			t.Errorf("%s: the grace period is %d, want %d; writes: %q", kind, got, want, writes(f.compute()))
		}
	}
}

// The condition Ready names only one of several faults, and only for people.
func TestDrainGoesOnWhicheverFaultTheConditionsReport(t *testing.T) {
	f := newReportedFixture(t)
	f.setReplicas(1)
	f.answerSurvey(nil)
	p := f.expectWrites(unselect)
	p.Status, _ = p.StatusAfter(f.Snapshot, []action.Fault{
		{Action: action.Action{Verb: action.Create, Object: &f.pod("ms-0-b-0-0").Pod}, Kind: action.NameConflict, Message: "taken"},
		{Action: p.Sequences[0].Stages[0][0], Kind: action.Refused, Message: "denied"},
	}, f.now)
	f.storeStatus(p)
	f.Snapshot = withNoise(f.Snapshot)
	f.expectWrites(unselect, "ms-1/1: Delete Pod "+drainedEntry+" (ScaleDown)")
}

func TestAPodWithoutAHookDoesNotWaitForALabelThatItCannotLose(t *testing.T) {
	f := newReportedFixture(t)
	pod := f.pod(drainedEntry)
	pod.Spec.Containers[0].Lifecycle = nil
	delete(pod.Annotations, names.AnnotationDrainHook)
	f.setReplicas(1)
	f.answerSurvey(nil)
	p := f.expectWrites(unselect)
	p.Status, _ = p.StatusAfter(f.Snapshot, []action.Fault{{Action: p.Sequences[0].Stages[0][0], Kind: action.Refused}}, f.now)
	f.storeStatus(p)
	f.expectWrites(unselect, "ms-1/1: Delete Pod "+drainedEntry+" (ScaleDown)")
}

func TestFailureEndsTheWaitForRequests(t *testing.T) {
	f := newReportedFixture(t)
	f.startScaleDown()
	f.reportAfter(time.Minute, 1)
	f.carryOut()
	f.removePods("ms-1-a-0-1")
	if got := writes(f.compute()); !slices.Contains(got, deleteEntry) {
		t.Errorf("writes: %q", got)
	}
}

func TestHangEndsTheWaitForRequests(t *testing.T) {
	f := newReportedFixture(t)
	f.startScaleDown()
	entry := &f.pod(drainedEntry).Pod
	f.report(podreport.Report{Time: f.now, Draining: map[string]int{podreport.DrainKey(entry): 1}, Hung: []string{podreport.Key(entry)}})
	if got := writes(f.compute()); !slices.Contains(got, deleteEntry) {
		t.Errorf("writes: %q", got)
	}
}

func TestRecoveryDoesNotWaitForRequests(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.RecoveryPolicy = workloadv1alpha1.RecoverServingGroup })
	f.pod("ms-1-b-0-0").Restarted(f.now)
	if got := writes(f.compute()); !slices.Contains(got, "ms-1/1: Delete Pod ms-1-a-0-0 (Recovery)") {
		t.Errorf("writes: %q", got)
	}
}

func TestLastReplicaBehindAnEntryWaitsForReportedRequests(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
		s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	})
	f.setImage(1, "registry.example/llm:2")
	f.Gangs, f.Schedulers.Volcano.Support.PodGroups = nil, false
	f.carryOut(createRevision, unselect)
	f.reportAfter(5*time.Minute, 1)
	f.carryOut()
	f.reportAfter(time.Second, 0)
	f.expectWrites("ms-1/0: Delete Pod ms-1-b-0-0 (Rollout)")
}

func TestWaitForRequestsMissesNoDeadline(t *testing.T) {
	for method, step := range map[string]string{
		"":                             "ms-1/0: Delete Pod ms-1-a-0-0 (Rollout)",
		workloadv1alpha1.UpdateInPlace: "ms-1/0: Update Pod ms-1-a-0-0 (InPlace)",
	} {
		t.Run(method, func(t *testing.T) {
			f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
				s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{UpdateMethod: method, ProgressDeadlineSeconds: ptr.To[int32](60)}
				s.Template.ProgressDeadlineSeconds = ptr.To[int32](60)
			})
			f.setImage(0, "registry.example/llm:2")
			f.Gangs, f.Schedulers.Volcano.Support.PodGroups = nil, false
			f.storeStatus(f.compute())
			f.carryOut(unselect)
			isOnTime := func(p plan.Plan) {
				t.Helper()
				c := meta.FindStatusCondition(p.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
				if c.Reason != workloadv1alpha1.ReasonRollingUpdate || len(messagesOf(p, workloadv1alpha1.EventInPlaceUpdateTimeout)) > 0 {
					t.Fatalf("%s: %s; Events %v", c.Reason, c.Message, p.Events)
				}
				if names := strings.Contains(c.Message, drainedEntry); names != (len(p.Status.OpenRequests) > 0) {
					t.Errorf("the message is %q with %v", c.Message, p.Status.OpenRequests)
				}
			}
			for _, d := range []time.Duration{time.Second, 5 * time.Minute} {
				f.reportAfter(d, 1)
				isOnTime(f.carryOut())
			}
			f.reportAfter(time.Second, 0)
			isOnTime(f.carryOut(step))
			f.now = f.now.Add(10 * time.Second)
			isOnTime(f.compute())
		})
	}
}

func TestScalingUpTakesBackAUnitThatWaitsForRequests(t *testing.T) {
	setRoleReplicas := func(f *fixture, n int32) {
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = &n })
	}
	for name, tc := range map[string]struct {
		change specChange
		scale  func(*fixture, int32)
		entry  string
	}{
		"group": {func(*workloadv1alpha1.ModelServingSpec) {}, (*fixture).setReplicas, drainedEntry},
		"role replica": {func(s *workloadv1alpha1.ModelServingSpec) {
			s.Replicas, s.Template.Roles[0].Replicas = ptr.To[int32](1), ptr.To[int32](2)
		}, setRoleReplicas, "ms-0-a-1-0"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReportedFixture(t, tc.change)
			tc.scale(f, 1)
			f.carryOut(writes(f.compute())...)
			f.report(podreport.Report{Time: f.now, Draining: map[string]int{podreport.DrainKey(&f.pod(tc.entry).Pod): 1}})
			f.storeStatus(f.compute())
			tc.scale(f, 2)
			f.storeStatus(f.compute())
			p := f.carryOut(writes(f.compute())...)
			if st := p.Status; podreport.DrainKey(&f.pod(tc.entry).Pod) != "" || st.Roles[0].ReadyReplicas != 2 || len(st.Removals)+len(st.OpenRequests)+len(st.Recoveries) > 0 {
				t.Errorf("after %q, the status is %+v", writes(p), st)
			}
		})
	}
}
