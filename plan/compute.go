package plan

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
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

// manyCreates is the number of creates that take seconds. Their plan writes its status first, so that users
// do not see an old one, or none, in the meantime.
const manyCreates = 100

// Compute returns the writes that bring a ModelServing closer to its spec. It does not change its
// arguments.
//
// A ModelServing that is being deleted is left to the garbage collector. One whose spec is invalid, and
// passed admission nevertheless, is left unchanged, and its status reports the reason.
func Compute(s state.Snapshot, now time.Time) Plan {
	p, _ := compute(s, now, nil, nil)
	return p
}

// reasons are the results of the stages behind a Plan.
type reasons struct {
	outcome *arbiter.Outcome
	writes  write.Writes
	status  status.Input
}

// compute returns no reasons if it ends before the stages. memo and last are nil without a Memo.
func compute(s state.Snapshot, now time.Time, memo *facts.Memo, last *write.Selection) (Plan, *reasons) {
	ms := s.ModelServing
	if ms.DeletionTimestamp != nil {
		return Plan{Status: *ms.Status.DeepCopy()}, nil
	}
	if adoptions := adopt(s); len(adoptions) > 0 {
		// Other decisions would take these objects for missing.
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
		return askForSurvey(targets), nil
	}
	running := findRunning(targets) // An in-place update that starts below would hide them.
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
	// The control plane would count a replica twice if it saw the Pods of a new ordinal while the status still lists the old one.
	statusFirst := records.Changed || writes.Creates >= manyCreates || writes.Creates > 0 && report.ChangesWanted(ms.Status.Turn, in.Base.Turn)
	return Plan{
		Before: history.Before, Sequences: writes.Sequences, After: history.After,
		StatusFirst: statusFirst, Status: reported.Status,
		Events:  slices.Concat(observed.Download.Events, outcome.Events, records.Events, report.RecoveryEvents(outcome), reported.Events),
		Running: running, WaitsFor: outcome.ExhaustedBudgets(), RequeueAfter: observed.Clock.RequeueAfter,
	}, &reasons{outcome, writes, in}
}

// askForSurvey returns a plan that asks the Gateway about the servers. No Pod is created or deleted in these few seconds,
// because all budgets depend on which units stay. A group that breaks meanwhile still stops getting requests at once.
func askForSurvey(targets *target.Model) Plan {
	unchanged := arbiter.Decide(targets, nil, nil)
	p := Plan{Sequences: write.RequestLabels(unchanged), Status: *targets.Status.DeepCopy(), RequeueAfter: targets.LoadQuery.Wait}
	if p.Status.LabelSelector == "" { // This is the first status, and an autoscaler fails without a selector.
		p.Status.LabelSelector = facts.ScaleSelector(targets.Name, status.CountedRole(targets.ModelServing))
	}
	meta.SetStatusCondition(&p.Status.Conditions, targets.LoadQuery.RequestCondition(targets.Generation))
	return p
}

// StatusAfter returns the status and the Events after the plan was carried out for s with these faults.
// Without faults they are those of the plan.
func (p Plan) StatusAfter(s state.Snapshot, faults []action.Fault, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	if len(faults) == 0 || s.ModelServing.DeletionTimestamp != nil {
		return p.Status, p.Events
	}
	p = p.withFaultsOfDownload(s, faults, now)
	planned := write.Withdraw(s.ModelServing, p.Status, p.Sequences, faults)
	planned.UndrainablePods = write.UndrainablePods(faults)
	if schedulers.Of(gang.Support(s.Gang)).ForSpec(s.ModelServing).Refusal() != nil {
		// The status says already why the scheduler's webhook refuses new gangs.
		faults = slices.DeleteFunc(slices.Clone(faults), func(f action.Fault) bool {
			return f.Kind != action.NameConflict && action.KindOf(f.Action.Object) == "PodGroup"
		})
	}
	st, events := status.WithFaults(s.ModelServing, planned, faults, route.Decide(s.Route).WithFaults(faults), now)
	return st, append(slices.Clone(p.Events), events...)
}

// withFaultsOfDownload returns a plan whose condition WeightsReady says so if the API server has refused the Job.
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
