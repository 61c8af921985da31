package usage

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Result holds the token counts and other facts that Meter has collected from a response.
type Result struct {
	Tokens
	// HasInput is true if the server reported the input tokens. HasOutput is true if the server reported the output
	// tokens, or if events with text were counted instead.
	HasInput, HasOutput bool
	// Stream is true if the response was streamed, and Complete is true if the response reached its end.
	Stream, Complete bool
	// Size is the number of bytes read from the response, and Events is the number of events that contained text.
	Size, Events int64
	// Final is true if the server reported the usage of the whole request, even if the response was cut off afterwards.
	Final bool
	// LikelyCached is the fraction of the input that is assumed to be cached if the response was cut off before the
	// server reported Cached. The caller sets it.
	LikelyCached float64
	// Stored holds the ID and status of a Responses API response. It is nil unless Options.Stored is set.
	Stored *Stored
	// hasCached is true if the server reported the cached tokens. hasEstimatedOutput is true if Output includes an
	// estimate for text that the server did not report.
	hasCached, hasEstimatedOutput bool
	// nonFiniteInput and nonFiniteOutput are true if the server reported NaN or Infinity for a part of that count.
	nonFiniteInput, nonFiniteOutput bool
	// cachedCoversOnePrompt is true if, for a request with a list of prompts, Cached covers only one prompt. vLLM
	// reports cached tokens that way.
	cachedCoversOnePrompt bool
	// seconds is the duration of the transcribed audio as the server reported it, or 0.
	seconds float64
	// escapeOverhead is the number of bytes in Size that are due to JSON escapes, compared with plain UTF-8.
	escapeOverhead int64
	// onlyFirst is true if Input covers only the first prompt of a batch.
	onlyFirst bool
	// listed is the number of objects in a response that is a JSON array, in which each object has its own token
	// counts.
	listed int64
}

// Observer receives the token counts of a response. Each call happens before the client gets the bytes that caused it.
type Observer interface {
	// Generated is called after each read once a stream has contained text, with the number of output tokens so far.
	Generated(output int64)
	// Ended is called once, when the response is complete or its body is closed.
	Ended(Result)
}

// meter wraps a response body and counts tokens as the body is read.
type meter struct {
	source   io.ReadCloser
	observer Observer
	// length is the response's Content-Length, or negative if that is unknown. size is the number of bytes read so far.
	length, size  int64
	stream, ended bool

	report   report
	document document
	splitter sse.Splitter
	events   events

	// The hidden field says which usage to remove from the stream. Unless it is HideNothing, the client reads the
	// filtered events from the out buffer, and gets err after them.
	hidden Hidden
	out    *bytes.Buffer
	err    error
	// unfinished counts the choices that have not had a finish reason yet. finish is the event that finished a choice.
	// It is buffered until the next event arrives, because fields of that event may have to be moved into finish.
	unfinished int64
	finish     sse.Event
	// backlog is true if the last read from the source filled the whole buffer, which suggests that more data is
	// waiting.
	backlog bool
}

// Options configures what Meter does besides counting tokens.
type Options struct {
	// Hidden selects the usage data to remove from a stream, and Choices is the number of choices in that stream.
	Hidden  Hidden
	Choices int64
	// Stored makes Meter fill in Result.Stored.
	Stored bool
}

// Meter wraps the body of r, so that reading the body counts the response's tokens and reports them to o.
func Meter(r *http.Response, options Options, o Observer) {
	m := &meter{source: r.Body, observer: o, length: r.ContentLength, stream: sse.Is(r.Header)}
	if options.Stored {
		m.report.stored = &Stored{}
	}
	if options.Hidden&HideRunning != 0 && options.Choices > 1 {
		m.events.outputs = make([]int64, min(options.Choices, maxCompletions))
	}
	if m.stream && options.Hidden != HideNothing {
		m.hidden, m.unfinished = options.Hidden, options.Choices
		sse.DropLength(r)
	}
	if strings.HasPrefix(r.Header.Get("Content-Type"), "application/x-ndjson") {
		m.document.lines = &m.events
	}
	r.Body = m
}

func (m *meter) Read(p []byte) (int, error) {
	if m.hidden == HideNothing || len(p) == 0 {
		return m.read(p)
	}
	// Keep reading if the last read filled the buffer in the middle of an event, because the remainder is on its way.
	// Otherwise the caller would never get a full buffer, and would forward a backlog in small writes.
	for m.err == nil && (m.out == nil || m.out.Len() < len(p) && m.backlog && len(m.splitter.Rest()) > 0) {
		var n int
		n, m.err = m.read(p)
		m.backlog = n == len(p)
	}
	if m.out == nil {
		return 0, m.err
	}
	n := copy(p, m.out.Next(len(p)))
	if m.out.Len() > 0 {
		return n, nil
	}
	if m.out.Cap() <= maxPooled {
		buffers.Put(m.out)
	}
	m.out = nil
	return n, m.err
}

