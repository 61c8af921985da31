package metering

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// meter counts the tokens of one request. It implements usage.Observer.
type meter struct {
	request.Usage
	req    *request.Request
	ledger *ledger.Ledger
	// call is that of the first attempt.
	call engine.Call
	// settled says that the request has been charged, and complete that the server has ended its answer well.
	settled, complete bool
}

// follow counts the tokens of a response while the client reads it, or settles a request that has got none.
func (m *meter) follow(response *http.Response, err error) {
	attempt := m.req.Attempt
	wasInterrupted := err != nil && m.req.Context.Err() != nil && !m.Abandoned
	switch {
	case m.call.Work == inference.NoWork:
		m.settle(usage.Tokens{})
	case err == nil && response.StatusCode/100 == 2:
		usage.Meter(response, attempt.HiddenUsage, attempt.Answers, m)
	case wasInterrupted && !wasEvicted(m.req):
		// The server has worked until the client left, or until the timeout. A stream would have shown its output.
		m.Ended(usage.Result{Stream: attempt.Call.Streams})
	default:
		m.settle(usage.Tokens{})
	}
}

// wasEvicted reports whether a pool has ended the request. That is a refusal, for which a client does not pay.
func wasEvicted(req *request.Request) bool {
	cause, ok := errors.AsType[*request.Error](context.Cause(req.Context))
	return ok && cause.Limit != ""
}

// Generated is called with the tokens of a stream so far.
func (m *meter) Generated(output int64) {
	if m.FirstToken.IsZero() {
		m.FirstToken = time.Now()
		m.Series.FirstToken.Observe(m.FirstToken.Sub(m.req.Log.Time).Seconds())
	}
	if m.Limits != nil {
		m.Limits.Cover(m.Estimate.Prompt(), output)
	}
}

// Ended is called with all that the response has shown.
func (m *meter) Ended(r usage.Result) {
	failure := m.req.Attempt.StreamFailure()
	r.Complete = r.Complete && failure == nil
	m.complete = r.Complete
	if r.Complete && r.HasInput {
		m.req.Attempt.NoteUsage(r.Tokens)
	}
	m.Series.ObserveTokens(r, m.FirstToken)
	switch {
	case len(m.req.Client.Accounts) == 0:
		m.settle(r.Tokens)
	case failure != nil && (!failure.ByClient() || r.Events == 0):
		m.settle(usage.Tokens{Output: r.Output}) // A failure costs only what the client got before it.
	default:
		m.settle(m.Estimate.Complete(r, time.Since(m.Sent)))
	}
}

// settle charges a request once. It comes before the end of the response, so that the next request of the client sees it.
func (m *meter) settle(t usage.Tokens) {
	if m.settled {
		return
	}
	m.settled = true
	if m.Limits != nil {
		m.Limits.Settle(t.Total())
	}
	log := &m.req.Log
	log.InputTokens, log.OutputTokens, log.CachedTokens = t.Input, t.Output, t.Cached
	m.req.Client.Accounts.CountTokens(m.req.Attempt.Backend(), t)
	if wasServed := m.complete || t.Total() > 0; wasServed && m.req.Client.Accounts.KeepUsage() {
		m.req.Client.Accounts.Bill(m.ledger, log.Time, m.req.Attempt.Backend(), t)
	}
}

func (m *meter) end() {
	m.settle(usage.Tokens{})
	req := m.req
	if m.complete && errors.Is(req.Err, request.ErrDisconnected) {
		req.Err = nil // Clients leave as soon as they have the last event.
	}
	m.Series.ObserveDuration(req.ErrorType(), req.Log.Age())
	m.Series.Close()
	switch failure, abort := req.Attempt.StreamFailure(), req.Attempt.Call.AbortStatus(); {
	case req.Replied:
	case failure != nil:
		// The message is not logged, since it can quote the prompt.
		req.Err = fmt.Errorf("the stream has failed with status %d (%.64s)", failure.Status, failure.Code)
	case abort == engine.AbortedByServer:
		req.Err = errors.New("the engine has aborted the answer")
	case abort == engine.AbortedByClient:
		req.Err = errors.New("the answer was aborted for a client")
	}
}
