package swapping

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// These are the reasons why a model does not get its GPUs, by phase. The same rules make the decision and produce the message in the
// model's status.
//
// Waiting, with no swap under way:
//
//   - A model that uses the GPUs cannot yield them. The list of obstacles below has each case.
//   - The model's last swap failed, so it is in a backoff (backoff.go), or a proxy Pod's report is missing.
//   - The free GPUs are on nodes where the model has failed to start (failingnodes.go).
//   - The model is too large for any swap, and its Pending Pods would use quota that another model needs.
//   - The victims were paused for too long without all becoming idle, or another workload's Pending Pods would take their GPUs.
//   - Kueue has not evaluated the model's Workload, is preempting for it, awaits an admission check, or would not admit it. Or a swap
//     would not free enough quota, or Kueue could give that quota to another Workload. The end of kueue.go has these messages.
//   - The model has withdrawn its gated Pods from Kueue during a swap for another model (submit.go).
//
// Waiting, while the victims are paused (swapout.go):
//
//   - A proxy Pod has not yet confirmed that a victim has no requests in flight.
//   - The manager has not yet deleted the Pending or gated Pods of other models that could take the capacity.
//   - Another model is being scheduled on the same nodes, and its placement decides which victims are needed.
//
// Next (swapin.go):
//
//   - The victims' Pods or the model's own old Pods are still stopping, or their quota has not been released yet.
//   - The model's Pods could take the capacity of a larger or earlier model, which is scheduled first.
//
// Other phases (queue.go):
//
//   - Activated: the model has Pending Pods, and the scheduler explains the problem. This includes a model that is too large for any swap.
//   - Unneeded: the model's requests have ended before it was scheduled, so it stays at zero.
//   - Yielded: the model is still scaling to zero after a swap, and joins the queue afterward.

// claimOrWait makes the swapping decision for a queued model that has not claimed capacity yet. The model either claims
// free capacity, starts a swap, waits, or is left to the scheduler.
func (p *pass) claimOrWait(m *modelState) {
	competitors, cause := p.competitorsOf(m), p.kueueObstacle(m)
	fits := cause.Text == "" && p.willFit(m, competitors, nil)
	switch {
	case fits && !p.isOverdue(m):
		p.claim(m)
	case fits, m.next.Swap.WaitsSince.IsZero():
		// Either the scheduler rejects Pods that seem to fit, or no request is waiting. Swapping out a model would not help.
		p.leaveToScheduler(m)
	default:
		p.enter(m, swapstate.Waiting)
		p.recordLostCapacity(m)
		if cause.Text == "" {
			cause = p.swapOrExplain(m, competitors)
		}
		if cause == KueueEvaluates {
			// A client's retry or an outdated verdict leads to a new Workload. The victims stay paused while Kueue evaluates it.
			p.keepPauses(m)
		}
		m.next.Swap.Cause = cause
	}
}

// swapOrExplain swaps out other models for a model that does not fit. It returns why the model has to wait, if it still does.
// For a model that is not queued because its clients are between two attempts, it only reserves the victims.
func (p *pass) swapOrExplain(m *modelState, competitors []competitor) swapstate.Cause {
	if p.isInBackoff(m) {
		// The model's last swap failed. The status adds that failure and the end of the backoff to this text.
		return swapstate.Cause{Text: "other models are using the GPUs", IsLasting: p.isBefore(m.backoffEnd().Add(-swapstate.LastingWait))}
	}
	if m.LacksReports {
		return swapstate.Cause{Text: missingReport}
	}
	if p.hasUnrelatedCompetitor(m) {
		return unrelatedWorkloads
	}
	if p.needsReclaimedQuota(m) {
		return quotaIsReclaimed
	}
	victims, worst := p.selectVictims(m, competitors)
	var note string
	switch {
	case victims == nil:
		return p.describeMissingVictims(m)
	case worst <= intermittent && p.hasOutdatedVerdict(m):
		m.kueue.resubmits = true
		return KueueEvaluates
	case p.hasPausedTooLong(m, victims):
		p.giveUpReservation(m, victims)
	case worst == available && m.isQueued:
		if p.swapOut(m, victims) {
			return swapstate.Cause{}
		}
		return swapstate.Cause{Text: swappingOut}
	case worst <= intermittent && !p.willFit(m, p.withUnrelatedPods(competitors), victims):
		// Gangway cannot hold back the Pending Pods of other workloads, so the models to swap out would be paused and
		// then lose their GPUs for nothing.
		note = "; the GPUs are not reserved for it, because Pending Pods of another workload would take them"
		p.reserve(m, victims, false)
	case worst != protected:
		p.reserve(m, victims, worst <= intermittent)
		if slices.ContainsFunc(m.reserved, func(v *modelState) bool { return v.next.Swap.Phase == swapstate.Asked }) {
			note = "; the other models that it needs are paused as they become idle"
		}
	}
	cause := p.describeObstacle(m, victims)
	cause.Text += note + p.describeFullLimit(m)
	return cause
}

// tooLargeForQuota is the only reason why a model waits if it would not fit even with all of its pool's capacity. Such
// a model normally has Pending Pods instead of waiting, and the scheduler explains the problem.
var tooLargeForQuota = swapstate.Cause{Text: "it would not fit even if the other models scaled to zero, and its Pods would use quota that another model needs"}

// availability says how soon a running model can be swapped out for a particular waiting model. Lower values are preferred.
type availability int

const (
	// available models can be swapped out now, because they are idle or have failed to start.
	available availability = iota
	// intermittent models are busy, but were recently idle. It is worth pausing the other victims until the
	// intermittent models are idle again.
	intermittent
	// unavailable models may become available later.
	unavailable
	// protected models are not swapped out for the waiting model, even when they are idle.
	protected
)

