package simulation

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// lifePromises lists the invariants that TestLives checks after each run. A check that compares the run with a twin (a
// control run without a feature or without the trouble) runs the twin only if a violation is possible.
var lifePromises = []struct {
	name   string
	checks []func(*judge)
}{
	{"A feature makes no trouble worse", []func(*judge){(*judge).fewServersDie, (*judge).noFeatureLosesCalls}},
	{"An answer is whole, or its client can tell that it is not", []func(*judge){(*judge).answersHaveNoFlaws}},
	{"The bill is what the engines did", []func(*judge){(*judge).usageIsBilledExactly, (*judge).ledgerHasEachRequestOnce}},
	{"Within a priority, nobody starves", []func(*judge){(*judge).bystandersGetTheirTurn, (*judge).noServerIsNeglected}},
	{"No request starves", []func(*judge){(*judge).noRequestStarves}},
	{"A client that sends nothing changes nothing", []func(*judge){(*judge).idleClientChangesNothing}},
	{"A private model exists only for its clients", []func(*judge){(*judge).onlyOutsidersFindNoModel, (*judge).outsidersReachNoPrivateModel}},
	{"Who has answered is never hidden", []func(*judge){(*judge).answersNameTheirModel, (*judge).bodiesNameTheirModel}},
	{"A request stays with its model", []func(*judge){
		(*judge).conversationsStayWithTheirModel, (*judge).storedResponsesAreFound, (*judge).fallbacksTakeOneStep,
	}},
	{"Afterwards, all is as before", []func(*judge){(*judge).allIsAsBefore}},
	{"A refusal is final", []func(*judge){(*judge).refusalsCauseNoFallback, (*judge).quarantinedRequestsReachNoEngine}},
	{"A further model takes nothing away", []func(*judge){(*judge).standInsAnswer, (*judge).furtherModelsLoseNothing}},
	{"A bad version costs no request", []func(*judge){
		(*judge).oldVersionAnswers, (*judge).failedVersionComesLast, (*judge).onlyBadVersionsAreBlamed, (*judge).badVersionsAreHeld,
	}},
	{"Each request has one audit record that matches what its client saw", []func(*judge){(*judge).eachRequestHasOneAuditRecord}},
	{"The audit log survives failures of its endpoint and busy neighbors", []func(*judge){
		(*judge).nothingIsServedBeforeFirstExport, (*judge).auditLogRejectsOnlyWithReason, (*judge).auditBuffersAreFreed, (*judge).credentialsStayWithTheirHost,
	}},
	{"Side effects happen at most once", []func(*judge){(*judge).sideEffectsHappenOnce}},
	{"No two clients ever share a salt", []func(*judge){(*judge).saltsHaveOneOwner}},
	{"A user answers only for their own requests", []func(*judge){(*judge).usersHaveTheirOwnBudgets, (*judge).namesReachNoEngine}},
	{"No request waits for a lost worker", []func(*judge){(*judge).noRequestWaitsForLostWorker}},
	{"Conversations keep their server when the Gateway restarts", []func(*judge){(*judge).conversationsKeepTheirServer}},
}

const (
	// maxCrashes is how many servers a request may crash, per proxy Pod and model.
	maxDeaths = 3
	// unluckyCalls is how much the number of failed calls may differ between two runs, because the same failure hits
	// different calls in each run.
	unluckyCalls = 3
	// maxExtraWait is how much an overload may increase an ordinary client's median time to first token. It covers a
	// response that has to finish first, or the prompts that an engine has already received.
	turnTime = 5 * time.Second
	// A median wait counts as longer than in the control run only if it exceeds both the factor waitFactor and the
	// difference waitMargin.
	waitFactor, waitMargin = 1.5, 2 * time.Second
	// leastCalls is how many calls a client needs for a median that one unlucky call does not decide.
	leastCalls = 4
)

// violation describes a broken invariant. Violations of the same kind are assumed to have the same cause.
type violation struct {
	kind, detail, story string
}

// checker checks the invariants against the record of one finished run. Each check is a method that is listed in
// lifePromises, and that calls violate to report a problem.
type judge struct {
	*record
	t    *testing.T
	life life
	// promise is the name of the invariant that is being checked.
	promise    string
	violations map[string]violation
}

// violations runs the test case, checks all invariants, and returns the first violation of each kind.
func (l life) violations(t *testing.T) map[string]violation {
	j := &judge{record: l.runAndThen(t, (*record).endTrouble), t: t, life: l, violations: map[string]violation{}}
	for _, p := range lifePromises {
		j.promise = p.name
		for _, check := range p.checks {
			check(j)
		}
	}
	return j.violations
}

