package modelserver

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

var errEngineDead = errors.New("the engine has died")

// engine stands for the process that computes the tokens. The API server outlives it.
type engine struct {
	dead, frozen context.Context
	kill, freeze context.CancelFunc
	// version is the one whose answers it gives when it fails.
	version enginerecordings.Engine

	// running and tokens are for the metrics.
	running, tokens atomic.Int64

	mu       sync.Mutex
	stopping bool
	open     sync.WaitGroup
}

func newEngine() *engine {
	e := &engine{version: enginerecordings.VLLM}
	e.dead, e.kill = context.WithCancel(context.Background())
	e.frozen, e.freeze = context.WithCancel(context.Background())
	return e
}

// admit counts a request as open until its caller calls e.open.Done, unless the engine is stopping.
func (e *engine) admit() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if !e.stopping {
		e.open.Add(1)
	}
	return !e.stopping
}

// stop admits no more requests, and returns when the open ones have ended or ctx is done.
func (e *engine) stop(ctx context.Context) {
	e.mu.Lock()
	e.stopping = true
	e.mu.Unlock()
	ctx, idle := context.WithCancel(ctx)
	go func() {
		defer idle()
		e.open.Wait()
	}()
	<-ctx.Done()
}

// failure returns what the real vLLM has answered to a chat in a situation.
func (e *engine) failure(situation enginerecordings.Situation, stream bool) enginerecordings.Response {
	failures, err := e.version.Failures()
	if err != nil {
		panic(err) // The recording is a part of the program.
	}
	return failures[situation][enginerecordings.Request{API: "chat/completions", Stream: stream}.Name()]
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
	if request.Err() == nil {
		e.tokens.Add(1)
	}
	return request.Err()
}
