package simulation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// This file has the troubles that take a whole model down, and judges what its fallback and its canary make of them.

// outages are apart from the other troubles, because without another model no promise says anything of them.
var outages = []trouble{
	outageOf("a frozen model", freezes, "Freeze each engine of %s: kubectl exec POD -- pkill -STOP VLLM::EngineCor"),
	outageOf("a model without servers", vanishes, "kubectl scale ms/%s --replicas=0"),
	outageOf("a model that fails each request", fails, "Let each engine of %s report an error before the first token."),
}

const (
	// noticeTime is how long the data planes may take to find that a model is down. Clients have to give up at each frozen server.
	noticeTime = 35 * time.Second
	// maxProbes is how many requests each data plane may lose afterwards, to see whether the model is back.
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
		// These calls are too many for a canary, and no retry hides a refusal.
		meeting := &client{Name: "meeting", AtOnce: 14, Forms: chats()}
		s.addBystander(meeting)
		meeting.From, meeting.Retries = s.noticed, 0
		s.outageStep = step
	}}
}

// outagesOf returns a life for each outage, with the features of one of a seed's lives, and with a canary, a fallback or both.
func outagesOf(lives []life) (all []life) {
	for _, o := range outages {
		random := lives[0].random(o.name)
		l := pick(random, lives...).without(sharedAliasFeature).without(ownFallbackFeature)
		both := []string{sharedAliasFeature, ownFallbackFeature}
		standIns := pick(random, both, both, both[:1], both[1:])
		chosen := slices.DeleteFunc(slices.Clone(features), func(f feature) bool { return !l.has(f.name) && !slices.Contains(standIns, f.name) })
		all = append(all, life{l.seed, o, chosen})
	}
	return all
}

// hasNoStandIn reports whether a call's model is down, and its only fallback is a provider that lacks the call's API.
func (c *call) hasNoStandIn() bool {
	return c.deployment.Outage.Kind != "" && c.way().host == ownHost && (c.api() == messagesAPI || c.api() == ollamaAPI)
}

// metUnnoticedOutage reports whether a request was open during an outage that the data planes did not have to know about yet.
// They know at once that a model has no servers.
func (r *record) metUnnoticedOutage(try *request) bool {
	hasVanished := slices.ContainsFunc(r.models, func(m *model) bool { return m.Outage.Kind == vanishes })
	noticed := r.noticed
	if hasVanished {
		noticed = r.troubleBegins + time.Second
	}
	return try.sent < noticed && try.closed >= r.troubleBegins
}

// lostRequests returns the requests of bystanders that have got no answer although the outage was known.
func (r *record) lostRequests(bystanders []*client) (lost []*request) {
	for try := range r.requests {
		isBystander := slices.ContainsFunc(bystanders, func(c *client) bool { return c.Name == try.Name && c.BudgetTokens == 0 })
		isAfterwards := try.Way != way{}
		if !isBystander || isAfterwards || try.result.outcome == answered {
			continue
		}
		isExcused := lostWithoutStandIn.Applies(try.hasNoStandIn()) || lostAfterEffects.Applies(try.failedWithSideEffects()) ||
			lostUnnoticed.Applies(r.metUnnoticedOutage(try)) || lostAtAuditLog.Applies(r.wasRightlyRejected(try))
		if !isExcused {
			lost = append(lost, try)
		}
	}
	return lost
}

// standInsAnswer leaves out the requests for which the remaining models were too busy. furtherModelsLoseNothing judges those.
func (j *judge) standInsAnswer() {
	if j.noticed == 0 || len(j.models) == 1 {
		return
	}
	var lost [planes]int
	for _, r := range j.lostRequests(j.bystanders) {
		if lostAtBusyModel.Applies(j.wasRefusedOnPurpose(r) || r.firstToken > 0 || r.waitsAtWorkingEngine()) {
			continue
		}
		lost[r.plane]++
		if !lostAsProbe.Applies(lost[r.plane] <= maxProbes) {
			j.violate(violation{kind: "requests are lost at a model that is down", detail: fmt.Sprintf("%v %s", r, r.result.outcome)}, r)
		}
	}
}

func (r *request) waitsAtWorkingEngine() bool {
	return r.jobs != nil && r.lastEngine().Outage.Kind == ""
}

// furtherModelsLoseNothing has one exception, which docs/shares.md states: a canary needs the replicas for its share. So it
// compares the lives in which the model that would have answered is down. noFeatureLosesCalls judges the other lives.
func (j *judge) furtherModelsLoseNothing() {
	if len(j.models) == 1 || canaryNeedsReplicas.Applies(j.Outage.Kind == "") || len(j.lostRequests(j.bystanders)) <= unluckyCalls {
		return
	}
	for _, name := range []string{sharedAliasFeature, ownFallbackFeature} {
		if !j.life.has(name) {
			continue
		}
		twin := j.life.without(name).run(j.t)
		// Only first tries are compared. A client repeats a refusal sooner or more often in one life than in the other.
		isRetry := func(r *request) bool { return r.sent > r.began }
		lost, lostInTwin := slices.DeleteFunc(j.lostRequests(twin.bystanders), isRetry), slices.DeleteFunc(twin.lostRequests(twin.bystanders), isRetry)
		if len(lost) > len(lostInTwin)+unluckyCalls {
			detail := fmt.Sprintf("%d requests get no answer, and %d without it", len(lost), len(lostInTwin))
			j.violate(violation{kind: "requests are lost because of " + name, detail: detail}, lost[len(lost)/2])
		}
	}
}
