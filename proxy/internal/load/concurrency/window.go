package concurrency

import (
	"math"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/loadmetrics"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// The window is how many bytes of uncached prompts may wait in an engine, for all data planes together. It is what the engine reads
// in windowSeconds. That speed is measured while the window is full. The times of answers cannot tell it, since an answer without a
// stream also includes the time for its output.

const (
	// windowSeconds is how long a request waits in an engine that is busy with prompts. With less, an engine whose answers are no
	// streams would run dry before a reading shows it.
	windowSeconds = 1.5
	// FirstWindow holds until the speed is measured. It is about 8,000 tokens, which a slow GPU reads in 2 seconds.
	FirstWindow = 32 << 10
	// followSeconds is about how long the window takes to follow the speed.
	followSeconds = 3
	// maxLeap is the most by which one measurement multiplies a window. A long prompt is counted all at once, at its end.
	maxLeap = 4
	// minMeasurement keeps the work of a whole step from being divided by the time between two close readings.
	minMeasurement = 400 * time.Millisecond
	bytesPerToken  = 4

	// An engine shows a request only after a step. busyDelay is how long that may take, and idleDelay how long an engine may go on
	// showing no requests at all.
	busyDelay, idleDelay = 200 * time.Millisecond, time.Second
)

// window follows the readings of one server.
type window struct {
	// byEngine is the window by the engine's count of tokens. That count is the same for all data planes, and so keeps their windows
	// alike. byOwnCount is the window by the sizes of the own prompts, which is rough.
	byEngine, byOwnCount float64
	last                 loadmetrics.Reading
	// countedUntil is the time until which the last reading has counted the requests that were sent.
	countedUntil time.Time
	measurement  measurement
}

// measurement lasts from a reading at which the window was full to the next reading that shows progress with prompts.
type measurement struct {
	// began is zero if there is no measurement. first is the reading of that time.
	began time.Time
	first loadmetrics.Reading
	// begunSize is the sum of load.Progress.Begun. hadGap says that the window was not full between some two readings.
	begunSize float64
	hadGap    bool
}

// countsPrompts reports whether an engine shows what a window needs. An engine that has done nothing yet is given the benefit of
// the doubt, or a new replica would get the whole backlog at once.
func countsPrompts(r loadmetrics.Reading) bool {
	return r.CountsOutput && (r.Input > 0 || r.Output == 0)
}

// add takes the next reading, gives the server its window, and reports whether that has held requests back.
func (w *window) add(r loadmetrics.Reading, s Server) (holdsRequests bool) {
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
	// The own count takes over if sizes are far too large, as when the cache has more than it is known to have.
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

// follow ends a measurement with its last reading.
func (w *window) follow(r loadmetrics.Reading, seconds float64) {
	m := &w.measurement
	did := sampleOf(r, m.first)
	// An engine that has had too little to read, or that was full for another reason, can read more than it has.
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
		w.byEngine = max(w.byEngine, min(byEngine, maxLeap*max(w.byEngine, FirstWindow)))
	}
}
