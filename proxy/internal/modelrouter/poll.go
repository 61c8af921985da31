package modelrouter

import (
	"context"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/middleware/cors"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// pollTimeout is how long a web page's request waits for the engines to report which CORS requests they allow.
const pollTimeout = 2 * time.Second

// corsBackend is a backend that makes its own CORS decisions, because its route has no CORS filter.
type corsBackend struct {
	route *routing.Route
	to    *routing.Destination
}

// corsBackendsOf returns the backends of the given routes that can respond to a preflight themselves, without
// duplicates.
func (rt *Router) corsBackendsOf(req *request.Request, routes []*routing.Route, r *http.Request) (corsBackends []corsBackend) {
	seen := map[string]bool{}
	for _, route := range routes {
		if rt.obstacle(req, route, r) >= rejectsPage {
			continue
		}
		if to := route.Forward.Destination(); !seen[to.Cluster] {
			seen[to.Cluster] = true
			corsBackends = append(corsBackends, corsBackend{route, to})
		}
	}
	return corsBackends
}

// poll sends a preflight to all backends concurrently, to ask whether they allow the requesting web page. It returns
// the most permissive CORS headers or nil, and which backends rejected the page.
func (rt *Router) poll(corsBackends []corsBackend, r *http.Request, path string) (allowed http.Header, refusing map[string]bool) {
	ctx, cancel := context.WithTimeout(r.Context(), pollTimeout)
	defer cancel()
	grants, hasResponded := make([]http.Header, len(corsBackends)), make([]bool, len(corsBackends))
	var pending sync.WaitGroup
	for i, v := range corsBackends {
		pending.Go(func() {
			grants[i], hasResponded[i] = rt.ask(ctx, v, r, path)
			if routing.IsPreflight(r) && cors.AllowsCredentials(grants[i]) {
				cancel() // No other response can be more permissive.
			}
		})
	}
	pending.Wait()
	refusing = map[string]bool{}
	for i, v := range corsBackends {
		allowed = cors.MorePermissive(allowed, grants[i])
		refusing[v.to.Cluster] = hasResponded[i] && grants[i] == nil
	}
	return allowed, refusing
}

// ask sends a preflight to one backend, and returns the CORS headers that it grants to the requesting web page, or nil.
// It never triggers a cold start.
func (rt *Router) ask(ctx context.Context, v corsBackend, r *http.Request, path string) (allowed http.Header, hasResponded bool) {
	path = v.route.Forward.Path.Apply(path)
	target, err := url.ParseRequestURI(path)
	engine := rt.config.Clusters[v.to.Cluster]
	isClosed := rt.config.IsEngine(v.to.Cluster) && rt.config.Rules(v.route).Refusal(http.MethodOptions, path) != ""
	if err != nil || engine == nil || isClosed {
		return nil, false
	}
	if isScaledToZero := rt.config.Table.Clusters[v.to.Cluster].ScaleToZero.Model != "" && !rt.config.HasReadyServer(v.to.Cluster); isScaledToZero {
		return cors.Presumed(r), true
	}
	preflight := (&http.Request{Method: http.MethodOptions, URL: target, Header: cors.PreflightHeaders(r)}).WithContext(ctx)
	response, err := engine.Ask(preflight, 0)
	if err != nil {
		return nil, false
	}
	v.to.ResponseHeaders.Apply(response.Header)
	return cors.Granted(preflight, response.Status, response.Header), true
}
