package health

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

// Call tracks one request or connection to a server. The sender reports what happens to the call, and the first report
// that shows the server's health becomes the call's verdict. A Call belongs to one goroutine, and must not be copied
// after Begin.
type Call struct {
	server *Server
	// number is the call's sequence number in the server's CallLog. lastBeforeEnd is the highest sequence number at the
	// time when this call ended.
	number, lastBeforeEnd uint64
	// response inspects the server's response, and client identifies the request's sender. Both are set only for
	// inference requests.
	response *responsewatch.Response
	client   string
	// waitingSince is when the call began or last had output, as an offset from Server.created.
	waitingSince time.Duration
	waits        waits
	// abortCallsBefore is the value of Group.abortCalls when the call began.
	abortCallsBefore uint32
	hasOwnID         bool
	// draining is true if the server was draining in the configuration from which it was chosen.
	draining bool
	// spreads is true if the engine may run the request's sequences on any data-parallel rank of the port.
	spreads bool
	// awaitsEngine is true if the response requires the engine to run the model.
	awaitsEngine bool
	// hasFallback is true if another backend gets the request when this backend fails.
	hasFallback bool
	// beganWhileEjected is true if the call is the probe, a request that tests whether an ejected server works again.
	// It is also true if the call went to an ejected server because no better server was available. isProbe is true
	// only for the probe.
	beganWhileEjected, isProbe bool
	// hasVerdict is true once the call's result has been counted, so that later reports are ignored. isUnattributed is
	// true if that result is a failure that the request itself may have caused.
	hasVerdict, isUnattributed bool
	// complete is true once the whole response has arrived, and ended once End was called.
	complete, ended bool
}

// Request holds the properties of a request that Call.Begin needs.
type Request struct {
	// HasOwnID is true if the client chose the ID by which the engine can be told to abort the request.
	HasOwnID bool
	// Sequences is the number of sequences that the request starts in the engine.
	Sequences int
	// IsolationState is zero unless the quarantine suspects the request of crashing servers, or the request is part of
	// a split prompt list.
	IsolationState requestquarantine.IsolationState
}

// Begin starts tracking a call to a server that has just been chosen. The caller holds the mutex.
func (c *Call) Begin(to ConfiguredServer, r Request, now time.Time) {
	s := to.Server
	*c = Call{
		server: s, draining: to.Draining, waitingSince: now.Sub(s.created), beganWhileEjected: s.ejectedFor != Healthy,
		hasOwnID: r.HasOwnID, abortCallsBefore: s.group.abortCalls.Load(), isProbe: s.AwaitsProbe(now),
	}
	c.waits.sequences = classOf(int64(r.Sequences / fewSequences))
	s.port.Log.begin(c, r.IsolationState, now)
	if s.awaitingOutput != nil {
		s.awaitingOutput[c] = now
	}
	if c.isProbe {
		s.group.beginProbe(s, now)
	}
}

// Spread records that the engine, not the proxy, chooses the request's data-parallel ranks. It must be called before
// Watch.
func (c *Call) Spread() { c.spreads = true }

// ranks returns the servers that may run the call: the chosen server, or all ranks of its port if the engine chooses
// the ranks.
func (c *Call) ranks() []*Server {
	all := c.server.port.servers
	if c.spreads {
		return all
	}
	return all[c.server.rank : c.server.rank+1]
}

// Expect records the properties of an inference request that are needed to interpret its wait and its failures.
// ofPrefill is true for a call to a prefill server.
func (c *Call) Expect(asked *responsewatch.Call, r *http.Request, ofPrefill bool) {
	c.awaitsEngine, c.client = c.server.group.isModel && asked.AwaitsEngine(), asked.Client
	c.hasFallback = asked.HasFallback
	c.waits.first = waitKindOf(asked, r, ofPrefill)
}

