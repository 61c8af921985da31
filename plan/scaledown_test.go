package plan_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/internal/loadquery"
)

// serverStates are by the names of Pods.
type serverStates = map[string]demand.ServerState

// answerSurvey answers the question of the next plan, if that asks one.
func (f *fixture) answerSurvey(states serverStates) {
	p := f.compute()
	answer := &demand.Survey{Asked: podreport.LoadQueryTime(p.Status.Conditions)}
	if answer.Asked.IsZero() {
		return
	}
	f.storeStatus(p)
	for name, state := range states {
		answer.Add(podreport.Key(&f.pod(name).Pod), state)
	}
	report := podreport.Read(f.Route.HTTPRoute, f.ModelServing.UID)
	report.LoadQueryResult = answer
	f.report(*report)
}

func scaledDown(p plan.Plan) string {
	var units []string
	for _, r := range p.Status.Removals {
		if r.Reason == "ScaleDown" {
			units = append(units, strings.TrimSuffix(r.Group+"/"+r.RoleID, "/"))
		}
	}
	return strings.Join(units, " ")
}

func TestScaleDownUsesWhatTheGatewayKnows(t *testing.T) {
	const first, second = "ms-0-a-0-0", "ms-1-a-0-0"
	frozen, busy := demand.ServerState{Unresponsive: true, Work: 9}, demand.ServerState{Work: 5}
	partition := func(s *workloadv1alpha1.ModelServingSpec) {
		s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{
			RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{Partition: new(intstr.FromInt32(1))},
		}
	}
	firstCostsMore := func(f *fixture) { f.pod(first).DeletionCost("1000") }
	pairs := []specChange{disaggregate, twoPrefillReplicas}
	for name, tc := range map[string]struct {
		spec    []specChange
		prepare func(*fixture)
		ofRole  bool
		states  serverStates
		want    string
	}{
		"all alike":                   {want: "ms-1"},
		"least work":                  {states: serverStates{first: {Work: 4}, second: busy}, want: "ms-0"},
		"no answer before least work": {states: serverStates{first: frozen}, want: "ms-0"},
		"cost before work":            {prepare: firstCostsMore, states: serverStates{second: busy}, want: "ms-1"},
		"no answer before cost":       {prepare: firstCostsMore, states: serverStates{first: frozen}, want: "ms-0"},
		"partition before work":       {spec: []specChange{partition}, states: serverStates{second: busy}, want: "ms-1"},
		"no answer before partition":  {spec: []specChange{partition}, states: serverStates{first: frozen}, want: "ms-0"},
		"no answer before a hiccup":   {prepare: func(f *fixture) { f.pod(second).NotReady(f.now) }, states: serverStates{first: frozen}, want: "ms-0"},
		"broken before no answer":     {prepare: func(f *fixture) { f.removePods(second) }, states: serverStates{first: frozen}, want: "ms-1"},
		"in a rollout":                {prepare: func(f *fixture) { f.setImage(0, "v2") }, states: serverStates{first: frozen}, want: "ms-0"},
		"a group that lacks a server": {spec: pairs, states: serverStates{first: frozen}, want: "ms-0"},
		"a group that lacks a role":   {spec: pairs, states: serverStates{"ms-0-b-0-0": frozen, second: frozen}, want: "ms-0"},
		"prefill replicas":            {spec: pairs, ofRole: true, states: serverStates{first: frozen, "ms-1-a-1-0": busy}, want: "ms-0/a-0 ms-1/a-0"},
		"role replicas":               {spec: pairs[1:], ofRole: true, states: serverStates{first: frozen}, want: "ms-0/a-0 ms-1/a-1"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReportedFixture(t, tc.spec...)
			if tc.prepare != nil {
				tc.prepare(f)
			}
			if tc.ofRole {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = new(int32(1)) })
			} else {
				f.setReplicas(1)
			}
			f.answerSurvey(tc.states)
			// The choice must last when the answer is gone.
			for i := range 2 {
				p := f.compute()
				if got, asked := scaledDown(p), podreport.LoadQueryTime(p.Status.Conditions); got != tc.want || !asked.IsZero() {
					t.Fatalf("plan %d removes %q and asks at %v, want %q and no question", i, got, asked, tc.want)
				}
				f.storeStatus(p)
				f.report(podreport.Report{})
			}
		})
	}
}

// Without the Gateway's report, this scale-down would remove both outdated groups and would not need a surge.
func TestScaleDownKeepsTheSurgeIfAnUpdatedGroupIsUnresponsive(t *testing.T) {
	setPartition := func(s *workloadv1alpha1.ModelServingSpec, partition int32) {
		s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
			Partition: new(intstr.FromInt32(partition)), MaxSurge: new(intstr.FromInt32(1)),
		}}
	}
	f := newRoutedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
		s.Replicas = new(int32(4))
		setPartition(s, 2)
	})
	f.setImage(0, "v2")
	f.Snapshot, f.now = reconcileUntilStable(t, f.Snapshot)
	f.report(podreport.Report{})

	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { setPartition(&ms.Spec, 0) })
	f.setReplicas(2)
	f.answerSurvey(serverStates{"ms-3-a-0-0": {Unresponsive: true}})
	for i := range 2 {
		p := f.compute()
		got, asked := scaledDown(p), podreport.LoadQueryTime(p.Status.Conditions)
		if got != "ms-3" || p.Status.SurgeReplicas != 1 || !asked.IsZero() {
			t.Fatalf("plan %d removes %q with a surge of %d and asks at %v, want ms-3, a surge of 1 and no question", i, got, p.Status.SurgeReplicas, asked)
		}
		f.storeStatus(p)
		f.report(podreport.Report{})
	}
}

func TestScaleDownGoesOnWithoutAnAnswer(t *testing.T) {
	f := newReportedFixture(t)
	earlier := &demand.Survey{Asked: f.now.Add(-time.Minute)}
	earlier.Add(podreport.Key(&f.pod(drainedEntry).Pod), demand.ServerState{Work: 1})
	f.report(podreport.Report{LoadQueryResult: earlier})
	f.setReplicas(1)
	for left := loadquery.Timeout; left > 0; left -= loadquery.Timeout / 2 {
		if p := f.carryOut(); p.RequeueAfter != left {
			t.Errorf("the next plan is in %s, want %s", p.RequeueAfter, left)
		}
		f.now = f.now.Add(loadquery.Timeout / 2)
	}
	f.carryOut(unselect)
}

func TestTheGatewayIsAskedOnlyIfThereIsAChoice(t *testing.T) {
	for replicas, want := range []bool{false, true, false, false} {
		f := newReportedFixture(t)
		f.setReplicas(int32(replicas))
		if asks := !podreport.LoadQueryTime(f.compute().Status.Conditions).IsZero(); asks != want {
			t.Errorf("from 2 to %d replicas: asks is %t", replicas, asks)
		}
	}
}
