package health

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

// Call is one request or connection at a server. The sender reports what happens to the call, and the first report that says
// something of the server is its verdict. A Call belongs to one goroutine, and must not be copied after Begin.
type Call struct {
	server *Server
	// number is its place among the calls to the server. lastBeforeEnd is the number of the latest call when this call ended.
	number, lastBeforeEnd uint64
	// answer and client are set only for a request to a model.
	answer *responsewatch.Response
	client string
	// heard is the time from the creation of the Server until the call began, or last had output.
	heard time.Duration
	waits waits
	// abortCallsBefore is the value of Group.abortCalls when the call began.
	abortCallsBefore uint32
	hasOwnID         bool
	// draining says that the server was draining in the configuration from which it was chosen.
	draining bool
	// spreads says that the engine may give the request's sequences to any rank of the port.
	spreads bool
	// awaitsEngine says that the request runs a model.
	awaitsEngine bool
	// hasStandIn says that another backend gets the request if this backend fails it.
	hasStandIn bool
	// beganWhileEjected is true for the probe, and for calls that had no better server.
	beganWhileEjected, isProbe bool
	// judged says that the call has its verdict, and doubted that this verdict is a doubt.
	judged, doubted bool
	// complete says that the whole answer has arrived.
	complete, ended bool
}

// Request is what the start of a Call needs to know of its request.
type Request struct {
	// HasOwnID says that the client has chosen the ID by which the engine aborts the request.
	HasOwnID bool
	// Sequences is the number of the answers that the request asks for.
	Sequences int
	// IsolationState is zero unless the request is a suspect of the quarantine, or a part of a list.
	IsolationState requestquarantine.IsolationState
}

// Begin begins a call to a server that has just been chosen. The caller holds the mutex.
func (c *Call) Begin(to ConfiguredServer, r Request, now time.Time) {
	s := to.Server
	*c = Call{
		server: s, draining: to.Draining, heard: now.Sub(s.created), beganWhileEjected: s.ejectedFor != Healthy,
		hasOwnID: r.HasOwnID, abortCallsBefore: s.group.abortCalls.Load(), isProbe: s.AwaitsProbe(now),
	}
	c.waits.sequences = classOf(int64(r.Sequences / fewSequences))
	s.port.Log.begin(c, r.IsolationState, now)
	if s.owed != nil {
		s.owed[c] = now
	}
	if c.isProbe {
		s.group.beginProbe(s, now)
	}
}

// Spread says that the engine chooses the ranks of the request. It must come before Watch.
func (c *Call) Spread() { c.spreads = true }

// ranks returns the servers on which the call may depend.
func (c *Call) ranks() []*Server {
	all := c.server.port.servers
	if c.spreads {
		return all
	}
	return all[c.server.rank : c.server.rank+1]
}

// Expect says what a request to a model asks for.
func (c *Call) Expect(asked *responsewatch.Call, r *http.Request, ofPrefill bool) {
	c.awaitsEngine, c.client = c.server.group.isModel && asked.AwaitsEngine(), asked.Client
	c.hasStandIn = asked.HasFallback
	c.waits.first = waitKindOf(asked, r, ofPrefill)
}

// Follow names the answer that shows whether the engine has had output.
func (c *Call) Follow(answer *responsewatch.Response) { c.answer = answer }

// End ends the call. The caller holds the mutex.
func (c *Call) End() {
	s := c.server
	c.ended = true
	delete(s.owed, c)
	s.port.Log.end(c)
	for _, rank := range c.ranks() {
		rank.watch.remove(c)
	}
	if c.isProbe && s.inEngine && !c.doubted { // This probe has not reached the engine, so the next request takes its place.
		s.nextProbe = time.Now()
	}
}

// HasEnded reports whether End was called. The caller holds the mutex.
func (c *Call) HasEnded() bool { return c.ended }

// HasVerdict reports whether the call has its verdict.
func (c *Call) HasVerdict() bool { return c.judged }

// IsComplete reports whether the whole answer has arrived.
func (c *Call) IsComplete() bool { return c.complete }

// RunsEngine reports whether the request runs a model, and was not refused as a bad request.
func (c *Call) RunsEngine() bool { return c.awaitsEngine }

// Responded is for the headers of a response.
func (c *Call) Responded(r *http.Response) {
	if refused := r.StatusCode/100 == 4; refused {
		c.awaitsEngine = false
	}
	// Headers do not show that a silent engine works.
	if !IsServerError(r) {
		c.readmit(Failing, Unavailable, Lost)
		return
	}
	// An error shows that the server is reachable, even if the request is to blame. Other backends count the error as a failure at
	// once, which ends or renews the ejection.
	if c.server.group.isModel {
		c.readmit(Unavailable, Lost)
	}
	c.doubt()
}

