package simulation

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"time"
)

// This file simulates the rollout of a version that fails requests, and contains the checks that apply to all rollouts.

func rollOutBadVersion(s *setup, random *rand.Rand) {
	// A model that scales up from zero has finished its cold start by this time. Unless the rollout is held early, a
	// request can reach two new replicas.
	s.troubleBegins, s.duration = 6*time.Second, 35*time.Second
	s.Rollout, s.MinReady = s.troubleBegins, 7*time.Second
	status := pick(random, http.StatusInternalServerError, http.StatusBadGateway, http.StatusBadRequest, http.StatusUnprocessableEntity)
	s.Defect = defect{Status: status, InEvent: oneIn(random, 2), OnlyWithTools: oneIn(random, 2)}
	if status < http.StatusInternalServerError || oneIn(random, 2) {
		s.holdOnAllErrors()
	}
	s.addTroubleClient(&client{Name: "agent", PerSecond: 3, Tokens: 5, UsesTools: true, SystemBytes: pick(random, 0, 2000), Forms: chats()})
	// The old replicas do not have enough slots for all of these calls.
	s.addTroubleClient(&client{Name: "agent", From: s.duration - 2*time.Second, AtOnce: 18, Tokens: 5, UsesTools: true})
	s.at(s.Rollout, "With minReadySeconds: %.0f, roll out an image of %s that fails requests: %+v", s.MinReady.Seconds(), modelName, s.Defect)
}

func (s *setup) holdOnAllErrors() {
	s.HoldsOnAllErrors = true
	s.set(gatewayRef, "holdRolloutOn: AllErrors")
}

// oldVersionResponds checks that a request that fails at the bad version is still served, unless an exception applies.
// It needs no control run, because this scenario keeps a healthy old server until the end.
func (ck *checker) oldVersionResponds() {
	for r := range ck.requests {
		hasFailed := r.result.outcome == refused || r.result.outcome == broken
		if hasFailed && r.metDefect && !notRetriedAtOldServer.Applies(r.failedWithSideEffects()) && !oldServerIsBusy.Applies(ck.wasRefusedOnPurpose(r)) {
			ck.violate(violation{kind: "a request is lost beside an old server", detail: fmt.Sprintf("%v: %s", r, r.result.detail)}, r)
		}
	}
}

// watchOldServers records, in each step of a held rollout, since when an old server has had a free slot. With a queue,
// ranks or a second proxy Pod, the proxy can have reasons to count a free slot as used, so only an empty server counts.
func (r *record) watchOldServers(d *deployment, now time.Duration) {
	if !d.isHeld(now) {
		return
	}
	vacant := r.neglect.withFreeSlot
	if onlyEmptyOldServers.Applies(!d.NoQueue || len(r.client("app").Planes) == planes || d.Ranks > 0) {
		vacant = r.neglect.empty
	}
	server, since := vacant.longest(d, now)
	r.oldVacancies[now] = vacancy{server, since}
}

func (ck *checker) failedVersionComesLast() {
	// A decode slot is assigned before its request arrives there, so the old server must stay free for a while.
	const prefillTime = time.Second
	for r := range ck.requests {
		if !ck.isHeldAt(r.sent) {
			continue
		}
		for _, arrival := range r.atBadVersion {
			if v := ck.oldVacancies[arrival+prefillTime]; v.server != nil && v.since < r.sent-step {
				detail := fmt.Sprintf("%v is there at %v, and %s has had room since %v", r, arrival, v.server.name, v.since)
				ck.violate(violation{kind: "the failed version gets a request beside an old server with room", detail: detail}, r)
			}
		}
	}
}

func (r *record) isHeldAt(now time.Duration) bool {
	_, isHeld := r.oldVacancies[now]
	return isHeld
}

func (ck *checker) onlyBadVersionsAreBlamed() {
	for _, d := range ck.world.deployments {
		if d.isBlamed && d.Defect.Status == 0 {
			ck.violate(violation{kind: "a good version is blamed", detail: "a data plane reports a contradiction of " + d.name()}, nil)
		}
	}
}

// badVersionsAreHeld checks that a rollout is held once there is plenty of evidence against the new version: three
// times as many failed requests as a hold requires at least. The last requests of a run do not count, because they are
// reported too late.
func (ck *checker) badVersionsAreHeld() {
	const plenty = 15
	newVersionFailures := slices.DeleteFunc(slices.Collect(ck.requests), func(r *request) bool {
		return !r.metDefect || r.result.outcome != completed || reportedTooLate.Applies(r.sent > ck.duration-rebalanceTime)
	})
	if len(newVersionFailures) >= plenty && ck.world.deployments[0].evidence == nil {
		ck.violate(violation{kind: "a bad version is not held", detail: fmt.Sprintf("it has failed %d requests", len(newVersionFailures))}, nil)
	}
}
