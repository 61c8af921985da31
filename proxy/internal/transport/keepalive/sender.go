// Package keepalive writes to a client whose stream is silent, so that no load balancer between them ends the connection.
//
// Keep-alives are added where the response leaves the data plane. So they cover every wait, and no link, plugin, timeout or
// metric sees them. The first one can come before there is a response. It then commits the status 200, while the request goes on
// as if nothing had been sent: it can still be retried, or go to a fallback.
package keepalive

import (
	"bytes"
	"net/http"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Plan says which keep-alives a request gets.
type Plan struct {
	Interval time.Duration
	Form     Form
	// EarlyHeader goes out with a keep-alive that comes before the response. It is nil unless the request is known to ask for a
	// stream: only the response can then show that it is one.
	EarlyHeader *EarlyHeader
	// Page is the origin of a web page that EarlyHeader lets read the stream, although only the server can allow that.
	Page string
	// Gate can stop the keep-alives. Optional.
	Gate *Gate
}

// Client is where a response goes.
type Client interface {
	SendHeader(*http.Response)
	Send(p []byte, flush bool) error
	// SendKeepAlive sends nothing while the client has a part of an event, or after the last event.
	SendKeepAlive(Form) (sent bool, err error)
}

// Sender shares a Client between a response and a timer. Until Stop has returned, all writes must go through it.
type Sender struct {
	Plan
	client Client

	mu sync.Mutex
	// timer is nil until it is known that the client expects a stream.
	timer *time.Timer
	// committed says that the client has the headers.
	committed, stopped bool
	silentSince        time.Time
	sent               int64
}

// Start returns a Sender. The caller must call its Stop.
func Start(plan Plan, client Client) *Sender {
	s := &Sender{Plan: plan, client: client}
	if plan.EarlyHeader != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.beginSilence()
	}
	return s
}

// beginSilence starts the interval anew. A timer that runs is not moved for each token: it finds out when it expires.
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
		return // net/http ends the context of the request.
	}
	if sent {
		s.sent++
	}
	s.timer.Reset(s.Interval)
}

func (s *Sender) sendHeader(r *http.Response) {
	// nginx would keep the keep-alives in its buffer, where the client and further load balancers do not see them.
	r.Header.Set("X-Accel-Buffering", "no")
	s.client.SendHeader(r)
	s.committed = true
}

// SendHeader sends the status and the headers of the response, unless a keep-alive has been earlier. A response that is no stream
// ends the keep-alives.
func (s *Sender) SendHeader(r *http.Response) (inTime bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.EarlyHeader.take() // A stream would keep these headers for long.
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

// BeforeHeader calls f, which may write to the Client, unless that has the headers already.
func (s *Sender) BeforeHeader(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.committed {
		f()
	}
}

// Send writes a part of the body of the response.
func (s *Sender) Send(p []byte, flush bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.client.Send(p, flush)
	// The client may get nothing of a line that has not ended.
	if s.stopped || bytes.IndexByte(p, '\n') < 0 {
		return err
	}
	// The comments of a server do not count, because Codex does not count them.
	if p[0] != ':' {
		s.beginSilence()
	}
	return err
}

// Stop ends the keep-alives, and returns how many were sent. It can be called again.
func (s *Sender) Stop() (sent int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = true
	if s.timer != nil {
		s.timer.Stop()
	}
	return s.sent
}
