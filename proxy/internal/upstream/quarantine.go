package upstream

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/tcp"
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

// callLog is what the quarantine needs to know of a server. The mutex of the Cluster guards all but its first field.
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
	var ofCopy *state
	others := map[*state]bool{}
	for _, s := range c.servers {
		for _, open := range s.state.callLog.trials {
			others[s.state] = others[s.state] || open.Group != trial.Group
			if trial.Copy != 0 && open.Copy == trial.Copy {
				ofCopy = s.state
			}
		}
	}
	for _, s := range c.servers {
		if s.state != ofCopy && (ofCopy != nil || others[s.state]) {
			barred = append(barred, s.state)
		}
	}
	return barred
}

// reportToQuarantine names the server that the request may have ended, and the other one of its pair, which can be nil.
func reportToQuarantine(request *quarantine.Request, l, partner *lease, saysDead bool) {
	failures := l.appendFailure(nil, saysDead)
	if partner != nil {
		failures = partner.appendFailure(failures, false)
	}
	request.Failed(failures...)
}

// appendFailure leaves out a server that has left its backend, as in a rollout: its end is no work of a request.
func (l *lease) appendFailure(failures []quarantine.Failure, saysDead bool) []quarantine.Failure {
	c, s := l.cluster, l.server
	c.mu.Lock()
	defer c.mu.Unlock()
	if s.state.retired {
		return failures
	}
	log := &s.state.callLog
	calls := log.calls
	calls.Last = cmp.Or(l.lastBeforeEnd, calls.Last)
	if l.released {
		calls.Open++
	}
	if hadCallOfPeer := log.peerAfter >= l.number; hadCallOfPeer {
		calls.Open++
	}
	return append(failures, quarantine.Failure{Server: &log.deaths, Call: l.number, Calls: calls, SaysDead: saysDead, Ask: func() (quarantine.Health, uint64) {
		health := c.askHealth(s)
		c.mu.Lock()
		defer c.mu.Unlock()
		return health, log.calls.Last
	}})
}

// askHealth asks the path at which vLLM, SGLang and llama.cpp say that their engine is dead, or loads after a restart. A server
// without that path shows with its 404 that it is alive.
func (c *Cluster) askHealth(s *server) quarantine.Health {
	ctx, cancel := context.WithTimeout(context.Background(), lifeCheckTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+s.Address+"/health", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return quarantine.Unknown
	}
	response, err := c.sendCheck(r, s)
	_, acceptsNoConnection := errors.AsType[*connectError](err)
	switch {
	case err == nil:
	case ctx.Err() != nil, os.IsTimeout(err), tcp.IsLost(err):
		return quarantine.Unknown
	case acceptsNoConnection:
		return quarantine.Gone
	default: // A mesh accepts the connections for a server that is gone, and then closes them.
		return quarantine.Dead
	}
	defer response.Body.Close()
	if serverError(response) {
		return quarantine.Dead
	}
	return quarantine.Alive
}
