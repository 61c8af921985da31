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
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// meter counts the tokens of one request. It implements usage.Observer.
type meter struct {
	request.Usage
	req    *request.Request
	ledger *ledger.Ledger
	// call is the Call of the request's first attempt.
	call responsewatch.Call
	// settled is true once the request has been charged. complete is true if the server finished its response
	// successfully.
	settled, complete bool
}

// follow arranges for a successful response's tokens to be counted while the client reads it. It charges any other
// request immediately.
func (m *meter) follow(response *http.Response, err error) {
	attempt := m.req.Attempt
	sent, _ := attempt.Sent()
	wasInterrupted := err != nil && m.req.Context.Err() != nil && !m.Abandoned
	switch {
	case m.call.Work == inference.NoWork:
		m.settle(charge{})
	case err == nil && response.StatusCode/100 == 2:
		usage.Meter(response, usage.Options{Hidden: attempt.HiddenUsage, Choices: attempt.Choices, Stored: m.call.Background}, m)
	case wasInterrupted && !wasEvicted(m.req):
		// The server worked until the client disconnected or the request timed out. If the request was streaming, any
		// output would already have been seen.
		m.Ended(usage.Result{Stream: attempt.Call.Streams})
	default:
		mayHaveWorked := sent > 0 && (err != nil || response.StatusCode >= http.StatusInternalServerError)
		m.settle(charge{estimated: mayHaveWorked})
	}
}

// wasEvicted reports whether the request was evicted from one of the proxy's shared resource pools. That counts as a
// rejection, for which the client does not pay.
func wasEvicted(req *request.Request) bool {
	cause, ok := errors.AsType[*request.Error](context.Cause(req.Context))
	return ok && cause.Limit != ""
}

// Generated implements usage.Observer. It is called with the number of tokens that a stream has generated so far.
func (m *meter) Generated(output int64) {
	if m.FirstToken.IsZero() {
		m.FirstToken = time.Now()
		m.Series.FirstToken.Observe(m.FirstToken.Sub(m.req.Log.Time).Seconds())
	}
	if m.Limits != nil {
		m.Limits.Cover(m.Estimate.Prompt(), output)
	}
}

// Ended implements usage.Observer. It is called with the usage found in the whole response, and charges the request.
func (m *meter) Ended(r usage.Result) {
	failure := m.req.Attempt.StreamFailure()
	r.Complete = r.Complete && failure == nil
	m.complete = r.Complete
	if r.Complete && r.HasInput {
		m.req.Attempt.NoteUsage(r.Tokens)
	}
	m.Series.ObserveTokens(r, m.FirstToken)
	c := charge{stored: r.Stored}
	switch {
	case len(m.req.Client.Accounts) == 0:
		c.Tokens, c.estimated = r.Tokens, !r.IsReported()
	case failure != nil && !r.Final && (!failure.ByClient() || r.Events == 0):
		c.Output, c.estimated = r.Output, true // After a failure, the client pays only for the output that it received.
	default:
		if !r.Complete {
			r.LikelyCached = m.req.Attempt.CachedFraction()
		}
		c.Tokens, c.estimated = m.Estimate.In(m.req.Attempt.Parts).Complete(r, m.unseenWork())
	}
	m.settle(c)
}

// unseenWork returns how long a server worked on a request whose client disconnected. It returns 0 in all other cases:
// if the Gateway ended the request, the client does not pay for output that was never seen.
func (m *meter) unseenWork() time.Duration {
	if hasLeft := errors.Is(context.Cause(m.req.Context), context.Canceled); !hasLeft {
		return 0
	}
	return time.Since(m.Sent)
}

// charge is the token usage that a request is charged for.
type charge struct {
	usage.Tokens
	// estimated is true if the tokens are an estimate, which may differ from the server's own count.
	estimated bool
	// stored is nil unless the server continues to generate the response in the background.
	stored *usage.Stored
}

// settle charges the request. Only the first call has an effect. It runs before the end of the response is delivered,
// so that the client's next request sees the charge.
func (m *meter) settle(c charge) {
	if m.settled {
		return
	}
	m.settled = true
	if m.Limits != nil {
		m.Limits.Settle(c.Total())
	}
	log := &m.req.Log
	log.InputTokens, log.OutputTokens, log.CachedTokens, log.CacheWriteTokens = c.Input, c.Output, c.Cached, c.CacheWrite
	// If a rerouted request ends without a charge, the servers of its earlier model may still have worked on it, so its
	// usage stays marked as estimated.
	log.Estimated = c.estimated || log.Estimated && c.Total() == 0
	m.req.Client.Accounts.CountTokens(m.req.Attempt.Backend(), c.Tokens)
	if wasServed := m.complete || c.Total() > 0; !wasServed || !m.req.Client.Accounts.KeepUsage() {
		return
	}
	bill := billOf(m.req)
	bill.Tokens, bill.Estimated = c.Tokens, c.estimated
	m.ledger.Enter(&bill)
	if c.stored != nil && c.stored.ID != "" {
		m.ledger.Keep(backgroundID(m.req, bill.Usage, c.stored.ID), new(bill))
	}
}

func billOf(req *request.Request) ledger.Bill {
	return req.Client.Accounts.Bill(req.Log.Time, req.Attempt.Backend())
}

func (m *meter) end() {
	m.settle(charge{})
	req := m.req
	if m.complete && errors.Is(req.Err, request.ErrDisconnected) {
		req.Err = nil // Clients disconnect as soon as they have the last event, which is not an error.
	}
	m.Close(req.ErrorType(), req.Log.Age())
	if isOfOtherModel := req.Usage != &m.Usage; isOfOtherModel {
		return
	}
	switch failure, abort := req.Attempt.StreamFailure(), req.Attempt.Call.AbortStatus(); {
	case req.Replied:
	case failure != nil:
		// The error message is not logged, because it can quote the prompt.
		req.Err = fmt.Errorf("the stream failed with status %d (%.64s)", failure.Status, failure.Code)
	case abort == responsewatch.AbortedByServer:
		req.Err = errors.New("the engine aborted the response")
	case abort == responsewatch.AbortedByClient:
		req.Err = errors.New("the response was aborted on behalf of a client")
	}
}
