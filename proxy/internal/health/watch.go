package health

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/health/inferenceprobe"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
)

// A client that gets keep-alives never times out, and so would wait at a frozen engine forever. The proxy therefore
// watches each server that has calls from these clients, with one timer for all of the calls. If the engine produces no
// output for any client during one WatchSettings.Period, the proxy examines the engine for another period. The package
// comment describes the consequences.

const (
	// MinWatchPeriod is the minimum for WatchSettings.Period. A working engine's counters must change within that time,
	// even while it processes a long prompt.
	MinWatchPeriod = 10 * time.Second
	// lastExamination is the number of consecutive examinations that must find no activity in an engine before even the
	// calls that cannot move to another server are ended. These calls wait longer than the others, because an engine
	// can pause and then continue, for example when it compiles a kernel.
	lastExamination = 3
)

// WatchSettings configures how frozen engines are detected for clients that get keep-alives.
type WatchSettings struct {
	// Period is how long an engine must be silent before it is examined, and also how long the examination can wait for
	// a token.
	Period time.Duration
	// Model is the model name in the request for a token. It defaults to the first name that the engine lists.
	Model string
}

// watch detects that a server has frozen while the clients of its calls are receiving keep-alives. The Group's mutex
// guards it. The methods noteOutput, remove and resume do nothing on a nil watch.
type watch struct {
	server *Server
	period time.Duration
	calls  map[*Call]*watchedCall
	timer  *time.Timer
	// quietSince is when the watch began, or when an examination last found that the engine works.
	quietSince time.Time
	// stalls counts the consecutive examinations that found no activity. Keep-alives are stopped while it is above 0.
	stalls int
	// check runs the examinations of the engine. stop cancels the current examination, and is nil before the first.
	check *inferenceprobe.Check
	stop  context.CancelFunc
}

type watchedCall struct {
	keepAlives *keepalive.Gate
	// end cancels the call if the engine is frozen. It is nil for a call that must not be canceled.
	end       context.CancelCauseFunc
	hasOutput bool
}

// Watch monitors the engine for a call whose client gets keep-alives. If the engine freezes, the keep-alives stop and
// the call is canceled with end, unless end is nil. A call that can run on any rank (see Spread) is watched at every
// rank, because one frozen rank keeps its response from completing.
func (c *Call) Watch(keepAlives *keepalive.Gate, end context.CancelCauseFunc) {
	mu := c.server.group.mu
	mu.Lock()
	defer mu.Unlock()
	for _, s := range c.ranks() {
		if s.watch == nil {
			s.watch = s.newWatch()
		}
		s.watch.calls[c] = &watchedCall{keepAlives: keepAlives, end: end, hasOutput: c.waits.outputs > 0}
		if s.watch.stalls > 0 {
			keepAlives.Close()
		}
	}
}

func (s *Server) newWatch() *watch {
	settings := s.group.config.Watch
	w := &watch{server: s, period: settings.Period, calls: map[*Call]*watchedCall{}, quietSince: time.Now()}
	w.check = s.newTokenCheck(balancing.HealthCheck{Timeout: w.period, Model: settings.Model})
	w.timer = time.AfterFunc(w.period, w.onTimer)
	return w
}

func (w *watch) noteOutput(c *Call) {
	if w != nil && w.calls[c] != nil {
		w.calls[c].hasOutput = true
	}
}

// remove stops watching a call, and ends the watch if that was its last call.
func (w *watch) remove(c *Call) {
	if w == nil || w.calls[c] == nil {
		return
	}
	if w.stalls > 0 {
		w.calls[c].keepAlives.Open()
	}
	delete(w.calls, c)
	if len(w.calls) > 0 {
		return
	}
	w.server.watch = nil
	w.timer.Stop()
	if w.stop != nil {
		w.stop()
	}
}

