package sleep

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/sharing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/names"
)

// sumOfUses returns what all data planes together say of a model with yieldSeconds.
func sumOfUses(planes []Witness, idle time.Duration) sharing.Reports {
	sum := sharing.Reports{
		Use: demand.Released, AreMissing: len(planes) == 0, IsIdle: idleCondition(planes, false, idle).Status == metav1.ConditionTrue,
	}
	// The Use with the highest rank stands for all data planes.
	rank := map[demand.Use]int{demand.Released: 1, demand.Spare: 2, demand.Quiet: 3, demand.Wished: 4, demand.Busy: 5, demand.Wanted: 6}
	var firstWanted, lastUsed time.Time
	for _, p := range planes {
		use, since := demand.ParseUse(p.Use)
		sum.AreMissing = sum.AreMissing || p.Replica == "" || rank[use] == 0
		// A data plane of an earlier release may be holding requests, or cannot even tell of them.
		if use == "" && (p.State == demand.Active || p.State == "" && p.Configured) {
			use = demand.Wanted
		}
		if rank[use] > rank[sum.Use] {
			sum.Use = use
		}
		switch {
		case !use.AsksForTurn() && since.After(lastUsed):
			lastUsed = since
		case use.AsksForTurn() && !since.IsZero() && !cmp.Or(firstWanted, since).Before(since):
			firstWanted = since
		}
	}
	switch {
	case sum.Use.AsksForTurn():
		sum.Since = firstWanted
	case sum.Use == demand.Busy:
	case sum.Use == demand.Quiet || sum.AreMissing:
		sum.Use = demand.Quiet
	default:
		sum.Since = lastUsed
	}
	return sum
}

// turnCondition returns names.ConditionIdle for a model with yieldSeconds.
func (s Sharer) turnCondition(d sharing.Decision, now time.Time) metav1.Condition {
	c := s.phaseCondition(d, readWindow(s.Conditions, now))
	if d.IsDiverted {
		c.Message += "; in the meantime, its traffic goes to its fallback or to the other models of its alias"
	}
	if until := d.Turn.Failure.Until; d.IsAsleep && !until.IsZero() {
		c.Message += "; no model is swapped out for it before " + until.Format(time.RFC3339) + ", unless it is edited or restarted"
	}
	if d.IsAsleep && d.Turn.Failure.Cause != "" {
		c.Message += "; the last attempt to swap it in failed: " + d.Turn.Failure.Cause
	}
	return c
}

func (s Sharer) phaseCondition(d sharing.Decision, w window) metav1.Condition {
	c := metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionTrue}
	switch d.Turn.Phase {
	case turn.GaveWay:
		c.Reason, c.Message = workloadv1alpha1.ReasonGaveWay, "it yielded its GPUs to another model, and the next request scales it up"
	case turn.Waiting:
		c.Reason, c.Message = workloadv1alpha1.ReasonWaitingForTurn, "requests are waiting for it, but "+d.Why
		if w.holds {
			c.Message = w.description + " requires it to run, but " + d.Why
		}
	case turn.Next:
		c.Reason, c.Message = workloadv1alpha1.ReasonWaitingForTurn, "it is being swapped in and scales up when the Pods of other models have stopped"
	case turn.Unneeded:
		c.Reason, c.Message = reasonIdle, "there was no capacity for it and no requests are waiting; the next request scales it up"
	case turn.Woken:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, reasonActive, "it is waiting for the scheduler"
	default:
		if d.IsAsleep {
			return idleCondition(nil, true, s.Idle)
		}
		return s.awakeCondition(w)
	}
	return c
}

// awakeCondition is for a model that is awake, and not in the line.
func (s Sharer) awakeCondition(w window) metav1.Condition {
	c, use := idleCondition(s.Planes, false, s.Idle), sumOfUses(s.Planes, s.Idle).Use
	switch {
	case w.heldWithin(s.Yield):
		return w.awakeCondition(s.Idle)
	case c.Status == metav1.ConditionTrue && !w.heldWithin(s.Idle):
		c.Reason, c.Message = reasonActive, "it just scaled up from zero"
	case use == demand.Spare || use == demand.Released:
		c.Reason, c.Message = turn.ReasonSpare, fmt.Sprintf("it is idle and scales to zero when another model needs its GPUs, or after %s without a request", s.Idle)
	case c.Status == metav1.ConditionTrue:
		return w.awakeCondition(s.Idle)
	}
	c.Status = metav1.ConditionFalse
	return c
}
