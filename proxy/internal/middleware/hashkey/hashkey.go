// Package hashkey is the link that reads the key for consistent hashing from a request.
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

// Middleware must precede the rewrite of the route, which can change the host and the headers.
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
		// An API key has been removed by now, so the name of its client stands for it.
		if value == "" && slices.Contains(account.KeyHeaders[:], http.CanonicalHeaderKey(settings.HashHeader)) {
			return client.Accounts.Verified().Client
		}
		return value
	case balancing.KeyHostname:
		return strings.ToLower(routing.Hostname(r.Host))
	}
	return client.Address
}
