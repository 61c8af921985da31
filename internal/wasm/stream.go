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

// ErrClosed means that the plugin has ended the request without a response.
var ErrClosed = errors.New("a plugin closed the request")

// Reply is a response that a plugin sends to the client itself. It is returned as an error, which ends the request.
type Reply struct {
	Status int
	Header http.Header
	Body   string
	// GRPCStatus is the gRPC status code. It is negative if the code should be derived from Status.
	GRPCStatus int
}

func (r *Reply) Error() string { return fmt.Sprintf("a plugin responded with %d", r.Status) }

// Budget limits the memory for the bodies that plugins buffer or create.
type Budget interface {
	// Resize accounts for a change in a buffer's size. It never fails if the buffer shrinks.
	Resize(from, to int64) error
}

// Exchange holds what the proxy knows about a request, apart from the HTTP message itself.
type Exchange struct {
	// ID, Scheme, Path, Route and Cluster describe the request and its routing. Path is the matched path without the
	// query, and Cluster is the backend cluster.
	ID, Scheme, Path, Route, Cluster string
	Start                            time.Time
	Budget                           Budget
	// BodySize is the size of the request body, if the size is known and the plugin receives the body.
	BodySize int64
	// Failed is called at most once, with an error that wraps ErrFailed. If it returns nil, the request continues
	// without the plugin.
	Failed func(error) error
}

// Stream is a request's context in a plugin. Call Request first, then Response if there is a response, and always
// Close.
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
	// err is the error that ends the request: a *Reply, ErrClosed, or an error from Failed, the Budget or the request's
	// context.
	err error
	// skipped is true if the plugin has failed for this request, and is not called for it again.
	skipped bool
}

// message is a plugin's view of a request or a response.
type message struct {
	headers, trailers headers
	body              buffer
	// resumed is true if the plugin has resumed the message since the message's last callback began.
	resumed bool
	// waiting is non-nil while the message is paused, and is closed to end the pause.
	waiting chan struct{}
}

// NewStream returns a Stream for a request. It is assigned to an instance only when the plugin is first called.
func (p *Plugin) NewStream(e Exchange) *Stream { return &Stream{Exchange: e, plugin: p} }

// open assigns the Stream to an instance, creates its context there, and returns with the instance's slot locked. The
// instance is chosen only after the lock is acquired, so requests that are waiting for the slot do not fail with its
// current instance.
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

// Close deletes the request's context in the plugin, and releases its body buffers.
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

// Err returns the reason why the plugin has ended the request, or nil. A plugin can end a request while its body is
// being forwarded.
func (s *Stream) Err() error {
	if s.in == nil {
		return nil
	}
	s.in.slot.Lock()
	defer s.in.slot.Unlock()
	return s.err
}

// active reports whether the plugin should still be called for the request. If the instance has ended, it fails the
// Stream first.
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

// pauses runs a callback, and reports whether the plugin has paused the message.
func (s *Stream) pauses(m *message, c callback, size int, last bool) bool {
	m.resumed = false
	paused := s.active() && s.in.call(c, s, s.id, uint32(size), flag(last)) != 0
	return s.active() && paused && !m.resumed
}

// pass runs a callback and, if the plugin pauses the message, waits until the plugin resumes it. As in Envoy, a plugin
// that pauses at the headers does not receive the body meanwhile.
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

// message returns the current stream's request if kind is 0, its response if kind is 1, and nil otherwise. The ABI uses
// these numbers for both stream types and buffer types.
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
