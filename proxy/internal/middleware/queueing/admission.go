package queueing

import (
	"io"
	"net/http"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/coldstart"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// admission holds an attempt's queue slot and related resources until the engine has finished the request. While the
// engine is generating a response, the admission wraps the response body to detect its end.
type admission struct {
	ticket *queue.Ticket
	// coldStart counts the request as activity of a model that can scale to zero, and pair is the request's
	// prefill/decode state. Either can be nil.
	coldStart *coldstart.Request
	pair      *prefilldecode.Request

	body  io.ReadCloser
	ended sync.Once
}

// end releases the admission. It is safe to call more than once, and from any goroutine.
func (a *admission) end() {
	a.ended.Do(func() {
		// Keep the slot until the prefill call ends, because prefill continues after its client disconnects. Otherwise
		// impatient clients could give the prefill server an unlimited amount of work.
		a.pair.AfterCalls(a.ticket.Leave)
		a.coldStart.End()
	})
}

// endWith ends the admission as soon as the engine has finished the response. The response can be nil. The engine has
// already finished an error response, or a response with a known length. In these cases the admission ends at once, so
// neither a slow client nor a fallback keeps the slot occupied.
func (a *admission) endWith(response *http.Response) {
	engineWorks := response != nil && response.StatusCode/100 == 2 && response.ContentLength < 0
	if !engineWorks {
		a.end()
		return
	}
	a.body, response.Body = response.Body, a
}

func (a *admission) Read(p []byte) (int, error) {
	n, err := a.body.Read(p)
	if err != nil {
		a.end()
	}
	return n, err
}

func (a *admission) Close() error {
	defer a.end()
	return a.body.Close()
}