// violate records a violation, unless one of the same kind is already recorded. If r is not nil, the report includes
// the history of r's call.
func (j *judge) violate(v violation, r *request) {
	v.kind = fmt.Sprintf("%q is broken: %s", j.promise, v.kind)
	if _, isKnown := j.violations[v.kind]; isKnown {
		return
	}
	if r != nil {
		v.story = fmt.Sprintf("The call to %s%s for %s:\n%s", r.way().host, r.api(), r.way().name, j.storyOf(r.call))
	}
	j.violations[v.kind] = v
}

// storyOf returns the events and the access log lines of all attempts of a call.
func (r *record) storyOf(c *call) (story string) {
	for try := range r.allRequests {
		if try.call != c {
			continue
		}
		story += try.events()
		for _, line := range r.world.log.lines[try.number] {
			story += fmt.Sprintf("%9s%s", "", line.AppendLine(nil))
		}
	}
	return story
}

// events returns the lines of the deployment's event log that mention the request.
func (r *request) events() (lines string) {
	name := r.String()
	for _, line := range r.deployment.story.events {
		if strings.Contains(line, name) {
			lines += line
		}
	}
	return lines
}

// requests yields the requests in the order in which they were sent. It skips the requests to neighbor models, which
// exist only to load the audit log.
func (r *record) requests(yield func(*request) bool) {
	r.allRequests(func(try *request) bool { return try.deployment.IsNeighbor || yield(try) })
}

func (r *record) allRequests(yield func(*request) bool) {
	for number := 1; number <= len(r.world.requests); number++ {
		if !yield(r.world.requests[number]) {
			return
		}
	}
}

func (j *judge) fewServersDie() {
	for _, d := range j.world.deployments {
		for plane, deaths := range d.deaths {
			if deaths > maxDeaths {
				detail := fmt.Sprintf("%d servers of %s have died through data plane %d", deaths, d.name(), plane)
				j.violate(violation{kind: "a request crashes too many servers", detail: detail}, j.callsOf("crasher")[0].last)
			}
		}
	}
}

// wasRefusedOnPurpose reports whether a queue or a limit rejected a request, which is their purpose. The status is
// usually 429. If a fallback's queue rejects the request, the client receives the first error instead, and only the
// access log shows the rejection.
func (r *record) wasRefusedOnPurpose(try *request) bool {
	lines := r.world.log.lines[try.number]
	return len(lines) > 0 && (lines[0].Status == http.StatusTooManyRequests || strings.Contains(lines[0].Fallback, "the model is busy"))
}

// failedCalls returns the calls of the given clients that have failed without an excuse. It excludes calls that hang.
func (r *record) failedCalls(bystanders []*client) (failed []*call) {
	for _, bystander := range bystanders {
		for _, c := range r.callsOf(bystander.Name) {
			if !c.succeeded() && !slices.Contains(r.hanging, c) && !r.excusesFailure(c.last) {
				failed = append(failed, c)
			}
		}
	}
	return failed
}

// excusesFailure reports whether an exception covers a failed call, given the call's last attempt.
func (r *record) excusesFailure(last *request) bool {
	return failedOnPurpose.Applies(r.wasRefusedOnPurpose(last)) || failedWithoutStandIn.Applies(last.hasNoStandIn()) ||
		failedAfterEffects.Applies(last.failedWithSideEffects()) || failedUnnoticed.Applies(r.metUnnoticedOutage(last)) ||
		failedAtAuditLog.Applies(r.lostATryToAuditLog(last.call))
}

func (j *judge) noFeatureLosesCalls() {
	if len(j.hanging) == 0 && len(j.failedCalls(j.bystanders)) <= unluckyCalls {
		return
	}
	for _, f := range j.life.features {
		twin := j.life.without(f.name).run(j.t)
		failed, failedInTwin := j.failedCalls(twin.bystanders), twin.failedCalls(twin.bystanders)
		switch {
		case twinHangsToo.Applies(len(twin.hanging) > 0):
		case len(j.hanging) > 0:
			detail := fmt.Sprintf("%d calls are still open after %v, and none without %s", len(j.hanging), hangTime, f.name)
			j.violate(violation{kind: "calls hang", detail: detail}, j.hanging[0].last)
			return
		case len(failed) > 2*len(failedInTwin)+unluckyCalls:
			detail := fmt.Sprintf("%d calls fail, and %d without it", len(failed), len(failedInTwin))
			j.violate(violation{kind: "calls fail because of " + f.name, detail: detail}, failed[0].last)
		}
	}
}

func (j *judge) answersHaveNoFlaws() {
	for r := range j.requests {
		for _, f := range r.result.flaws {
			j.violate(violation{kind: f.kind, detail: fmt.Sprintf("%v with the parser %q: %s", r, r.Parser, f.detail)}, r)
		}
	}
}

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
