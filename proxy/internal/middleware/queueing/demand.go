package queueing

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// noteDemand lets the autoscaler know of a request whose wait has ended without slots. err is the result of the wait.
func noteDemand(req *request.Request, attempt *request.Attempt, r *http.Request, err error) {
	// A buffered request has counted as running, and a running request adds no demand when its client leaves.
	if !attempt.RunsModel() || attempt.Ticket.Buffered() {
		return
	}
	refusal, refused := errors.AsType[*queue.Refusal](err)
	// The fallback link counts its own requests. If this data plane stops, its requests come again through another.
	isCountedElsewhere := refused && (req.HasFallback || refusal.Reason == queue.Stopped)
	gaveUp := errors.Is(err, r.Context().Err())
	switch {
	case err == nil:
		attempt.Cluster.Load().NoteAdmission(req.Fingerprint(r))
	case gaveUp, refused && !isCountedElsewhere:
		attempt.Cluster.Load().NoteRefusal(attempt.Weight, req.Fingerprint(r))
	}
}