// Follow attaches the response watcher, from which the call learns whether the engine has produced output.
func (c *Call) Follow(response *responsewatch.Response) { c.response = response }

// End stops tracking the call on its server. The caller holds the mutex.
func (c *Call) End() {
	s := c.server
	c.ended = true
	delete(s.awaitingOutput, c)
	s.port.Log.end(c)
	for _, rank := range c.ranks() {
		rank.watch.remove(c)
	}
	if c.isProbe && s.failedInEngine && !c.isUnattributed { // If this probe did not reach the engine, the next request becomes the probe.
		s.nextProbe = time.Now()
	}
}

// HasEnded reports whether End was called. The caller holds the mutex.
func (c *Call) HasEnded() bool { return c.ended }

// HasVerdict reports whether the call's result has already been counted for the server's health.
func (c *Call) HasVerdict() bool { return c.hasVerdict }

// IsComplete reports whether the whole response has arrived.
func (c *Call) IsComplete() bool { return c.complete }

// RunsEngine reports whether the request runs the model, and was not rejected with a 4xx status.
func (c *Call) RunsEngine() bool { return c.awaitsEngine }

// Responded updates the server's health when the response headers arrive.
func (c *Call) Responded(r *http.Response) {
	if rejected := r.StatusCode/100 == 4; rejected {
		c.awaitsEngine = false
	}
	// Headers do not prove that the engine works, so they do not readmit a Silent server.
	if !IsServerError(r) {
		c.readmit(Failing, Unavailable, Lost)
		return
	}
	// An error response shows that a model server is reachable, even if the request is to blame. For other backends,
	// the error immediately counts as a failure, which ends or renews the ejection.
	if c.server.group.isModel {
		c.readmit(Unavailable, Lost)
	}
	c.failUnattributed()
}

// IsServerError reports whether a response indicates that the server is broken: a 5xx status, or the gRPC status
// INTERNAL or UNAVAILABLE. 501 is excluded, because it depends on what the request asks for.
func IsServerError(r *http.Response) bool {
	const grpcInternal, grpcUnavailable = "13", "14"
	if code := r.Header["Grpc-Status"]; len(code) > 0 && (code[0] == grpcInternal || code[0] == grpcUnavailable) {
		return true
	}
	return r.StatusCode >= http.StatusInternalServerError && r.StatusCode != http.StatusNotImplemented
}

// Succeeded records that the whole response has arrived. It resets the server's consecutive failures and its ejection
// count, unless the server is still ejected or the response does not prove a recovery.
func (c *Call) Succeeded() {
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	if s.ejectedFor == Healthy && c.showsRecovery() {
		s.streak, s.unattributed, s.ejections, s.failedInEngine = 0, serverUnattributedFailures{}, 0, false
	}
	if c.awaitsEngine {
		s.lastSuccess, s.lastClient = time.Now(), c.client
		s.keptWith, s.failedClients, s.stalledResponses = Healthy, nil, 0
		c.measureGaps()
	}
	c.hasVerdict, c.complete = true, true
}

// Broke updates the server's health after a connection error, or after the request's context has ended.
func (c *Call) Broke(ctx context.Context, err error) {
	unsent, _ := errors.AsType[*tcpconn.ConnectError](err)
	switch {
	case errors.Is(context.Cause(ctx), context.DeadlineExceeded):
		c.Stalled()
	case ctx.Err() != nil:
		c.GivenUp()
	case unsent != nil && !os.IsTimeout(unsent.Err) && !tcpconn.IsLost(unsent.Err):
		c.fail(Unavailable)
	case unsent != nil, tcpconn.IsLost(err):
		c.fail(Lost)
	default:
		c.failIfAccepted()
	}
}

// Failed updates the server's health after the engine has reported an error.
func (c *Call) Failed(f *inference.Failure) {
	switch {
	case f.EngineEnded(), f.Stopping():
		c.fail(Lost)
	case f.Full(), f.ByClient(), f.Aborted() && c.mayBeAbortedByClient():
		c.hasVerdict = true
	default:
		c.failIfAccepted()
	}
}

