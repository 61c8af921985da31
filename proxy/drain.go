package proxy

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"
)

const (
	// defaultLastRequestWait is how long a drain keeps connections without requests open.
	defaultLastRequestWait = 2 * time.Second
	// drainPollInterval is how often a drain reads its counters. It polls, because a sync.WaitGroup must not grow again
	// while somebody waits for it.
	drainPollInterval = 10 * time.Millisecond
)

// drain waits until all requests are complete, and ends them after the timeout.
func (s *server) drain(timeout time.Duration) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	defer s.cancel()
	// The second half takes no new requests, since a client can repeat one that was reset, but not an answer that was cut.
	s.awaitLastRequests(time.Now().Add(timeout / 2))
	context.AfterFunc(ctx, s.cancel)
	if s.http.Shutdown(ctx) != nil {
		s.cancel()
		_ = s.http.Close() // All connections are closed, with or without an error.
	}
	// Shutdown does not wait for WebSockets and forwarded connections. What was ended needs a moment to be logged.
	deadline, _ := ctx.Deadline()
	awaitZero(&s.requests, deadline.Add(time.Second))
}

// awaitLastRequests gives clients the time to use their connections once more, and to learn from that response that they end.
// Shutdown closes each connection as soon as it has no request, and so resets one that is on its way.
//
// A stream that began before the drain cannot say that its connection ends, and an agent asks again the moment that it is
// complete. So the time counts from the end of the last such response.
func (s *server) awaitLastRequests(deadline time.Time) {
	wait := cmp.Or(s.options.lastRequestWait, defaultLastRequestWait)
	quietSince := time.Now()
	for s.connections.Load() > 0 && time.Now().Before(deadline) {
		if s.keptAlive.Load() > 0 {
			quietSince = time.Now()
		} else if time.Since(quietSince) >= wait {
			return
		}
		time.Sleep(drainPollInterval)
	}
}

func awaitZero(n *atomic.Int64, deadline time.Time) {
	for n.Load() > 0 && time.Now().Before(deadline) {
		time.Sleep(drainPollInterval)
	}
}
