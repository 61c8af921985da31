package proxy

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/usage"
)

// modelRequest follows a request to a model, for its metrics and its accounts.
type modelRequest struct {
	exchange     *exchange
	call         engine.Call
	series       *modelSeries
	estimate     usage.Estimate
	reservations []reservation
	// unasked is the request as it was before the data plane asked for the usage, or nil if it has not. hiddenUsage is what
	// the backend which answers was asked for besides.
	unasked     *payload.Request
	hiddenUsage usage.Hidden
	// sent is when it went on to its backend.
	sent, firstToken time.Time
	// abandoned says that it has ended while it waited.
	abandoned, settled, complete bool
}

// operation returns what a request asks of the backend of its route.
func (e *exchange) operation(method string) inference.Operation {
	if e.destination == nil {
		return inference.Of(method, e.path)
	}
	return inference.Of(method, e.route.Forward.Path.Apply(e.path))
}

// call returns the Call of a request, also if nobody follows it.
func (e *exchange) call(r *http.Request) *engine.Call {
	if e.inference != nil {
		return &e.inference.call
	}
	return &engine.Call{Operation: e.operation(r.Method)}
}

func (e *exchange) newCall(operation inference.Operation, r *http.Request) engine.Call {
	identity := quarantine.Identity{Client: e.clientName(), Host: r.Host, Path: e.path}
	return engine.Call{Operation: operation, Client: identity.Client, Quarantine: e.server.quarantine.Track(identity, e.scan.received)}
}

// withInference follows the requests that can run a model, and those whose bodies a TokenPolicy needs.
func withInference(t target, next handler) handler {
	queued := hasQueue(t.table.Clusters[t.destination.Cluster])
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		if e.toGRPC() || !e.toModel() && !queued && !slices.ContainsFunc(e.accounts, account.readsBodies) {
			return next(e, r)
		}
		operation := e.operation(r.Method)
		if r.Method != http.MethodPost && (r.Body == nil || operation.Work == inference.NoWork) {
			return next(e, r)
		}
		i := &modelRequest{exchange: e, call: e.newCall(operation, r), series: e.server.metrics.models.open(e.record.Cluster, e.record.Route)}
		e.inference = i
		e.atEnd(i.end)
		// A request is changed only if its route has a policy or a name of a model: other servers may not have OpenAI's API.
		exact := len(e.accounts) > 0 || e.scan.request != nil
		if e.span.Sampled() && operation.Known() { // Other bodies need not be in memory.
			e.span.AsksModel(&i.call.Operation, e.requestedModel(r))
		}
		if exact {
			e.readsAnswer = true
			if err := i.prepare(r); err != nil {
				return nil, err
			}
		}
		i.sent = time.Now()
		response, err := next(e, r)
		if i.unasked = nil; e.record.Cluster != t.destination.Cluster { // A fallback has answered.
			e.server.metrics.models.close(i.series)
			i.series = e.server.metrics.models.open(e.record.Cluster, e.record.Route)
		}
		switch {
		case operation.Work == inference.NoWork:
			i.settle(usage.Tokens{})
		case err == nil && response.StatusCode/100 == 2:
			usage.Meter(response, i.hiddenUsage, i)
		case err != nil && e.ctx.Err() != nil && !i.abandoned:
			// The server has worked until the client left, or until the timeout. A stream would have shown its output.
			i.Ended(usage.Result{Stream: i.call.Streams})
		default:
			i.settle(usage.Tokens{})
		}
		return response, err
	}
}

func (e *exchange) toModel() bool { return e.cluster != nil && e.cluster.Model() }

// toGRPC does not believe the client alone: llama.cpp reads JSON whatever its type is said to be.
func (e *exchange) toGRPC() bool { return e.grpc && e.cluster != nil && e.cluster.HTTP2() }

func (a account) readsBodies() bool {
	limited := a.Limits() || a.TermsOf(a.client).MaxOpenRequests > 0
	return a.LimitsTokens() || limited && (a.Scope == tokenpolicy.ScopeModel || a.Scope == tokenpolicy.ScopeUser)
}

// prepare estimates a request, and makes its server report the usage. Only a limit that is enforced refuses a body.
func (i *modelRequest) prepare(r *http.Request) error {
	e := i.exchange
	enforced := slices.ContainsFunc(e.accounts, func(a account) bool { return a.readsBodies() && a.OnLimit != tokenpolicy.Warn })
	r.Header.Set("Accept-Encoding", "identity")
	i.estimate = usage.OfSize(r.ContentLength)
	if content := body.Of(r); content == nil || !enforced && !content.TryLoad() {
		return content.Err()
	}
	if err := i.read(r); enforced && !unreadable(err) {
		return err
	}
	return body.Of(r).Err()
}

