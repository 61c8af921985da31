// Package traffichistory measures the models' traffic continuously, and keeps the last few minutes for the console's
// plots.
//
// Each measurement is the same as the one that kubectl gangway top takes. A request is counted only when it ends, so a
// short measurement window would make the numbers jump. The windows are therefore long, and they overlap.
package traffichistory

import (
	"context"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const (
	// Window is the duration that one measurement covers, and interval is the time between the starts of two
	// measurements.
	Window   = 10 * time.Second
	interval = 2 * time.Second
	// Span is how long measurements are kept.
	Span = 5 * time.Minute
	// failurePause is how long measuring pauses after a measurement fails.
	failurePause = 5 * time.Second
	// idleTimeout is how long measuring continues after the last call to Read.
	idleTimeout = 30 * time.Minute
)

// Measure is a function that measures the traffic of all Gateways for the duration of window, starting now.
type Measure func(ctx context.Context, window time.Duration) ([]adminapi.Traffic, error)

// Sample is the result of one traffic measurement.
type Sample struct {
	Time time.Time
	// Models holds each model's traffic, summed over all Gateways and keyed by NAMESPACE/NAME.
	Models map[string]*adminapi.Model
}

// Reading is an immutable snapshot of a Meter's measurements.
type Reading struct {
	// History holds the successful measurements, oldest first. Gateways holds the per-Gateway details of the latest
	// measurement in History.
	History  []Sample
	Gateways []adminapi.Traffic
	// Err is the error of the latest measurement, or nil if it succeeded.
	Err error
}

// Latest returns the most recent sample, or the zero Sample before the first successful measurement.
func (r Reading) Latest() Sample {
	if len(r.History) == 0 {
		return Sample{}
	}
	return r.History[len(r.History)-1]
}

// Meter measures traffic periodically and keeps the recent history. The zero value is ready to use.
type Meter struct {
	mu           sync.Mutex
	reading      Reading
	read, failed time.Time
}

// Read returns the measurements so far. It also keeps the Meter active, because measuring pauses when there have been
// no reads for a long time.
func (m *Meter) Read() Reading {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.read = time.Now()
	return m.reading
}

// Run takes overlapping measurements at a fixed interval until ctx is canceled.
func (m *Meter) Run(ctx context.Context, measure Measure) {
	m.Read()
	var running sync.WaitGroup
	defer running.Wait()
	// After startup or a pause, the window starts short and then grows, so that the first numbers appear quickly.
	const shortest = time.Second
	next := shortest
	wait.NonSlidingUntilWithContext(ctx, func(ctx context.Context) {
		if m.isPaused() {
			next = shortest
			return
		}
		window := next
		next = min(next+interval, Window)
		running.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, window+Window)
			defer cancel()
			m.record(measure(ctx, window))
		})
	}, interval)
}

func (m *Meter) isPaused() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return time.Since(m.read) > idleTimeout || time.Since(m.failed) < failurePause
}

func (m *Meter) record(gateways []adminapi.Traffic, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := time.Now()
	if err != nil {
		m.reading.Err, m.failed = err, now
		return
	}
	history := slices.DeleteFunc(slices.Clone(m.reading.History), func(s Sample) bool { return now.Sub(s.Time) > Span })
	m.reading = Reading{History: append(history, Sample{now, ByModel(gateways)}), Gateways: gateways}
}
