package endpointpicker

import (
	"context"
	"fmt"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	healthv1 "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
)

// probeInterval is both the time between health probes of a picker and the timeout of each probe.
const probeInterval = 5 * time.Second

// watch probes the picker until ctx ends, and cancels the call if the picker is frozen. A long wait alone proves
// nothing, because a picker with flow control queues a request for as long as the servers are full. The probes are
// health checks instead of pings, because gRPC servers close a connection that pings frequently. Any response to a
// probe counts, even an error.
func (c *Call) watch(ctx context.Context, conn *grpc.ClientConn) {
	called, ok := peer.FromContext(c.stream.Context())
	for ok && ctx.Err() == nil {
		var probed peer.Peer
		probe, cancel := context.WithTimeout(ctx, probeInterval)
		_, err := healthv1.NewHealthClient(conn).Check(probe, &healthv1.HealthCheckRequest{}, grpc.Peer(&probed))
		// Probes go to the picker's replicas in round-robin order, so only a timeout from this call's replica counts.
		if status.Code(err) == codes.DeadlineExceeded && probed.Addr != nil && probed.Addr.String() == called.Addr.String() {
			c.cancel(fmt.Errorf("%s did not respond to a health check within %s", called.Addr, probeInterval))
		}
		<-probe.Done()
		cancel()
	}
}