// resume restarts the keep-alives after a stalled engine has shown that it works again.
func (w *watch) resume() {
	if w == nil || w.stalls == 0 {
		return
	}
	w.stalls = 0
	for _, call := range w.calls {
		call.keepAlives.Open()
	}
}

// untilExamination returns how much longer the engine may stay silent before it is examined.
func (w *watch) untilExamination() time.Duration {
	s := w.server
	lastOutput := s.created.Add(time.Duration(s.lastOutput.Load()))
	return w.period - min(time.Since(lastOutput), time.Since(w.quietSince))
}

// onTimer runs when the watch's timer expires, and examines the engine if it has been silent for a whole period. It is
// the only method of watch that locks the mutex itself.
func (w *watch) onTimer() {
	s, mu := w.server, w.server.group.mu
	mu.Lock()
	defer mu.Unlock()
	if s.watch == w && w.untilExamination() <= 0 {
		ctx, stop := context.WithCancel(context.Background())
		defer stop()
		w.stop = stop
		began := time.Now()
		mu.Unlock()
		found := w.check.Examine(ctx)
		mu.Lock()
		if s.watch == w && !(checkedServer{s}).HeardSince(began) {
			w.applyExamination(found)
		}
	}
	if s.watch == w {
		w.timer.Reset(w.untilExamination())
	}
}

func (w *watch) applyExamination(found inferenceprobe.Activity) {
	if found == inferenceprobe.Frozen || found == inferenceprobe.Unknown {
		w.stall(found == inferenceprobe.Frozen)
		return
	}
	w.quietSince = time.Now()
	w.server.noteSignOfWork()
	if found == inferenceprobe.Progresses { // The engine is busy with other work, which explains why the calls wait.
		for _, call := range w.calls {
			call.keepAlives.NoteProgress()
		}
	}
}

// stall handles an examination of the engine that found no activity. It marks the server as Silent and stops the
// keep-alives. If the engine is known to be frozen, stall also cancels the calls that have no output and can move
// elsewhere. After lastExamination consecutive failed examinations, it cancels the other calls to a frozen engine too.
func (w *watch) stall(isFrozen bool) {
	s := w.server
	w.stalls++
	if w.stalls == 1 {
		s.noteNoWork()
		for _, call := range w.calls {
			call.keepAlives.Close()
		}
	}
	if !isFrozen {
		return
	}
	s.isFrozen = true
	hasSubstitute := s.hasSubstitute()
	byAge := func(a, b *Call) int { return cmp.Compare(a.number, b.number) }
	for _, c := range slices.SortedFunc(maps.Keys(w.calls), byAge) {
		call := w.calls[c]
		canMove := hasSubstitute || c.hasFallback
		if call.end != nil && (canMove && !call.hasOutput || w.stalls >= lastExamination) {
			call.end(responsewatch.ErrFrozen)
		}
	}
}

// IsFrozen reports whether at least one server is frozen and all others are frozen or ejected. A server counts as frozen
// only if its engine's counters have stopped, because an engine that is merely silent may be busy with long requests.
func (g *Group) IsFrozen() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.ContainsFunc(g.config.Servers, func(s ConfiguredServer) bool { return s.isFrozen }) &&
		g.allServersMatch(func(s *Server) bool { return s.isFrozen || s.ejectedFor != Healthy })
}

// noteNoWork ejects the server as Silent, if enough other servers are left. The caller holds the mutex.
func (s *Server) noteNoWork() {
	(&Call{server: s, draining: s.retired, awaitsEngine: true}).countFailure(Silent)
}

// hasSubstitute reports whether another server could take a request from this server. The caller holds the mutex.
func (s *Server) hasSubstitute() bool {
	now, config := time.Now(), &s.group.config
	return config.Dispensable || slices.ContainsFunc(config.Servers, func(other ConfiguredServer) bool {
		isStalled := other.watch != nil && other.watch.stalls > 0
		return other.Server != s && other.AvoidedFor(now) == Healthy && !isStalled
	})
}
