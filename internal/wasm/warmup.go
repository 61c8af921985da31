package wasm

import (
	"errors"
	"fmt"
	"time"
)

// Many plugins initialize something on first use, such as regular expressions, which takes longer than a callback's
// time limit. If the limit aborted that work, the next instance would start it again, and no request would ever
// succeed.
//
// An instance's callbacks may therefore exceed their limits by a total of warmUpTime. A plugin that loops forever would
// get this allowance again with each new instance. So once an instance has used up its allowance, its slot does not
// grant another until warmUpPause has passed.
const (
	warmUpTime  = time.Second
	warmUpPause = 30 * time.Second
)

// warmUp tracks how much of its extra time for lazy initialization an instance has used.
type warmUp struct {
	// used is the total time by which successful callbacks have exceeded their limits.
	used time.Duration
	// done is true if a successful callback took more than twice its limit, so a new instance would probably need to
	// warm up too.
	done bool
}

// failedWarmUps tracks the warm-up time that failed callbacks have consumed in a slot. It outlives the slot's
// instances.
type failedWarmUps struct {
	// wasted is the total time by which failed callbacks have exceeded their limits since an instance last warmed up.
	// It is deducted from the next instances' allowance. Otherwise a plugin could use almost all of warmUpTime on every
	// request, and then trap.
	wasted      time.Duration
	pausedUntil time.Time
}

func (f *failedWarmUps) paused() bool { return time.Now().Before(f.pausedUntil) }

// runWithWarmUp runs a callback of a started instance, and lets it exceed its time limit by the remaining warm-up
// allowance.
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

// needsReplacement reports whether the instance has had a failed callback, and a new instance would serve better. A
// warmed-up instance is kept while warm-ups are paused, because its replacement could not warm up. The replacement
// would then fail every request, just because one request made the plugin loop.
func (in *instance) needsReplacement() bool {
	if !in.restored {
		return false
	}
	return !in.warmUp.done || !in.slot.failedWarmUps.paused()
}
