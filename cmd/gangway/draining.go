package main

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

const (
	// A server that stops waits until it had no request for quietTime, but at most for maxDrain.
	quietTime = time.Second
	maxDrain  = 5 * time.Second
)

// drainingServer lets API servers close their connections before it stops. They keep using a connection after the endpoint
// is removed, and do not repeat a request that they have sent just as the server closed it.
type drainingServer struct {
	webhook.Server
	stopping    atomic.Bool
	lastRequest atomic.Pointer[time.Time]
}

// Register implements webhook.Server.
func (s *drainingServer) Register(path string, hook http.Handler) {
	s.Server.Register(path, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.lastRequest.Store(new(time.Now())); s.stopping.Load() {
			w.Header().Set("Connection", "close")
		}
		hook.ServeHTTP(w, r)
	}))
}

// Start implements webhook.Server.
func (s *drainingServer) Start(ctx context.Context) error {
	serving, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	defer context.AfterFunc(ctx, func() {
		s.stopping.Store(true)
		s.awaitQuiet()
		stop()
	})()
	return s.Server.Start(serving)
}

func (s *drainingServer) awaitQuiet() {
	deadline := time.Now().Add(maxDrain)
	for last := s.lastRequest.Load(); last != nil; last = s.lastRequest.Load() {
		wait := min(time.Until(last.Add(quietTime)), time.Until(deadline))
		if wait <= 0 {
			return
		}
		time.Sleep(wait)
	}
}
