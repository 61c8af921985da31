package request

import (
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// Waiting shows in metrics and traces that the data plane holds the request back, until done is called.
func (req *Request) Waiting(reason string) (done func()) {
	endSpan := req.Span.Wait(reason)
	u := req.Usage
	if u == nil {
		return endSpan
	}
	u.Series.Waiting.Inc()
	return func() {
		endSpan()
		u.Series.Waiting.Dec()
		u.Sent, u.Abandoned = time.Now(), req.Context.Err() != nil
	}
}

// Await returns when a ticket is admitted or refused.
func (req *Request) Await(ticket *queue.Ticket, attempt *Attempt, r *http.Request) error {
	if err := LoadBeforeWait(attempt, r); err != nil {
		return err
	}
	return ticket.Wait(r.Context(), req.Body.Memory())
}

// LoadBeforeWait loads the body, because only after the body does net/http notice that a client has left. A body that is too
// large for that waits in its connection.
func LoadBeforeWait(attempt *Attempt, r *http.Request) error {
	content := body.Of(r)
	if content == nil || attempt.GRPC {
		return nil
	}
	err := content.Load()
	if canBeStreamed := r.ContentLength >= 0 && errors.Is(err, body.ErrTooLarge); canBeStreamed {
		return nil
	}
	return err
}

// PauseTimeout stops the timeout of the route, because a wait has a limit of its own. At resume, the timeout goes on with the time
// that was left: a list of prompts can wait before each of its parts.
func (req *Request) PauseTimeout() (resume func()) {
	wasRunning := req.Timeout != nil && req.Timeout.Stop()
	if !wasRunning {
		return func() {}
	}
	left := time.Until(req.Deadline)
	return func() {
		req.Deadline = time.Now().Add(left)
		req.Timeout.Reset(left)
	}
}

// RetryAfter returns the seconds in which each slot of a queue gets a new request. OpenAI's clients ignore more than a minute.
func RetryAfter(refusal *queue.Refusal) string {
	if refusal.ScaledToZero {
		// A model waits for GPUs only while it has requests, so clients should normally retry at once.
		return strconv.Itoa(max(1, int(refusal.RetryAfter/time.Second)))
	}
	return strconv.Itoa(min(int(refusal.SlotTime/time.Second)+1, 60))
}
