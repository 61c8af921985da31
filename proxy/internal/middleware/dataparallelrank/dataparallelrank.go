// Package dataparallelrank is the middleware that detects whether a client has chosen the data-parallel rank for its
// request, as routers in front of the Gateway do. Such a request keeps its rank, and counts toward that rank's load.
package dataparallelrank

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/dataparallel"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware records the rank that the client chose in attempt.Rank. It must come after all middleware that changes the
// headers or the body. It skips prefill/decode models, for which earlier middleware has already removed the client's
// choice.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	settings := &t.Cluster.Balancing
	// A model that is scaled to zero has no known ports yet. Its first requests pass through this middleware before
	// they wait for the cold start.
	mayColdStart := t.Cluster.ScaleToZero.Model != "" && settings.Ranks == nil
	if settings.Ranks == nil && !mayColdStart || settings.PrefillDecode != nil {
		return next
	}
	readsBody := hasSGLang(settings.Ranks)
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		attempt.Rank = dataparallel.InHeader(r.Header)
		mayReadBody := readsBody || mayColdStart && !req.Config.HasReadyServer(t.Cluster.Name)
		if attempt.Rank.Made || !mayReadBody || !attempt.RunsModel() {
			return next(req, attempt, r)
		}
		p, err := req.PeekPrompt(r)
		if err != nil {
			return nil, err
		}
		attempt.Rank = dataparallel.Unknown
		if p != nil {
			attempt.Rank = dataparallel.InBody(p)
		}
		return next(req, attempt, r)
	}
}

func hasSGLang(all *balancing.Ranks) bool {
	if all == nil {
		return false
	}
	for _, port := range all.Ports {
		if port.Engine == balancing.SGLang {
			return true
		}
	}
	return false
}
