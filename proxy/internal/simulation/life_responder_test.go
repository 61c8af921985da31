package simulation

import (
	"fmt"
	"slices"
	"time"
)

// This file checks which model served each request, and which model the response and the access log name.

// lastEngine returns the engine that produced the request's response. The request must have at least one job.
func (r *request) lastEngine() *engine { return r.lastJob().engine }

// lastJob returns the job that produced the request's response. It skips the decode calls left over from an earlier
// attempt: calls that were aborted, and one-token calls that only free a prefill server's blocks.
func (r *request) lastJob() *job {
	for _, j := range slices.Backward(r.jobs) {
		if j.sequences[0].outputTokens == r.tokens && (j.isFinished() || r.result.outcome != completed) {
			return j
		}
	}
	return r.jobs[len(r.jobs)-1]
}

// responder returns the model name and the backend name of the engine that produced the request's response.
func (r *request) responder() (name, backend string) {
	e := r.lastEngine()
	if e.isProvider {
		return providerName, r.deployment.providerBackend()
	}
	return e.model.name(), e.backendName()
}

func (ck *checker) responsesNameTheirModel() {
	for r := range ck.requests {
		if r.result.outcome != completed {
			continue
		}
		name, backend := r.responder()
		expect := func(holds bool, kind string) {
			if !holds {
				detail := fmt.Sprintf("%v asks for %v, is answered by %s, and is told %+v", r, r.target(), name, r.reported)
				ck.violate(violation{kind: kind, detail: detail}, r)
			}
		}
		// A route without a traffic weight or a fallback does not report the responding model.
		named := ""
		isShared := len(ck.modelsAt(r.target())) > 1
		if isShared || ck.fallbacksAt(r.target()) != nil {
			named = name
		}
		for _, line := range ck.world.log.lines[r.number] {
			expect(line.Cluster == backend && line.RespondingModel == named, "the access log does not name the model")
			// Keep-alives send the headers before the responding model is known, and HTTP/1.0 has no trailers.
			isLate := namedAfterKeepAlives.Applies(named != "" && r.reported.header == "" && line.KeepAlives > 0)
			mayBeSilent := namedWithoutTrailers.Applies(isLate && r.UsesHTTP10)
			expect(r.reported.header == named || isLate, "the header does not name the model")
			expect(r.reported.trailer == named || r.reported.trailer == "" && (r.reported.header != "" || mayBeSilent), "the trailer does not name the model")
		}
	}
}

// bodiesNameTheirModel checks the model name in each response body. It must be the requested name, unless the client
// asked for a model by its own name and that model's fallback responded.
func (ck *checker) bodiesNameTheirModel() {
	for r := range ck.requests {
		want, fallbacks := r.target().name, ck.fallbacksAt(r.target())
		// A stream that fails at a bad version has no job, but its opening events have already named the model.
		isFromOtherModel := r.jobs != nil && r.lastEngine().model.name() != want || r.jobs == nil && r.metDefect && want != modelName
		if want != ck.Alias && fallbacks != nil && isFromOtherModel {
			want = fallbacks[0]
		}
		if want == providerName { // The provider's route has no alias, so the provider reports its own model name.
			want = modelName
		}
		if slices.ContainsFunc(r.reported.body, func(name string) bool { return name != want }) {
			ck.violate(violation{kind: "an answer names another model", detail: fmt.Sprintf("%v is told %q instead of %s", r, r.reported.body, want)}, r)
		}
	}
}

func (ck *checker) fallbacksTakeOneStep() {
	for r := range ck.requests {
		inReach := ck.modelsAt(r.target())
		for _, name := range ck.fallbacksAt(r.target()) {
			inReach = slices.Concat(inReach, ck.modelsAt(callTarget{ck.host(), name}))
		}
		for _, e := range r.seenBy {
			if !e.isProvider && !slices.Contains(inReach, e.model) {
				detail := fmt.Sprintf("%v asks for %v, and reaches %s", r, r.target(), e.name)
				ck.violate(violation{kind: "a request reaches a model that is more than one step away", detail: detail}, r)
			}
		}
	}
}

// aliasMembersAreServing reports whether each model behind a shared alias has a replica that no proxy Pod has a reason
// to avoid.
func (w *world) aliasMembersAreServing() bool {
	return !slices.ContainsFunc(w.deployments, func(d *deployment) bool { return d.SharesAlias && !d.hasSoundReplica(w.now) })
}

func (d *deployment) hasSoundReplica(now time.Duration) bool {
	return slices.ContainsFunc(d.engines, func(e *engine) bool {
		return e.isRouted && !slices.ContainsFunc(e.servers(), func(server *engine) bool { return server.mayBeAvoided(now) })
	})
}

func (ck *checker) conversationsStayWithTheirModel() {
	latest := map[string]*request{}
	for r := range ck.requests {
		if !ck.SharesAlias || r.api() == completionsAPI || r.result.outcome != completed || conversationMayMove.Applies(!ck.hasMetNoFailure(r)) {
			continue
		}
		if earlier := latest[r.topic]; earlier != nil && earlier.lastEngine().model != r.lastEngine().model {
			detail := fmt.Sprintf("%v is answered by %s, and %v by %s", earlier, earlier.lastEngine().name, r, r.lastEngine().name)
			ck.violate(violation{kind: "a conversation changes its model", detail: detail}, r)
		}
		latest[r.topic] = r
	}
}

// hasMetNoFailure reports whether a request was served by the first model that the proxy chose, and was sent while all
// models behind the alias were serving.
func (ck *checker) hasMetNoFailure(r *request) bool {
	return !r.wasCut && ck.aliasMembersWereServing[r.sent] && r.lastEngine().SharesAlias && len(ck.modelsTriedBy(r)) == 1
}

// noteRoutedEngines updates lastRouted for the engines that currently receive traffic. It must be called in each step.
func (r *record) noteRoutedEngines(w *world) {
	for _, d := range w.deployments {
		for _, e := range d.routed() {
			r.lastRouted[e.ip] = w.now
		}
	}
}

func (ck *checker) storedResponsesAreFound() {
	for r := range ck.requests {
		if !r.wasNotFound {
			continue
		}
		// A stored response is lost when its engine is removed.
		e := r.lastEngine()
		if !storingServerIsGone.Applies(!e.isProvider && ck.lastRouted[e.ip] <= r.closed) {
			ck.violate(violation{kind: "a stored response is not found", detail: fmt.Sprintf("%v is stored at %s", r, e.name)}, r)
		}
	}
}
