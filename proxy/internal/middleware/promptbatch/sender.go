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

// partEvent is what the goroutine of a part tells that of its list.
type partEvent struct {
	part *part
	kind partEventKind
	// ticket is that of admitted. response is that of began, and of ended if the list has to read it. data is that of streamed.
	ticket   *queue.Ticket
	response *http.Response
	data     []byte
	// err says why the part has no response, or only a part of one.
	err error
	facts
}

// discard is for news that nobody needs.
func (n *partEvent) discard() {
	if n.kind == ended && n.response != nil {
		_ = n.response.Body.Close() // Nobody reads it.
	}
}

type partEventKind int

const (
	// admitted parts have their slots.
	admitted partEventKind = iota
	// began and streamed are for the start and the bytes of a stream that is passed on while it arrives.
	began
	streamed
	// ended is the last news of a part.
	ended
	panicked
)

// facts are those of a part's request that the earlier links need for the whole.
type facts struct {
	times            int
	server           string
	failure          *inference.Failure
	pair             prefilldecode.Record
	queueDuration    float64
	begun, abandoned bool
}

// sender is the goroutine of a part. It alone uses the part's request.
type sender struct {
	part *part
	req  *request.Request
	// list is the context of the whole request.
	list context.Context
	// passesOn says that the events of a stream can be joined while they arrive.
	passesOn bool
	// Nobody receives from news once closed is closed.
	news   chan<- partEvent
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
		response.Body = s.part.kept.readAhead(response.Body)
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

// end tells the list of the end of the part.
func (s *sender) end(response *http.Response, err error) {
	s.req.End()
	n := partEvent{kind: ended, response: response, err: err}
	if isTaken := s.tell(n); !isTaken {
		n.discard()
	}
}

func (s *sender) passOn(response *http.Response) {
	err := s.copyStream(response)
	_ = response.Body.Close() // Nothing more is read.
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
	// Contexts end one after another, so the slot can be that of a part which has just ended with the list.
	if !isTaken || s.list.Err() != nil {
		s.part.cancel()
	}
}

// tell reports whether the list has taken the news.
func (s *sender) tell(n partEvent) bool {
	req := s.req
	n.part = s.part
	n.facts = facts{
		failure: req.Attempt.StreamFailure(), begun: req.Attempt.Call.Begun,
		pair: req.Log.Record, queueDuration: req.Log.QueueDuration, abandoned: req.Usage.Abandoned,
	}
	n.times, n.server = req.Attempt.Sent()
	// If the list ends early, this is the last that it hears of the part.
	if n.kind == admitted {
		n.times = 1
		if id := n.ticket.Server(); id != 0 {
			n.server = req.Attempt.Cluster.AddressOf(id)
		}
	}
	select {
	case s.news <- n:
		return true
	case <-s.closed:
		return false
	}
}

func succeeds(r *http.Response) bool { return r.StatusCode/100 == 2 }
