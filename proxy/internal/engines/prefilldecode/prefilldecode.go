// Package prefilldecode implements disaggregated serving, which sends a request to two servers. The prefill server
// computes the prompt's KV cache, and the decode server reads that cache and generates the response. The engines
// transfer the cache themselves. The proxy tells them where to find each other through fields in the request body, and
// each engine has its own protocol for that.
//
// The hard part is the state between the two calls. It occupies GPU memory, and an engine that is left with this state
// waits for minutes or crashes. So a call can outlive its client's request. A call that can do so shares nothing with
// that request: it has its own context, responsewatch.Call and body reader.
package prefilldecode

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// protocol is one engine's way of transferring the KV cache from a prefill server to a decode server.
type protocol interface {
	// plan returns the reason why a request should go only to a decode server, or "" if it should go to a
	// prefill/decode pair. Any error is a *Refusal.
	plan(x *Request) (Outcome, error)
	// send makes the prefill and decode calls of one attempt. The Result names the role whose response or error it
	// contains.
	send(x *Request, r *http.Request, to Pair) Result
}

var protocols = map[string]protocol{balancing.VLLM: vLLM{}, balancing.SGLang: sgLang{}}

// Outcome describes whether a request used a KV cache transfer from prefill to decode, and if not, why.
type Outcome string

// These are the possible outcomes. Only with Transferred does the decode server get the KV cache from the prefill
// server.
const (
	Transferred Outcome = "transferred"
	// NoHandOver means that the prefill server responded without offering its KV cache, so the decode server had to
	// compute the prompt again.
	NoHandOver  Outcome = "no_hand_over"
	NoPrefill   Outcome = "no_prefill"
	ShortPrompt Outcome = "short_prompt"
	// Unsuited means that the request does not generate text, or uses a feature that a prefill/decode pair does not
	// support.
	Unsuited Outcome = "unsuited"
)

// Refusal is the error for a request that neither a prefill/decode pair nor a decode server alone can serve.
type Refusal struct{ inference.Failure }

func (r *Refusal) Error() string { return r.Message }

// Pair describes the prefill server and the decode server that were chosen for one attempt.
type Pair struct {
	Servers
	// PrefillAddress is the prefill server's HOST:PORT. BootstrapPort is the port at which SGLang's decode servers
	// contact that server.
	PrefillAddress string
	BootstrapPort  int
	// PrefillRank is the prefill server's data-parallel rank, and PrefillRanks is the number of ranks behind its
	// address.
	PrefillRank, PrefillRanks int
	// FirstToken is the first-token timeout for each call of a streaming request, or 0 for no limit.
	FirstToken time.Duration
}

// Servers sends the calls of one attempt, and updates the servers' health from the results. The caller closes the
// request bodies.
type Servers interface {
	// Prefill sends the request to the prefill server, and must be called once. The call can outlive the attempt.
	Prefill(call *responsewatch.Call, r *http.Request) (*http.Response, error)
	// Decode sends the call whose response goes to the client. output, which can be nil, is called when the engine has
	// produced output.
	Decode(r *http.Request, output func()) (*http.Response, error)
	// DecodeOnAnyServer calls any decode server that can read the prefill server's KV cache. The call can outlive the
	// attempt.
	DecodeOnAnyServer(call *responsewatch.Call, r *http.Request) (*http.Response, error)
	// GiveUp records that the request has stopped waiting for its call to the given role, although the call continues.
	// The cause of ctx gives the reason.
	GiveUp(ctx context.Context, role string)
	// HandOver keeps the prefill server from being deleted while a decode server still has to read its KV cache. The
	// caller must call done exactly once.
	HandOver() (done func())
}

// Result is the response or error of one attempt, which goes to the client.
type Result struct {
	Response *http.Response
	Err      error
	// Role is the role, prefill or decode, of the server that responded or failed.
	Role string
}

