// Package traffichistory measures the traffic of models again and again, and keeps the last minutes of it for plots.
//
// Each measurement is one of kubectl gangway top. A request counts only when it ends, so a short window would make the figures
// jump. The windows are therefore long, and overlap.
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
	// Window is the time that a measurement covers, and interval the time between two.
	Window   = 10 * time.Second
	interval = 2 * time.Second
	// Span is how long measurements are kept.
	Span = 5 * time.Minute
	// failurePause is the time without measurements after one has failed.
	failurePause = 5 * time.Second
	// attention is how long the measurements go on while nobody reads them.
	attention = 30 * time.Minute
)

// Measure returns the traffic of all Gateways from now until the end of a window.
type Measure func(ctx context.Context, window time.Duration) ([]adminapi.Traffic, error)

// Sample is one measurement.
type Sample struct {
	Time time.Time
	// Models are by NAMESPACE/NAME, with their traffic on all Gateways.
	Models map[string]*adminapi.Model
}

// Reading is what a Meter knows at one moment. It is never changed.
type Reading struct {
	// History ends with the latest measurement that has succeeded, of which Gateways has the details.
	History  []Sample
	Gateways []adminapi.Traffic
	// Err is why there is no later one.
	Err error
}

// Latest returns the zero Sample before the first measurement.
func (r Reading) Latest() Sample {
	if len(r.History) == 0 {
		return Sample{}
	}
	return r.History[len(r.History)-1]
}

// Meter is ready for use as the zero value.
type Meter struct {
	mu           sync.Mutex
	reading      Reading
	read, failed time.Time
}

// Read returns what is known, and keeps the Meter running.
func (m *Meter) Read() Reading {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.read = time.Now()
	return m.reading
}

// Run measures until ctx ends.
func (m *Meter) Run(ctx context.Context, measure Measure) {
	m.Read()
	var running sync.WaitGroup
	defer running.Wait()
	// After a start or a pause, the windows grow from a short one, so that the first figures come soon.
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
	return time.Since(m.read) > attention || time.Since(m.failed) < failurePause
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
