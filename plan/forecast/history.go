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

// round is a step with its writes. These include the labels that send requests to Pods, since the round before it.
type round struct {
	step   Step
	writes []action.Action
	// time is that of its last plan.
	time time.Time
}

func isSelect(a action.Action) bool { return a.Reason == action.ReasonSelect }

// shown returns the writes that the step has.
func (r round) shown() []action.Action { return slices.DeleteFunc(slices.Clone(r.writes), isSelect) }

// history turns plans into the steps of a forecast.
type history struct {
	Forecast
	rounds []round
	// pending are the writes that are in no round yet.
	pending []action.Action
	// decided is true if a plan has recorded deletions that are in no step yet. waitedFor is what they had to wait for.
	decided   bool
	waitedFor []string
}

// record adds a plan for ms that was carried out. It reports whether that changes the steps.
func (h *history) record(ms *workloadv1alpha1.ModelServing, p plan.Plan, writes []action.Action, st *workloadv1alpha1.ModelServingStatus, now time.Time) bool {
	// A plan that adopts objects does not count them.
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
	// The record of a rollout's progress is no more a step than the status that it repeats.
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

// withSteps returns the forecast so far.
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

// isFinishedBy reports whether some writes create nothing, and only concern the groups of a round that stopped Pods.
func (r round) isFinishedBy(writes []action.Action) bool {
	return slices.ContainsFunc(r.writes, stopsPod) && !slices.ContainsFunc(writes, func(a action.Action) bool {
		return a.Verb == action.Create || !slices.Contains(r.step.Groups, a.Object.GetLabels()[names.LabelGroup])
	})
}
