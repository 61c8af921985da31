package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/internal/hungengines"
	"github.com/gangway-serving/gangway/plan/names"
)

func (f *fixture) reportHung(pods ...string) {
	r := podreport.Report{Time: f.now}
	for _, name := range pods {
		r.Hung = append(r.Hung, podreport.Key(&f.pod(name).Pod))
	}
	f.report(r)
}

// next does the writes of Pods of the next plan.
func (f *fixture) next() plan.Plan { return f.carryOut(writes(f.compute())...) }

// removalsOf returns the units that a plan records as being deleted.
func removalsOf(p plan.Plan) string {
	var units []string
	for _, r := range p.Status.Removals {
		units = append(units, strings.Join(strings.Fields(r.Group+" "+r.RoleID+" "+r.Pod+" "+r.Reason), "/"))
	}
	return strings.Join(units, " ")
}

func (f *fixture) expectRemovals(want string) plan.Plan {
	f.t.Helper()
	p := f.next()
	if got := removalsOf(p); got != want {
		f.t.Errorf("removals %q, want %q", got, want)
	}
	return p
}

func (f *fixture) expectWhy(texts ...string) {
	f.t.Helper()
	answer := fmt.Sprint(explain.ModelServing(f.Snapshot, explain.Observed{Now: f.now}))
	for _, text := range texts {
		if !strings.Contains(answer, text) {
			f.t.Errorf("why lacks %q: %s", text, answer)
		}
	}
}

func TestAHungReplicaIsRecoveredWithoutADrain(t *testing.T) {
	t.Run("Ready", func(t *testing.T) { testRecoveryFromHang(t, func(*fixture) {}) })
	t.Run("not Ready", func(t *testing.T) { testRecoveryFromHang(t, func(f *fixture) { f.failProbe(drainedEntry) }) })
}

// failProbe lets a Pod have been unready for five minutes, and the manager react to that.
func (f *fixture) failProbe(name string) {
	f.pod(name).NotReady(f.now)
	f.next()
	f.now = f.now.Add(5 * time.Minute)
}

func testRecoveryFromHang(t *testing.T, prepare func(*fixture)) {
	for policy, want := range map[workloadv1alpha1.RecoveryPolicy]string{
		workloadv1alpha1.RecoverRole:         "ms-1/a-0/Recovery",
		workloadv1alpha1.RecoverServingGroup: "ms-1/Recovery",
		workloadv1alpha1.RecoverNone:         "ms-1/a-0/ms-1-a-0-0/ReplacePod",
	} {
		t.Run(string(policy), func(t *testing.T) {
			f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.RecoveryPolicy = policy })
			prepare(f)
			f.reportHung(drainedEntry)
			first := f.expectRemovals(want)
			blames := func(e action.Event) bool {
				return strings.HasSuffix(e.Reason, "Recreating") && strings.Contains(e.Message, `engine of Pod "`+drainedEntry)
			}
			if !slices.ContainsFunc(first.Events, blames) || !meta.IsStatusConditionTrue(first.Status.Conditions, workloadv1alpha1.ConditionEnginesHung) {
				t.Errorf("Events %v, conditions %v", first.Events, first.Status.Conditions)
			}

			// The data planes no longer check it, and its requests never end.
			f.reportAfter(time.Second, 3)
			second := f.expectRemovals(want)
			var grace int64
			for _, sequence := range slices.Concat(first.Sequences, second.Sequences) {
				for _, a := range slices.Concat(sequence.Stages...) {
					if a.Verb == action.Delete && a.Object.GetName() == drainedEntry {
						grace = a.GracePeriodSeconds
					}
				}
			}
			if r := second.Status.Recoveries; grace != 1 || len(r) != 1 || r[0].Count != 1 {
				t.Errorf("the entry is deleted with %d s, want 1; recoveries %v", grace, r)
			}
			if meta.FindStatusCondition(second.Status.Conditions, workloadv1alpha1.ConditionEnginesHung) != nil {
				t.Error("the condition stays")
			}
		})
	}
}

