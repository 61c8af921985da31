package queueing

import (
	"io"
	"net/http"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/coldstart"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// admission is what an attempt holds until the engine is done with it. While the engine works on a response, the admission
// stands in for the body of that response, to see its end.
type admission struct {
	ticket *queue.Ticket
	// awake and pair can be nil.
	awake *coldstart.Request
	pair  *prefilldecode.Request

	body  io.ReadCloser
	ended sync.Once
}

// end can be called again, and from any goroutine.
func (a *admission) end() {
	a.ended.Do(func() {
		// Prefill goes on when its client leaves. Without the slot, impatient clients could give it any amount of work.
		a.pair.AfterCalls(a.ticket.Leave)
		a.awake.End()
	})
}

// endWith ends the admission when the engine is done with a response, which can be nil. The engine is already done with an
// error, and with an answer that has a length, so neither a slow client nor a fallback keeps the slot.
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
