package fallback

import (
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// fallbackSearch looks for a stand-in: another model that answers a request which has failed at the model of its route.
type fallbackSearch struct {
	*model
	req     *request.Request
	message *http.Request
	// first is the failure, and isOutage says that it shows the model to be down.
	first    result
	isOutage bool
	// final is what the client gets. It stays the first failure if no stand-in answers, because a client would not retry after
	// the refusal of a fallback.
	final result
	// hasGivenUp says that the first failure is recorded, and retryMayHelp that a stand-in has failed in a way that can pass.
	hasGivenUp, retryMayHelp, isOver bool
}

// afterFailure has the order of the stand-ins.
func (m *model) afterFailure(req *request.Request, r *http.Request, first result) result {
	if first.isQuarantined(r) || !first.mayGoElsewhere(r) {
		return first
	}
	s := &fallbackSearch{model: m, req: req, message: r, first: first, final: first, isOutage: first.showsOutage(req.Config)}
	hasFallback, isFirstRoute := req.HasFallback && !first.isTooLong, !req.WasRerouted()
	if isFirstRoute && req.Config.Readiness(first.attempt.Backend()) == modelrouting.ScaledToZero {
		req.Model.ActivatingBackend = first.attempt.Backend()
	}
	if s.isOutage {
		s.askPeer(m.chooser.Peer(req, r))
	}
	if s.goesOn() && hasFallback {
		s.askFallback()
	}
	// Next comes a model of the alias that sleeps, or that is down and has a fallback. It would have got the request if this model
	// had not joined the alias.
	if s.goesOn() {
		s.askPeer(m.chooser.PeerWithoutServer(req, r, s.isOutage))
	}
	// Without any other model, the request would have tried its own servers, which may work after all. They are
	// probably frozen, so an error is better if a retry may help.
	isLastResort := first.wasSkipped() && !s.retryMayHelp
	if !s.isOver && isFirstRoute && (isLastResort || s.hasWoken()) {
		s.final, _ = s.sendTo(req.Route, m.restart)
	}
	if hasFallback {
		noteDemand(req, r, first.attempt, s.final)
	}
	return s.final
}

// hasWoken reports whether the request's own model has begun to serve since the request left it.
func (s *fallbackSearch) hasWoken() bool {
	return s.req.Config.Readiness(s.req.Model.ActivatingBackend) == modelrouting.Serving
}

func (s *fallbackSearch) goesOn() bool { return !s.isOver && !s.hasWoken() }

// askPeer does nothing for a nil route. The client has asked for each model of an alias, so the refusal of a peer is final,
// unless it is only about the size of its context.
func (s *fallbackSearch) askPeer(route *routing.Route) {
	if route == nil {
		return
	}
	next, takeBack := s.sendTo(route, s.restart)
	next = next.readRefusal()
	s.conclude(next, next.routeFailed(s.req) || next.isTooLong, takeBack)
}

func (s *fallbackSearch) askFallback() {
	route := s.chooser.Fallback(s.req, s.message)
	if route == nil {
		s.giveUpFirst()
		s.req.Log.NoteFallback(fmt.Sprintf("no route in the namespace accepts the request for %q", s.rules.Fallback))
		return
	}
	next, takeBack := s.sendTo(route, s.restartAsFallback)
	s.conclude(next, next.err != nil || next.status() >= http.StatusBadRequest, takeBack)
}

func (s *fallbackSearch) giveUpFirst() {
	if !s.hasGivenUp {
		s.final, s.hasGivenUp = s.first.giveUp(s.req), true
	}
}

func (s *fallbackSearch) sendTo(route *routing.Route, handler middleware.Handler) (next result, takeBack func()) {
	s.giveUpFirst()
	takeBack = s.req.Reroute(route, s.message)
	// If the first model still works, a stand-in that is down is skipped: the client had better retry.
	s.req.HasAlternativeBackend = !s.isOutage
	next = send(handler, s.req, s.req.Attempt, s.message)
	next.attempt = s.req.Attempt
	return next, takeBack
}

// conclude ends the search with the result of a stand-in, or takes the request back to this route.
func (s *fallbackSearch) conclude(next result, hasFailed bool, takeBack func()) {
	req := s.req
	if !hasFailed || req.Context.Err() != nil {
		s.final, s.isOver = next, true
		return
	}
	next = next.giveUp(req)
	// A plugin can withhold an answer that the client has paid for. After the first failure, the client would retry and pay again.
	if wasBilled := req.Log.InputTokens+req.Log.OutputTokens > 0; wasBilled {
		s.final, s.isOver = next, true
		return
	}
	takeBack()
	s.retryMayHelp = s.retryMayHelp || next.isTransient()
	s.isOver = s.first.isQuarantined(s.message) || !next.mayGoElsewhere(s.message)
}
