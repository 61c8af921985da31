package upstream

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/health/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcp"
	"github.com/gangway-serving/gangway/proxy/internal/upstream/resend"
)

// Package quarantine has the rule for requests that crash engines. This file tells it of failures, and finds the servers for trials.

const (
	// lifeCheckTimeout is how long a server gets to say that its engine has died. A dead one says so at once.
	lifeCheckTimeout = time.Second
	// maxTrialWait is how long a suspect waits for a server without other suspects. After that it shares one.
	maxTrialWait = 30 * time.Second
	// trialInterval is how often it looks for one.
	trialInterval = 100 * time.Millisecond
)

// callLog is what the quarantine needs to know of a server, or of all ranks of a role replica. The mutex of the Cluster guards all
// but its first field.
type callLog struct {
	deaths quarantine.Server
	calls  quarantine.Calls
	// peerAfter is the number of the last call that had begun when another data plane sent the server a prompt.
	peerAfter uint64
	// trials has the open calls of suspects.
	trials map[*lease]quarantine.Trial
}

// begin numbers a call.
func (log *callLog) begin(l *lease, trial quarantine.Trial) {
	log.calls.Last++
	log.calls.Open++
	l.number = log.calls.Last
	if trial == (quarantine.Trial{}) {
		return
	}
	if log.trials == nil {
		log.trials = map[*lease]quarantine.Trial{}
	}
	log.trials[l] = trial
}

// noteWork says that the engine was alive for the call with a number.
func (log *callLog) noteWork(call uint64) { log.calls.LastWorked = max(log.calls.LastWorked, call) }

func (log *callLog) end(l *lease) {
	l.lastBeforeEnd = log.calls.Last
	log.calls.Open--
	delete(log.trials, l)
}

// admit leases the next server of a request, unless the quarantine refuses it. first is that of leaseNext.
func (d *round) admit(first uint64) (_ *lease, err error) {
	if d.runsEngine() {
		d.trial, err = d.request.Call.Quarantine.Check(d.message.Context())
	}
	switch {
	case err != nil:
		return nil, err
	case d.trial == quarantine.Trial{}:
		return d.leaseNext(d.sender, first)
	}
	for deadline := time.Now().Add(maxTrialWait); time.Now().Before(deadline); {
		if l, err := d.leaseApart(first); !errors.Is(err, errOtherSuspects) {
			return l, err
		}
		select {
		case <-time.After(trialInterval):
		case <-d.message.Context().Done():
			return nil, d.message.Context().Err()
		}
		// A copy of the request can have been cleared or refused meanwhile.
		d.trial, err = d.request.Call.Quarantine.Check(d.message.Context())
		if err != nil {
			return nil, err
		}
	}
	return d.leaseNext(d.sender, first)
}

var errOtherSuspects = errors.New("other suspects have the healthy servers")

// leaseApart is leaseNext without the servers on which the trial of the request cannot take place.
func (d *round) leaseApart(first uint64) (*lease, error) {
	d.cluster.placingTrial.Lock()
	defer d.cluster.placingTrial.Unlock()
	barred, barredPrefill := d.cluster.barredFor(d.trial), d.cluster.prefill.barredFor(d.trial)
	tried, triedPrefill := d.tried, d.triedPrefill
	defer func() { d.tried, d.triedPrefill = tried, triedPrefill }()
	d.tried, d.triedPrefill = slices.Concat(tried, barred), slices.Concat(triedPrefill, barredPrefill)
	if len(barred)+len(barredPrefill) > 0 && !d.sender.hasAlternative() {
		return nil, errOtherSuspects
	}
	return d.leaseNext(d.sender, first)
}

// barredFor returns the servers with the suspects of other groups, or all but the one with a copy. The Cluster can be nil.
func (c *Cluster) barredFor(trial quarantine.Trial) (barred []*state) {
	if c == nil || trial == (quarantine.Trial{}) {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	var ofCopy *callLog
	others := map[*callLog]bool{}
	for _, s := range c.servers {
		log := s.state.callLog
		for _, open := range log.trials {
			others[log] = others[log] || open.Group != trial.Group
			if trial.Copy != 0 && open.Copy == trial.Copy {
				ofCopy = log
			}
		}
	}
	for _, s := range c.servers {
		if log := s.state.callLog; log != ofCopy && (ofCopy != nil || others[log]) {
			barred = append(barred, s.state)
		}
	}
	return barred
}

// reportToQuarantine names the server that the request may have ended before any output, and the other one of its pair.
func (d *round) reportToQuarantine(r result, e resend.Ending, goesOn bool) {
	if !d.runsEngine() || !e.MayBeCausedByRequest() {
		return
	}
	wasCut := e == resend.Broken && !goesOn
	failures := r.lease.asFailure(quarantine.Failure{SaysDead: e == resend.Dead, WasCut: wasCut})
	if r.partner != nil {
		failures = append(failures, r.partner.asFailure(quarantine.Failure{WasCut: wasCut})...)
	}
	d.request.Call.Quarantine.Failed(failures...)
}

// asFailure adds to f what is known of the call. It returns nothing for a server that has left its backend, as in a rollout: its
// end is no work of a request.
func (l *lease) asFailure(f quarantine.Failure) []quarantine.Failure {
	c, s := l.cluster, l.server
	c.mu.Lock()
	defer c.mu.Unlock()
	if s.state.retired {
		return nil
	}
	log := s.state.callLog
	f.Server, f.Call, f.Calls = &log.deaths, l.number, log.calls
	f.Calls.Last = cmp.Or(l.lastBeforeEnd, f.Calls.Last)
	if l.released {
		f.Calls.Open++
	}
	if hadCallOfPeer := log.peerAfter >= l.number; hadCallOfPeer {
		f.Calls.Open++
	}
	f.Ask = func(thorough bool) (quarantine.Health, uint64) {
		health := c.askHealth(s, thorough)
		c.mu.Lock()
		defer c.mu.Unlock()
		return health, log.calls.Last
	}
	return []quarantine.Failure{f}
}

// askHealth implements quarantine.Failure.Ask.
func (c *Cluster) askHealth(s *server, thorough bool) quarantine.Health {
	ctx, cancel := context.WithTimeout(context.Background(), lifeCheckTimeout)
	defer cancel()
	health, err := quarantine.Unknown, error(nil)
	if thorough {
		health, err = c.readHealth(ctx, s)
	} else {
		err = s.state.pool.Probe(ctx)
	}
	_, acceptsNoConnection := errors.AsType[*connectError](err)
	switch {
	case err == nil:
		return health
	case ctx.Err() != nil, os.IsTimeout(err), tcp.IsLost(err):
		return quarantine.Unknown
	case acceptsNoConnection:
		return quarantine.Gone
	}
	return quarantine.Dead // A mesh accepts the connections for a server that is gone, and then closes them.
}

// readHealth asks the path at which vLLM, SGLang and llama.cpp say that their engine is dead, or loads after a restart. A server
// without that path shows with its 404 that it is alive.
func (c *Cluster) readHealth(ctx context.Context, s *server) (quarantine.Health, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+s.Address+"/health", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return quarantine.Unknown, nil
	}
	response, err := c.sendCheck(r, s)
	if err != nil {
		return quarantine.Unknown, err
	}
	defer response.Body.Close()
	if serverError(response) {
		return quarantine.Dead, nil
	}
	return quarantine.Alive, nil
}