// buffers pools the output buffers, so that a stream does not keep a buffer while it waits for its next event.
var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

const maxPooled = 256 << 10

func (m *meter) read(p []byte) (int, error) {
	n, err := m.source.Read(p)
	m.size += int64(n)
	if m.stream {
		m.split(p[:n], err != nil)
	} else {
		m.document.scan(p[:n], &m.report)
	}
	if m.events.total > 0 && !m.ended {
		m.observer.Generated(m.outputSoFar())
	}
	if errors.Is(err, io.EOF) || m.size == m.length || m.events.done {
		m.end(true)
	}
	return n, err
}

func (m *meter) split(p []byte, last bool) {
	err := m.splitter.Split(p, func(e sse.Event) error {
		m.event(e)
		return nil
	})
	if err != nil || last || m.hidden != HideNothing && sse.OnlyComments(m.splitter.Rest()) {
		// Flush the incomplete event. An oversized event is forwarded in pieces. The last event can lack its blank
		// line, and so can a keep-alive comment.
		m.event(m.splitter.Rest())
		m.splitter = sse.Splitter{}
	}
	if last {
		m.pass(m.takeFinish(true))
	}
}

// outputSoFar returns the output tokens that the server has reported, plus an estimate for the text streamed since that
// report.
func (m *meter) outputSoFar() int64 {
	if m.document.lines != nil && m.report.hasOutput { // Ollama reports the count only once, in its last line.
		return m.report.total().Output
	}
	return m.report.total().Output + m.events.unreported()
}

func (m *meter) event(e sse.Event) {
	if m.hidden&HideRunning != 0 && m.finish == nil {
		start, end := m.events.readRunning(e, &m.report)
		if end > 0 {
			m.pass(e[:start])
			m.pass(e[end:])
			return
		}
	}
	final := m.events.read(e, &m.report)
	switch {
	case m.hidden == HideNothing:
		return
	case final && m.hidden&HideFinal != 0:
		m.pass(withoutUsage(m.takeFinish(false), e))
		return
	case final:
		m.pass(m.takeFinish(false))
		m.pass(e)
		return
	case m.finish != nil && e.Data() != nil: // An SSE comment has no data, and is forwarded ahead of the buffered finish event.
		m.pass(m.takeFinish(m.events.done))
	}
	finishes := m.events.finishesChoice(e)
	if finishes {
		m.unfinished--
	}
	// Buffer each finish event of a chat, but only the last finish event of a text completion. With a list of prompts,
	// the next event can take a long time to arrive after an earlier choice has finished.
	if finishes && (m.unfinished <= 0 || bytes.Contains(e, []byte(`"delta":`))) {
		m.finish = bytes.Clone(e)
	} else {
		m.pass(m.hidden.fromChoice(e))
	}
}

// takeFinish removes the buffered finish event and returns it as the client should see it, or nil if there is none. If
// that event ends the stream, its usage is the final usage, which stays unless HideFinal is set.
func (m *meter) takeFinish(endsStream bool) sse.Event {
	finish := m.finish
	m.finish = nil
	if hasWantedUsage := endsStream && m.hidden&HideFinal == 0; hasWantedUsage {
		return finish
	}
	return m.hidden.fromChoice(finish)
}

// pass queues an event for the client to read.
func (m *meter) pass(e sse.Event) {
	if len(e) == 0 {
		return
	}
	if m.out == nil {
		m.out = buffers.Get().(*bytes.Buffer)
	}
	m.out.Write(e)
}

func (m *meter) end(complete bool) {
	if m.ended {
		return
	}
	m.ended = true
	r := Result{Tokens: m.report.total(), Stream: m.stream || m.events.total > 0, Complete: complete, Size: m.size, Events: m.events.total}
	r.HasInput, r.HasOutput = m.report.hasInput, m.report.hasOutput || m.events.total > 0
	r.Stored, r.hasCached, r.seconds = m.report.stored, m.report.hasCached, m.report.seconds
	r.nonFiniteInput, r.nonFiniteOutput = m.report.nonFiniteInput, m.report.nonFiniteOutput
	r.cachedCoversOnePrompt = r.hasCached && m.report.isVLLM
	r.hasEstimatedOutput = m.outputSoFar() > r.Output
	r.Output = m.outputSoFar()
	isOneDocument := !m.stream && !m.document.batch
	r.Final = r.HasInput && !r.hasEstimatedOutput && (isOneDocument || m.events.summed)
	if m.document.batch {
		r.listed = m.report.index
	} else if choices := m.document.choices; m.report.hasTimings && choices.count > 1 {
		r.Output += choices.tokensAfterFirst(r.Output)
		r.onlyFirst = true
	}
	r.escapeOverhead = m.document.escapes.overhead
	r.Cached = min(r.Cached, r.Input)
	r.CacheWrite = min(r.CacheWrite, r.Input-r.Cached)
	m.observer.Ended(r)
}

func (m *meter) Close() error {
	err := m.source.Close()
	m.end(false)
	return err
}
