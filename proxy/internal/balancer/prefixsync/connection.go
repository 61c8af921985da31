package prefixsync

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/go-logr/logr"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
)

const (
	firstRetry = 100 * time.Millisecond
	maxRetry   = 10 * time.Second
	// quietFailures is the number of consecutive failed attempts at which a message is logged. A few failures are
	// normal until an attempt reaches the leader.
	quietFailures = 15
)

// Run keeps the Exchange connected to the control plane's relay until ctx is done.
//
// All proxy Pods must use the same control plane replica, so only the leader relays messages. The Service sends a
// connection to any replica, so each attempt opens a new connection.
func (e *Exchange) Run(ctx context.Context, connect func() (*grpc.ClientConn, error), node string, log logr.Logger) {
	retry, failures := firstRetry, 0
	for ctx.Err() == nil {
		joined, err := e.join(ctx, connect, node)
		retry, failures = min(2*retry, maxRetry), failures+1
		if joined || e.isAwaited.Load() {
			retry, failures = firstRetry, 0
		}
		e.isUnreachable.Store(!joined && status.Code(err) != codes.FailedPrecondition)
		e.noteChange()
		if failures == quietFailures {
			log.Info("Picks servers without knowing the prompts of other data planes", "reason", status.Convert(err).Message())
		}
		select {
		case <-ctx.Done():
		case <-time.After(rand.N(retry)):
		}
	}
}

// awaitRelay waits until the Exchange has joined the relay, the control plane is found to be unreachable, or ctx is
// done. While it waits, Run looks for the leader without backing off.
func (e *Exchange) awaitRelay(ctx context.Context) {
	e.isAwaited.Store(true)
	defer e.isAwaited.Store(false)
	for !e.Joined() && !e.isUnreachable.Load() {
		if !e.awaitChange(ctx) {
			return
		}
	}
}

// awaitChange waits until e.changed is signaled. It returns false if ctx is done first.
func (e *Exchange) awaitChange(ctx context.Context) bool {
	select {
	case <-e.changed:
		return true
	case <-ctx.Done():
		return false
	}
}

func (e *Exchange) noteChange() {
	select {
	case e.changed <- struct{}{}:
	default:
	}
}

func (e *Exchange) join(ctx context.Context, connect func() (*grpc.ClientConn, error), node string) (joined bool, _ error) {
	connection, err := connect()
	if err != nil {
		return false, err
	}
	defer connection.Close() //nolint:errcheck // Its only stream has failed.
	stream, err := peerrelay.Join(ctx, connection, node)
	if err != nil {
		return false, err
	}
	return e.Serve(ctx, stream)
}
