// Package pathfilter is the middleware that protects model servers from what clients may not send. It rejects requests
// for closed paths and, if the route requires it, removes the KV transfer fields that engines use to communicate with
// each other.
package pathfilter

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/internal/engines/kvtransfer"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware rejects requests for closed paths and removes KV transfer fields. It must come before all middleware that
// counts a request, triggers a cold start or sends a copy.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	rules := t.Config.Rules(t.Route)
	switch {
	case t.Cluster.Balancing.PrefillDecode != nil: // With prefill and decode, the proxy sets these fields itself.
		next = removeTransferParams(kvtransfer.RemoveWithRank, next)
	case rules.RemoveTransferParams:
		next = removeTransferParams(kvtransfer.Remove, next)
	}
	hasClosedPaths := t.Config.IsEngine(t.Cluster.Name) && rules.Open != routerules.AllPaths
	if !hasClosedPaths && !rules.Unlisted {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if reason := rules.Refusal(r.Method, req.BackendPath()); reason != "" {
			return nil, &request.Error{Status: http.StatusNotFound, Code: "path_closed", Message: reason}
		}
		return next(req, attempt, r)
	}
}

func removeTransferParams(remove func(kvtransfer.Request) error, next middleware.Handler) middleware.Handler {
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		err := remove(message{&req.Body, r})
		if errors.Is(err, kvtransfer.ErrForm) {
			return nil, &request.Error{Status: http.StatusBadRequest, Code: "transfer_params", Message: err.Error()}
		}
		if err != nil {
			return nil, err
		}
		return next(req, attempt, r)
	}
}

// message adapts an HTTP request and its body to the kvtransfer.Request interface.
type message struct {
	body *request.Body
	r    *http.Request
}

func (m message) Header() http.Header { return m.r.Header }

func (m message) Payload() (*payload.Request, error) { return m.body.Payload(m.r) }

func (m message) SetPayload(p *payload.Request) error { return m.body.SetPayload(m.r, p) }
