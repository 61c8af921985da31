package request

import "sync/atomic"

// work counts a request and its goroutines, which can outlive it.
type work struct {
	running atomic.Int32
	// after is called by the last one that ends.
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

// Go runs work for the client that can outlive the request, such as a call to prefill. The drain of the listener waits for it.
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

// AfterWork calls f, on any goroutine, when the request and all work of Go have ended. It must precede all calls of Go.
func (req *Request) AfterWork(f func()) {
	if req.work == nil {
		req.work = &work{}
		req.work.running.Store(1)
		req.AtEnd(req.work.end)
	}
	req.work.after = append(req.work.after, f)
}
