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

// pairCalls implements prefilldecode.Servers.
type pairCalls struct {
	// delivery belongs to the goroutine of the request, which makes the call to decode.
	delivery   *Delivery
	cluster    *Cluster
	request    *prefilldecode.Request
	span       *spans.Request
	name       modelrenames.Name
	keepAlives *keepalive.Gate
	// refusedRank is what Delivery.refusedRank was when the calls began.
	refusedRank *port

	prefill, decode *assignment
	// calledDecode says that the call to decode has taken over its lease.
	calledDecode bool
	// A lease belongs to the goroutine of its call. Other goroutines report on a server through its witness.
	prefillWitness *assignment
	decodeWitness  atomic.Pointer[assignment]
}

// newPairCalls takes the lease of a decode server that has a prefill server.
func newPairCalls(d *Delivery, r *http.Request, l *assignment) *pairCalls {
	p := &pairCalls{
		delivery: d, cluster: d.cluster, request: d.request.Pair, span: d.request.Span, name: d.request.Name, refusedRank: d.refusedRank,
		keepAlives: d.request.KeepAlives,
		prefill:    l.prefill, decode: l, prefillWitness: l.prefill.witness(d.request.Call, r),
	}
	p.decodeWitness.Store(l.witness(d.request.Call, r))
	return p
}

// detached returns the Delivery of a call that can outlive the request, and so must not use the Delivery of the request.
func (p *pairCalls) detached(c *Cluster, call *responsewatch.Call) *Delivery {
	request := Request{Call: call, Span: p.span, Pair: p.request, Affinity: balancer.Affinity{Name: p.name}, Decompress: true}
	return &Delivery{cluster: c, request: request, refusedRank: p.refusedRank}
}

// witness returns a lease that occupies nothing, and can judge the server by its silence from now on.
func (l *assignment) witness(call *responsewatch.Call, r *http.Request) *assignment {
	return &assignment{server: l.server, cluster: l.cluster, call: l.call.SilenceObserver(call, r, l.cluster.role == balancing.Prefill)}
}

func (p *pairCalls) Prefill(call *responsewatch.Call, r *http.Request) (*http.Response, error) {
	d := p.detached(p.cluster.prefill, call)
	d.request.KeepAlives = p.keepAlives
	return d.tryInRole(r, body.Of(r), p.prefill, true)
}

func (p *pairCalls) Decode(r *http.Request, output func()) (*http.Response, error) {
	p.calledDecode = true
	return p.callDecode(p.delivery, r, p.decode, func(l *assignment) {
		p.decode, l.output = l, output
		l.call.RestartWait()
		p.decodeWitness.Store(l.witness(p.delivery.request.Call, r))
	})
}

func (p *pairCalls) DecodeOnAnyServer(call *responsewatch.Call, r *http.Request) (*http.Response, error) {
	d := p.detached(p.cluster, call)
	d.request.Rank = dataparallel.Unknown // Any rank can free the blocks, also of an engine that has just refused to be told a rank.
	// The request's own decode server comes last, since it may have refused the request for lack of room.
	l := p.cluster.pickPartner(d, p.prefill.Pool, []*balancer.Record{p.decodeWitness.Load().Record})
	if l == nil {
		l = p.cluster.pickPartner(d, p.prefill.Pool, nil)
	}
	if l == nil {
		return nil, ErrNoServer
	}
	return p.callDecode(d, r, l, func(*assignment) {})
}

// callDecode goes on to the other decode servers of the pool while none accepts a connection, since the hand-over is unused then.
// A call that was sent is never resent: a server that has died since can have read the blocks, which then belong to other requests.
// A request on trial begins again instead, because only the quarantine may choose its next server.
func (p *pairCalls) callDecode(d *Delivery, r *http.Request, l *assignment, begin func(*assignment)) (*http.Response, error) {
	for {
		begin(l)
		d.request.Ticket.NoteCall(l.ID)
		response, err := d.tryInRole(r, body.Of(r), l, false)
		if !isUnsent(err) || r.Context().Err() != nil || d.request.Call.Quarantine.IsIsolated() {
			return response, err
		}
		d.tried = p.cluster.picker.WithPod(d.tried, l.Record)
		l = p.cluster.pickPartner(d, l.Pool, d.tried)
		if l == nil {
			return nil, err
		}
	}
}

func (p *pairCalls) GiveUp(ctx context.Context, role string) {
	witness := p.prefillWitness
	if role == balancing.Decode {
		witness = p.decodeWitness.Load()
	}
	witness.noteError(ctx, nil, context.Cause(ctx))
}

func (p *pairCalls) HandOver() (done func()) { return p.cluster.load.HandOver(p.prefill.Load) }

// tryInRole is try with the metrics of the server's role.
func (d *Delivery) tryInRole(r *http.Request, content *body.Body, l *assignment, harmless bool) (*http.Response, error) {
	return d.request.Pair.Series.Measure(r.Context(), d.request.Call, l.cluster.role, func() (*http.Response, error) { return d.try(r, content, l, harmless) })
}
