package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"

	"github.com/gangway-serving/gangway/gateway/discovery"
)

// handOverInterval is how often the xDS server checks whether the replica's caches are stale, and therefore about how
// long a proxy Pod stays connected to a stale replica.
const handOverInterval = time.Second

// xdsServer is the Runnable that serves xDS to the proxy Pods. Pods that connect before the first snapshot is ready
// wait for it.
type xdsServer struct {
	*discovery.Server
	address   string
	tls       *tls.Config
	listening atomic.Bool
}

// NeedLeaderElection returns false, because every replica serves proxy Pods.
func (s *xdsServer) NeedLeaderElection() bool { return false }

func (s *xdsServer) missing() string {
	if s.listening.Load() {
		return ""
	}
	return "xDS server"
}

// Start serves xDS until ctx is cancelled.
//
// While this control plane replica's caches are stale, Start repeatedly replaces the gRPC server, to move the proxy
// Pods to another replica. Ending their streams is not enough, because they would open new streams on the same
// connection. The Service can choose another replica only for a new connection, and gRPC asks clients to reconnect only
// when a server stops.
func (s *xdsServer) Start(ctx context.Context) error {
	var stopping sync.WaitGroup
	defer stopping.Wait()
	defer s.Stop()
	for ctx.Err() == nil {
		listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.address)
		if err != nil {
			return fmt.Errorf("xds.bindAddress: %w", err)
		}
		s.listening.Store(true)
		server := s.GRPC(s.tls)
		err = s.serveUntilStale(ctx, server, listener)
		stopping.Go(server.GracefulStop)
		if err != nil {
			return err
		}
	}
	return nil
}

// serveUntilStale accepts connections until ctx is cancelled or the replica's caches are stale, which it checks every
// handOverInterval. It closes the listener.
func (s *xdsServer) serveUntilStale(ctx context.Context, server *grpc.Server, listener net.Listener) error {
	defer listener.Close()
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(listener) }()
	for {
		select {
		case err := <-failed:
			return fmt.Errorf("serve xDS: %w", err)
		case <-ctx.Done():
			return nil
		case <-time.After(handOverInterval):
			if s.Freshness.WhileFresh().Err() != nil {
				return nil
			}
		}
	}
}
