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

// probeInterval is the time between probes, and for the answer to one.
const probeInterval = 5 * time.Second

// watch ends the call if its picker is frozen, until ctx ends. A picker with flow control keeps a request in its queue for
// as long as the servers are full, so waiting alone says nothing. gRPC's servers close a connection with frequent pings;
// a probe is a health check, and any answer to it will do.
func (c *Call) watch(ctx context.Context, conn *grpc.ClientConn) {
	called, ok := peer.FromContext(c.stream.Context())
	for ok && ctx.Err() == nil {
		var probed peer.Peer
		probe, cancel := context.WithTimeout(ctx, probeInterval)
		_, err := healthv1.NewHealthClient(conn).Check(probe, &healthv1.HealthCheckRequest{}, grpc.Peer(&probed))
		// The replicas of a picker take turns.
		if status.Code(err) == codes.DeadlineExceeded && probed.Addr != nil && probed.Addr.String() == called.Addr.String() {
			c.cancel(fmt.Errorf("%s did not respond to a health check within %s", called.Addr, probeInterval))
		}
		<-probe.Done()
		cancel()
	}
}