func TestAHungEngineDoesNotGetItsOwnGracePeriod(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.GatewayRef.DrainSeconds = new(int32(0)) })
	f.reportHung(drainedEntry)
	if got := gracePeriodOf(f.compute()); got != 1 {
		t.Errorf("the grace period is %d s, want 1", got)
	}
}

func TestOnlyARecentReportOfThisEngineCounts(t *testing.T) {
	for name, change := range map[string]func(*fixture){
		"an old report": func(f *fixture) { f.now = f.now.Add(3 * podreport.Renewal) },
		"another Pod":   func(f *fixture) { f.pod(drainedEntry).SetUID("new") },
		"Ready again":   func(f *fixture) { f.pod(drainedEntry).NotReady(f.now).Ready(f.now.Add(time.Second)) },
		"it loads again": func(f *fixture) {
			f.ModelServing.Spec.Template.RestartGracePeriodSeconds = new(int64(-1))
			f.pod(drainedEntry).Restarted(f.now.Add(-time.Minute))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReportedFixture(t)
			f.reportHung(drainedEntry)
			change(f)
			f.expectRemovals("")
		})
	}
}

func TestARouterDoesNotHangWhileTheEnginesBehindItLoad(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
		s.Replicas, s.RecoveryPolicy = new(int32(1)), workloadv1alpha1.RecoverServingGroup
	})
	reportAfter := func(d time.Duration, want string) {
		t.Helper()
		f.now = f.now.Add(d)
		f.reportHung("ms-0-a-0-0")
		f.expectRemovals(want)
	}
	f.pod("ms-0-b-0-0").NotReady(f.now)
	reportAfter(10*time.Minute, "")
	f.pod("ms-0-b-0-0").Ready(f.now)
	reportAfter(time.Minute, "")
	reportAfter(time.Minute, "ms-0/Recovery")
}

func TestHangsAreRecoveredWithinTheBudget(t *testing.T) {
	for maxUnavailable, want := range []string{"ms-0/a-0/Recovery", "ms-0/a-0/Recovery", "ms-0/a-0/Recovery ms-1/a-0/Recovery"} {
		f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
			s.Replicas = new(int32(3))
			s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
				MaxUnavailable: new(intstr.FromInt(maxUnavailable)), MaxSurge: new(intstr.FromInt(1)),
			}}
		})
		f.reportHung("ms-0-a-0-0", "ms-1-a-0-0", "ms-2-a-0-0")
		f.expectRemovals(want)
		f.expectRemovals(want)
		f.expectWhy("engines are hung", "to recover from an earlier hang")

		// A replacement that does not come holds up the others only until its deadline.
		f.now = f.now.Add(30 * time.Minute)
		f.reportHung("ms-2-a-0-0")
		if got := removalsOf(f.next()); !strings.Contains(got, "ms-2/a-0/Recovery") {
			t.Errorf("removals after the deadline: %s", got)
		}
	}
}

func TestHungReplicasOfOneRoleAreRecoveredOneAtATime(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.Template.Roles[0].Replicas = new(int32(2)) })
	f.reportHung("ms-0-a-0-0", "ms-0-a-1-0")
	f.expectRemovals("ms-0/a-0/Recovery")
}

func TestAHangWaitsForTheBackOff(t *testing.T) {
	f := newReportedFixture(t)
	f.pod(drainedEntry).NotReady(f.now.Add(-time.Minute)).Ready(f.now)
	f.ModelServing.Status.Recoveries = []workloadv1alpha1.RecoveryStatus{{Group: "ms-1", RoleID: "a-0", Count: 2}}
	f.ModelServing.Status.Recoveries[0].LastRecoveryTime.Time = f.now
	f.reportHung(drainedEntry)
	if p := f.expectRemovals(""); p.RequeueAfter != 20*time.Second {
		t.Errorf("the next plan is after %s", p.RequeueAfter)
	}
	f.expectWhy("this is the 3rd recovery in a row")
	f.now = f.now.Add(20 * time.Second)
	f.expectRemovals("ms-1/a-0/Recovery")
}

