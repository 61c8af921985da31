package request

import "sync/atomic"

// work counts a request and its background goroutines, which can outlive it, in order to run callbacks when all of them
// have ended.
type work struct {
	running atomic.Int32
	// after holds the callbacks, which run when running drops to zero.
	after []func()
}

func (w *work) end() {
	if w.running.Add(-1) > 0 {
		return
	}
	for _, f := range w.after {
		f()
	}
}

// Go runs f in a goroutine that can outlive the request, such as a call to a prefill server. The listener waits for the
// goroutine when it drains.
func (req *Request) Go(f func()) {
	w := req.work
	if w == nil {
		req.Listener.Go(f)
		return
	}
	w.running.Add(1)
	req.Listener.Go(func() {
		defer w.end()
		f()
	})
}

// AfterWork registers f to be called, on any goroutine, once the request and all goroutines started with Go have ended.
// It must be called before any call to Go.
func (req *Request) AfterWork(f func()) {
	if req.work == nil {
		req.work = &work{}
		req.work.running.Store(1)
		req.AtEnd(req.work.end)
	}
	req.work.after = append(req.work.after, f)
}
