// Package hashkey is the middleware that extracts a request's key for consistent hashing, which the load balancer uses
// to select a server.
package hashkey

import (
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Middleware stores the hash of the request's key in attempt.Key. It must come before the route's rewrites, which can
// change the host and the headers.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	settings := &t.Cluster.Balancing
	if settings.Type != balancing.ConsistentHash {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		attempt.Key = affinity.Hash(keyOf(settings, &req.Client, r))
		return next(req, attempt, r)
	}
}

func keyOf(settings *balancing.Settings, client *request.Client, r *http.Request) string {
	switch settings.HashKey {
	case balancing.KeyHeader:
		value := strings.Join(r.Header.Values(settings.HashHeader), ",")
		// The API key has already been removed from the header, so use the client's name instead.
		if value == "" && slices.Contains(account.KeyHeaders[:], http.CanonicalHeaderKey(settings.HashHeader)) {
			return client.Accounts.Verified().Client
		}
		return value
	case balancing.KeyHostname:
		return strings.ToLower(routing.Hostname(r.Host))
	}
	return client.Address
}
