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
		if j.sequences[0].answerTokens == r.tokens && (j.isFinished() || r.result.outcome != answered) {
			return j
		}
	}
	return r.jobs[len(r.jobs)-1]
}

// responder returns the model name and the backend name of the engine that produced the request's response.
func (r *request) answerer() (name, backend string) {
	e := r.lastEngine()
	if e.isProvider {
		return providerName, r.deployment.providerBackend()
	}
	return e.model.name(), e.backendName()
}

func (j *judge) answersNameTheirModel() {
	for r := range j.requests {
		if r.result.outcome != answered {
			continue
		}
		name, backend := r.answerer()
		expect := func(holds bool, kind string) {
			if !holds {
				detail := fmt.Sprintf("%v asks for %v, is answered by %s, and is told %+v", r, r.way(), name, r.told)
				j.violate(violation{kind: kind, detail: detail}, r)
			}
		}
		// A route without a traffic weight or a fallback does not report the responding model.
		named := ""
		isShared := len(j.modelsAt(r.way())) > 1
		if isShared || j.fallbacksAt(r.way()) != nil {
			named = name
		}
		for _, line := range j.world.log.lines[r.number] {
			expect(line.Cluster == backend && line.RespondingModel == named, "the access log does not name the model")
			// Keep-alives send the headers before the responding model is known, and HTTP/1.0 has no trailers.
			isLate := namedAfterKeepAlives.Applies(named != "" && r.told.header == "" && line.KeepAlives > 0)
			mayBeSilent := namedWithoutTrailers.Applies(isLate && r.UsesHTTP10)
			expect(r.told.header == named || isLate, "the header does not name the model")
			expect(r.told.trailer == named || r.told.trailer == "" && (r.told.header != "" || mayBeSilent), "the trailer does not name the model")
		}
	}
}

// bodiesNameTheirModel checks the model name in each response body. It must be the requested name, unless the client
// asked for a model by its own name and that model's fallback responded.
func (j *judge) bodiesNameTheirModel() {
	for r := range j.requests {
		want, fallbacks := r.way().name, j.fallbacksAt(r.way())
		// A stream that fails at a bad version has no job, but its opening events have already named the model.
		isFromOtherModel := r.jobs != nil && r.lastEngine().model.name() != want || r.jobs == nil && r.metDefect && want != modelName
		if want != j.Alias && fallbacks != nil && isFromOtherModel {
			want = fallbacks[0]
		}
		if want == providerName { // The provider's route has no alias, so the provider reports its own model name.
			want = modelName
		}
		if slices.ContainsFunc(r.told.body, func(name string) bool { return name != want }) {
			j.violate(violation{kind: "an answer names another model", detail: fmt.Sprintf("%v is told %q instead of %s", r, r.told.body, want)}, r)
		}
	}
}

func (j *judge) fallbacksTakeOneStep() {
	for r := range j.requests {
		inReach := j.modelsAt(r.way())
		for _, name := range j.fallbacksAt(r.way()) {
			inReach = slices.Concat(inReach, j.modelsAt(way{j.host(), name}))
		}
		for _, e := range r.seenBy {
			if !e.isProvider && !slices.Contains(inReach, e.model) {
				detail := fmt.Sprintf("%v asks for %v, and reaches %s", r, r.way(), e.name)
				j.violate(violation{kind: "a request reaches a model that is more than one step away", detail: detail}, r)
			}
		}
	}
}

// aliasMembersAreServing reports whether each model behind a shared alias has a replica that no proxy Pod has a reason
// to avoid.
func (w *world) sharersAreServing() bool {
	return !slices.ContainsFunc(w.deployments, func(d *deployment) bool { return d.SharesAlias && !d.hasSoundReplica(w.now) })
}

func (d *deployment) hasSoundReplica(now time.Duration) bool {
	return slices.ContainsFunc(d.engines, func(e *engine) bool {
		return e.isRouted && !slices.ContainsFunc(e.servers(), func(server *engine) bool { return server.mayBeAvoided(now) })
	})
}

func (j *judge) conversationsStayWithTheirModel() {
	latest := map[string]*request{}
	for r := range j.requests {
		if !j.SharesAlias || r.api() == completionsAPI || r.result.outcome != answered || conversationMayMove.Applies(!j.hasMetNoFailure(r)) {
			continue
		}
		if earlier := latest[r.topic]; earlier != nil && earlier.lastEngine().model != r.lastEngine().model {
			detail := fmt.Sprintf("%v is answered by %s, and %v by %s", earlier, earlier.lastEngine().name, r, r.lastEngine().name)
			j.violate(violation{kind: "a conversation changes its model", detail: detail}, r)
		}
		latest[r.topic] = r
	}
}

// hasMetNoFailure reports whether a request was served by the first model that the proxy chose, and was sent while all
// models behind the alias were serving.
func (j *judge) hasMetNoFailure(r *request) bool {
	return !r.wasCut && j.sharersWereServing[r.sent] && r.lastEngine().SharesAlias && len(j.modelsTriedBy(r)) == 1
}

// noteRoutedEngines updates lastRouted for the engines that currently receive traffic. It must be called in each step.
func (r *record) noteRoutedEngines(w *world) {
	for _, d := range w.deployments {
		for _, e := range d.routed() {
			r.lastRouted[e.ip] = w.now
		}
	}
}

func (j *judge) storedResponsesAreFound() {
	for r := range j.requests {
		if !r.wasNotFound {
			continue
		}
		// A stored response is lost when its engine is removed.
		e := r.lastEngine()
		if !storingServerIsGone.Applies(!e.isProvider && j.lastRouted[e.ip] <= r.closed) {
			j.violate(violation{kind: "a stored response is not found", detail: fmt.Sprintf("%v is stored at %s", r, e.name)}, r)
		}
	}
}
