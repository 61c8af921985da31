package simulation

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"
)

// wait returns the call's time to first token. If the call's last attempt never got a token, it returns the call's
// duration.
func (c *call) wait() time.Duration { return cmp.Or(c.last.firstToken, c.ended) - c.began }

// waits returns the time to first token of each call that a client began at or after since. It skips the calls that the
// audit log delayed.
func (r *record) waits(since time.Duration, of *client) (waits []time.Duration) {
	for _, c := range r.callsOf(of.Name) {
		if c.began >= since && !delayedByAuditLog.Applies(r.wasDelayedByAuditLog(c)) {
			waits = append(waits, c.wait())
		}
	}
	return waits
}

func (r *record) medianWait(since time.Duration, of *client) time.Duration {
	return lowerMedian(r.waits(since, of))
}

// lowerMedian returns the median, or the lower of the two middle values if their number is even. It returns 0 if there
// are no waits.
func lowerMedian(waits []time.Duration) time.Duration {
	if len(waits) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(waits))[(len(waits)-1)/2]
}

// loadedSince returns the latest of these times: when the failure or overload begins, when the last client that causes
// it starts, and when an outage must have been detected.
func (s *setup) loadedSince() time.Duration {
	since := max(s.troubleBegins, s.noticed)
	for _, c := range s.troubleClients {
		since = max(since, c.From)
	}
	return since
}

// bystandersDoNotStarve checks that an overload does not increase the ordinary clients' median wait by more than
// maxExtraWait. It applies only with a queue, because an engine serves requests in their order of arrival.
func (j *judge) bystandersGetTheirTurn() {
	if !j.life.trouble.isLoad || noTurnWithoutQueue.Applies(!j.life.has(queueFeature)) {
		return
	}
	twin := sync.OnceValue(func() *record { return life{j.life.seed, noTrouble, j.life.features}.run(j.t) })
	for _, c := range j.bystanders {
		if j.medianWait(j.loadedSince(), c) <= turnTime {
			continue
		}
		wait := j.medianWaitBehindLoad(c)
		if usual := twin().medianWait(j.troubleBegins, c); wait > usual+turnTime {
			detail := fmt.Sprintf("%s waits for %v in the median, and for %v without the trouble", c.Name, wait, usual)
			calls := j.callsOf(c.Name)
			j.violate(violation{kind: "a bystander waits behind a load", detail: detail}, calls[len(calls)-1].last)
		}
	}
}

// medianWaitBehindLoad returns a client's median time to first token during an overload. It subtracts maxExtraWait from
// each long wait that was mostly spent behind other ordinary clients.
func (j *judge) medianWaitBehindLoad(of *client) time.Duration {
	var waits []time.Duration
	for _, c := range j.callsOf(of.Name) {
		if c.began < j.loadedSince() || j.wasDelayedByAuditLog(c) {
			continue
		}
		wait := c.wait()
		if behindOtherBystanders.Applies(wait > turnTime && j.hasWaitedForBystanders(c.last)) {
			wait -= turnTime
		}
		waits = append(waits, wait)
	}
	return lowerMedian(waits)
}

// hasWaitedForBystanders reports whether a request's queue gave more slots to ordinary clients than to the overload
// while the request waited. As docs/queue.md states, each proxy Pod is fair only within its own share of the slots.
// That share can be as small as three slots of a canary. One round through all clients then takes several responses,
// although the overload is served only once per round.
func (j *judge) hasWaitedForBystanders(r *request) bool {
	var ofBystanders, ofLoad int
	for other := range j.requests {
		for _, job := range other.jobs {
			wentFirst := other.plane == r.plane && job.arrived > r.sent && job.arrived < r.reached
			switch {
			case !wentFirst || job.engine.model != r.engines[0].model:
			case slices.ContainsFunc(j.bystanders, func(c *client) bool { return c.Name == other.Name }):
				ofBystanders += len(job.sequences)
			default:
				ofLoad += len(job.sequences)
			}
		}
	}
	return ofBystanders > ofLoad
}

func (j *judge) idleClientChangesNothing() {
	if !j.life.has(idleClientFeature) {
		return
	}
	twin := sync.OnceValue(func() *record { return j.life.without(idleClientFeature).run(j.t) })
	for _, c := range j.bystanders {
		wait := j.medianWait(j.loadedSince(), c)
		if wait <= waitMargin || tooFewCallsToJudge.Applies(len(j.waits(j.loadedSince(), c)) < leastCalls) {
			continue
		}
		usual := twin().medianWait(j.loadedSince(), c)
		isLonger := wait > usual+waitMargin && wait.Seconds() > waitFactor*usual.Seconds()
		// With the race detector, the control run also differs in the order of its events. In a flood, that order alone
		// moves the median of a few calls by more than the margin, but within the range of their waits.
		isChance := hasRaceDetector && slices.ContainsFunc(twin().waits(j.loadedSince(), c), func(w time.Duration) bool { return w >= wait })
		if isLonger && !orderDiffersInRace.Applies(isChance) {
			detail := fmt.Sprintf("%s waits for %v in the median, and for %v without the idle client", c.Name, wait, usual)
			j.violate(violation{kind: "others wait longer", detail: detail}, nil)
		}
	}
}
