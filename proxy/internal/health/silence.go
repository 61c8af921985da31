package health

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// An engine can freeze while its API server accepts requests and stays Ready. Only its clients notice: they give up while it
// sends nothing to anybody. That counts against the server only if they have waited longer than is usual for their kind of
// request. Even then the engine may just be slow, so no request is cut, and the first output of any request ends the ejection.
// A client that gets keep-alives does not give up, so watch.go stands in for it.

const (
	// minPatience is how long a client must have waited, however fast the model is. A client that leaves sooner has changed its mind.
	minPatience = 400 * time.Millisecond
	// maxUnanswered is how many clients in a row must give up after more than the mean wait. Where waits vary much, the timeout
	// of the clients can be within the usual range, and no single client would ever reveal a frozen server.
	maxUnanswered = 3
)

// waits describes how a request has waited for the output of its engine.
type waits struct {
	// first is the kind of its wait for the first output.
	first waitKind
	// sequences is waitKind.sequences.
	sequences uint8
	// outputs counts the times that output has come, and between is the time from the first to the last.
	outputs int32
	between time.Duration
}

// meanGap returns the mean time between two outputs, or 0.
func (w *waits) meanGap() time.Duration { return w.between / time.Duration(max(1, w.outputs-1)) }

// waitKind returns the kind of the request's present wait.
func (c *Call) waitKind() waitKind {
	switch {
	case c.waits.outputs > 0:
		return waitKind{awaits: nextToken}
	case c.answer.IsStream(): // The data plane need not have read the body that asked for a stream.
		return waitKind{awaits: firstToken, size: c.waits.first.size}
	}
	kind := c.waits.first
	kind.sequences = c.waits.sequences
	return kind
}

// RestartWait is for a call to decode, whose server is not to blame for the time of prefill.
func (c *Call) RestartWait() { c.heard = time.Since(c.server.created) }

// SilenceObserver returns a Call with which another goroutine can judge the server by its silence from now on. It counts as ended.
func (c *Call) SilenceObserver(asked *responsewatch.Call, r *http.Request, ofPrefill bool) Call {
	return Call{
		server: c.server, draining: c.draining, number: c.number, ended: true,
		awaitsEngine: true, heard: time.Since(c.server.created), waits: waits{first: waitKindOf(asked, r, ofPrefill)},
	}
}

// Worked is for each output of the engine, and takes the mutex only for a few. It reports whether the output is the call's first.
func (c *Call) Worked() (isFirst bool) {
	if !c.awaitsEngine {
		return false
	}
	now := time.Since(c.server.created)
	waited, quiet := now-c.heard, now-time.Duration(c.server.heard.Swap(int64(now)))
	isFirst = c.waits.outputs == 0
	if isFirst {
		c.noteFirstOutput(waited)
	} else {
		c.waits.between += waited
	}
	c.heard = now
	c.waits.outputs++
	if mayBeSilent := quiet >= minPatience/2; mayBeSilent {
		c.server.endSilence()
	}
	return isFirst
}

func (c *Call) noteFirstOutput(waited time.Duration) {
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.group.latencies.add(c.waitKind(), waited)
	delete(s.owed, c)
	s.port.Log.noteFirstOutput(c)
	for _, rank := range c.ranks() {
		rank.watch.noteOutput(c)
	}
}

// measureGaps is for a complete answer. The caller holds the mutex.
func (c *Call) measureGaps() {
	if c.waits.outputs > 1 && c.answer.IsStream() {
		c.server.group.latencies.add(waitKind{awaits: nextToken}, c.waits.meanGap())
	}
}

// endSilence readmits a server whose engine has shown that it works.
func (s *Server) endSilence() {
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.noteSignOfWork()
}

// noteSignOfWork is endSilence for a caller that holds the mutex.
func (s *Server) noteSignOfWork() {
	s.unanswered, s.group.unanswered = 0, 0
	s.watch.resume()
	if s.ejectedFor == Silent || s.keptWith == Silent {
		s.endEjection("its engine works")
		s.streak, s.keptWith = s.stalledAnswers, Healthy
	}
}

// silence returns how long the request has waited, and whether the engine has sent nothing to anybody in that time.
func (c *Call) silence() (waited time.Duration, isSilent bool) {
	now := time.Since(c.server.created)
	waited, quiet := now-c.heard, now-time.Duration(c.server.heard.Load())
	// The tokens of an engine's last step do not reach all of its streams at the same moment.
	quietThroughout := quiet >= waited/10*9
	return waited, c.awaitsEngine && waited >= minPatience && quietThroughout
}

// GivenUp is for a request whose client has left. It ejects a server that has been silent for unusually long.
func (c *Call) GivenUp() {
	waited, isSilent := c.silence()
	if !isSilent || c.judged {
		return
	}
	seemsFrozen := c.noteUnanswered(waited)
	if seemsFrozen {
		c.fail(Silent)
	}
	c.judged = true
}

// noteUnanswered weighs a wait that has ended without output, and reports whether the server seems to be frozen.
func (c *Call) noteUnanswered(waited time.Duration) bool {
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	mean, longest := s.group.latencies.usual(c.waitKind())
	withinOwnPace := waited <= 2*c.waits.meanGap()
	if waited <= mean || withinOwnPace {
		return false
	}
	s.unanswered++
	return waited > longest || s.unanswered >= maxUnanswered || c.isProbe
}
