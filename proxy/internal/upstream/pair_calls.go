package upstream

import (
	"context"
	"net/http"
	"sync/atomic"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/dataparallel"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
)

// pairCalls makes one request's calls to its prefill and decode servers. It implements prefilldecode.Servers.
type pairCalls struct {
	// delivery may be used only by the request's goroutine, which makes the decode call.
	delivery   *Delivery
	cluster    *Cluster
	request    *prefilldecode.Request
	span       *spans.Request
	name       modelrenames.Name
	keepAlives *keepalive.Gate
	// refusedRank is a snapshot of Delivery.refusedRank from when the calls began.
	refusedRank *port

	prefill, decode *assignment
	// calledDecode is true once the decode call has taken over the job of releasing the decode assignment.
	calledDecode bool
	// prefillObserver and decodeObserver let other goroutines report a failure of the prefill or decode server. Those
	// goroutines cannot use the assignments above, because each assignment belongs to the goroutine that makes its
	// call.
	prefillObserver *assignment
	decodeObserver  atomic.Pointer[assignment]
}

// newPairCalls returns the pairCalls for the assignment of a decode server, which must have a paired prefill
// assignment.
func newPairCalls(d *Delivery, r *http.Request, a *assignment) *pairCalls {
	p := &pairCalls{
		delivery: d, cluster: d.cluster, request: d.request.Pair, span: d.request.Span, name: d.request.Name, refusedRank: d.refusedRank,
		keepAlives: d.request.KeepAlives,
		prefill:    a.prefill, decode: a, prefillObserver: a.prefill.silenceObserver(d.request.Call, r),
	}
	p.decodeObserver.Store(a.silenceObserver(d.request.Call, r))
	return p
}

// detached returns a separate Delivery for a call that can outlive the request, and therefore must not share the
// request's Delivery.
func (p *pairCalls) detached(c *Cluster, call *responsewatch.Call) *Delivery {
	request := Request{Call: call, Span: p.span, Pair: p.request, Name: p.name, Decompress: true}
	return &Delivery{cluster: c, request: request, refusedRank: p.refusedRank}
}

// silenceObserver returns an assignment to the same server that adds no load. Another goroutine can use it to report
// that the server has been silent, measured from now.
func (a *assignment) silenceObserver(call *responsewatch.Call, r *http.Request) *assignment {
	return &assignment{server: a.server, cluster: a.cluster, call: a.call.SilenceObserver(call, r, a.cluster.role == balancing.Prefill)}
}

func (p *pairCalls) Prefill(call *responsewatch.Call, r *http.Request) (*http.Response, error) {
	d := p.detached(p.cluster.prefill, call)
	d.request.KeepAlives = p.keepAlives
	return d.attemptInRole(r, body.Of(r), p.prefill, true)
}

func (p *pairCalls) Decode(r *http.Request, output func()) (*http.Response, error) {
	p.calledDecode = true
	return p.callDecode(p.delivery, r, p.decode, func(a *assignment) {
		p.decode, a.output = a, output
		a.call.RestartWait()
		p.decodeObserver.Store(a.silenceObserver(p.delivery.request.Call, r))
	})
}

func (p *pairCalls) DecodeOnAnyServer(call *responsewatch.Call, r *http.Request) (*http.Response, error) {
	d := p.detached(p.cluster, call)
	d.request.Rank = dataparallel.Unknown // Do not select a data-parallel rank. Any rank can free the KV cache blocks, and the engine may just have rejected a request that selected one.
	// Try the request's own decode server last, since it may have rejected the request for lack of capacity.
	a := p.cluster.pickPartner(d, p.prefill.Pool, []*balancer.Record{p.decodeObserver.Load().Record})
	if a == nil {
		a = p.cluster.pickPartner(d, p.prefill.Pool, nil)
	}
	if a == nil {
		return nil, ErrNoServer
	}
	return p.callDecode(d, r, a, func(*assignment) {})
}

// callDecode sends the decode call. If the server accepts no connection, it tries the other decode servers of the pool,
// since no server has read the prefill server's KV cache blocks yet. A request that the quarantine has isolated starts
// again from prefill instead, because only the quarantine may choose its next server.
//
// A call that was sent is never resent: a server that has since crashed may have read the KV cache blocks, which then
// belong to other requests.
func (p *pairCalls) callDecode(d *Delivery, r *http.Request, a *assignment, begin func(*assignment)) (*http.Response, error) {
	for {
		begin(a)
		d.request.Ticket.NoteCall(a.ID)
		response, err := d.attemptInRole(r, body.Of(r), a, false)
		if !isUnsent(err) || r.Context().Err() != nil || d.request.Call.Quarantine.IsIsolated() {
			return response, err
		}
		d.tried = p.cluster.picker.WithPod(d.tried, a.Record)
		a = p.cluster.pickPartner(d, a.Pool, d.tried)
		if a == nil {
			return nil, err
		}
	}
}

func (p *pairCalls) GiveUp(ctx context.Context, role string) {
	observer := p.prefillObserver
	if role == balancing.Decode {
		observer = p.decodeObserver.Load()
	}
	observer.noteError(ctx, nil, context.Cause(ctx))
}

func (p *pairCalls) HandOver() (done func()) { return p.cluster.load.HandOver(p.prefill.Load) }

// attemptInRole calls attempt, and records the call in the metrics for the server's role (prefill or decode).
func (d *Delivery) attemptInRole(r *http.Request, content *body.Body, a *assignment, harmless bool) (*http.Response, error) {
	return d.request.Pair.Series.Measure(r.Context(), d.request.Call, a.cluster.role, func() (*http.Response, error) { return d.attempt(r, content, a, harmless) })
}
