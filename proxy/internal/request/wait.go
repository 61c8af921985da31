package request

import (
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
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

// Await returns when a ticket is admitted or refused. It loads the body first, because only after the body does net/http
// notice that a client has left. A body that is too large for that waits in its connection.
func (req *Request) Await(ticket *queue.Ticket, attempt *Attempt, r *http.Request) error {
	if content := body.Of(r); content != nil && !attempt.GRPC {
		err := content.Load()
		canBeStreamed := r.ContentLength >= 0 && errors.Is(err, body.ErrTooLarge)
		if err != nil && !canBeStreamed {
			return err
		}
	}
	return ticket.Wait(r.Context(), req.Body.Memory())
}

// RetryAfter returns the seconds in which each slot of a queue gets a new request. OpenAI's clients ignore more than a minute.
func RetryAfter(refusal *queue.Refusal) string {
	if refusal.Asleep {
		return "1"
	}
	return strconv.Itoa(min(int(refusal.SlotTime/time.Second)+1, 60))
}