// Request holds the state of one request to a model with prefill and decode roles.
type Request struct {
	Model
	protocol protocol
	call     *responsewatch.Call
	// payload is the parsed request body, or nil. content owns the memory that payload refers to.
	payload *payload.Request
	content *body.Body
	// calls tracks the calls that can outlive the request.
	calls background
	// decodeOnlyReason is the reason why the request goes only to a decode server, or "" if it should go to a pair.
	decodeOnlyReason Outcome

	// Record describes the last attempt, for the access log.
	Record Record
}

// Record holds the prefill/decode fields of a request's access log entry.
type Record struct {
	// Outcome is empty if the prefill call failed, or if no server was available.
	Outcome Outcome `json:"prefillDecode,omitempty"`
	// Prefill is the address of the prefill server.
	Prefill string `json:"prefillEndpoint,omitempty"`
	// PrefillDuration is the time in seconds that the request waited for the prefill call before the decode call could
	// start.
	PrefillDuration float64 `json:"prefillDuration,omitempty"`
}

// Model holds the settings and resources that all requests to one disaggregated model share.
type Model struct {
	Settings *balancing.PrefillDecode
	// Budget limits the memory for request and response bodies.
	Budget *body.Budget
	Series *Series
	// Go runs a function in a goroutine that the proxy waits for before it shuts down.
	Go func(func())
}

// Begin decides whether a request goes to a prefill/decode pair or only to a decode server. p is the request body
// without the client's transfer parameters, or nil. The caller uses the returned Request for all attempts, and calls
// End once it has the response.
func (m Model) Begin(call *responsewatch.Call, r *http.Request, p *payload.Request) (x *Request, err error) {
	x = &Request{Model: m, protocol: protocols[m.Settings.Protocol], call: call, payload: p, decodeOnlyReason: Unsuited}
	x.calls.start = m.Go
	// A newer control plane can name a protocol that this proxy does not know. The request then goes only to a decode
	// server.
	if x.protocol == nil || p == nil || p.Form || x.call.Work != inference.Generates {
		return x, nil
	}
	x.call.ReadBody(p)
	x.decodeOnlyReason, err = x.protocol.plan(x)
	if err != nil {
		return nil, err
	}
	x.content = body.Of(r).Clone()
	return x, nil
}

// End counts the request's outcome in the metrics, and frees the request body, which would otherwise stay in memory for
// as long as a stream lasts.
func (x *Request) End() {
	if x.Record.Outcome != "" {
		x.Series.outcomes.WithLabelValues(string(x.Record.Outcome)).Inc()
	}
	if x.content != nil {
		x.content.Close()
	}
	x.payload, x.content = nil, nil
}

// WantsPair reports whether the request should go to both a prefill and a decode server. x can be nil.
func (x *Request) WantsPair() bool { return x != nil && x.decodeOnlyReason == "" }

// NeedsPair reports whether the request requires a prefill server, because a decode server cannot serve it alone. x can
// be nil.
func (x *Request) NeedsPair() bool { return x.WantsPair() && !x.Settings.DecodesAlone() }

// NoPair records the outcome of an attempt that does not use a prefill server. x can be nil.
func (x *Request) NoPair() {
	if x != nil {
		x.Record = Record{Outcome: cmp.Or(x.decodeOnlyReason, NoPrefill)}
	}
}

// Send makes one attempt with the given prefill and decode servers.
func (x *Request) Send(r *http.Request, to Pair) Result {
	x.Record = Record{Prefill: to.PrefillAddress}
	r = r.Clone(r.Context()) // Clone the request, because a call can still be sending its headers after control returns to the middleware chain.
	r.Header.Set("Accept-Encoding", "identity")
	r.Header.Del("Content-Digest")
	r.Header.Del("Content-Md5")
	return x.protocol.send(x, r, to)
}

// AfterCalls calls f once the request's background calls have ended, which can be after the request itself has ended. x
// can be nil.
func (x *Request) AfterCalls(f func()) {
	if x == nil {
		f()
	} else {
		x.calls.after(f)
	}
}
