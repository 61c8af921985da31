// Package session is the middleware that implements session persistence, which keeps a client's requests on the same
// server.
package session

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware sends a request to its session's server. It starts a new session if that server is gone, is being avoided,
// or does not serve the requested model.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	sessions := t.Config.Sessions(t.Route.Forward, t.Destination.Cluster)
	if sessions == nil {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		attempt.Session, attempt.SessionID = sessions.Find(r, time.Now())
		cluster, wanted := attempt.Cluster, attempt.Session
		startIfMoved := func(h http.Header, address string) {
			server := affinity.Hash(address)
			if hasMoved := server != 0 && server != wanted; hasMoved && (!cluster.Picker().Continues(wanted) || attempt.Avoids(wanted)) {
				sessions.Start(h, server, req.Client.Scheme == "https", time.Now())
			}
		}
		if req.EarlyHeader != nil {
			attempt.Chosen = func(address string) { req.EarlyHeader.Edit(func(h http.Header) { startIfMoved(h, address) }) }
		}
		response, err := next(req, attempt, r)
		if err != nil {
			return nil, err
		}
		startIfMoved(response.Header, attempt.Server())
		return response, nil
	}
}