// obstacle is a reason why a running model, the holder, does not yield its GPUs to a waiting model now.
type obstacle struct {
	availability availability
	// holder completes the sentence "the GPUs that it needs are in use by". If it is empty, text is the whole message.
	holder, text string
	// isLasting is true if the obstacle normally lasts for minutes, so that clients should not retry at once.
	isLasting bool
	applies   func(p *pass, waiting, holder *modelState) bool
}

const (
	// missingReport is the message for a missing report. It does not name the proxy Pod, which can be in another
	// namespace.
	missingReport = "no model is swapped out while a proxy Pod's report is missing"
	earlierModels = "other models are ahead of it in the queue"
	swappingOut   = "other models have been asked to yield their GPUs"
)

// obstacles lists the reasons why a running model does not yield its GPUs, with the most severe first. The model is
// available if none of them applies.
var obstacles = []obstacle{
	{
		availability: protected, holder: "a model with a higher priority", isLasting: true,
		applies: func(_ *pass, waiting, h *modelState) bool { return h.Priority > waiting.Priority },
	},
	{
		availability: protected, holder: "the model that is serving its requests instead",
		applies: func(_ *pass, waiting, h *modelState) bool { return waiting.isServedBy(h) },
	},
	{
		availability: protected, holder: "a model with an active autoscaler schedule", isLasting: true,
		applies: func(_ *pass, _, h *modelState) bool { return h.HasActiveSchedule && !h.hasFailed() },
	},
	{
		availability: unavailable, holder: "a model that cannot scale to zero now, for example during a rollout", isLasting: true,
		applies: func(_ *pass, _, h *modelState) bool { return h.CannotYield },
	},
	{
		// Requests that arrived while the holder was paused for the waiting model do not make it busy. They are
		// buffered, and arrived later than the waiting model's requests.
		availability: intermittent, holder: "a busy model",
		applies: func(_ *pass, waiting, h *modelState) bool {
			return h.Serves && h.hasRequests() && !h.isPausedFor(waiting)
		},
	},
	{
		availability: unavailable, holder: "a model whose schedule ended less than its yieldSeconds ago",
		applies: func(_ *pass, _, h *modelState) bool { return h.Serves && h.IsKeptBySchedule },
	},
	{
		availability: unavailable, text: missingReport,
		applies: func(_ *pass, _, h *modelState) bool { return h.LacksReports },
	},
	{
		availability: unavailable, holder: "a model that is loading",
		applies: func(_ *pass, waiting, h *modelState) bool {
			return !h.hasFailed() && !h.isIdle() && !h.isPausedFor(waiting)
		},
	},
	{
		availability: unavailable, holder: "a model that is already scaling to zero",
		applies: func(_ *pass, _, h *modelState) bool { return h.next.IsAtZero },
	},
	{
		availability: unavailable, text: earlierModels,
		applies: func(p *pass, waiting, h *modelState) bool { return p.isReservedAgainst(waiting, h) },
	},
}

func (p *pass) availabilityFor(waiting, holder *modelState) availability {
	for i := range obstacles {
		o := &obstacles[i]
		switch {
		case !o.applies(p, waiting, holder):
		case o.availability == intermittent && (holder.reservedFor != nil || !p.wasRecentlyIdle(holder)):
			return unavailable
		default:
			return o.availability
		}
	}
	return available
}

// describeObstacle returns why a model is waiting, based on the most severe obstacle to swapping out its victims. The
// message names only victims in the waiting model's namespace.
func (p *pass) describeObstacle(waiting *modelState, victims []*modelState) swapstate.Cause {
	for _, o := range obstacles {
		holders := slices.DeleteFunc(slices.Clone(victims), func(h *modelState) bool { return !o.applies(p, waiting, h) })
		if len(holders) == 0 {
			continue
		}
		if o.holder == "" {
			return swapstate.Cause{Text: o.text}
		}
		var names []string
		for _, h := range holders {
			if h.Namespace == waiting.Namespace {
				names = append(names, h.String())
			}
		}
		slices.Sort(names)
		text := "the GPUs that it needs are in use by " + o.holder + ": " + strings.Join(names, ", ")
		return swapstate.Cause{Text: strings.TrimSuffix(text, ": "), IsLasting: o.isLasting}
	}
	// All models that would have to be swapped out are available. That means that a reservation has just ended before
	// the swap could be completed.
	return swapstate.Cause{Text: "other models have resumed serving, because their requests were buffered for too long"}
}

// describeMissingVictims explains why a model would not fit even if all other models of its pool were swapped out.
func (p *pass) describeMissingVictims(m *modelState) swapstate.Cause {
	if m.kueue != nil && m.kueue.verdict == kueuequota.LacksCapacity {
		switch withoutOthers := p.expected(m, modelStatesOf(p.candidatesFor(m))); {
		case !withoutOthers.WithinLimits(m.FirstReplica):
			return quotaHeldByOthers
		case !withoutOthers.HasRoom(m.FirstReplica):
			return flavorLacksNodes
		}
	}
	// The model does not fit next to the claims of earlier models and the Pending replicas that cannot be withheld.
	return swapstate.Cause{Text: earlierModels + p.describeFullLimit(m)}
}

// describeFullLimit names a quota or a queue that is too full for a model. Such a model waits even if GPUs are free.
func (p *pass) describeFullLimit(m *modelState) string {
	if limit := p.expected(m, nil).Limits.FirstExceeded(m.FirstReplica); limit != nil {
		return "; " + limit.Kind + " " + limit.Name + " is full"
	}
	return ""
}
