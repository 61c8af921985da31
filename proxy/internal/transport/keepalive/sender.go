// Package keepalive sends keep-alive messages to a client while its stream is silent, so that load balancers in between
// do not close the connection.
//
// Keep-alives are added at the point where the response leaves the proxy. They therefore cover every kind of wait, and
// are invisible to middleware, plugins, timeouts and metrics. The first keep-alive can precede the response. It then
// commits the client's status to 200, but the request continues as if nothing had been sent: it can still be retried or
// go to a fallback model.
package keepalive

import (
	"bytes"
	"net/http"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Plan configures the keep-alives for one request.
type Plan struct {
	Interval time.Duration
	Form     Form
	// EarlyHeader holds the headers to send with a keep-alive that precedes the response. It is nil if the request is
	// not known to ask for a stream. In that case, keep-alives start only once the response turns out to be a stream.
	EarlyHeader *EarlyHeader
	// Page is the origin of the web page that may read the stream according to EarlyHeader (CORS), or "". That
	// permission is provisional, because only the server's response can grant it.
	Page string
	// Gate can pause the keep-alives. It is optional.
	Gate *Gate
}

// Client writes a response and its keep-alives to the client's connection.
type Client interface {
	SendHeader(*http.Response)
	Send(p []byte, flush bool) error
	// SendKeepAlive sends one keep-alive. It sends nothing in the middle of an event, or after the stream's last event.
	SendKeepAlive(Form) (sent bool, err error)
}

// Sender serializes the writes of a response and of the keep-alive timer to one Client. All writes must go through the
// Sender until Stop has returned.
type Sender struct {
	Plan
	client Client

	mu sync.Mutex
	// timer is nil until it is known that the client expects a stream.
	timer *time.Timer
	// committed is true once the headers have been sent to the client.
	committed, stopped bool
	silentSince        time.Time
	sent               int64
}

// Start returns a Sender that writes keep-alives to client according to plan. The caller must call Stop on it.
func Start(plan Plan, client Client) *Sender {
	s := &Sender{Plan: plan, client: client}
	if plan.EarlyHeader != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.beginSilence()
	}
	return s
}

// beginSilence restarts the keep-alive interval. To avoid resetting the timer for every token, it leaves a running
// timer alone. The timer checks the remaining time when it fires.
func (s *Sender) beginSilence() {
	s.silentSince = time.Now()
	if s.timer == nil {
		s.timer = time.AfterFunc(s.Interval, s.expire)
	}
}

func (s *Sender) expire() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return
	}
	if left := s.Interval - time.Since(s.silentSince); left > 0 {
		s.timer.Reset(left)
		return
	}
	if !s.Gate.IsOpen(s.silentSince) {
		s.timer.Reset(s.Interval)
		return
	}
	if !s.committed {
		s.sendHeader(&http.Response{StatusCode: http.StatusOK, Header: s.EarlyHeader.take(), ContentLength: -1})
	}
	sent, err := s.client.SendKeepAlive(s.Form)
	if err != nil {
		return // After a failed write, net/http cancels the request's context.
	}
	if sent {
		s.sent++
	}
	s.timer.Reset(s.Interval)
}

func (s *Sender) sendHeader(r *http.Response) {
	// Without this header, nginx would buffer the keep-alives, and they would not reach the client or other load
	// balancers.
	r.Header.Set("X-Accel-Buffering", "no")
	s.client.SendHeader(r)
	s.committed = true
}

// SendHeader sends the response's status and headers. It returns false instead if a keep-alive has already sent
// headers. If the response is not a stream, keep-alives stop.
func (s *Sender) SendHeader(r *http.Response) (inTime bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.EarlyHeader.take() // Free the early headers, which a long stream would otherwise keep in memory.
	switch {
	case s.committed:
		return false
	case s.Form.Fits(r):
		sse.DropLength(r)
		s.sendHeader(r)
		s.beginSilence()
	default:
		s.client.SendHeader(r)
		s.committed, s.stopped = true, true
	}
	return true
}

// BeforeHeader calls f, which may write to the Client, unless the headers have already been sent.
func (s *Sender) BeforeHeader(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.committed {
		f()
	}
}

// Send writes a chunk of the response body. A chunk that completes a line restarts the keep-alive interval, unless it
// begins with a comment.
func (s *Sender) Send(p []byte, flush bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.client.Send(p, flush)
	// An incomplete line does not end the silence, because the client may not receive any of it yet.
	if s.stopped || bytes.IndexByte(p, '\n') < 0 {
		return err
	}
	// A server's SSE comments do not end the silence, because they do not reset Codex's idle timer.
	if p[0] != ':' {
		s.beginSilence()
	}
	return err
}

// Stop ends the keep-alives and returns how many were sent. It is safe to call more than once.
func (s *Sender) Stop() (sent int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = true
	if s.timer != nil {
		s.timer.Stop()
	}
	return s.sent
}
