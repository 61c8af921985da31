package forecast

import (
	"slices"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	planwrite "github.com/gangway-serving/gangway/plan/internal/write"
	"github.com/gangway-serving/gangway/plan/names"
)

// round is a forecast Step together with its full actions. Unlike the Step, it includes the label updates that have
// routed requests to Pods since the previous round.
type round struct {
	step   Step
	writes []action.Action
	// time is when the round's last plan ran.
	time time.Time
}

func isSelect(a action.Action) bool { return a.Reason == action.ReasonSelect }

// shown returns the writes that appear in the round's Step, which are all except the label updates that select Pods.
func (r round) shown() []action.Action { return slices.DeleteFunc(slices.Clone(r.writes), isSelect) }

// history collects the plans that were applied, and groups their writes into the steps of a forecast.
type history struct {
	Forecast
	rounds []round
	// pending are the writes that have not been assigned to a round yet.
	pending []action.Action
	// decided is true if a plan has recorded deletions that are not part of a step yet. waitedFor lists the budgets
	// that those deletions had to wait for.
	decided   bool
	waitedFor []string
}

// record adds an applied plan for ms to the history. It reports whether that changed the steps.
func (h *history) record(ms *workloadv1alpha1.ModelServing, p plan.Plan, writes []action.Action, st *workloadv1alpha1.ModelServingStatus, now time.Time) bool {
	// Skip a plan that adopts objects, because its status does not count those objects yet.
	if len(writes) == 0 || writes[0].Reason != action.ReasonAdopt {
		h.recordCapacity(st)
	}
	for _, e := range p.Events {
		if e.Reason == workloadv1alpha1.EventInPlaceUpdateFallback && h.Fallback == "" {
			h.Fallback = e.Message
		}
	}
	if startsUpdate(&ms.Status, st) || slices.ContainsFunc(st.Removals, func(r workloadv1alpha1.RemovalStatus) bool { return !slices.Contains(ms.Status.Removals, r) }) {
		h.decided, h.waitedFor = true, h.WaitsFor
	}
	h.WaitsFor = p.WaitsFor
	// Drop the writes that record a rollout's progress. They only mirror the status, which is not shown as a step
	// either.
	h.pending = slices.DeleteFunc(slices.Concat(h.pending, writes), func(a action.Action) bool { return a.Reason == planwrite.ReasonProgress })
	r := round{Step{Available: int(st.AvailableReplicas), Serving: int(st.ServingReplicas)}, h.pending, now}
	shown := r.shown()
	if len(shown) == 0 {
		return false
	}
	if h.decided && slices.ContainsFunc(shown, stopsPod) {
		r.step.WaitsFor, h.decided = h.waitedFor, false
	} else if last := len(h.rounds) - 1; last >= 0 && h.rounds[last].isFinishedBy(shown) {
		r, h.rounds = round{h.rounds[last].step, slices.Concat(h.rounds[last].writes, r.writes), now}, h.rounds[:last]
	}
	r.step.setWrites(ms.Name, r.shown())
	h.rounds, h.pending = append(h.rounds, r), nil
	return true
}

// withSteps returns the forecast with the steps that have been recorded so far.
func (h *history) withSteps() Forecast {
	f := h.Forecast
	f.Steps = make([]Step, len(h.rounds))
	for i, r := range h.rounds {
		f.Steps[i] = r.step
	}
	return f
}

func (h *history) recordCapacity(st *workloadv1alpha1.ModelServingStatus) {
	h.MinAvailable, h.MinServing = min(h.MinAvailable, int(st.AvailableReplicas)), min(h.MinServing, int(st.ServingReplicas))
	for _, r := range st.Roles {
		if least, known := h.MinReady[r.Name]; !known || int(r.ReadyReplicas) < least {
			h.MinReady[r.Name] = int(r.ReadyReplicas)
		}
	}
}

func stopsPod(a action.Action) bool {
	deletesPod := a.Verb == action.Delete && action.KindOf(a.Object) == "Pod"
	return deletesPod || a.Reason == action.ReasonInPlace
}

// isFinishedBy reports whether the given writes merely finish what round r began. That is the case if the round stopped
// Pods, and the writes create nothing and affect only the round's groups.
func (r round) isFinishedBy(writes []action.Action) bool {
	return slices.ContainsFunc(r.writes, stopsPod) && !slices.ContainsFunc(writes, func(a action.Action) bool {
		return a.Verb == action.Create || !slices.Contains(r.step.Groups, a.Object.GetLabels()[names.LabelGroup])
	})
}
