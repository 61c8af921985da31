package proxy

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
)

var errNoPair = &failure{
	status: http.StatusServiceUnavailable, code: "no_server",
	message: "no ServingGroup of the model has both a prefill and a decode server that accept connections; try again",
}

// prefillDecode returns nil unless the cluster is that of a model with these roles.
func (t target) prefillDecode(cluster string) *balancing.PrefillDecode {
	if c := t.table.Clusters[cluster]; c != nil {
		return c.Balancing.PrefillDecode
	}
	return nil
}

// withPair lets the attempts send a request to a prefill and a decode server. It follows all links that change the body.
func withPair(t target, next handler) handler {
	settings := t.prefillDecode(t.destination.Cluster)
	if settings == nil {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		if e.inference == nil {
			return next(e, r)
		}
		p, err := (&outgoing{e, r}).Payload()
		if err != nil {
			return nil, err
		}
		request, err := e.server.pairedModel(settings, e.inference.series).Begin(&e.inference.call, r, p)
		if refusal, ok := errors.AsType[*pair.Refusal](err); ok {
			return nil, &failure{status: refusal.Status, code: refusal.Code, message: refusal.Message}
		}
		defer request.End()
		e.attempts.Pair = request
		response, err := next(e, r)
		if e.record.Record = request.Record; request.NeedsPair() && errors.Is(err, upstream.ErrNoServer) && request.Record.Outcome == pair.NoPrefill {
			err = fmt.Errorf("%w: %w", errNoPair, err)
		}
		return response, err
	}
}

func (s *server) pairedModel(settings *balancing.PrefillDecode, series *modelSeries) pair.Model {
	return pair.Model{Settings: settings, Budget: &s.limits.bodies, Series: series.roles(), Go: s.background}
}

// mirrorToPair returns what sends a copy to a model with prefill and decode.
func (e *exchange) mirrorToPair(name string, settings *balancing.PrefillDecode) func(*http.Request) (*http.Response, error) {
	s, cluster, route := e.server, e.config.clusters[name], e.route.Name
	return func(r *http.Request) (*http.Response, error) {
		series := s.metrics.models.open(name, route)
		defer s.metrics.models.close(series)
		call := &engine.Call{Operation: inference.Of(r.Method, r.URL.EscapedPath())}
		return s.pairedModel(settings, series).Mirror(call, r, func(x *pair.Request, r *http.Request) (*http.Response, error) {
			a := cluster.Attempts()
			a.Operation, a.Call, a.Pair = &call.Operation, call, x
			return a.RoundTrip(r)
		})
	}
}
