package promptbatch

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"runtime/debug"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// partEvent is a message from a part's goroutine to the goroutine that handles the whole list.
type partEvent struct {
	part *part
	kind partEventKind
	// The following fields depend on the event's kind. The ticket field is set for the kind "admitted", and the data
	// field for "streamed". The response field is set for "began", and also for "ended" if the list's goroutine has to
	// read the response.
	ticket   *queue.Ticket
	response *http.Response
	data     []byte
	// err is the reason why the part has no response, or an incomplete response.
	err error
	partStatus
}

// discard closes the response of an event that will not be processed.
func (e *partEvent) discard() {
	if e.kind == ended && e.response != nil {
		_ = e.response.Body.Close() // The response is discarded.
	}
}

type partEventKind int

const (
	// admitted means that the part has been given its slots.
	admitted partEventKind = iota
	// The began event marks the start of a stream that is forwarded while it arrives. Events of the kind streamed carry
	// that stream's bytes.
	began
	streamed
	// ended is a part's last event.
	ended
	panicked
)

// partStatus is a snapshot of the values in a part's request that the earlier middleware needs for the whole list.
type partStatus struct {
	times            int
	server           string
	failure          *inference.Failure
	pair             prefilldecode.Record
	queueDuration    float64
	begun, abandoned bool
}

// sender sends one part from its own goroutine. No other goroutine uses the part's request.
type sender struct {
	part *part
	req  *request.Request
	// list is the context of the request for the whole list.
	list context.Context
	// passesOn is true if stream events can be merged as they arrive, without waiting for earlier parts.
	passesOn bool
	// The events channel carries this part's events to the prompt list. The channel named closed is closed when the
	// list stops receiving them.
	events chan<- partEvent
	closed <-chan struct{}
}

func (s *sender) run(r *http.Request, whole *payload.Request, prompts payload.Edit, next middleware.Handler) {
	defer func() {
		if value := recover(); value != nil {
			s.tell(partEvent{kind: panicked, err: fmt.Errorf("send a part of a list: %v\n%s", value, debug.Stack())})
		}
	}()
	response, err := s.send(r, whole, prompts, next)
	switch {
	case err != nil:
		s.end(nil, err)
	case !succeeds(response):
		s.end(response, nil)
	case s.passesOn && sse.Is(response.Header):
		s.passOn(response)
	default:
		response.Body = s.part.buffered.readAhead(response.Body)
		s.end(response, nil)
	}
}

func (s *sender) send(r *http.Request, whole *payload.Request, prompts payload.Edit, next middleware.Handler) (*http.Response, error) {
	defer s.req.Body.Release()
	if err := s.req.Body.SetEdited(r, *whole, prompts); err != nil {
		return nil, err
	}
	return next(s.req, s.req.Attempt, r)
}

// end ends the part's request, and sends the ended event to the list.
func (s *sender) end(response *http.Response, err error) {
	s.req.End()
	n := partEvent{kind: ended, response: response, err: err}
	if isTaken := s.tell(n); !isTaken {
		n.discard()
	}
}

func (s *sender) passOn(response *http.Response) {
	err := s.copyStream(response)
	_ = response.Body.Close() // Nothing more is read from the stream.
	s.end(nil, err)
}

func (s *sender) copyStream(response *http.Response) error {
	isWanted := s.tell(partEvent{kind: began, response: &http.Response{StatusCode: response.StatusCode, Header: response.Header}})
	for buffer := make([]byte, 2<<10); isWanted; {
		n, err := response.Body.Read(buffer)
		isWanted = n == 0 || s.tell(partEvent{kind: streamed, data: bytes.Clone(buffer[:n])})
		if err != nil {
			return unlessEOF(err)
		}
	}
	return context.Canceled
}

func (s *sender) tellAdmitted() {
	isTaken := s.tell(partEvent{kind: admitted, ticket: s.req.Attempt.Ticket})
	// Contexts are canceled one after another, so this part may have been given the slot of another part that was just
	// canceled together with the list.
	if !isTaken || s.list.Err() != nil {
		s.part.cancel()
	}
}

// tell sends an event with the part's current status to the list, and reports whether the list received it.
func (s *sender) tell(n partEvent) bool {
	req := s.req
	n.part = s.part
	n.partStatus = partStatus{
		failure: req.Attempt.StreamFailure(), begun: req.Attempt.Call.Begun,
		pair: req.Log.Record, queueDuration: req.Log.QueueDuration, abandoned: req.Usage.Abandoned,
	}
	n.times, n.server = req.Attempt.Sent()
	// Count an admitted part as already sent. If the prompt list ends early, this is the last event that it receives
	// from this part.
	if n.kind == admitted {
		n.times = 1
		if id := n.ticket.Server(); id != 0 {
			n.server = req.Attempt.Cluster.AddressOf(id)
		}
	}
	select {
	case s.events <- n:
		return true
	case <-s.closed:
		return false
	}
}

func succeeds(r *http.Response) bool { return r.StatusCode/100 == 2 }
