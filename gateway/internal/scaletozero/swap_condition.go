package scaletozero

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/names"
)

// combineReports combines the reports of all proxy Pods on a model with yieldSeconds.
func combineReports(reports []ProxyReport, idle time.Duration) swapping.Demand {
	sum := swapping.Demand{
		Use: demand.Released, LacksReports: len(reports) == 0, IsPastIdleSeconds: idleCondition(reports, false, idle).Status == metav1.ConditionTrue,
	}
	// The highest-ranked Use that any proxy Pod reports becomes the combined Use.
	rank := map[demand.Use]int{demand.Released: 1, demand.Spare: 2, demand.Quiet: 3, demand.Diverted: 4, demand.Busy: 5, demand.Wanted: 6}
	var firstWanted, lastUsed time.Time
	for _, p := range reports {
		use, since := demand.ParseUse(p.Use)
		sum.LacksReports = sum.LacksReports || p.Replica == "" || rank[use] == 0
		// A proxy Pod that has not received yieldSeconds yet reports no Use, but may be buffering requests.
		if use == "" && p.State == demand.Active {
			use = demand.Wanted
		}
		if rank[use] > rank[sum.Use] {
			sum.Use = use
		}
		switch {
		case !use.NeedsServer() && since.After(lastUsed):
			lastUsed = since
		case use.NeedsServer() && !since.IsZero() && !cmp.Or(firstWanted, since).Before(since):
			firstWanted = since
		}
	}
	switch {
	case sum.Use.NeedsServer():
		sum.Since = firstWanted
	case sum.Use == demand.Busy:
	case sum.Use == demand.Quiet || sum.LacksReports:
		sum.Use = demand.Quiet
	default:
		sum.Since = lastUsed
	}
	return sum
}

// idleCondition returns names.ConditionIdle for a model with yieldSeconds.
func (m SwappableModel) idleCondition(d swapping.Decision, now time.Time) metav1.Condition {
	c := m.phaseCondition(d, readSchedule(m.Conditions, now))
	if !d.Swap.Submitted.IsZero() {
		c.Status = metav1.ConditionFalse // The model must not count as idle, so that the manager creates the Pods that Kueue evaluates.
	}
	isWaitingOrAtZero := d.IsAtZero || !d.Swap.Submitted.IsZero()
	if d.IsDiverted {
		c.Message += "; in the meantime, its traffic goes to its fallback or to the other models of its alias"
	}
	switch nodes, until := d.Swap.Excluded(), d.Swap.Failure.Until; {
	case len(nodes) > 0:
		c.Message += "; it does not use " + words.Plural(len(nodes), "node ", "nodes ") + words.Join(nodes) + ", where it failed to start"
	case isWaitingOrAtZero && !until.IsZero():
		c.Message += "; no model is swapped out for it before " + until.Format(time.RFC3339) + ", unless it is edited or restarted"
	}
	if isWaitingOrAtZero && d.Swap.Failure.Cause != "" {
		c.Message += "; the last attempt to swap it in failed: " + d.Swap.Failure.Cause
	}
	return c
}

// whenGPUsAreAvailable is the end of the message for a model that has scaled to zero. It does not promise a scale-up,
// because other models may be using the GPUs when the next request arrives.
const whenGPUsAreAvailable = "a new request scales it up once GPUs are available"

func (m SwappableModel) phaseCondition(d swapping.Decision, s schedule) metav1.Condition {
	c := metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionTrue}
	switch cause := d.Swap.Cause.Text; d.Swap.Phase {
	case swapstate.Yielded:
		c.Reason, c.Message = workloadv1alpha1.ReasonGaveWay, "it yielded its GPUs to another model; "+whenGPUsAreAvailable
	case swapstate.Waiting:
		c.Reason, c.Message = workloadv1alpha1.ReasonWaitingForTurn, "requests are waiting for it, but "+cause
		if s.isActive {
			c.Message = s.description + " requires it to run, but " + cause
		}
	case swapstate.Next:
		c.Reason, c.Message = workloadv1alpha1.ReasonWaitingForTurn, "it is being swapped in and scales up when the Pods of other models have stopped"
	case swapstate.Unneeded:
		c.Reason, c.Message = reasonIdle, "there was no capacity for it and no requests are waiting; "+whenGPUsAreAvailable
		if cause != "" {
			c.Message = fmt.Sprintf("it was still waiting for GPUs when its last request or schedule ended at %s (%s); %s",
				d.Swap.Began.Format(time.RFC3339), cause, whenGPUsAreAvailable)
		}
	case swapstate.Activated:
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, reasonActive, "it is waiting for the scheduler"
	case swapstate.Asked:
		c = m.runningCondition(s)
		c.Message = pausedMessage
	default:
		if !d.IsAtZero {
			return m.runningCondition(s)
		}
		c.Reason, c.Message = reasonIdle, fmt.Sprintf("it received no requests for %s; %s", m.Idle, whenGPUsAreAvailable)
	}
	return c
}

// runningCondition returns names.ConditionIdle for a running model that is not queued for GPUs.
func (m SwappableModel) runningCondition(s schedule) metav1.Condition {
	c, use := idleCondition(m.Reports, false, m.Idle), combineReports(m.Reports, m.Idle).Use
	switch {
	case s.wasActiveWithin(m.Yield):
		return s.runningCondition(m.Idle)
	case c.Status == metav1.ConditionTrue && !s.wasActiveWithin(m.Idle):
		c.Reason, c.Message = reasonActive, "it just scaled up from zero"
	case use == demand.Spare || use == demand.Released:
		c.Reason, c.Message = swapstate.ReasonSpare, fmt.Sprintf("it is idle and scales to zero when another model needs its GPUs, or after %s without a request", m.Idle)
	case c.Status == metav1.ConditionTrue:
		return s.runningCondition(m.Idle)
	}
	c.Status = metav1.ConditionFalse
	return c
}
