// Package metering is the link that follows a request to a model, and counts its tokens: for the metrics of the model, the
// access log, and the accounts, reservations and bill of the client.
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

// New returns the link. It follows the requests that can run a model, and those whose bodies a TokenPolicy needs.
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

			// A request is changed only if its route has a policy or a name of a model: other servers may not have OpenAI's API.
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
			if answered := req.Attempt.Backend(); answered != attempt.Backend() {
				m.Series.Close()
				m.Series = metrics.Open(answered, req.Route.Name)
			}
			req.Body.FindModel()
			m.follow(response, err)
			return response, err
		}
	}
}

// newMeter is apart from the handler, whose frame stays on the stack below all later links.
func newMeter(req *request.Request, r *http.Request, quarantined *requestquarantine.Records, backend string) *meter {
	m := &meter{req: req}
	// The models of an alias can know the same client through different policies.
	client := cmp.Or(req.Client.Accounts.Verified().Client, req.Client.Address)
	identity := requestquarantine.Identity{Client: client, Host: r.Host, Path: req.Path(), Model: req.Log.RespondingModel, Backend: backend}
	m.call = responsewatch.Call{Operation: *req.Operation(), Client: req.Client.Name(), Quarantine: quarantined.Track(identity, req.Body.Received)}
	return m
}

// mayRunModel is true for each POST. SGLang also generates at PUT.
func mayRunModel(req *request.Request, r *http.Request) bool {
	return r.Method == http.MethodPost || r.Body != nil && req.Operation().Work != inference.NoWork
}

// describeInTrace names the operation and the model in the span. It neither changes nor refuses the request.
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

// estimate reads from the body what the request is likely to cost. Only a limit or budget that is enforced refuses a body.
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
