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
type voter struct {
	route *routing.Route
	to    *routing.Destination
}

// corsBackendsOf returns the backends of the given routes that can respond to a preflight themselves, without
// duplicates.
func (rt *Router) votersOf(req *request.Request, routes []*routing.Route, r *http.Request) (voters []voter) {
	seen := map[string]bool{}
	for _, route := range routes {
		if rt.obstacle(req, route, r) >= refusesPage {
			continue
		}
		if to := route.Forward.Destination(); !seen[to.Cluster] {
			seen[to.Cluster] = true
			voters = append(voters, voter{route, to})
		}
	}
	return voters
}

// poll sends a preflight to all backends concurrently, to ask whether they allow the requesting web page. It returns
// the most permissive CORS headers or nil, and which backends rejected the page.
func (rt *Router) poll(voters []voter, r *http.Request, path string) (allowed http.Header, refusing map[string]bool) {
	ctx, cancel := context.WithTimeout(r.Context(), pollTimeout)
	defer cancel()
	answers, hasAnswered := make([]http.Header, len(voters)), make([]bool, len(voters))
	var questions sync.WaitGroup
	for i, v := range voters {
		questions.Go(func() {
			answers[i], hasAnswered[i] = rt.ask(ctx, v, r, path)
			if routing.IsPreflight(r) && cors.AllowsCredentials(answers[i]) {
				cancel() // No other response can be more permissive.
			}
		})
	}
	questions.Wait()
	refusing = map[string]bool{}
	for i, v := range voters {
		allowed = cors.MorePermissive(allowed, answers[i])
		refusing[v.to.Cluster] = hasAnswered[i] && answers[i] == nil
	}
	return allowed, refusing
}

// ask sends a preflight to one backend, and returns the CORS headers that it grants to the requesting web page, or nil.
// It never triggers a cold start.
func (rt *Router) ask(ctx context.Context, v voter, r *http.Request, path string) (allowed http.Header, hasAnswered bool) {
	path = v.route.Forward.Path.Apply(path)
	target, err := url.ParseRequestURI(path)
	engine := rt.config.Clusters[v.to.Cluster]
	isClosed := rt.config.IsEngine(v.to.Cluster) && rt.config.Rules(v.route).Refusal(http.MethodOptions, path) != ""
	if err != nil || engine == nil || isClosed {
		return nil, false
	}
	if sleeps := rt.config.Table.Clusters[v.to.Cluster].ScaleToZero.Model != "" && !rt.config.HasReadyServer(v.to.Cluster); sleeps {
		return cors.Presumed(r), true
	}
	question := (&http.Request{Method: http.MethodOptions, URL: target, Header: cors.PreflightHeaders(r)}).WithContext(ctx)
	answer, err := engine.Ask(question, 0)
	if err != nil {
		return nil, false
	}
	v.to.ResponseHeaders.Apply(answer.Header)
	return cors.Granted(question, answer.Status, answer.Header), true
}
