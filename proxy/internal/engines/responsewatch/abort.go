package responsewatch

import (
	"net/http"
	"sync/atomic"
)

// An answer that its engine has aborted reaches the client unchanged, and costs what it has used. It only counts as a failure.

// The statuses under which it counts. That of a client is the same as if it had left.
const (
	AbortedByClient = 499
	AbortedByServer = http.StatusInternalServerError
)

// AbortStatus is 0 unless the engine has aborted the answer, or that to a part of its list. The Call can be nil.
func (c *Call) AbortStatus() int {
	if c == nil {
		return 0
	}
	return int(atomic.LoadInt32(&c.abortStatus))
}

// FailureStatus returns the status under which an answer with a successful one counts, or 0 if it has not failed. The Call can
// be nil.
func (c *Call) FailureStatus() int {
	if c != nil && c.Failure != nil {
		return c.Failure.Status
	}
	return c.AbortStatus()
}

func (a *Response) noteAbort() {
	if a.aborted {
		return
	}
	a.aborted = true
	status := int32(AbortedByServer)
	if a.observer != nil && a.observer.Aborted() {
		status = AbortedByClient
	}
	// The parts of a list run on several goroutines.
	for c := a.call; c != nil; c = c.Whole {
		atomic.StoreInt32(&c.abortStatus, status)
	}
}
