package wasm

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"time"
)

const (
	maxReplySize = 1 << 20
	// maxPause is how long a message waits for the plugin to resume it.
	maxPause = time.Minute
)

// ErrClosed says that the plugin wants the request to end without a response.
var ErrClosed = errors.New("a plugin closed the request")

// Reply is the error with which a plugin responds itself.
type Reply struct {
	Status int
	Header http.Header
	Body   string
	// GRPCStatus is negative if it follows from Status.
	GRPCStatus int
}

func (r *Reply) Error() string { return fmt.Sprintf("a plugin responded with %d", r.Status) }

// Budget limits the memory for the bodies that plugins hold back or make.
type Budget interface {
	// Resize accounts for a buffer whose size changes. It does not fail for one that shrinks.
	Resize(from, to int64) error
}

// Exchange is what the proxy knows of a request besides its message.
type Exchange struct {
	// Path is the one that was matched, without the query.
	ID, Scheme, Path, Route, Cluster string
	Start                            time.Time
	Budget                           Budget
	// BodySize is that of the request's body if the plugin gets it, and if it is known.
	BodySize int64
	// Failed is called at most once, with an ErrFailed. If it returns nil, the request goes on without the plugin.
	Failed func(error) error
}

// Stream is the context of a request in a plugin. Call Request, then Response if there is one, and always Close.
type Stream struct {
	Exchange
	plugin *Plugin
	in     *instance
	id     uint32

	ctx                      context.Context
	source, protocol, target string
	tls                      *tls.ConnectionState

	request, response message
	properties        properties
	// err ends the request: a *Reply, ErrClosed, or the error of Failed or of the Budget.
	err error
	// skipped says that the plugin has failed, and is not called again.
	skipped bool
}

// message is the request or the response.
type message struct {
	headers, trailers headers
	body              buffer
	// resumed says that the plugin has continued the message since its last callback began.
	resumed bool
	// waiting is closed to end a pause.
	waiting chan struct{}
}

// NewStream returns a Stream that has no instance yet.
func (p *Plugin) NewStream(e Exchange) *Stream { return &Stream{Exchange: e, plugin: p} }

// open creates the context, and leaves its instance locked. So requests that wait for an instance are not lost with it.
func (s *Stream) open() {
	in, err := s.plugin.instanceOf(s.plugin.lockSlot(s.BodySize))
	s.in = in
	if s.err = s.ctx.Err(); err != nil || s.err != nil {
		return
	}
	for s.id <= rootContext || in.streams[s.id] != nil {
		in.lastID++
		s.id = in.lastID
	}
	in.streams[s.id] = s
	in.call(onContextCreate, s, s.id, rootContext)
}

// Close deletes the context.
func (s *Stream) Close() {
	if s.in == nil {
		return
	}
	s.in.slot.Lock()
	defer s.in.slot.Unlock()
	s.end(ErrClosed)
	s.in.forget(s)
	s.request.body.free(s.Budget)
	s.response.body.free(s.Budget)
}

// Err returns why the plugin has ended the request, or nil. That can happen while its body is forwarded.
func (s *Stream) Err() error {
	if s.in == nil {
		return nil
	}
	s.in.slot.Lock()
	defer s.in.slot.Unlock()
	return s.err
}

// active reports whether the plugin still takes part in the request.
func (s *Stream) active() bool {
	if s.in.err != nil {
		s.fail(s.in.err)
	}
	return s.err == nil && !s.skipped
}

func (s *Stream) fail(err error) {
	if s.err == nil && !s.skipped {
		s.skipped = true
		s.end(s.Failed(err))
	}
}

func (s *Stream) end(err error) {
	if s.err == nil {
		s.err = err
	}
	s.wake()
}

func (s *Stream) wake() {
	s.request.wake()
	s.response.wake()
}

func (m *message) wake() {
	if m.waiting != nil {
		close(m.waiting)
		m.waiting = nil
	}
}

// pauses calls a callback, and reports whether the message has to wait.
func (s *Stream) pauses(m *message, c callback, size int, last bool) bool {
	m.resumed = false
	paused := s.active() && s.in.call(c, s, s.id, uint32(size), flag(last)) != 0
	return s.active() && paused && !m.resumed
}

// pass calls a callback, and waits until the plugin lets the message go on. As in Envoy, a plugin that pauses at the
// headers does not get the body meanwhile.
func (s *Stream) pass(m *message, c callback, size int, last bool) {
	if !s.pauses(m, c, size, last) {
		return
	}
	if s.in.tickPeriod == 0 {
		s.fail(crash(callbacks[c].name + ": it paused without a timer to resume it"))
		return
	}
	waiting := make(chan struct{})
	m.waiting = waiting
	s.in.slot.Unlock()
	select {
	case <-waiting:
	case <-s.ctx.Done():
	case <-time.After(maxPause):
	}
	s.in.slot.Lock()
	if err := s.ctx.Err(); err != nil {
		s.end(err)
	}
	if s.active() && !m.resumed {
		s.fail(crash(fmt.Sprintf("%s: it paused for more than %s", callbacks[c].name, maxPause)))
	}
}

func flag(b bool) uint32 {
	if b {
		return 1
	}
	return 0
}

// message returns the request for 0, the response for 1, and otherwise nil. Streams and buffers have these numbers.
func (in *instance) message(kind uint64) *message {
	if in.stream == nil || uint32(kind) > 1 {
		return nil
	}
	return [...]*message{&in.stream.request, &in.stream.response}[uint32(kind)]
}

func (in *instance) continueStream(a []uint64) status {
	m := in.message(a[0])
	if m == nil {
		return statusBadArgument
	}
	m.resumed = true
	m.wake()
	return statusOK
}

func (in *instance) closeStream(a []uint64) status {
	if in.message(a[0]) == nil {
		return statusBadArgument
	}
	in.stream.end(ErrClosed)
	return statusOK
}

func (in *instance) sendReply(a []uint64) status {
	s, code := in.stream, int(int32(a[0]))
	if s == nil {
		return statusBadArgument
	}
	body, pairs, readable := in.views(a[3:])
	h, ok := headers{}, len(pairs) <= maxHeadersSize
	if ok {
		h, ok = parseHeaders(pairs)
	}
	if !readable || !ok || !isFinal(code) || len(body) > maxReplySize {
		return statusBadArgument
	}
	reply := &Reply{Status: code, Header: http.Header{}, Body: string(body), GRPCStatus: int(int32(a[7]))}
	h.copyTo(reply.Header)
	delete(reply.Header, "Content-Length")
	s.end(reply)
	return statusOK
}
