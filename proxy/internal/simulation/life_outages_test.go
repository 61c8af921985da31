package simulation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// This file contains the failures that take a whole model down, and checks how the model's fallback and canary handle
// them.

// outages are the failures of a whole model. They are listed separately from troubles, because the invariants apply to
// them only if there is another model.
var outages = []trouble{
	outageOf("a frozen model", freezes, "Freeze each engine of %s: kubectl exec POD -- pkill -STOP VLLM::EngineCor"),
	outageOf("a model without servers", vanishes, "kubectl scale ms/%s --replicas=0"),
	outageOf("a model that fails each request", fails, "Let each engine of %s report an error before the first token."),
}

const (
	// noticeTime is how long the proxy Pods may take to detect that a model is down. Detection requires clients to time
	// out at each frozen server.
	noticeTime = 35 * time.Second
	// leastExposure is how long a proxy Pod must have been able to send requests to a frozen model before it has to
	// detect the freeze. It allows for several requests to arrive, plus the 10 seconds until their clients give up. It is
	// shorter than noticeTime, so that a brief failure of the audit endpoint does not excuse a lost request.
	leastExposure = 20 * time.Second
	// maxProbes is how many requests each proxy Pod may lose after it has detected an outage, to find out whether the
	// model has recovered.
	maxProbes = 1
)

func outageOf(name string, kind outageKind, step string) trouble {
	return trouble{name: name, cause: func(s *setup, random *rand.Rand) {
		s.Engines, s.SharesHost, s.noticed = pick(random, 1, 2), true, s.troubleBegins+noticeTime
		s.duration = s.noticed + 5*time.Second
		s.Outage = outage{Kind: kind, From: s.troubleBegins}
		for _, c := range s.Clients {
			c.IdleTimeout = 10 * time.Second
		}
		// These calls exceed a canary's capacity, and they are not retried, so a retry cannot hide a rejection.
		meeting := &client{Name: "meeting", AtOnce: 14, Forms: chats()}
		s.addBystander(meeting)
		meeting.From, meeting.Retries = s.noticed, 0
		s.outageStep = step
	}}
}

// outagesOf returns a test case for each kind of outage. Each has the features of one of the given cases, with a
// canary, a fallback model or both.
func outagesOf(lives []life) (all []life) {
	for _, o := range outages {
		random := lives[0].random(o.name)
		l := pick(random, lives...).without(sharedAliasFeature).without(ownFallbackFeature)
		both := []string{sharedAliasFeature, ownFallbackFeature}
		extraModels := pick(random, both, both, both[:1], both[1:])
		chosen := slices.DeleteFunc(slices.Clone(features), func(f feature) bool { return !l.has(f.name) && !slices.Contains(extraModels, f.name) })
		all = append(all, life{l.seed, o, chosen})
	}
	return all
}

// lacksUsableFallback reports whether a call's model has an outage, and its only fallback is a provider that does not
// support the call's API.
func (c *call) lacksUsableFallback() bool {
	return c.deployment.Outage.Kind != "" && c.target().host == ownHost && (c.api() == messagesAPI || c.api() == ollamaAPI)
}

// metUnnoticedOutage reports whether a request was open during an outage, before the proxy Pods were required to have
// detected it. They learn immediately that a model has no servers.
func (r *record) metUnnoticedOutage(attempt *request) bool {
	hasVanished := slices.ContainsFunc(r.models, func(m *model) bool { return m.Outage.Kind == vanishes })
	noticed := r.noticed
	if hasVanished {
		noticed = r.troubleBegins + time.Second
	}
	return attempt.sent < noticed && attempt.closed >= r.troubleBegins || r.auditLogHidFreeze(attempt)
}

