// Package smallstack keeps the stacks of open streams small.
//
// The goroutine of a stream needs 8 KiB. One deep call doubles that, and the runtime does not shrink the stack again while the
// stream lasts.
package smallstack

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

// Borrow calls f on the stack of another goroutine, and waits for it. If f panics, so does Borrow, so that net/http can end
// the one request and the process survives.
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

// grow takes the stack to 16 KiB while it is empty. To move a stack with many frames takes several microseconds each time.
//
//go:noinline
func grow() {
	var frame [10 << 10]byte
	runtime.KeepAlive(&frame)
}
