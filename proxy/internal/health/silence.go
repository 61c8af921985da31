package health

import (
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// An engine can freeze while its HTTP server still accepts requests and stays Ready. Only the clients notice: they give
// up while the engine sends no output to any of them. That counts against the server only if they waited longer than is
// usual for their kind of request. Even then the engine may just be slow, so open requests are not canceled, and the
// first output of any request ends the ejection. A client that gets keep-alives does not give up, so watch.go detects
// the freeze on its behalf.

const (
	// minSilentWait is the shortest wait that can count against a server, however fast the model is. A client that
	// disconnects sooner has simply changed its mind.
	minSilentWait = 400 * time.Millisecond
	// maxAbandoned is how many consecutive clients must give up, each after waiting longer than the mean wait time,
	// before a server is considered frozen. This count is needed if wait times vary widely. The clients' timeout can
	// then be within the usual range, and no single client would ever reveal a frozen server.
	maxAbandoned = 3
)

// waits records how a request has waited for its engine's output.
type waits struct {
	// first classifies the request's wait for its first output.
	first waitKind
	// sequences is the class of the request's number of sequences, as in waitKind.sequences.
	sequences uint8
	// outputs counts how often output has arrived, and between is the time from the first output to the last.
	outputs int32
	between time.Duration
}

// meanGap returns the mean time between two outputs, or 0.
func (w *waits) meanGap() time.Duration { return w.between / time.Duration(max(1, w.outputs-1)) }

// waitKind classifies what the request is currently waiting for.
func (c *Call) waitKind() waitKind {
	switch {
	case c.waits.outputs > 0:
		return waitKind{awaits: nextToken}
	case c.response.IsStream(): // The response can be a stream even if that was not expected, because the proxy does not always read the request body.
		return waitKind{awaits: firstToken, size: c.waits.first.size}
	}
	kind := c.waits.first
	kind.sequences = c.waits.sequences
	return kind
}

// RestartWait restarts the call's wait time. It is used for a decode call, whose server is not to blame for the time
// that prefill took.
func (c *Call) RestartWait() { c.waitingSince = time.Since(c.server.created) }

// SilenceObserver returns a separate Call with which another goroutine can report that the server has been silent. The
// silence is measured from now. The returned Call counts as ended.
func (c *Call) SilenceObserver(asked *responsewatch.Call, r *http.Request, ofPrefill bool) Call {
	return Call{
		server: c.server, draining: c.draining, number: c.number, ended: true,
		awaitsEngine: true, waitingSince: time.Since(c.server.created), waits: waits{first: waitKindOf(asked, r, ofPrefill)},
	}
}

// Worked records that the engine has produced output for the call, and reports whether this is the call's first output.
// It is called for every output, so it locks the mutex only for the first output or after a silence.
func (c *Call) Worked() (isFirst bool) {
	if !c.awaitsEngine {
		return false
	}
	now := time.Since(c.server.created)
	waited, quiet := now-c.waitingSince, now-time.Duration(c.server.lastOutput.Swap(int64(now)))
	isFirst = c.waits.outputs == 0
	if isFirst {
		c.noteFirstOutput(waited)
	} else {
		c.waits.between += waited
	}
	c.waitingSince = now
	c.waits.outputs++
	if mayBeSilent := quiet >= minSilentWait/2; mayBeSilent {
		c.server.endSilence()
	}
	return isFirst
}

func (c *Call) noteFirstOutput(waited time.Duration) {
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.group.latencies.add(c.waitKind(), waited)
	delete(s.awaitingOutput, c)
	s.port.Log.noteFirstOutput(c)
	for _, rank := range c.ranks() {
		rank.watch.noteOutput(c)
	}
}

// measureGaps adds the mean time between a completed stream's outputs to the Group's usual latencies. The caller holds
// the mutex.
func (c *Call) measureGaps() {
	if c.waits.outputs > 1 && c.response.IsStream() {
		c.server.group.latencies.add(waitKind{awaits: nextToken}, c.waits.meanGap())
	}
}

// endSilence readmits a Silent server, because its engine has shown that it works.
func (s *Server) endSilence() {
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	s.noteSignOfWork()
}

// noteSignOfWork records that the engine works: it resets the signs of a freeze, resumes keep-alives, and readmits a
// Silent server. The caller holds the mutex.
func (s *Server) noteSignOfWork() {
	s.abandoned, s.group.abandoned = 0, 0
	s.isFrozen = false
	s.watch.resume()
	if s.ejectedFor == Silent || s.keptWith == Silent {
		s.endEjection("its engine works")
		s.streak, s.keptWith = s.stalledResponses, Healthy
	}
}

// silence returns how long the request has been waiting for output, and whether the engine has sent no output to any
// client in that time. A wait below minSilentWait never counts as silent.
func (c *Call) silence() (waited time.Duration, isSilent bool) {
	now := time.Since(c.server.created)
	waited, quiet := now-c.waitingSince, now-time.Duration(c.server.lastOutput.Load())
	// Allow a 10% margin, because the tokens of the engine's last step do not reach all streams at the same moment.
	quietThroughout := quiet >= waited/10*9
	return waited, c.awaitsEngine && waited >= minSilentWait && quietThroughout
}

// GivenUp handles a request whose client has disconnected. It marks the server as Silent if the engine has sent no
// output for unusually long.
func (c *Call) GivenUp() {
	waited, isSilent := c.silence()
	if !isSilent || c.hasVerdict {
		return
	}
	seemsFrozen := c.noteAbandoned(waited)
	if seemsFrozen {
		c.fail(Silent)
	}
	c.hasVerdict = true
}

// noteAbandoned records that a client gave up after waiting without output, and reports whether the server appears to
// be frozen. It ignores a wait that is no longer than the mean for that kind of wait (see waitKind). It also ignores a
// wait of at most twice the mean gap between the call's own outputs.
func (c *Call) noteAbandoned(waited time.Duration) bool {
	s := c.server
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	mean, longest := s.group.latencies.usual(c.waitKind())
	withinOwnPace := waited <= 2*c.waits.meanGap()
	if waited <= mean || withinOwnPace {
		return false
	}
	s.abandoned++
	return waited > longest || s.abandoned >= maxAbandoned || c.isProbe
}