// IsServerError reports whether a response says that the server does not work. 501 is about what the request asks for.
func IsServerError(r *http.Response) bool {
	const grpcInternal, grpcUnavailable = "13", "14"
	if code := r.Header["Grpc-Status"]; len(code) > 0 && (code[0] == grpcInternal || code[0] == grpcUnavailable) {
		return true
	}
	return r.StatusCode >= http.StatusInternalServerError && r.StatusCode != http.StatusNotImplemented
}

// Succeeded is for the end of a whole answer. It forgets the failures of the server.
func (c *Call) Succeeded() {
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	if s.ejectedFor == Healthy && c.showsRecovery() {
		s.streak, s.doubts, s.ejections, s.inEngine = 0, serverUnattributedFailures{}, 0, false
	}
	if c.awaitsEngine {
		s.lastSuccess, s.lastClient = time.Now(), c.client
		s.keptWith, s.failedClients, s.stalledAnswers = Healthy, nil, 0
		c.measureGaps()
	}
	c.judged, c.complete = true, true
}

// Broke is for an error of the connection, or the end of the request's context.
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
		c.failOrDoubt()
	}
}

// Failed is for an error that the engine has reported.
func (c *Call) Failed(f *inference.Failure) {
	switch {
	case f.EngineEnded(), f.Stopping():
		c.fail(Lost)
	case f.Full(), f.ByClient(), f.Aborted() && c.mayBeAbortedByClient():
		c.judged = true
	default:
		c.failOrDoubt()
	}
}

// failOrDoubt blames the server at once if it has had output, since the engine has accepted the request then.
func (c *Call) failOrDoubt() {
	if c.answer.HasOutput() {
		c.fail(Failing)
	} else {
		c.doubt()
	}
}

// Stalled is for a timeout. With a timeout, the owner of the model has said what is too long, so the usual wait does not matter.
func (c *Call) Stalled() {
	keepsStalling := c.noteStall()
	if _, isSilent := c.silence(); isSilent && !keepsStalling {
		c.fail(Silent)
	}
	c.fail(Failing)
}

// noteStall reports whether several answers in a row have begun and then stalled. Such a server is Failing. If it were Silent,
// the first token of each next answer would readmit it.
func (c *Call) noteStall() (keepsStalling bool) {
	if c.judged || c.waits.outputs == 0 {
		return false
	}
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.stalledAnswers++
	return s.stalledAnswers >= s.group.config.Outliers.Failures
}

// Aborted is for an answer that the engine has aborted. It reports whether a client may have asked for that.
func (c *Call) Aborted() (byClient bool) {
	if c.mayBeAbortedByClient() {
		c.judged = true
		return true
	}
	c.fail(Failing)
	return false
}

// NoteAbortCall is for a request that asks an engine to abort other answers.
func (g *Group) NoteAbortCall() { g.abortCalls.Add(1) }

// mayBeAbortedByClient reports whether a client has asked the backend for an abort since the call began, or may have done so
// through another data plane. The answer does not say who has aborted it.
func (c *Call) mayBeAbortedByClient() bool {
	return c.hasOwnID || c.server.group.abortCalls.Load() != c.abortCallsBefore
}

// AbortShowsCrash is for an answer that a vLLM with data-parallel ranks has aborted. Unless somebody has asked for the abort,
// another rank has died, and the Pod is about to exit. The Pod's /health does not show that yet.
func (c *Call) AbortShowsCrash() bool { return !c.mayBeAbortedByClient() && !c.server.isPaused() }

// Crashed is for a call whose abort has shown the death of its Pod.
func (c *Call) Crashed() { c.fail(Lost) }

// isPaused asks a vLLM whether a trainer has paused it for new weights. Its clients then continue their aborted answers.
func (s *Server) isPaused() bool {
	ctx, cancel := context.WithTimeout(context.Background(), lifeCheckTimeout)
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
	return gjson.GetBytes(text, "is_paused").Bool()
}

// Connected is for a call that is only a TCP connection, which the server has accepted.
func (c *Call) Connected() {
	c.readmit(Failing, Unavailable, Lost)
	c.Succeeded()
}

// OpenedSocket is for a call that sends datagrams. A server need not answer them, so it is taken to work until it refuses them.
func (c *Call) OpenedSocket() {
	if c.isProbe {
		c.readmit(Failing, Unavailable, Lost)
	}
}

// RefusedDatagram can be called often, because each datagram is an attempt of its own.
func (c *Call) RefusedDatagram() { (&Call{server: c.server, draining: c.draining}).fail(Unavailable) }
