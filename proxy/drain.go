package proxy

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"
)

const (
	// defaultLastRequestWait is how long a drain keeps idle connections open, in case their clients send one more
	// request.
	defaultLastRequestWait = 2 * time.Second
	// drainPollInterval is how often a drain checks its counters. It polls instead of using a sync.WaitGroup, which
	// must not be incremented from zero while a goroutine waits on it.
	drainPollInterval = 10 * time.Millisecond
)

// drain waits for all requests to finish, and ends any that remain after the timeout.
func (s *server) drain(timeout time.Duration) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	defer s.cancel()
	// Accept new requests only in the first half of the timeout. A client can retry a request that was reset, but
	// cannot recover a truncated response.
	s.awaitLastRequests(time.Now().Add(timeout / 2))
	context.AfterFunc(ctx, s.cancel)
	if s.http.Shutdown(ctx) != nil {
		s.cancel()
		_ = s.http.Close() // Close closes all connections even if it returns an error.
	}
	// Shutdown does not wait for WebSockets and forwarded connections. The extra second lets the requests that were
	// just ended write their log lines.
	deadline, _ := ctx.Deadline()
	awaitZero(&s.requests, deadline.Add(time.Second))
}

// awaitLastRequests gives clients time to send one more request on their connections. The response to that request
// tells the client that the connection is closing. Shutdown alone closes each connection as soon as it is idle, and
// would reset a request that is already in transit.
//
// A stream that began before the drain cannot announce that its connection is closing, and an agent sends its next
// request as soon as the stream ends. The wait therefore starts when the last such response ends.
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
