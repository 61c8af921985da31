// Package smallstack keeps the goroutine stacks of open streams small.
//
// A stream's goroutine needs an 8 KiB stack. One deep call doubles that, and the runtime does not shrink the stack
// again while the stream lasts.
package smallstack

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

// Borrow calls f on another goroutine and waits for it, so that f does not grow the caller's stack. If f panics, Borrow
// panics in the caller, so that net/http can abort that one request and the process survives.
func Borrow(f func()) {
	done := make(chan error)
	go func() {
		defer close(done)
		defer func() {
			if reason := recover(); reason != nil {
				done <- fmt.Errorf("%v\n%s", reason, debug.Stack())
			}
		}()
		grow()
		f()
	}()
	err := <-done
	if err != nil {
		panic(err)
	}
}

// grow expands the goroutine's stack to 16 KiB while it is still empty. Growing a stack with many frames takes several
// microseconds each time.
//
//go:noinline
func grow() {
	var frame [10 << 10]byte
	runtime.KeepAlive(&frame)
}