func (i *modelRequest) read(r *http.Request) error {
	e := i.exchange
	p, err := e.payload(r)
	if unreadable(err) {
		data, _ := body.Of(r).Bytes()
		i.estimate = usage.OfSize(int64(len(data)))
	}
	if err != nil {
		return err
	}
	if p.Ambiguous != "" {
		return &failure{
			status: http.StatusBadRequest, code: "ambiguous_body",
			message: fmt.Sprintf("the body of the request must have %q only once, and in lower case", p.Ambiguous),
		}
	}
	if len(e.accounts) > 0 {
		i.estimate = usage.OfRequest(&i.call.Operation, p)
		i.call.ReadBody(p)
	}
	if asking := usage.AskForUsage(&i.call.Operation, p); asking != nil {
		if err = e.setPayload(r, asking); err == nil {
			i.unasked = p
		}
	}
	return err
}

// waiting counts a request as one that the data plane holds, until done is called. The reason is for its trace.
func (e *exchange) waiting(reason string) (done func()) {
	i, endSpan := e.inference, e.span.Wait(reason)
	if i == nil {
		return endSpan
	}
	i.series.waiting.Inc()
	return func() {
		endSpan()
		i.series.waiting.Dec()
		i.sent, i.abandoned = time.Now(), e.ctx.Err() != nil
	}
}

// Generated implements usage.Observer.
func (i *modelRequest) Generated(output int64) {
	if i.firstToken.IsZero() {
		i.firstToken = time.Now()
		i.series.firstToken.Observe(i.firstToken.Sub(i.exchange.record.Time).Seconds())
	}
	prompt := i.estimate.Prompt()
	for n := range i.reservations {
		if r := &i.reservations[n]; prompt+output > r.tokens {
			r.tokens = prompt + 2*output
			r.Raise(r.tokens)
		}
	}
}

// Ended implements usage.Observer.
func (i *modelRequest) Ended(r usage.Result) {
	r.Complete = r.Complete && i.call.Failure == nil
	i.complete = r.Complete
	i.series.observeTokens(r, i.firstToken)
	switch failure := i.call.Failure; {
	case len(i.exchange.accounts) == 0:
		i.settle(r.Tokens)
	case failure != nil && (!failure.ByClient() || r.Events == 0):
		i.settle(usage.Tokens{Output: r.Output}) // A failure costs only what the client got before it.
	default:
		i.settle(i.estimate.Complete(r, time.Since(i.sent)))
	}
}

// settle charges a request once. It comes before the end of the response, so that the next request of the client sees it.
func (i *modelRequest) settle(t usage.Tokens) {
	if i.settled {
		return
	}
	i.settled = true
	for _, r := range i.reservations {
		r.Settle(t.Total())
	}
	e := i.exchange
	e.record.InputTokens, e.record.OutputTokens, e.record.CachedTokens = t.Input, t.Output, t.Cached
	for _, a := range e.accounts {
		for n, count := range [...]int64{t.Input, t.Output, t.Cached} {
			e.server.tokenPolicies.tokens.WithLabelValues(a.name, a.client, tokenTypes[n]).Add(float64(count))
		}
	}
}

func (i *modelRequest) end() {
	i.settle(usage.Tokens{})
	e := i.exchange
	if i.complete && errors.Is(e.err, errDisconnected) {
		e.err = nil // Clients leave as soon as they have the last event.
	}
	e.server.metrics.models.observeDuration(i.series, e.errorType(), e.record.age())
	e.server.metrics.models.close(i.series)
	if failure := e.streamFailure(); failure != nil {
		// The message is not logged, since it can quote the prompt.
		e.err = fmt.Errorf("the stream has failed with status %d (%.64s)", failure.Status, failure.Code)
	}
}

// errorType says how a request has failed, for metrics and traces. It is empty for a success.
func (e *exchange) errorType() string { return errorType(e.countedStatus(), e.err) }

// streamFailure returns the error event of the response, or nil.
func (e *exchange) streamFailure() *inference.Failure {
	if e.inference == nil || e.replied {
		return nil
	}
	return e.inference.call.Failure
}

// countedStatus returns the status for metrics, in which a stream that has failed is no success.
func (e *exchange) countedStatus() int {
	if failure := e.streamFailure(); failure != nil {
		return failure.Status
	}
	return e.record.Status
}
