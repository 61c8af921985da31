package queueing

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// noteDemand reports the outcome of a request's wait in the queue to the autoscaler, so that requests that never got a
// slot still count as demand. err is the result of the wait.
func noteDemand(req *request.Request, attempt *request.Attempt, r *http.Request, err error) {
	// A request that waited only so that other prompts could go first has already counted as running, and a running
	// request does not add demand when its client disconnects.
	if !attempt.RunsModel() || attempt.Ticket.Buffered() {
		return
	}
	refusal, refused := errors.AsType[*queue.Refusal](err)
	// The fallback middleware counts its own requests. If this proxy Pod is stopping, its requests are retried through
	// another Pod.
	isCountedElsewhere := refused && (req.HasFallback || refusal.Reason == queue.Stopped)
	gaveUp := errors.Is(err, r.Context().Err())
	switch {
	case err == nil:
		attempt.Cluster.Load().NoteAdmission(req.Fingerprint(r))
	case gaveUp, refused && !isCountedElsewhere:
		attempt.Cluster.Load().NoteRefusal(attempt.Weight, req.Fingerprint(r))
	}
}
