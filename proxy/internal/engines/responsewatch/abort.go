package responsewatch

import (
	"net/http"
)

// A response that the engine has aborted reaches the client unchanged, and is charged for the tokens that it used. The
// only difference is that the proxy records it as a failure.

// These are the statuses under which an aborted response is recorded. An abort that a client requested gets the same
// status as a client disconnect.
const (
	AbortedByClient = 499
	AbortedByServer = http.StatusInternalServerError
)

// AbortStatus returns AbortedByClient or AbortedByServer if the engine aborted the response, or the response to any
// part of a split prompt list. Otherwise it returns 0. c can be nil.
func (c *Call) AbortStatus() int {
	if c == nil {
		return 0
	}
	return int(c.abortStatus.Load())
}

// FailureStatus returns the status to record for a response that failed or was aborted despite a successful HTTP
// status, or 0 if it did not fail. c can be nil.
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
	// Write the status atomically, because the parts of a split prompt list run on several goroutines.
	for c := a.call; c != nil; c = c.Whole {
		c.abortStatus.Store(status)
	}
}
