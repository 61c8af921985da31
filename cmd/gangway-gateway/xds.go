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

// handOverInterval is how long a data plane keeps its connection to a stale replica.
const handOverInterval = time.Second

// xdsServer is the Runnable that serves data planes. Those that connect before the first snapshot wait for it.
type xdsServer struct {
	*discovery.Server
	address   string
	tls       *tls.Config
	listening atomic.Bool
}

// NeedLeaderElection returns false: all replicas serve data planes.
func (s *xdsServer) NeedLeaderElection() bool { return false }

func (s *xdsServer) missing() string {
	if s.listening.Load() {
		return ""
	}
	return "xDS server"
}

// Start serves until the context ends.
//
// A stale replica ends the streams of its data planes, but they would open the next ones on the same connection. Only a
// new connection lets the Service choose another replica, and gRPC asks clients for one only when a server stops. So
// a stale replica keeps replacing its gRPC server.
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

// serveUntilStale accepts connections until ctx ends, or until the replica is stale at the end of a handOverInterval.
// It closes the listener.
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
