package concurrency

import (
	"math"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// The prompt window is the number of bytes of uncached prompts that may wait in an engine, for all proxy Pods together.
// It equals what the engine processes in windowSeconds, and that speed is measured while the window is full. Response
// times cannot reveal the speed, because a non-streaming response also includes the time to generate its output.

const (
	// windowSeconds sets the size of the prompt window, and so how long a request waits in an engine that is busy with
	// prompts. With a shorter time, an engine that serves non-streaming requests would run out of prompts before a
	// reading of its metrics could show that.
	windowSeconds = 1.5
	// FirstWindow is the size of a server's prompt window in bytes until its speed has been measured. It is about 8,000
	// tokens, which a slow GPU processes in 2 seconds.
	FirstWindow = 32 << 10
	// followSeconds is roughly how long the window takes to adapt to a change in the engine's speed.
	followSeconds = 3
	// maxGrowthFactor limits the factor by which one measurement can make a prompt window jump. The engine counts a
	// long prompt all at once when it finishes the prompt, so a measurement can overstate the engine's speed.
	maxGrowthFactor = 4
	// minMeasurement is the minimum duration of a speed measurement. Without it, the work of a whole engine step could
	// be divided by the short time between two close readings.
	minMeasurement = 400 * time.Millisecond
	bytesPerToken  = 4

	// An engine's metrics include a new request only after its next step. busyDelay is how long that may take while the
	// metrics are changing, and idleDelay is how long it may take while they show no requests at all.
	busyDelay, idleDelay = 200 * time.Millisecond, time.Second
)

// window computes one server's prompt window (how many bytes of prompts may wait in the engine) from its readings.
type window struct {
	// byEngine is the window size computed from the engine's token counter. All proxy Pods see the same counter, which
	// keeps their windows similar. byOwnCount is a rough window size computed from the sizes of this Pod's own prompts.
	byEngine, byOwnCount float64
	last                 loadmetrics.Reading
	// countedUntil is the cutoff of the last reading: requests that were sent before this time are assumed to be
	// included in it.
	countedUntil time.Time
	measurement  measurement
}

// measurement is a measurement of the engine's prompt processing speed. It lasts from a reading at which the window was
// full to the next reading that shows progress with prompts.
type measurement struct {
	// began is when the measurement started, or zero if none is in progress. first is the reading at that time.
	began time.Time
	first loadmetrics.Reading
	// begunSize is the size in bytes of the prompts that the engine has started during the measurement (the sum of
	// load.Progress.Begun). hadGap is true if there was an interval between two readings in which the window was never
	// full.
	begunSize float64
	hadGap    bool
}

// countsPrompts reports whether an engine exposes the token counters that a window needs. An engine that has not
// processed anything yet is assumed to count prompts, because otherwise a new replica would get the whole backlog at
// once.
func countsPrompts(r loadmetrics.Reading) bool {
	return r.CountsOutput && (r.Input > 0 || r.Output == 0)
}

// add updates the window from the next reading and sets it on the server. It reports whether the window has kept
// requests waiting in the proxy's queue.
func (w *window) add(r loadmetrics.Reading, s Server) (queuesRequests bool) {
	if !countsPrompts(r) {
		s.SetWindow(0)
		return false
	}
	now := time.Now()
	switch {
	case r.Output != w.last.Output, r.Cache != w.last.Cache, r.Running != w.last.Running, r.Waiting != w.last.Waiting:
		w.countedUntil = now.Add(-busyDelay)
	case r.Running+r.Waiting == 0 && now.Sub(w.countedUntil) > idleDelay:
		w.countedUntil = now.Add(-idleDelay)
	}
	w.last = r
	progress := s.NoteReading(load.Gauges{Waiting: r.Waiting, CountedUntil: w.countedUntil, Read: bytesPerToken * r.Input})
	w.measure(r, progress, now)
	// byOwnCount takes over if the proxy greatly overestimates prompt sizes, for example when the engine has cached
	// more than the proxy knows.
	s.SetWindow(int(min(max(1, w.byEngine, w.byOwnCount/2), math.MaxInt32)))
	return progress.HasQueuedRequests
}

func (w *window) measure(r loadmetrics.Reading, progress load.Progress, now time.Time) {
	m := &w.measurement
	if !m.began.IsZero() {
		m.begunSize, m.hadGap = m.begunSize+progress.Begun, m.hadGap || !progress.WasFull
		if r.Input == m.first.Input || now.Sub(m.began) < minMeasurement {
			return
		}
		w.follow(r, now.Sub(m.began).Seconds())
	}
	*m = measurement{}
	if progress.WasFull {
		m.began, m.first = now, r
	}
}

// follow completes a measurement with its last reading r, and moves the window sizes toward the measured speed.
func (w *window) follow(r loadmetrics.Reading, seconds float64) {
	m := &w.measurement
	did := sampleOf(r, m.first)
	// An engine that had too few prompts, or that was saturated for another reason, may be able to process prompts
	// faster than was measured. In that case, the window may only grow.
	showsSpeed := !m.hadGap && did.isMostlyPrompts()
	approach := func(size *float64, wanted float64) {
		if showsSpeed || wanted > *size {
			*size += (wanted - *size) * min(1, seconds/followSeconds)
		}
	}
	byEngine := windowSeconds * bytesPerToken * did.input / seconds
	approach(&w.byEngine, byEngine)
	approach(&w.byOwnCount, windowSeconds*m.begunSize/seconds)
	if r.Waiting == 0 {
		w.byEngine = max(w.byEngine, min(byEngine, maxGrowthFactor*max(w.byEngine, FirstWindow)))
	}
}
