package upstream

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
	"github.com/gangway-serving/gangway/proxy/internal/pair"
	"github.com/gangway-serving/gangway/proxy/internal/spans"
)

// pairCalls implements pair.Servers.
type pairCalls struct {
	// attempts belongs to the goroutine of the request, which makes the call to decode.
	attempts *Attempts
	cluster  *Cluster
	request  *pair.Request
	span     *spans.Request

	prefill, decode *lease
	// called says that decode has been called, and has the lease.
	called bool
	// A lease belongs to the goroutine of its call. These stand in for them in others.
	prefillWitness *lease
	decodeWitness  atomic.Pointer[lease]
}

// tryPair is try for a lease with a prefill server. It also returns the lease of the server whose result that is.
func (a *Attempts) tryPair(r *http.Request, l *lease) (*http.Response, *lease, error) {
	p := &pairCalls{attempts: a, cluster: a.cluster, request: a.pair, span: a.Span, prefill: l.prefill, decode: l, prefillWitness: l.prefill.witness()}
	p.decodeWitness.Store(l.witness())
	count, tried := a.count, len(a.tried)
	result := a.pair.Send(r, pair.Pair{
		Servers: p, PrefillAddress: p.prefill.Address, BootstrapPort: p.prefill.bootstrapPort, FirstToken: a.cluster.settings.Balancing.Timeouts.FirstToken,
	})
	if !p.called {
		a.count, a.last = count+1, ""
		l.release()
	}
	if result.Role == balancing.Decode {
		if errors.Is(result.Err, http1.ErrStale) { // It may only have closed that connection.
			a.tried = a.tried[:len(a.tried)-1]
		}
		return result.Response, p.decode, result.Err
	}
	a.tried = a.tried[:tried]
	if result.Err != nil || serverError(result.Response) || p.prefill.reported == full {
		a.triedPrefill = append(a.triedPrefill, p.prefill.state)
	}
	if result.Err != nil { // The call may go on.
		return nil, p.prefillWitness, result.Err
	}
	return result.Response, p.prefill, nil
}

// witness returns a lease that occupies nothing, and can judge the server by its silence from now on.
func (l *lease) witness() *lease {
	return &lease{server: l.server, cluster: l.cluster, awaitsEngine: true, heard: time.Since(l.state.created)}
}

func (p *pairCalls) Prefill(call *engine.Call, r *http.Request) (*http.Response, error) {
	return (&Attempts{Call: call, Span: p.span, cluster: p.cluster.prefill, pair: p.request}).tryInRole(r, body.Of(r), p.prefill, true)
}

func (p *pairCalls) Decode(r *http.Request, output func()) (*http.Response, error) {
	p.called = true
	return p.callDecode(p.attempts, r, p.decode, func(l *lease) {
		p.decode, l.output, l.heard = l, output, time.Since(l.state.created) // It is not to blame for the time of prefill.
		p.decodeWitness.Store(l.witness())
	})
}

func (p *pairCalls) Aside(call *engine.Call, r *http.Request) (*http.Response, error) {
	// The request's own decode server comes last, since it may have refused the request for lack of room.
	l := p.cluster.pickPartner(p.prefill.pool, []*state{p.decodeWitness.Load().state})
	if l == nil {
		l = p.cluster.pickPartner(p.prefill.pool, nil)
	}
	if l == nil {
		return nil, ErrNoServer
	}
	return p.callDecode(&Attempts{Call: call, Span: p.span, cluster: p.cluster, pair: p.request}, r, l, func(*lease) {})
}

// callDecode goes on to the other decode servers of the pool while none accepts a connection, since the hand-over is unused then.
// A call that was sent is never resent: a server that has died since can have read the blocks, which are then those of others.
func (p *pairCalls) callDecode(a *Attempts, r *http.Request, l *lease, begin func(*lease)) (*http.Response, error) {
	for {
		begin(l)
		a.tried = append(a.tried, l.state)
		response, err := a.tryInRole(r, body.Of(r), l, false)
		if _, unsent := errors.AsType[*connectError](err); !unsent || r.Context().Err() != nil {
			return response, err
		}
		if l = p.cluster.pickPartner(l.pool, a.tried); l == nil {
			return nil, err
		}
	}
}

func (p *pairCalls) GiveUp(ctx context.Context, role string) {
	witness := p.prefillWitness
	if role == balancing.Decode {
		witness = p.decodeWitness.Load()
	}
	witness.judge(ctx, nil, context.Cause(ctx))
}

func (p *pairCalls) HandOver() (done func()) { return p.cluster.load.HandOver(p.prefill.Address) }

// tryInRole is try with the metrics of the server's role.
func (a *Attempts) tryInRole(r *http.Request, content *body.Body, l *lease, harmless bool) (*http.Response, error) {
	if a.pair == nil {
		return a.try(r, content, l, harmless)
	}
	return a.pair.Series.Measure(r.Context(), a.Call, l.cluster.role, func() (*http.Response, error) { return a.try(r, content, l, harmless) })
}
