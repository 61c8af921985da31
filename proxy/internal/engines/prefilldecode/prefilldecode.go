// Package prefilldecode sends a request to two servers: prefill computes the cache of the prompt, and decode reads it and generates
// the answer. The engines move the cache themselves. The data plane tells them where to find each other, in members of the
// body, and each kind of engine has its own protocol for that.
//
// The difficulty is the state that lies between the two calls. It occupies a GPU, and an engine that is left alone with it
// waits for minutes, or crashes. So a call can outlive the request of its client. Such a call shares nothing with that
// request: it has its own context, responsewatch.Call and reader of the body.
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

// protocol is how the servers of one kind of engine hand over the cache.
type protocol interface {
	// plan returns why a request goes to decode alone, or "" for one that goes to a pair. Its errors are Refusals.
	plan(x *Request) (Outcome, error)
	// send makes the calls of one attempt, and says whose result it returns.
	send(x *Request, r *http.Request, to Pair) Result
}

var protocols = map[string]protocol{balancing.VLLM: vLLM{}, balancing.SGLang: sgLang{}}

// Outcome says which way a request has taken.
type Outcome string

// The outcomes. Only with the first does decode get the cache from prefill.
const (
	Transferred Outcome = "transferred"
	// NoHandOver says that prefill has answered, and decode had to compute the prompt again.
	NoHandOver  Outcome = "no_hand_over"
	NoPrefill   Outcome = "no_prefill"
	ShortPrompt Outcome = "short_prompt"
	// Unsuited requests generate nothing, or ask for something that a pair cannot do.
	Unsuited Outcome = "unsuited"
)

// Refusal says why neither a pair nor decode alone can serve a request.
type Refusal struct{ inference.Failure }

func (r *Refusal) Error() string { return r.Message }

// Pair is the two servers of one attempt.
type Pair struct {
	Servers
	// PrefillAddress is HOST:PORT, and BootstrapPort where SGLang's decode servers meet that server.
	PrefillAddress string
	BootstrapPort  int
	// PrefillRank is the place of that server among the PrefillRanks data-parallel ranks behind its address.
	PrefillRank, PrefillRanks int
	// FirstToken limits the wait for each call of a stream. 0: no limit.
	FirstToken time.Duration
}

// Servers makes the calls, and judges the servers by them. The caller closes the body of a request.
type Servers interface {
	// Prefill must be called once. It can outlive the attempt.
	Prefill(call *responsewatch.Call, r *http.Request) (*http.Response, error)
	// Decode makes the call for the client. output is called when the engine has made something, and can be nil.
	Decode(r *http.Request, output func()) (*http.Response, error)
	// DecodeOnAnyServer calls any decode server that can read the cache of the prefill server. It can outlive the attempt.
	DecodeOnAnyServer(call *responsewatch.Call, r *http.Request) (*http.Response, error)
	// GiveUp notes that nobody waits any longer for a call that goes on, with the cause in the context.
	GiveUp(ctx context.Context, role string)
	// HandOver keeps the prefill server from being deleted, until done is called once.
	HandOver() (done func())
}

// Result is what the client gets of an attempt.
type Result struct {
	Response *http.Response
	Err      error
	// Role is that of the server which has responded or failed.
	Role string
}

// Request is one to a model with the roles prefill and decode.
type Request struct {
	Model
	protocol protocol
	call     *responsewatch.Call
	// payload can be nil. content holds its memory.
	payload *payload.Request
	content *body.Body
	// calls are those that can outlive it.
	calls background
	// alone is the result of the plan.
	alone Outcome

	// Record describes the last attempt.
	Record Record
}

// Record is for the access log.
type Record struct {
	// Outcome is empty if prefill has failed, or if no server was left.
	Outcome Outcome `json:"prefillDecode,omitempty"`
	// Prefill is the address of that server.
	Prefill string `json:"prefillEndpoint,omitempty"`
	// PrefillDuration is the time in seconds that the request has waited before its second call.
	PrefillDuration float64 `json:"prefillDuration,omitempty"`
}

// Model is what the requests to one model have in common.
type Model struct {
	Settings *balancing.PrefillDecode
	// Budget is that for bodies.
	Budget *body.Budget
	Series *Series
	// Go runs a function in a goroutine for which the data plane waits before it stops.
	Go func(func())
}

// Begin plans a request. p is its body without the client's transfer parameters, or nil. The caller gives the result to the
// attempts of the request, and calls End when it has the response.
func (m Model) Begin(call *responsewatch.Call, r *http.Request, p *payload.Request) (x *Request, err error) {
	x = &Request{Model: m, protocol: protocols[m.Settings.Protocol], call: call, payload: p, alone: Unsuited}
	x.calls.start = m.Go
	// A later control plane can name another protocol. Then this data plane does what those of older releases do.
	if x.protocol == nil || p == nil || p.Form || x.call.Work != inference.Generates {
		return x, nil
	}
	x.call.ReadBody(p)
	x.alone, err = x.protocol.plan(x)
	if err != nil {
		return nil, err
	}
	x.content = body.Of(r).Clone()
	return x, nil
}

// End counts the request, and frees its body, which a stream would keep for long.
func (x *Request) End() {
	if x.Record.Outcome != "" {
		x.Series.outcomes.WithLabelValues(string(x.Record.Outcome)).Inc()
	}
	if x.content != nil {
		x.content.Close()
	}
	x.payload, x.content = nil, nil
}

// WantsPair reports whether the request should go to two servers. x can be nil.
func (x *Request) WantsPair() bool { return x != nil && x.alone == "" }

// NeedsPair reports whether decode alone cannot serve the request. x can be nil.
func (x *Request) NeedsPair() bool { return x.WantsPair() && !x.Settings.DecodesAlone() }

// NoPair notes that an attempt has no prefill server. x can be nil.
func (x *Request) NoPair() {
	if x != nil {
		x.Record = Record{Outcome: cmp.Or(x.alone, NoPrefill)}
	}
}

// Send makes one attempt with a pair.
func (x *Request) Send(r *http.Request, to Pair) Result {
	x.Record = Record{Prefill: to.PrefillAddress}
	r = r.Clone(r.Context()) // A call can still be sending the headers when the chain goes on.
	r.Header.Set("Accept-Encoding", "identity")
	r.Header.Del("Content-Digest")
	r.Header.Del("Content-Md5")
	return x.protocol.send(x, r, to)
}

// AfterCalls calls f when the servers work no more on the request, which can be later than its end. x can be nil.
func (x *Request) AfterCalls(f func()) {
	if x == nil {
		f()
	} else {
		x.calls.after(f)
	}
}
