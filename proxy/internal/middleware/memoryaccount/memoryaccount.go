// Package memoryaccount is the link that makes a request count for its model in the pools of the data plane, on a host where only
// the body has shown the model. Package fairshare has the rule.
package memoryaccount

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware refuses a request if a pool is full and its model holds the most of it.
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
