package plan

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/propose"
	"github.com/gangway-serving/gangway/plan/internal/report"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/internal/weights"
	"github.com/gangway-serving/gangway/plan/internal/write"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// manyCreates is the number of create calls that together take several seconds. A plan with at least that many creates
// writes its status first, so that users do not see an outdated or empty status in the meantime.
const manyCreates = 100

// Compute returns the writes that bring a ModelServing closer to its spec. It does not change its arguments.
//
// A ModelServing that is being deleted is left to the garbage collector. If an invalid spec has passed admission, the
// model's objects are left unchanged, and the status reports the problem.
func Compute(s state.Snapshot, now time.Time) Plan {
	p, _ := compute(s, now, nil, nil)
	return p
}

// reasons holds the intermediate results of the stages that produced a Plan. Explain and Memo read them.
type reasons struct {
	outcome *arbiter.Outcome
	writes  write.Writes
	status  status.Input
}

// compute implements Compute, and also returns the intermediate results of its stages. These are nil if it returns
// early, as it does for a deleted ModelServing or an invalid spec. memo and last are nil unless the caller uses a Memo.
func compute(s state.Snapshot, now time.Time, memo *facts.Memo, last *write.Selection) (Plan, *reasons) {
	ms := s.ModelServing
	if ms.DeletionTimestamp != nil {
		return Plan{Status: *ms.Status.DeepCopy()}, nil
	}
	if adoptions := adopt(s); len(adoptions) > 0 {
		// Adopt the orphans before anything else, because the other decisions would treat them as missing.
		return Plan{Sequences: []action.Sequence{{Name: adoptSequence, Stages: adoptions}}, Status: *ms.Status.DeepCopy()}, nil
	}
	strategy := target.StrategyOf(&ms.Spec)
	observed, err := facts.Read(s, now, strategy, memo)
	if err != nil {
		st, events := status.InvalidSpec(ms, err.Error(), now)
		return Plan{Status: st, Events: events}, nil
	}
	targets := target.Decide(observed, strategy)
	if targets.AwaitsLoadQuery() {
		return askForLoadQuery(targets), nil
	}
	running := findRunning(targets) // This must run first, because an in-place update that starts below would hide these replicas.
	outcome := arbiter.Decide(targets, propose.Forced, propose.Chosen)
	writes := write.Sequences(outcome, last)
	records, history := write.Record(outcome, &writes), write.Revisions(outcome)

	in := report.Input(outcome, &writes, history.Current)
	in.Base = records.Status
	in.Base.Host, in.Base.NameSplit = writes.Route.Host, writes.NameSplit
	report.AddSwapStatus(outcome, &in)
	reported := status.Report(in)
	report.AddUnservedName(outcome, writes.UnservedName, &reported)
	report.AddRouteStatus(outcome, &reported)
	report.AddReplacements(outcome, &reported)
	report.AddStuckPods(outcome, &reported)
	report.AddHungEngines(outcome, &reported)
	report.AddFailingStarts(outcome, &reported)
	report.AddRoleEvents(writes.Sequences)
	observed.Clock.RequeueAt(reported.RequeueAt)
	if slices.ContainsFunc(s.Pods, podstate.MayAwaitDevices) {
		observed.Clock.RequeueAt(now.Add(podstate.DeviceCheckInterval))
	}
	// Some creations need the status first: the control plane would count a replica twice if it saw Pods with a new
	// ordinal while the status still lists the old ordinal.
	statusFirst := records.Changed || writes.Creates >= manyCreates || writes.Creates > 0 && report.ChangesWanted(ms.Status.Turn, in.Base.Turn)
	return Plan{
		Before: history.Before, Sequences: writes.Sequences, After: history.After,
		StatusFirst: statusFirst, Status: reported.Status,
		Events:  slices.Concat(observed.Download.Events, outcome.Events, records.Events, report.RecoveryEvents(outcome), reported.Events),
		Running: running, WaitsFor: outcome.ExhaustedBudgets(), RequeueAfter: observed.Clock.RequeueAfter,
	}, &reasons{outcome, writes, in}
}

// askForLoadQuery returns a plan that asks the Gateway for the load of each server, so that a scale-down can choose
// which replicas to remove. No Pod is created or deleted during the few seconds that this takes, because all budgets
// depend on which replicas stay. A group that breaks in the meantime still stops receiving requests immediately.
func askForLoadQuery(targets *target.Model) Plan {
	unchanged := arbiter.Decide(targets, nil, nil)
	p := Plan{Sequences: write.RequestLabels(unchanged), Status: *targets.Status.DeepCopy(), RequeueAfter: targets.LoadQuery.Wait}
	if p.Status.LabelSelector == "" { // This is the model's first status, and an autoscaler fails if the status has no selector.
		p.Status.LabelSelector = facts.ScaleSelector(targets.Name, status.CountedRole(targets.ModelServing))
	}
	meta.SetStatusCondition(&p.Status.Conditions, targets.LoadQuery.RequestCondition(targets.Generation))
	return p
}

// StatusAfter returns the status and the Events to report after the plan for s was carried out, given the writes that
// failed. If faults is empty, it returns the plan's own status and Events.
func (p Plan) StatusAfter(s state.Snapshot, faults []action.Fault, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	if len(faults) == 0 || s.ModelServing.DeletionTimestamp != nil {
		return p.Status, p.Events
	}
	p = p.withFaultsOfDownload(s, faults, now)
	planned := write.Withdraw(s.ModelServing, p.Status, p.Sequences, faults)
	planned.UndrainablePods = write.UndrainablePods(faults)
	if s.Schedulers.ForSpec(s.ModelServing).Refusal() != nil {
		// Drop the PodGroup failures, because the status already explains why the scheduler's webhook rejects new
		// gangs.
		faults = slices.DeleteFunc(slices.Clone(faults), func(f action.Fault) bool {
			return f.Kind != action.NameConflict && action.KindOf(f.Action.Object) == "PodGroup"
		})
	}
	st, events := status.WithFaults(s.ModelServing, planned, faults, route.Decide(s.Route).WithFaults(faults), now)
	return st, append(slices.Clone(p.Events), events...)
}

// withFaultsOfDownload returns a copy of p whose WeightsReady condition reports the rejection if the API server has
// rejected the download Job. It returns p unchanged if no write of a Job has failed.
func (p Plan) withFaultsOfDownload(s state.Snapshot, faults []action.Fault, now time.Time) Plan {
	isOfJob := func(f action.Fault) bool { return action.KindOf(f.Action.Object) == "Job" }
	if s.ModelServing.Spec.Weights == nil || !slices.ContainsFunc(faults, isOfJob) {
		return p
	}
	download := facts.DecideDownload(&s, revision.TemplateOf(s.ModelServing), faults, now)
	p.Status.Conditions = slices.Clone(p.Status.Conditions)
	meta.SetStatusCondition(&p.Status.Conditions, *download.Condition)
	hasStarted := func(e action.Event) bool { return e.Reason == weights.ReasonDownloading }
	p.Events = slices.DeleteFunc(slices.Clone(p.Events), hasStarted)
	return p
}
