package plan_test

import (
	"fmt"
	"reflect"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/oldplanner"
	"github.com/gangway-serving/gangway/plan/state"
)

// mustEqualOld panics unless the previous planner gives the same Plan and the same Explanation.
func mustEqualOld(s state.Snapshot, now time.Time) {
	old := oldplanner.Explain(s, now)
	want := plan.Explanation{MinAvailable: old.MinAvailable, Plan: plan.Plan{
		Before: old.Before, StatusFirst: old.StatusFirst, Sequences: old.Sequences, After: old.After,
		Status: old.Status, Events: old.Events, WaitsFor: old.WaitsFor, RequeueAfter: old.RequeueAfter,
	}}
	for _, r := range old.Running {
		want.Running = append(want.Running, plan.Running(r))
	}
	for _, g := range old.Groups {
		e := plan.GroupState{
			Group: g.Group, Wanted: g.Wanted, Surge: g.Surge, Available: g.Available, Outdated: g.Outdated, Serving: g.Serving,
			RevisionName: g.RevisionName, Problem: g.Problem, Waits: g.Waits,
		}
		for _, r := range g.WantedReplicas {
			e.WantedReplicas = append(e.WantedReplicas, plan.ReplicaState(r))
		}
		want.Groups = append(want.Groups, e)
	}
	mustEqual(want, plan.Explain(s, now))
}

func mustEvictLikeOld(s state.Snapshot, pod string, minimum plan.EvictionMinimum, now time.Time) {
	mustEqual(plan.EvictionVerdict(oldplanner.CheckEviction(s, pod, oldplanner.EvictionMinimum(minimum), now)), plan.CheckEviction(s, pod, minimum, now))
}

func mustSettleLikeOld(p plan.Plan, s state.Snapshot, faults []action.Fault, now time.Time) {
	oldStatus, oldEvents := oldplanner.Plan{Sequences: p.Sequences, Status: p.Status, Events: p.Events}.StatusAfter(s, faults, now)
	newStatus, newEvents := p.StatusAfter(s, faults, now)
	mustEqual([]any{oldStatus, oldEvents}, []any{newStatus, newEvents})
}

func mustEqual(want, got any) {
	if !reflect.DeepEqual(want, got) {
		panic(fmt.Sprintf("the planners differ (-old +new):\n%s", cmp.Diff(want, got, cmp.Exporter(func(reflect.Type) bool { return true }))))
	}
}
