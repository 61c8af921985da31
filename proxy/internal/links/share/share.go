// Package share is the link that makes a request count for its model in the pools of the data plane, on a host where only
// the body has shown the model. Package pool has the rule.
package share

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
)

// Middleware refuses a request if a pool is full and its model holds the most of it.
func Middleware(t link.Target, next link.Handler) link.Handler {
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