func TestARolloutDoesNotCountOnAHungGroup(t *testing.T) {
	f := newReportedFixture(t)
	f.pod("ms-0-a-0-0").NotReady(f.now.Add(-time.Minute)).Ready(f.now)
	f.ModelServing.Status.Recoveries = []workloadv1alpha1.RecoveryStatus{{Group: "ms-0", RoleID: "a-0", Count: 2}}
	f.ModelServing.Status.Recoveries[0].LastRecoveryTime.Time = f.now
	f.reportHung("ms-0-a-0-0")
	f.setImage(0, "server:2")
	if got := removalsOf(f.compute()); strings.Contains(got, "ms-1") {
		t.Errorf("the only group that works is deleted: %s", got)
	}
}

func TestAnEngineDoesNotHangWhileItsWorkerLoads(t *testing.T) {
	const worker = "ms-1-a-0-1"
	for name, c := range map[string]struct {
		change func(*fixture)
		// wait is how long the report does not count.
		wait time.Duration
	}{
		"it fails its probe": {func(f *fixture) { f.pod(worker).NotReady(f.now) }, 0},
		"it never joins":     {func(f *fixture) { f.pod(worker).Restarted(f.now) }, 30 * time.Minute},
		"it has restarted":   {func(f *fixture) { f.pod(worker).Restarted(f.now.Add(-time.Minute)).Ready(f.now) }, 2 * time.Minute},
		"it was replaced": {func(f *fixture) {
			f.pod(worker).NotReady(f.now).Ready(f.now).CreationTimestamp.Time = f.now
		}, 2 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.Template.RestartGracePeriodSeconds = new(int64(-1)) })
			c.change(f)
			if c.wait > 0 {
				f.now = f.now.Add(c.wait - time.Second)
				f.reportHung(drainedEntry)
				f.expectRemovals("")
				f.now = f.now.Add(time.Second)
			}
			f.reportHung(drainedEntry)
			f.expectRemovals("ms-1/a-0/Recovery")
		})
	}
}

func TestARouterThatFailsItsProbeDoesNotHangWhileTheEnginesBehindItLoad(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.Template.RestartGracePeriodSeconds = new(int64(-1)) })
	f.pod("ms-1-b-0-0").Restarted(f.now)
	f.failProbe(drainedEntry)
	f.reportHung(drainedEntry)
	f.expectRemovals("")
}

func TestAnInPlaceUpdateIsNoHang(t *testing.T) {
	f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.Template.RestartGracePeriodSeconds = new(int64(-1)) })
	revision := f.ModelServing.Name + "-" + f.pod(drainedEntry).Labels[names.LabelRevision]
	update := workloadv1alpha1.InPlaceUpdateStatus{Group: "ms-1", RoleIDs: []string{"a-0"}, Revision: revision}
	update.Time.Time = f.now
	f.ModelServing.Status.InPlaceUpdates = []workloadv1alpha1.InPlaceUpdateStatus{update}
	f.reportHung(drainedEntry)
	f.expectRemovals("")
}

func TestAReplacementThatHangsDoesNotWaitForItself(t *testing.T) {
	for policy, c := range map[workloadv1alpha1.RecoveryPolicy]struct{ unit, want string }{
		workloadv1alpha1.RecoverRole:         {"a-0", "ms-1/a-0/Recovery"},
		workloadv1alpha1.RecoverServingGroup: {"", "ms-0/Recovery"},
	} {
		t.Run(string(policy), func(t *testing.T) {
			f := newReportedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) { s.RecoveryPolicy = policy })
			// Whole groups can only wait for each other.
			hung := map[string][]string{"a-0": {drainedEntry}, "": {"ms-0-a-0-0", drainedEntry}}[c.unit]
			for _, name := range hung {
				f.pod(name).NotReady(f.now)
				record := workloadv1alpha1.RecoveryStatus{Group: name[:len("ms-0")], RoleID: c.unit, Count: 1, LastExit: hungengines.Cause(name)}
				record.LastRecoveryTime.Time = f.now.Add(-5 * time.Minute)
				f.ModelServing.Status.Recoveries = append(f.ModelServing.Status.Recoveries, record)
			}
			f.reportHung(hung...)
			f.expectRemovals(c.want)
			f.expectRemovals(c.want)
		})
	}
}
