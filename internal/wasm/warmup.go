package wasm

import (
	"errors"
	"fmt"
	"time"
)

// Many plugins build something at its first use, such as regular expressions. That takes longer than a callback may. If the
// limit ended it, the next instance would begin the same work, and no request would ever pass.
//
// So the callbacks of an instance can together exceed their limits by warmUpTime. A plugin that loops would get that again
// with each new instance, so a slot grants none for warmUpPause after it was not enough.
const (
	warmUpTime  = time.Second
	warmUpPause = 30 * time.Second
)

// warmUp is the account of an instance.
type warmUp struct {
	// used is the time beyond their limits of the callbacks that have succeeded.
	used time.Duration
	// done says that one of them needed more than twice its limit, so that a new instance would probably need that too.
	done bool
}

// failedWarmUps is the account of a slot, which outlasts its instances.
type failedWarmUps struct {
	// wasted is the time beyond their limits of the callbacks that have failed since an instance was last warm. It counts
	// against the next instances, or else a plugin could take warmUpTime for each request, and trap just before its end.
	wasted      time.Duration
	pausedUntil time.Time
}

func (f *failedWarmUps) paused() bool { return time.Now().Before(f.pausedUntil) }

// runWithWarmUp runs a callback of a started instance, which can exceed the limit by what is left to warm up.
func (in *instance) runWithWarmUp(call step, limit time.Duration) error {
	failed := &in.slot.failedWarmUps
	paused, extra := failed.paused(), time.Duration(0)
	if !paused {
		extra = max(warmUpTime-in.warmUp.used-failed.wasted, 0)
	}
	err := in.run(call, limit+extra)
	overtime := max(in.watch.used-limit, 0)
	switch {
	case errors.Is(err, errTimeout):
		if !paused {
			*failed = failedWarmUps{pausedUntil: time.Now().Add(warmUpPause)}
		}
		return fmt.Errorf("it ran for more than %s, and has no time left to warm up; if it needs longer, raise sandbox.maxExecutionTimeMs", limit)
	case err != nil:
		failed.wasted += overtime
	default:
		in.warmUp.used += overtime
		if overtime > limit {
			in.warmUp.done, failed.wasted = true, 0
		}
	}
	return err
}

// needsReplacement reports whether a callback has failed, and a new instance would serve better. One that could not warm up
// would fail every request, only because one request has made the plugin loop.
func (in *instance) needsReplacement() bool {
	if !in.restored {
		return false
	}
	return !in.warmUp.done || !in.slot.failedWarmUps.paused()
}