// auditLogHidFreeze reports whether the audit log had rejected requests for so long that a request's proxy Pod could
// not yet know about a frozen model. Only requests that reach the model reveal a freeze. The rejections need no further
// validation here, because auditLogRejectsOnlyWithReason checks them.
func (r *record) auditLogHidFreeze(attempt *request) bool {
	isFrozenAndAudited := func(m *model) bool { return m.Outage.Kind == freezes && r.isAudited(m.backendName()) }
	if !r.HasAuditLog || attempt.sent < r.noticed || !slices.ContainsFunc(r.models, isFrozenAndAudited) {
		return false
	}
	exposure, previous, isRejecting := attempt.sent-r.troubleBegins, r.troubleBegins, false
	for other := range r.requests {
		if other.pod != attempt.pod || other.sent < r.troubleBegins || other.sent > attempt.sent {
			continue
		}
		if isRejecting {
			exposure -= other.sent - previous
		}
		previous, isRejecting = other.sent, !r.isServed(other) && (isRejecting || r.wasRejectedByAuditLog(other))
	}
	return exposure < leastExposure
}

// lostRequests returns the requests of the given ordinary clients that failed although the proxy Pods should have known
// about the outage, and that no exception excuses.
func (r *record) lostRequests(bystanders []*client) (lost []*request) {
	for attempt := range r.requests {
		isBystander := slices.ContainsFunc(bystanders, func(c *client) bool { return c.Name == attempt.Name && c.BudgetTokens == 0 })
		isAfterwards := attempt.Target != callTarget{}
		if !isBystander || isAfterwards || attempt.result.outcome == completed {
			continue
		}
		isExcused := lostWithoutFallback.Applies(attempt.lacksUsableFallback()) || lostAfterEffects.Applies(attempt.failedWithSideEffects()) ||
			lostUnnoticed.Applies(r.metUnnoticedOutage(attempt)) || lostAtAuditLog.Applies(r.wasRightlyRejected(attempt))
		if !isExcused {
			lost = append(lost, attempt)
		}
	}
	return lost
}

// remainingModelsRespond checks that the other models serve the requests after an outage is detected. It skips the
// requests for which those models were too busy, which furtherModelsLoseNothing covers.
func (ck *checker) remainingModelsRespond() {
	if ck.noticed == 0 || len(ck.models) == 1 {
		return
	}
	var lost [planes]int
	for _, r := range ck.lostRequests(ck.bystanders) {
		if lostAtBusyModel.Applies(ck.wasRefusedOnPurpose(r) || r.firstToken > 0 || r.waitsAtWorkingEngine()) {
			continue
		}
		lost[r.plane]++
		if !lostAsProbe.Applies(lost[r.plane] <= maxProbes) {
			ck.violate(violation{kind: "requests are lost at a model that is down", detail: fmt.Sprintf("%v %s", r, r.result.outcome)}, r)
		}
	}
}

func (r *request) waitsAtWorkingEngine() bool {
	return r.jobs != nil && r.lastEngine().Outage.Kind == ""
}

// furtherModelsLoseNothing checks that adding a canary or a fallback model does not lose more requests. docs/traffic-splitting.md
// states one exception: a canary needs enough replicas for its traffic weight. The check therefore compares only the
// runs in which the model that would have responded is down. noFeatureLosesCalls covers the other runs.
func (ck *checker) furtherModelsLoseNothing() {
	if len(ck.models) == 1 || canaryNeedsReplicas.Applies(ck.Outage.Kind == "") || len(ck.lostRequests(ck.bystanders)) <= unluckyCalls {
		return
	}
	for _, name := range []string{sharedAliasFeature, ownFallbackFeature} {
		if !ck.life.has(name) {
			continue
		}
		twin := ck.life.without(name).run(ck.t)
		// Compare only first attempts, because a client may retry a rejection sooner or more often in one run than in
		// the other.
		isRetry := func(r *request) bool { return r.sent > r.began }
		lost, lostInTwin := slices.DeleteFunc(ck.lostRequests(twin.bystanders), isRetry), slices.DeleteFunc(twin.lostRequests(twin.bystanders), isRetry)
		if len(lost) > len(lostInTwin)+unluckyCalls {
			detail := fmt.Sprintf("%d requests get no answer, and %d without it", len(lost), len(lostInTwin))
			ck.violate(violation{kind: "requests are lost because of " + name, detail: detail}, lost[len(lost)/2])
		}
	}
}
