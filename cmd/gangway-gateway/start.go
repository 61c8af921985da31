package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// startGate reports whether the control plane is ready.
type startGate struct {
	// components has one function per component, which returns what the component is still waiting for, or "" if it is
	// ready.
	components []func() string
	// stale returns an error while the replica's caches are out of sync with the API server. That makes the replica
	// unready, but unlike a missing component, it never causes startup to fail.
	stale    func() error
	stopping atomic.Bool
}

func (g *startGate) missing() string {
	var missing []string
	for _, c := range g.components {
		if m := c(); m != "" {
			missing = append(missing, m)
		}
	}
	return strings.Join(missing, "; ")
}

// ServeHTTP implements /readyz.
func (g *startGate) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	if err := g.ready(); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	fmt.Fprintln(w, "ok")
}

func (g *startGate) ready() error {
	if g.stopping.Load() {
		return errors.New("the control plane is shutting down")
	}
	if missing := g.missing(); missing != "" {
		return errors.New("missing: " + missing)
	}
	return g.stale()
}

// healthServer returns the server for the liveness and readiness probes. The manager starts it first and stops it last.
func healthServer(address string, ready http.Handler) *manager.Server {
	mux := http.NewServeMux()
	mux.Handle("/readyz", ready)
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	return &manager.Server{Name: "health", Server: &http.Server{Addr: address, Handler: mux, ReadHeaderTimeout: 10 * time.Second}}
}

// runManager runs the manager until ctx is cancelled, or until a component takes too long to start.
func runManager(ctx context.Context, mgr manager.Manager, gate *startGate, startup, shutdown time.Duration) error {
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(running) }()

	var late error
	for deadline := time.After(startup); ctx.Err() == nil && late == nil; {
		select {
		case err := <-stopped:
			return err
		case <-ctx.Done():
		case <-deadline:
			if missing := gate.missing(); missing != "" {
				late = fmt.Errorf("it was not ready after %s; missing: %s", startup, missing)
			}
		}
	}
	// Fail readiness first, so that proxy Pods looking for another replica do not reconnect to this one.
	gate.stopping.Store(true)
	stop()
	select {
	case err := <-stopped:
		return errors.Join(late, err)
	case <-time.After(shutdown + time.Second): // controller-runtime 0.25 does not stop while a cache cannot sync
		return errors.Join(late, fmt.Errorf("it did not stop within %s", shutdown))
	}
}
