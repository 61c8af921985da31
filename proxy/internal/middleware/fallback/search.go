package fallback

import (
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// fallbackSearch tries other models, one after another, for a request that has failed at its route's own model.
type fallbackSearch struct {
	*modelRoute
	req     *request.Request
	message *http.Request
	// first is the original failure. isOutage is true if that failure shows that the model is down.
	first    result
	isOutage bool
	// final is the result that the client gets. If no other model serves the request, the client gets the original
	// failure and not a fallback's rejection, because it would not retry after such a rejection.
	final result
	// isFirstRecorded is true once the first failure has been recorded. retryMayHelp is true if another model failed in
	// a way that may be temporary. isOver is true if no further model may be tried.
	isFirstRecorded, retryMayHelp, isOver bool
}

// afterFailure tries other models for a failed request, and returns the result for the client. It defines the order in
// which they are tried.
func (m *modelRoute) afterFailure(req *request.Request, r *http.Request, first result) result {
	if first.isQuarantined(r) || !first.mayGoElsewhere(r) {
		return first
	}
	s := &fallbackSearch{modelRoute: m, req: req, message: r, first: first, final: first, isOutage: first.showsOutage(req.Config)}
	hasFallback, isFirstRoute := req.HasFallback && !first.isTooLong, !req.WasRerouted()
	if isFirstRoute && req.Config.Readiness(first.attempt.Backend()) == modelrouting.ScaledToZero {
		req.Model.ActivatingBackend = first.attempt.Backend()
	}
	if s.isOutage {
		s.tryPeer(m.chooser.Peer(req, r))
	}
	if s.shouldContinue() && hasFallback {
		s.tryFallback()
	}
	// Next, try a model of the alias that is scaled to zero, or that is down and has a fallback. That model would have
	// received the request if the failed model had not joined the alias.
	if s.shouldContinue() {
		s.tryPeer(m.chooser.PeerWithoutServer(req, r, s.isOutage))
	}
	// A request that skipped its model because the model is down tries that model's servers as a last resort. It would
	// have tried them if there were no alternative model, and they may work after all. They are probably frozen,
	// however, so an error is better if a retry by the client may help.
	isLastResort := first.wasSkipped() && !s.retryMayHelp
	if !s.isOver && isFirstRoute && (isLastResort || s.hasActivated()) {
		s.final, _ = s.sendTo(req.Route, m.restart)
	}
	if hasFallback {
		noteDemand(req, r, first.attempt, s.final)
	}
	return s.final
}

// hasActivated reports whether the request's own model has finished its cold start since the request was rerouted away
// from it.
func (s *fallbackSearch) hasActivated() bool {
	return s.req.Config.Readiness(s.req.Model.ActivatingBackend) == modelrouting.Serving
}

func (s *fallbackSearch) shouldContinue() bool { return !s.isOver && !s.hasActivated() }

// tryPeer sends the request to a peer, which is another model with the same alias. It does nothing if route is nil. By
// using the alias, the client has asked for any of its models, so a rejection by the peer is final. The exception is a
// rejection that is only about the size of the context window.
func (s *fallbackSearch) tryPeer(route *routing.Route) {
	if route == nil {
		return
	}
	next, undoReroute := s.sendTo(route, s.restart)
	next = next.detectTooLong()
	s.conclude(next, next.routeFailed(s.req) || next.isTooLong, undoReroute)
}

func (s *fallbackSearch) tryFallback() {
	route := s.chooser.Fallback(s.req, s.message)
	if route == nil {
		s.recordFirstFailure()
		s.req.Log.NoteFallback(fmt.Sprintf("no route in the namespace accepts the request for %q", s.rules.Fallback))
		return
	}
	next, undoReroute := s.sendTo(route, s.restartAsFallback)
	s.conclude(next, next.err != nil || next.status() >= http.StatusBadRequest, undoReroute)
}

func (s *fallbackSearch) recordFirstFailure() {
	if !s.isFirstRecorded {
		s.final, s.isFirstRecorded = s.first.recordFailure(s.req), true
	}
}

func (s *fallbackSearch) sendTo(route *routing.Route, handler middleware.Handler) (next result, undoReroute func()) {
	s.recordFirstFailure()
	undoReroute = s.req.Reroute(route, s.message)
	// If the first model is not down, skip an alternative model that is down, because the client is better off
	// retrying.
	s.req.HasAlternativeBackend = !s.isOutage
	next = send(handler, s.req, s.req.Attempt, s.message)
	next.attempt = s.req.Attempt
	return next, undoReroute
}

// conclude handles the result from an alternative model. It either ends the search with that result, or moves the
// request back to this route.
func (s *fallbackSearch) conclude(next result, hasFailed bool, undoReroute func()) {
	req := s.req
	if !hasFailed || req.Context.Err() != nil {
		s.final, s.isOver = next, true
		return
	}
	next = next.recordFailure(req)
	// A plugin can withhold a response that the client has been billed for. If the client got the first failure
	// instead, it would retry and pay again.
	if wasBilled := req.Log.InputTokens+req.Log.OutputTokens > 0; wasBilled {
		s.final, s.isOver = next, true
		return
	}
	undoReroute()
	s.retryMayHelp = s.retryMayHelp || next.isTransient()
	s.isOver = s.first.isQuarantined(s.message) || !next.mayGoElsewhere(s.message)
}