// failIfAccepted counts a failure against the server if the call has had output, because the engine has then accepted
// the request. Otherwise it records an unattributed failure.
func (c *Call) failIfAccepted() {
	if c.response.HasOutput() {
		c.fail(Failing)
	} else {
		c.failUnattributed()
	}
}

// Stalled counts a timeout against the server. The usual wait is not considered, because the model's owner has defined
// what is too long by setting the timeout.
func (c *Call) Stalled() {
	keepsStalling := c.noteStall()
	if _, isSilent := c.silence(); isSilent && !keepsStalling {
		c.fail(Silent)
	}
	c.fail(Failing)
}

// noteStall counts a response that timed out after its first output. It reports whether enough consecutive responses
// have done so to eject the server. The server is then ejected as Failing and not as Silent, because the first token of
// each new response would readmit a Silent server.
func (c *Call) noteStall() (keepsStalling bool) {
	if c.hasVerdict || c.waits.outputs == 0 {
		return false
	}
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.stalledResponses++
	return s.stalledResponses >= s.group.config.Outliers.Failures
}

// Aborted handles a response that the engine has aborted. It reports whether a client may have requested the abort. If
// not, the abort counts as a server failure.
func (c *Call) Aborted() (byClient bool) {
	if c.mayBeAbortedByClient() {
		c.hasVerdict = true
		return true
	}
	c.fail(Failing)
	return false
}

// NoteAbortCall records a client request that asks an engine to abort other requests, so that the resulting aborts are
// not blamed on the servers.
func (g *Group) NoteAbortCall() { g.abortCalls.Add(1) }

// mayBeAbortedByClient reports whether a client has sent the backend an abort request since the call began, or may have
// done so through another proxy Pod. The response itself does not show who aborted it.
func (c *Call) mayBeAbortedByClient() bool {
	return c.hasOwnID || c.server.group.abortCalls.Load() != c.abortCallsBefore
}

// AbortShowsCrash reports whether an aborted response from a vLLM with data-parallel ranks indicates a crash. Unless a
// client requested the abort or the engine is paused, the abort means that another rank has crashed and the Pod is
// about to exit. The Pod's /health does not show that yet.
func (c *Call) AbortShowsCrash() bool { return !c.mayBeAbortedByClient() && !c.server.isPaused() }

// Crashed marks the server as Lost, after an aborted response has shown that its Pod crashed.
func (c *Call) Crashed() { c.fail(Lost) }

// isPaused asks vLLM whether a trainer has paused it to load new weights. In that case, aborted responses are expected,
// and their clients resume them later.
func (s *Server) isPaused() bool {
	ctx, cancel := context.WithTimeout(context.Background(), livenessTimeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "/is_paused", nil) //nolint:gocritic // The transports take nil for no body.
	if err != nil {
		return false
	}
	response, err := s.port.Client.Send(r)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(io.LimitReader(response.Body, maxCheckBody)) // An incomplete body counts as not paused.
	return pythonjson.Get(text, "is_paused").Bool()
}

// Connected records a success for a plain TCP call whose connection the server has accepted.
func (c *Call) Connected() {
	c.readmit(Failing, Unavailable, Lost)
	c.Succeeded()
}

// OpenedSocket readmits an ejected server if this UDP call is its probe. A server does not have to reply to datagrams,
// so it is assumed to work until it rejects them.
func (c *Call) OpenedSocket() {
	if c.isProbe {
		c.readmit(Failing, Unavailable, Lost)
	}
}

// RefusedDatagram marks the server as Unavailable because it rejected a UDP datagram. It can be called repeatedly,
// because each datagram counts as a separate attempt.
func (c *Call) RefusedDatagram() { (&Call{server: c.server, draining: c.draining}).fail(Unavailable) }
