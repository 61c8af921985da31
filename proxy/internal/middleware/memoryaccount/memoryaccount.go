// Package memoryaccount is the middleware that charges a request to its model in the proxy's shared resource pools.
// This is needed on a host where only the request body reveals the model. Package fairshare defines how the pools are
// divided.
package memoryaccount

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware assigns a request's pooled resources to its model. It rejects the request if a pool is full and that model
// is the pool's largest user.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	owner := t.Owner()
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if req.Unassigned != nil {
			if err := req.Unassigned.Assign(owner); err != nil {
				return nil, err
			}
		}
		return next(req, attempt, r)
	}
}
