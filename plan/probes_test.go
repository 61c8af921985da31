package plan_test

import (
	"testing"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan"
)

func TestWhichUnreadyGroupsTheBudgetProtects(t *testing.T) {
	type pod = *gangwaytesting.PodWrapper
	// runsUnready leaves no trace in the times of the conditions that the Pod has been Ready.
	runsUnready := func(reason string) func(pod, time.Time) {
		return func(p pod, now time.Time) {
			p.NotReady(now).Status.ContainerStatuses[0].Started = new(true)
			for i := range p.Status.Conditions {
				p.Status.Conditions[i].LastTransitionTime.Time, p.Status.Conditions[i].Reason = now, reason
			}
		}
	}
	for name, tc := range map[string]struct {
		change      func(pod, time.Time)
		isProtected bool
	}{
		"its probe has just failed":            {func(p pod, now time.Time) { p.NotReady(now) }, true},
		"the grace is nearly over":             {func(p pod, now time.Time) { p.NotReady(now.Add(time.Second - probeGrace)) }, true},
		"the grace is over":                    {func(p pod, now time.Time) { p.NotReady(now.Add(-probeGrace)) }, false},
		"it has crashed":                       {func(p pod, now time.Time) { p.Restarted(now) }, false},
		"it has never been Ready":              {runsUnready("ContainersNotReady"), false},
		"another client has marked it unready": {runsUnready(""), true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReadyFixture(t, oneRole(3).RecoveryPolicy(workloadv1alpha1.RecoverNone))
			tc.change(f.pod("ms-0-a-0-0"), f.now)
			tc.change(f.pod("ms-1-a-0-0"), f.now)
			for _, minimum := range []plan.EvictionMinimum{{Groups: 2}, {Roles: map[string]int{"a": 1}}} {
				if got := plan.CheckEviction(f.Snapshot, "ms-0-a-0-0", minimum, f.now); got.Allowed == tc.isProtected {
					t.Errorf("an eviction with the minimum %+v: %+v", minimum, got)
				}
			}
			f.setImage(0, "registry.example/llm:2")
			p := f.compute()
			if isKept := len(p.Status.Removals) == 0; isKept != tc.isProtected {
				t.Fatalf("the rollout removes %+v", p.Status.Removals)
			}
			if tc.isProtected {
				f.expectWhy("unless it passes its probes again")
				if p.RequeueAfter <= 0 || p.RequeueAfter > probeGrace {
					t.Errorf("the next plan is in %s, and so not at the end of the grace", p.RequeueAfter)
				}
			}
		})
	}
}
