package prefilldecode

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// background tracks the goroutines that one request has started.
type background struct {
	start   func(func())
	running atomic.Int32
	ended   sync.WaitGroup
}

func (b *background) run(f func()) {
	b.running.Add(1)
	b.ended.Add(1)
	b.start(func() {
		defer b.ended.Done()
		defer b.running.Add(-1)
		f()
	})
}

// after calls f once all goroutines have ended. No further goroutine may be started afterwards.
func (b *background) after(f func()) {
	if b.running.Load() == 0 {
		f()
		return
	}
	go func() {
		b.ended.Wait()
		f()
	}()
}

// cancelAfter calls cancel after limit, unless ctx has ended by then.
func cancelAfter(ctx context.Context, limit time.Duration, cancel context.CancelCauseFunc) {
	timer := time.AfterFunc(limit, func() { cancel(nil) })
	context.AfterFunc(ctx, func() { timer.Stop() })
}

// detach returns a context that is not canceled with ctx, for a call that can outlive the client's request.
func detach(ctx context.Context) (context.Context, context.CancelCauseFunc) {
	return context.WithCancelCause(context.WithoutCancel(ctx))
}

// withBody returns a shallow copy of r with the given context and body.
func withBody(ctx context.Context, r *http.Request, content *body.Body) *http.Request {
	r = r.WithContext(ctx)
	data, _ := content.Borrow()
	r.Body, r.ContentLength, r.TransferEncoding = content, int64(len(data)), nil
	return r
}

// bufferFailure closes the error response of a prefill call, and returns a Result with an in-memory copy. If the body
// cannot be buffered, the Result contains an error instead.
func bufferFailure(r *http.Response) Result {
	status := r.StatusCode
	r = responsewatch.Keep(r)
	if r == nil {
		return Result{Err: fmt.Errorf("the prefill server responded with status %d and a body that is too long or incomplete", status), Role: balancing.Prefill}
	}
	return Result{Response: r, Role: balancing.Prefill}
}

func succeeded(r *http.Response, err error) bool { return err == nil && r.StatusCode/100 == 2 }

// closer is a response body with a custom Close function.
type closer struct {
	io.Reader
	close func() error
}

func (c *closer) Close() error { return c.close() }
