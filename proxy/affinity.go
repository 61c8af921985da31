package proxy

import (
	"cmp"
	"net/http"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// sessionsOf returns nil if the requests of a route to a cluster have no sessions.
func sessionsOf(f *routing.Forward, c *routing.Cluster) *affinity.Sessions {
	if c == nil || f.Session.Name == "" && c.Balancing.Session.Name == "" {
		return nil
	}
	return affinity.New(cmp.Or(f.Session, c.Balancing.Session), c.Name)
}

// destination selects the cluster of a request: that of its session, else one by weight.
func (c *config) destination(f *routing.Forward, r *http.Request) *routing.Destination {
	if all := f.Destinations(); len(all) > 1 {
		for i := range all {
			name := all[i].Cluster
			if s := sessionsOf(f, c.table.Clusters[name]); s != nil && c.clusters[name].Continues(s.Server(r, time.Now())) {
				return &all[i]
			}
		}
	}
	return f.Destination()
}

// withSession sends a request to the server of its session, and starts a session if that one is gone or avoided.
func withSession(t target, next handler) handler {
	sessions := sessionsOf(t.route.Forward, t.table.Clusters[t.destination.Cluster])
	if sessions == nil {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		attempts, cluster := e.attempts, e.cluster
		attempts.SessionServer = sessions.Server(r, time.Now())
		response, err := next(e, r)
		_, address := attempts.Made()
		if server := affinity.Hash(address); err == nil && server != 0 && server != attempts.SessionServer && !cluster.Continues(attempts.SessionServer) {
			sessions.Start(response.Header, server, e.origin.scheme == "https", time.Now())
		}
		return response, err
	}
}

// withHashKey reads the key for consistent hashing from the request, before the route rewrites it.
func withHashKey(t target, next handler) handler {
	c := t.table.Clusters[t.destination.Cluster]
	if c == nil || c.Balancing.Type != balancing.ConsistentHash {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		key := e.origin.client
		switch c.Balancing.HashKey {
		case balancing.KeyHeader:
			key = cmp.Or(strings.Join(r.Header.Values(c.Balancing.HashHeader), ","), e.clientIn(c.Balancing.HashHeader))
		case balancing.KeyHostname:
			key = strings.ToLower(routing.Hostname(r.Host))
		}
		e.attempts.Key = affinity.Hash(key)
		return next(e, r)
	}
}
