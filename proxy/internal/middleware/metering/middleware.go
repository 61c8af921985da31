// Package metering is the middleware that counts the tokens of each request to a model. The counts feed the model's
// metrics, the access log, and the client's accounts, rate limit reservations and bill.
package metering

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/modelmetrics"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// New returns the metering middleware. It meters the requests that can run a model, and the requests whose bodies a
// TokenPolicy needs to read.
func New(metrics *modelmetrics.Metrics, quarantined *requestquarantine.Records, bills *ledger.Ledger) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		toModel := t.Cluster.Model || t.Cluster.Balancing.Queue.RequestsPerServer > 0
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			isCounted := toModel || req.Client.Accounts.ReadBodies()
			if !isCounted || attempt.GRPC || !mayRunModel(req, r) {
				return next(req, attempt, r)
			}
			m := newMeter(req, r, quarantined, attempt.Backend())
			m.ledger = bills
			m.Series = metrics.Open(attempt.Backend(), req.Route.Name)
			req.Usage, attempt.Call = &m.Usage, &m.call
			req.AtEnd(m.end)

			// Modify a request only if it has a TokenPolicy or was routed by a model name, because other servers may
			// not implement OpenAI's API.
			mayChange := len(req.Client.Accounts) > 0 || req.Body.Scanned() != nil
			describeInTrace(req, r)
			if mayChange {
				attempt.NeedPlainResponse(r)
				if err := m.estimate(r); err != nil {
					return nil, err
				}
			}
			m.Sent = time.Now()
			response, err := next(req, attempt, r)
			if servedBy := req.Attempt.Backend(); servedBy != attempt.Backend() {
				m.Series.Close()
				m.Series = metrics.Open(servedBy, req.Route.Name)
			}
			req.Body.FindModel()
			m.follow(response, err)
			return response, err
		}
	}
}

// newMeter creates the meter for a request. It is a separate function to keep the handler's stack frame small, because
// that frame stays on the stack while all later middleware runs.
func newMeter(req *request.Request, r *http.Request, quarantined *requestquarantine.Records, backend string) *meter {
	m := &meter{req: req}
	// Identify the client by its name alone, because the models of an alias can authenticate the same client through
	// different policies.
	client := cmp.Or(req.Client.Accounts.Verified().Client, req.Client.Address)
	identity := requestquarantine.Identity{Client: client, Host: r.Host, Path: req.Path(), Model: req.Log.RespondingModel, Backend: backend}
	m.call = responsewatch.Call{Operation: *req.Operation(), Client: req.Client.Name(), Quarantine: quarantined.Track(identity, req.Body.Received)}
	return m
}

// mayRunModel reports whether a request could run a model. That includes every POST, and any request with a body for an
// inference operation, because SGLang also generates on PUT.
func mayRunModel(req *request.Request, r *http.Request) bool {
	return r.Method == http.MethodPost || r.Body != nil && req.Operation().Work != inference.NoWork
}

// describeInTrace adds the operation and the model name to the request's trace span. It never modifies or rejects the
// request.
func describeInTrace(req *request.Request, r *http.Request) {
	if !req.Span.Sampled() || !req.Operation().Known() {
		return
	}
	model := req.Model.Name
	if !req.Model.SelectsRoute {
		if p, _ := req.Body.Peek(r); p != nil {
			model = p.Model
		}
	}
	req.Span.AsksModel(req.Operation(), model)
}

// estimate reads the request body to estimate how many tokens the request will use. It rejects a body only if the
// client has a rate limit or budget that is enforced.
func (m *meter) estimate(r *http.Request) error {
	m.Enforced = slices.ContainsFunc(m.req.Client.Accounts, func(a account.Account) bool {
		return a.ReadsBodies() && a.OnLimit != tokenpolicy.Warn || a.Budget().Rejects() || a.UserBudget().Rejects()
	})
	m.Estimate = usage.OfSize(m.req.Operation(), r.ContentLength)
	if content := body.Of(r); content == nil || !m.Enforced && !content.TryLoad() {
		return content.Err()
	}
	if err := m.readPayload(r); m.Enforced && !request.IsUnreadable(err) {
		return err
	}
	return body.Of(r).Err()
}

func (m *meter) readPayload(r *http.Request) error {
	p, err := m.req.Body.Payload(r)
	if request.IsUnreadable(err) {
		data, _ := body.Of(r).Bytes()
		m.Estimate = usage.OfSize(m.req.Operation(), int64(payload.UnescapedSize(data)))
	}
	if err != nil {
		return err
	}
	if p.Ambiguous != "" {
		return &request.Error{
			Status: http.StatusBadRequest, Code: "ambiguous_body",
			Message: fmt.Sprintf("the request body must contain %q only once, and in lowercase", p.Ambiguous),
		}
	}
	m.Exact = true
	if len(m.req.Client.Accounts) > 0 {
		m.Estimate = usage.OfRequest(m.req.Operation(), p)
		m.call.ReadBody(p)
	}
	return nil
}
