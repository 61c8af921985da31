package modelserver

import (
	"context"
	"errors"
	"time"
)

// errEngineDead has vLLM's text, by which alone a client can tell it from a fault of its own.
var errEngineDead = errors.New("EngineCore encountered an issue. See stack trace (above) for the root cause.") //nolint:revive,staticcheck // As above.

// engine stands for the process that computes the tokens. The API server outlives it.
type engine struct {
	dead, frozen context.Context
	kill, freeze context.CancelFunc
}

func newEngine() *engine {
	e := &engine{}
	e.dead, e.kill = context.WithCancel(context.Background())
	e.frozen, e.freeze = context.WithCancel(context.Background())
	return e
}

// work takes some time, or forever if the engine is frozen. It fails when the engine dies or the client disconnects.
func (e *engine) work(request context.Context, d time.Duration) error {
	await := func(done <-chan time.Time) {
		select {
		case <-request.Done():
		case <-e.dead.Done():
		case <-done:
		}
	}
	if d > 0 {
		await(time.After(d))
	}
	if e.frozen.Err() != nil {
		await(nil)
	}
	if e.dead.Err() != nil {
		return errEngineDead
	}
	return request.Err()
}
