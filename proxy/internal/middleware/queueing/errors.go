package queueing

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

var (
	errFull     = busyError(request.LimitQueueFull, "the model is busy and its queue is full; try again")
	errTimedOut = busyError(request.LimitQueueTimeout, "the model is busy and the request timed out in the queue; try again")

	errColdStartFull    = coldStartError("model_loading", "the model is scaling up from zero and too many requests are waiting for it; try again")
	errColdStartTimeout = coldStartError("model_loading", "the model is scaling up from zero and is not ready yet; try again")
	errUnschedulable    = coldStartError("model_unschedulable", "the model cannot start, because its Pods cannot be scheduled; try again later")
	errWaitsForQuota    = coldStartError("model_waiting_for_quota", "the model cannot start, because it is waiting for quota in its Kueue queue; try again later")
	errFailsToStart     = coldStartError("model_failed", "the model failed to start the last time it was swapped in; check its status for the cause")
	errGPUsBusy         = coldStartError("gpus_busy", "the model cannot start, because the GPUs that it needs are in use by a busy model or a model that cannot be swapped out now, or other models are ahead of it; try again later")
)

func busyError(limit, message string) *request.Error {
	return &request.Error{Status: http.StatusTooManyRequests, Code: limit, Message: message, Limit: limit}
}

func coldStartError(code, message string) *request.Error {
	return &request.Error{Status: http.StatusServiceUnavailable, Code: code, Message: message, Limit: request.LimitColdStart}
}

// forClient converts a rejection by the queue into the error that the client receives.
func forClient(r *queue.Refusal) error {
	var e *request.Error
	switch {
	case r.ScaledToZero && r.FailsToStart:
		e = errFailsToStart
	case r.ScaledToZero && r.WaitsForQuota:
		e = errWaitsForQuota
	case r.ScaledToZero && r.WaitsForSwap:
		e = errGPUsBusy
	case r.ScaledToZero && r.Unschedulable:
		e = errUnschedulable
	case r.ScaledToZero && r.Reason == queue.Full:
		e = errColdStartFull
	case r.ScaledToZero:
		e = errColdStartTimeout
	case r.Reason == queue.Stopped:
		return request.ErrStopping
	case r.Reason == queue.Down:
		return request.ErrDown
	case r.Reason == queue.Full:
		e = errFull
	default:
		e = errTimedOut
	}
	e = e.WithHeader("Retry-After", request.RetryAfter(r))
	if r.Reason == queue.Stopped {
		return e.Because(request.ErrStopping)
	}
	return e
}
