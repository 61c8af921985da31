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

// A client that gets keep-alives never gives up, and so would wait at a frozen engine for ever. While a server has such calls, the
// data plane therefore watches it, with one timer for all calls. After a period without output for anybody, it examines the engine
// for a further period. The package comment says what follows.

const (
	// MinWatchPeriod is the shortest period. An engine's counters must move in that time, also while it reads a long prompt.
	MinWatchPeriod = 10 * time.Second
	// lastExamination is the examination in a row that also ends the calls which cannot go to another server. These calls wait longer
	// than the others, because an engine can stand still for a while and then go on, as when it compiles a kernel.
	lastExamination = 3
)

// WatchSettings says how the servers of a Group are watched.
type WatchSettings struct {
	// Period is the silence before an examination, and also the time that the examination takes.
	Period time.Duration
	// Model is the name under which the engine is asked for a token. Default: the first name that the engine lists.
	Model string
}

// watch has the calls at one server whose clients get keep-alives. The mutex of the Group guards it. Its methods do nothing for nil.
type watch struct {
	server *Server
	period time.Duration
	calls  map[*Call]*watchedCall
	timer  *time.Timer
	// quietSince is when the watch has begun, or when an examination has last found the engine at work.
	quietSince time.Time
	// stalls counts the examinations in a row that have found no work. Keep-alives stop while it is above 0.
	stalls int
	// check belongs to the examination. stop ends the examination, and is nil before the first.
	check *inferenceprobe.Check
	stop  context.CancelFunc
}

type watchedCall struct {
	keepAlives *keepalive.Gate
	// end is nil for a call that must not be ended.
	end       context.CancelCauseFunc
	hasOutput bool
}

// Watch is for a call whose client gets keep-alives. If the engine is frozen, the call is ended with end, unless that is nil.
// A call that spreads is watched at each rank, since one frozen rank keeps its answer from ending.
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
	w.timer = time.AfterFunc(w.period, w.look)
	return w
}

func (w *watch) noteOutput(c *Call) {
	if w != nil && w.calls[c] != nil {
		w.calls[c].hasOutput = true
	}
}

// remove ends the watch with its last call.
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

// resume is for an engine that works again.
func (w *watch) resume() {
	if w == nil || w.stalls == 0 {
		return
	}
	w.stalls = 0
	for _, call := range w.calls {
		call.keepAlives.Open()
	}
}

// untilExamination returns how much longer the engine may be silent.
func (w *watch) untilExamination() time.Duration {
	s := w.server
	lastOutput := s.created.Add(time.Duration(s.heard.Load()))
	return w.period - min(time.Since(lastOutput), time.Since(w.quietSince))
}

// look runs when the timer expires. It is the only method that takes the mutex itself.
func (w *watch) look() {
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
			w.judge(found)
		}
	}
	if s.watch == w {
		w.timer.Reset(w.untilExamination())
	}
}

func (w *watch) judge(found inferenceprobe.Activity) {
	if found == inferenceprobe.Frozen || found == inferenceprobe.Unknown {
		w.stall(found == inferenceprobe.Frozen)
		return
	}
	w.quietSince = time.Now()
	w.server.noteSignOfWork()
	if found == inferenceprobe.Progresses { // That explains why the calls wait.
		for _, call := range w.calls {
			call.keepAlives.NoteProgress()
		}
	}
}

// stall is for an examination that has found no work.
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
	hasSubstitute := s.hasSubstitute()
	byAge := func(a, b *Call) int { return cmp.Compare(a.number, b.number) }
	for _, c := range slices.SortedFunc(maps.Keys(w.calls), byAge) {
		call := w.calls[c]
		canMove := hasSubstitute || c.hasStandIn
		if call.end != nil && (canMove && !call.hasOutput || w.stalls >= lastExamination) {
			call.end(responsewatch.ErrFrozen)
		}
	}
}

// noteNoWork ejects the server as Silent, if it can be spared. The caller holds the mutex.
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
