//go:build linux

// Command wire is the network side of make bench-routers. It starts the replicas of a real router, and is both their client
// and the API of their engines. The simulation in ../replay drives it through standard input and output.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"time"
)

const (
	// patience is how long a router may take for anything, also on a very busy machine.
	patience = 2 * time.Minute
	// These are between two tests of a condition.
	shortestPause, longestPause = 500 * time.Microsecond, 50 * time.Millisecond
)

func main() {
	signal.Ignore(os.Interrupt) // The simulation gets it too, and closes the input. Then this program cleans up.
	if err := run(json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(in *json.Decoder, out *json.Encoder) error {
	runtime.GOMAXPROCS(1) // It does one thing at a time, and further threads would only spin.
	var s setup
	if err := in.Decode(&s); err != nil {
		return fmt.Errorf("read the setup: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	engines, err := serveEngines(s.Engines)
	if err != nil {
		return err
	}
	if err := serveControlPlane(s); err != nil {
		return err
	}
	replicas, err := startReplicas(s)
	if err != nil {
		return err
	}
	defer replicas.stop()
	r := &replay{setup: s, engines: engines, replicas: replicas, open: map[int]stream{}}
	r.buffered = &buffered{engines: engines, replicas: replicas, waiting: map[int]*proxied{}}
	if err := r.connect(ctx); err != nil {
		return replicas.withLogs(err)
	}
	if err := out.Encode(struct{}{}); err != nil {
		return err
	}
	for {
		var c command
		err := in.Decode(&c)
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("read a command: %w", err)
		}
		if err := r.do(ctx, c, out); err != nil {
			return replicas.withLogs(fmt.Errorf("%s at %.1f s: %w", c.Op, c.At, err))
		}
	}
}

// await polls a condition, and returns its last error if that takes too long.
func await(condition func() error) error {
	deadline := time.Now().Add(patience)
	for pause := shortestPause; ; pause = min(2*pause, longestPause) {
		err := condition()
		if err == nil || errors.Is(err, errExited) || errors.Is(err, errNotForwarded) || time.Now().After(deadline) {
			return err
		}
		time.Sleep(pause)
	}
}
