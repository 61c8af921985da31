package simulation

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// A list of prompts begins on two engines. During that trial, its other parts hold slots that no engine sees.

func (r *request) noteEngine(e *engine, now time.Duration) {
	if slices.Contains(r.engines, e) {
		return
	}
	r.engines = append(r.engines, e)
	if len(r.engines) == 2 {
		r.spread = now
	}
}

// mayHaveListOnTrial is true until the parts that have waited have arrived at their engines.
func (d *deployment) mayHaveListOnTrial(now time.Duration) bool {
	return len(d.engines) > 2 && slices.ContainsFunc(d.requests, func(r *request) bool {
		return r.sequences() > 1 && len(r.engines) >= 2 && now <= r.spread+requestquarantine.IsolationTime+2*step
	})
}

// outsideTrials is for the promises that take each slot for a sequence in an engine.
func outsideTrials(check func(moment) error) func(moment) error {
	return func(m moment) error {
		if slotsOfListOnTrial.Applies(m.mayHaveListOnTrial(m.now)) {
			return nil
		}
		return check(m)
	}
}
