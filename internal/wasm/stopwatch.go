package wasm

import (
	"errors"
	"fmt"
	"runtime"
	"time"
)

// unmeasured is the time at the start of a callback that is free. Most end sooner, and need no system call.
const unmeasured = 500 * time.Microsecond

var epoch = time.Now()

var errTimeout = errors.New("it ran for more than its limit")

// stopwatch limits the CPU time of a callback. A throttled container stands still for longer than any useful limit, so
// the time on the clock would end healthy plugins.
type stopwatch struct {
	limit time.Duration
	// began is when it was started, and next when the CPU time is read again, since the epoch.
	began, next time.Duration
	// base is the CPU time of the thread when the goroutine was locked to it.
	base   time.Duration
	locked bool
	// used is the CPU time that has counted, once it is stopped.
	used time.Duration
}

func (w *stopwatch) start(limit time.Duration) {
	w.limit, w.began, w.used = limit, time.Since(epoch), 0
	w.next = w.began + unmeasured
}

// exempt runs work of the host whose time does not count.
func (w *stopwatch) exempt(work func()) {
	if !w.locked {
		work() // The count begins at the next check.
		return
	}
	before := threadTime()
	work()
	w.base += threadTime() - before
}

// check panics if the time is over. That is how a host function ends a call.
func (w *stopwatch) check() {
	now := time.Since(epoch)
	if now < w.next {
		return
	}
	if !w.locked {
		runtime.LockOSThread()
		w.locked, w.base = true, threadTime()
	}
	left := w.limit - (threadTime() - w.base)
	if left <= 0 {
		panic(fmt.Errorf("%w of %s", errTimeout, w.limit))
	}
	w.next = now + left
}

// stop returns the time on the clock.
func (w *stopwatch) stop() time.Duration {
	if w.locked {
		w.locked, w.used = false, threadTime()-w.base
		runtime.UnlockOSThread()
	}
	return time.Since(epoch) - w.began
}
