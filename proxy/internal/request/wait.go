package request

import (
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// Waiting marks the request as waiting inside the proxy, in metrics and traces, until done is called.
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

// Await loads the request body, and then blocks until the queue admits or rejects the ticket.
func (req *Request) Await(ticket *queue.Ticket, attempt *Attempt, r *http.Request) error {
	if err := LoadBeforeWait(attempt, r); err != nil {
		return err
	}
	return ticket.Wait(r.Context(), req.Body.Memory())
}

// LoadBeforeWait loads the request body into memory before a wait, because net/http notices a client disconnect only
// after the body has been read. A body of known length that is too large to load stays unread in its connection.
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

// PauseTimeout pauses the route's timeout during a wait, which has its own time limit. resume restarts the timer with
// the remaining time rather than the full timeout, because a list of prompts can wait before each of its parts.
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

// RetryAfter returns the Retry-After header value, in seconds, for a request that a queue rejected. Unless the model is
// scaled to zero, this is the time that requests typically occupy a slot, capped at 60 because OpenAI's clients ignore
// longer delays.
func RetryAfter(refusal *queue.Refusal) string {
	if refusal.ScaledToZero {
		// The delay is normally 1 second. Clients should retry at once, because a model waits for GPUs only while it
		// has pending requests.
		return strconv.Itoa(max(1, int(refusal.RetryAfter/time.Second)))
	}
	return strconv.Itoa(min(int(refusal.SlotTime/time.Second)+1, 60))
}
