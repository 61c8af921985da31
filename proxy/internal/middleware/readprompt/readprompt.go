// Package readprompt is the middleware that extracts what an attempt needs from the request body: the prompt, for
// prefix-aware load balancing and billing, and the requested response mode (such as streaming), for timeouts and for
// detecting servers that have stopped responding.
package readprompt

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// New returns the middleware that reads a request's prompt. It does not modify or reject a request whose body it cannot
// parse.
func New(policies *account.Policies) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler { return wrap(policies, t, next) }
}

func wrap(policies *account.Policies, t middleware.Target, next middleware.Handler) middleware.Handler {
	// The proxy's model of a server's prefix cache is also used to estimate the cached tokens of a request that ends
	// before the server has reported them.
	cacheHasPrice := t.Config.IsEngine(t.Destination.Cluster) && policies.PriceCacheOf(t.Filters(knownfilters.TokenPolicy), t.Destination.Cluster)
	picksServer := t.Destination.Picker == nil && t.Kind == middleware.Balanced
	hasTimeouts := t.Cluster.Balancing.Timeouts != balancing.Timeouts{}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// With at most one server there is no choice to make. More servers can appear while a request waits, so in that
		// case the queueing middleware reads the prompt.
		picker := attempt.Cluster.Picker()
		queueUsesPrompts := picker.QueueCountsPrompts() || t.Cluster.Balancing.ShortPromptsFirst
		needsPrefix := picksServer && (picker.UsesPrompts() || queueUsesPrompts || cacheHasPrice && picker.IsPrefixAware())
		// Ejecting a silent server needs the response mode, because a request's expected duration depends on it. A
		// large body is not loaded only for that purpose.
		mayEject := (attempt.Cluster.CanEjectSilent() || req.HasAlternativeBackend) && isLoaded(body.Of(r))
		needsMode := attempt.Call != nil && (hasTimeouts || mayEject || attempt.Call.Stores && attempt.ToModel())
		if !needsPrefix && !needsMode {
			return next(req, attempt, r)
		}
		if err := req.ReadPrompt(attempt, r, needsPrefix); err != nil {
			return nil, err
		}
		return next(req, attempt, r)
	}
}

func isLoaded(content *body.Body) bool {
	if content == nil {
		return false
	}
	_, complete := content.Borrow()
	return complete
}
