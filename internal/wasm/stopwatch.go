package wasm

import (
	"errors"
	"fmt"
	"runtime"
	"time"
)

// unmeasured is the time at the start of a callback that does not count against its limit. Most callbacks end sooner,
// which avoids a system call to read the CPU time.
const unmeasured = 500 * time.Microsecond

var epoch = time.Now()

var errTimeout = errors.New("it ran for more than its limit")

// stopwatch limits the CPU time of a callback. A limit on wall-clock time would abort healthy plugins, because a
// throttled container can be paused for longer than any useful limit.
type stopwatch struct {
	limit time.Duration
	// began is when the stopwatch was started, and next is when the CPU time is next read. Both are relative to epoch.
	began, next time.Duration
	// base is the thread's CPU time when the goroutine was locked to it, plus any exempt time since.
	base   time.Duration
	locked bool
	// used is the CPU time that counted against the limit. It is set by stop.
	used time.Duration
}

func (s *stopwatch) start(limit time.Duration) {
	s.limit, s.began, s.used = limit, time.Since(epoch), 0
	s.next = s.began + unmeasured
}

// exempt runs host work without counting its time against the callback's limit.
func (s *stopwatch) exempt(work func()) {
	if !s.locked {
		work() // Measuring has not begun yet; it begins at a later check.
		return
	}
	before := threadTime()
	work()
	s.base += threadTime() - before
}

// check panics if the callback has exceeded its CPU time limit. A panic is how a host function aborts a call.
func (s *stopwatch) check() {
	now := time.Since(epoch)
	if now < s.next {
		return
	}
	if !s.locked {
		runtime.LockOSThread()
		s.locked, s.base = true, threadTime()
	}
	left := s.limit - (threadTime() - s.base)
	if left <= 0 {
		panic(fmt.Errorf("%w of %s", errTimeout, s.limit))
	}
	s.next = now + left
}

// stop ends the measurement and returns the elapsed wall-clock time.
func (s *stopwatch) stop() time.Duration {
	if s.locked {
		s.locked, s.used = false, threadTime()-s.base
		runtime.UnlockOSThread()
	}
	return time.Since(epoch) - s.began
}
