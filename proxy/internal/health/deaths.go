package health

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/health/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcp"
)

// Package quarantine has the rule for requests that crash engines. This file tells the quarantine which calls were open at a
// failure and whether their server has died, and finds the servers for trials.

const (
	// lifeCheckTimeout is how long a server gets to say that its engine has died. The API server of a dead engine says so at once.
	lifeCheckTimeout = time.Second
	// MaxTrialWait is how long a suspect waits for a server without other suspects. After that it shares a server.
	MaxTrialWait = 30 * time.Second
	// TrialInterval is how often a suspect looks for such a server.
	TrialInterval = 100 * time.Millisecond
)

// CallLog is what the quarantine needs to know of a server, or of all ranks of a role replica. Its zero value is ready for use.
type CallLog struct {
	// deaths belongs to the quarantine. The mutex of the Group guards the rest.
	deaths quarantine.Server
	calls  quarantine.Calls
	// peerAfter is the number of the last call that had begun when another data plane sent the server a prompt.
	peerAfter uint64
	// trials has the open calls of suspects.
	trials map[*Call]quarantine.Trial
}

// begin numbers a call.
func (log *CallLog) begin(c *Call, trial quarantine.Trial) {
	log.calls.Last++
	log.calls.Open++
	c.number = log.calls.Last
	if trial == (quarantine.Trial{}) {
		return
	}
	if log.trials == nil {
		log.trials = map[*Call]quarantine.Trial{}
	}
	log.trials[c] = trial
}

// noteWork says that the engine was alive for the call with a number.
func (log *CallLog) noteWork(call uint64) { log.calls.LastWorked = max(log.calls.LastWorked, call) }

func (log *CallLog) end(c *Call) {
	c.lastBeforeEnd = log.calls.Last
	log.calls.Open--
	delete(log.trials, c)
}

// Open returns the number of open calls, and how many of them are trials. The caller holds the mutex.
func (log *CallLog) Open() (calls, trials int) { return log.calls.Open, len(log.trials) }

// NoteCallOfPeer says that another data plane has sent the server a prompt, so no open call is alone there. The caller holds
// the mutex.
func (s *Server) NoteCallOfPeer() { s.port.Log.peerAfter = s.port.Log.calls.Last }

// AwaitTrial lets a suspect wait for a server without other suspects. place reports whether the wait is over. AwaitTrial returns
// the latest Trial of the request, and false if the suspect has to share a server after all.
func AwaitTrial(ctx context.Context, suspect *quarantine.Request, trial quarantine.Trial, place func(quarantine.Trial) bool) (_ quarantine.Trial, isPlaced bool, err error) {
	for deadline := time.Now().Add(MaxTrialWait); time.Now().Before(deadline); {
		isPlaced = place(trial)
		if isPlaced {
			return trial, true, nil
		}
		select {
		case <-time.After(TrialInterval):
		case <-ctx.Done():
			return trial, false, ctx.Err()
		}
		// A copy of the request can have been cleared or refused meanwhile.
		trial, err = suspect.Check(ctx)
		if err != nil {
			return trial, false, err
		}
	}
	return trial, false, nil
}

// BarredFor returns the indexes of the servers on which a trial cannot take place. If a copy of the request is open on a server,
// these are all other servers. Otherwise they are the servers with the suspects of other groups.
func (g *Group) BarredFor(trial quarantine.Trial, servers []*Server) (barred []int) {
	if trial == (quarantine.Trial{}) {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	var ofCopy *CallLog
	others := map[*CallLog]bool{}
	for _, s := range servers {
		log := s.port.Log
		for _, open := range log.trials {
			others[log] = others[log] || open.Group != trial.Group
			if trial.Copy != 0 && open.Copy == trial.Copy {
				ofCopy = log
			}
		}
	}
	for i, s := range servers {
		if log := s.port.Log; log != ofCopy && (ofCopy != nil || others[log]) {
			barred = append(barred, i)
		}
	}
	return barred
}

// AsFailure adds to f what is known of the call. It returns nothing for a server that has left its backend, as in a rollout,
// since no request has ended that server.
func (c *Call) AsFailure(f quarantine.Failure) []quarantine.Failure {
	p, mu := c.server.port, c.server.group.mu
	mu.Lock()
	defer mu.Unlock()
	if c.server.retired {
		return nil
	}
	log := p.Log
	f.Server, f.Call, f.Calls = &log.deaths, c.number, log.calls
	f.Calls.Last = cmp.Or(c.lastBeforeEnd, f.Calls.Last)
	if c.ended {
		f.Calls.Open++
	}
	if hadCallOfPeer := log.peerAfter >= c.number; hadCallOfPeer {
		f.Calls.Open++
	}
	f.Ask = func(thorough bool) (quarantine.Health, uint64) {
		health := p.askHealth(thorough)
		mu.Lock()
		defer mu.Unlock()
		return health, log.calls.Last
	}
	return []quarantine.Failure{f}
}

// askHealth implements quarantine.Failure.Ask.
func (p *port) askHealth(thorough bool) quarantine.Health {
	ctx, cancel := context.WithTimeout(context.Background(), lifeCheckTimeout)
	defer cancel()
	health, err := quarantine.Unknown, error(nil)
	if thorough {
		health, err = p.readHealth(ctx)
	} else {
		err = p.Line.Connect(ctx)
	}
	_, acceptsNoConnection := errors.AsType[*tcp.ConnectError](err)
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
func (p *port) readHealth(ctx context.Context) (quarantine.Health, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+p.Address+"/health", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return quarantine.Unknown, nil
	}
	response, err := p.Line.SendWithoutKey(r)
	if err != nil {
		return quarantine.Unknown, err
	}
	defer response.Body.Close()
	if IsServerError(response) {
		return quarantine.Dead, nil
	}
	return quarantine.Alive, nil
}
