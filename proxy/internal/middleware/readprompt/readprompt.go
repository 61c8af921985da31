// Package readprompt is the link that reads what an attempt needs of a body: its prompt, for prefix-aware picking and the bill, and
// how it asks to be answered, for timeouts and the health of servers.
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

// New returns the link. It neither changes nor refuses a request that it cannot read.
func New(policies *account.Policies) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler { return wrap(policies, t, next) }
}

func wrap(policies *account.Policies, t middleware.Target, next middleware.Handler) middleware.Handler {
	// The picture of a cache also estimates the cached tokens of a request that ends before its server has reported them.
	cacheHasPrice := t.Config.IsEngine(t.Destination.Cluster) && policies.PriceCacheOf(t.Filters(knownfilters.TokenPolicy), t.Destination.Cluster)
	picksServer := t.Destination.Picker == nil && t.Kind == middleware.Balanced
	hasTimeouts := t.Cluster.Balancing.Timeouts != balancing.Timeouts{}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// One server or none leaves no choice. There can be more at the turn of a request that waits, so the queue reads its prompt.
		picker := attempt.Cluster.Picker()
		queueUsesPrompts := picker.QueueCountsPrompts() || t.Cluster.Balancing.ShortPromptsFirst
		needsPrefix := picksServer && (picker.UsesPrompts() || queueUsesPrompts || cacheHasPrice && picker.IsPrefixAware())
		// The usual time for a request depends on its mode. A large body is not loaded only for that.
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
