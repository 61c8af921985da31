// Package prefill is the middleware that sets up a request to be served by a pair of prefill and decode servers.
// Package prefilldecode implements the engines' protocols.
package prefill

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
)

var errNoPair = &request.Error{
	Status: http.StatusServiceUnavailable, Code: "no_server",
	Message: "no ServingGroup of the model has both a prefill and a decode server that accept connections; try again",
}

// Middleware prepares a request for a prefill/decode model, and stores that state in attempt.Pair. It must come after
// all middleware that changes the body.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	settings := t.Cluster.Balancing.PrefillDecode
	if settings == nil {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if attempt.Call == nil {
			return next(req, attempt, r)
		}
		p, err := req.Body.Payload(r)
		if err != nil {
			return nil, err
		}
		model := prefilldecode.Model{Settings: settings, Budget: req.Body.Budget, Series: req.Usage.Series.Roles(), Go: req.Go}
		paired, err := model.Begin(attempt.Call, r, p)
		if refusal, refused := errors.AsType[*prefilldecode.Refusal](err); refused {
			return nil, &request.Error{Status: refusal.Status, Code: refusal.Code, Message: refusal.Message}
		}
		defer paired.End()
		attempt.Pair = paired
		response, err := next(req, attempt, r)
		req.Log.Record = paired.Record
		if lacksPrefill := paired.NeedsPair() && paired.Record.Outcome == prefilldecode.NoPrefill; lacksPrefill && errors.Is(err, upstream.ErrNoServer) {
			err = errNoPair.Because(err)
		}
		return response, err
	}
}
