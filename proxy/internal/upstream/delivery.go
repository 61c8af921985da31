package upstream

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/http1"
	"github.com/gangway-serving/gangway/proxy/internal/quarantine"
)

const (
	// maxDetours limits the further servers that get a request that one has refused, as all servers of an overloaded model may.
	maxDetours = 2
	// maxFailures is the number of servers that may fail in a way that the request can have caused.
	maxFailures = 2
	// lifeCheckTimeout is how long a server gets to say that its engine has died. A dead one says so at once.
	lifeCheckTimeout = time.Second
)

// delivery takes a request from server to server, until one answers it or it may go no further.
type delivery struct {
	attempts *Attempts
	cluster  *Cluster
	request  *http.Request
	// content is the body of the request, or nil.
	content *body.Body
	// call is nil unless the request is one to a model.
	call   *engine.Call
	repeat repetition

	detours, failures int
}

func (d *delivery) run() (*http.Response, error) {
	a, ctx := d.attempts, d.request.Context()
	var noConnection error
	for {
		if err := d.checkQuarantine(); err != nil {
			return nil, err
		}
		l, err := d.cluster.pick(a)
		if err != nil {
			if a.pair.NeedsPair() && len(d.cluster.servers) > 0 && !errors.Is(err, ErrOverloaded) {
				a.pair.NoPair()
			}
			return nil, cmp.Or(noConnection, err)
		}
		a.Ticket.MoveTo(l.id)
		r := d.try(l)
		switch e := r.ending(); {
		case ctx.Err() != nil, d.content.Err() != nil:
			return r.response, r.err
		case e == answered:
			return d.deliver(r), nil
		case e == unsent && d.content.Repeatable():
			noConnection = errors.Join(ErrNoServer, r.err)
		default:
			d.noteFailure(r.lease, e, r.err)
			d.notePartner(l, r.lease, e)
			if !d.takeDetour(r.lease, e) {
				return r.response, r.err
			}
			if r.err == nil {
				_ = r.response.Body.Close() // Nobody reads it.
			}
		}
	}
}

func (d *delivery) try(l *lease) result {
	a := d.attempts
	a.again = 0
	if l.prefill != nil {
		response, decisive, err := a.tryPair(d.request, l)
		return result{decisive, response, err}
	}
	a.pair.NoPair()
	a.tried = append(a.tried, l.state)
	response, err := a.tryInRole(d.request, d.content, l, d.repeat.harmless)
	return result{l, response, err}
}

// takeDetour reports whether another server gets the request after an ending at the server of a lease.
func (d *delivery) takeDetour(l *lease, e ending) bool {
	if e.mayBeCausedByRequest() {
		d.failures++
	}
	withinLimits := d.detours < maxDetours && d.failures < maxFailures
	if withinLimits && d.repeat.allows(e, l.cluster.role) && d.content.Repeatable() && d.cluster.hasAlternative(d.attempts) {
		d.detours++
		return true
	}
	d.attempts.suspects.judgeWithoutAnswer(d.client())
	return false
}

func (d *delivery) client() string {
	if d.call == nil {
		return ""
	}
	return d.call.Client
}

// runsEngine reports whether the request reaches an engine, and so can end it.
func (d *delivery) runsEngine() bool { return d.repeat.model && d.call != nil && d.call.AwaitsEngine() }

func (d *delivery) checkQuarantine() error {
	if !d.runsEngine() {
		return nil
	}
	return d.call.Quarantine.Check(d.request.Context())
}

// noteFailure keeps what later attempts need to know of an ending at the server of a lease.
func (d *delivery) noteFailure(l *lease, e ending, err error) {
	if d.repeat.model && e.isUnexplained() {
		d.attempts.suspects.add(l)
	}
	if d.runsEngine() && e.mayBeCausedByRequest() {
		d.call.Quarantine.Failed(l.failure(showsDeath(e, err)))
	}
}

// notePartner also counts the other server of a pair whose attempt has failed. SGLang's get a request at once, so it can end both.
func (d *delivery) notePartner(picked, failed *lease, e ending) {
	if picked.prefill == nil || !d.attempts.pair.NeedsPair() || !d.runsEngine() || !e.mayBeCausedByRequest() {
		return
	}
	partner := picked.prefill
	if failed.cluster == partner.cluster {
		partner = picked
	}
	d.call.Quarantine.Failed(partner.failure(false))
}

// showsDeath reports whether an ending leaves no doubt that the server has died.
func showsDeath(e ending, err error) bool {
	_, refusesConnections := errors.AsType[*connectError](err)
	mayHaveClosedAnIdleConnection := errors.Is(err, http1.ErrStale) && !refusesConnections
	return e == dead || e == broken && !mayHaveClosedAnIdleConnection
}

// failure returns the entry for the quarantine of a request that has failed at the server.
func (l *lease) failure(died bool) quarantine.Failure {
	c, s := l.cluster, l.server
	return quarantine.Failure{Address: s.Address, Died: died, HasDied: func(ctx context.Context) bool { return c.hasDied(ctx, s) }}
}

// hasDied asks the path at which vLLM, SGLang and llama.cpp say that their engine is dead, or loads after a restart.
func (c *Cluster) hasDied(ctx context.Context, s *server) bool {
	limited, cancel := context.WithTimeout(ctx, lifeCheckTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(limited, http.MethodGet, "http://"+s.Address+"/health", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return false
	}
	response, err := c.sendCheck(r, s)
	if err != nil {
		return ctx.Err() == nil && endingOfError(err) == unsent
	}
	defer response.Body.Close()
	return serverError(response)
}

// deliver returns the response of the server that has answered.
func (d *delivery) deliver(r result) *http.Response {
	succeeds := r.response.StatusCode/100 == 2
	if succeeds && d.runsEngine() && r.response.ContentLength < 0 {
		r.response.Body = d.follow(r.lease, r.response.Body)
		return r.response
	}
	d.attempts.suspects.blameExcept(r.lease)
	if succeeds && d.runsEngine() {
		d.call.Quarantine.Succeeded()
	}
	return r.response
}
