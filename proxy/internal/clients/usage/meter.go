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

// Result is what a Meter has seen of a response.
type Result struct {
	Tokens
	// HasInput says that the server has reported Input. HasOutput says that it has reported Output, or that the
	// events with text were counted.
	HasInput, HasOutput bool
	// Stream says that the response consists of events, and Complete that it has reached its end.
	Stream, Complete bool
	// Size is the number of its bytes, and Events that of its events with text.
	Size, Events int64
	// Final says that the server has reported the usage of the whole request, also if the response was cut after that.
	Final bool
	// LikelyCached is the share of the input that stands in for Cached if the response was cut before that. The caller sets it.
	LikelyCached float64
	// Stored is nil unless the Options ask for it.
	Stored *Stored
	// hasCached says that the server has reported Cached, and counted that Output includes text that it has not reported.
	hasCached, counted bool
	// cachedOfOne says that Cached covers only one prompt if a completion has a list of them.
	cachedOfOne bool
	// seconds is the duration of a sound, or 0.
	seconds float64
	// escapeOverhead is the part of Size that plain UTF-8 would not have needed.
	escapeOverhead int64
	// onlyFirst says that Input is that of the first prompt of a batch.
	onlyFirst bool
	// listed is the number of its objects if it is a list, in which each has its own counts.
	listed int64
}

// Observer is told about a response before the client gets the bytes in question.
type Observer interface {
	// Generated is called while a stream has text, with its tokens so far.
	Generated(output int64)
	// Ended is called once.
	Ended(Result)
}

// meter is the body of a response.
type meter struct {
	source   io.ReadCloser
	observer Observer
	// length is negative if it is not known.
	length, size  int64
	stream, ended bool

	report   report
	document document
	splitter sse.Splitter
	events   events

	// Unless nothing is hidden, the client reads from out, and gets err after it.
	hidden Hidden
	out    *bytes.Buffer
	err    error
	// finish is the last chunk of a choice. It waits for the next event, which can have some of its members. unfinished counts the
	// choices that have had no such chunk.
	unfinished int64
	finish     sse.Event
	// backlog says that the last read of the source filled its buffer.
	backlog bool
}

// Options say what a Meter does besides counting.
type Options struct {
	// Hidden is removed from a stream, which has so many Choices.
	Hidden  Hidden
	Choices int64
	// Stored asks for Result.Stored.
	Stored bool
}

// Meter replaces the body of a response with one that counts its tokens.
func Meter(r *http.Response, options Options, o Observer) {
	m := &meter{source: r.Body, observer: o, length: r.ContentLength, stream: sse.Is(r.Header)}
	if options.Stored {
		m.report.stored = &Stored{}
	}
	if options.Hidden&HideRunning != 0 && options.Choices > 1 {
		m.events.outputs = make([]int64, min(options.Choices, maxAnswers))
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
	// The rest of an event that did not fit into the buffer is on its way. Without it, the caller would never get a full
	// buffer, and forward a backlog in small parts.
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

// A stream has none of these buffers while it waits for its next event.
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
		// An event that is too large passes in parts. The last one can lack its blank line, as can a comment that keeps the
		// connection open.
		m.event(m.splitter.Rest())
		m.splitter = sse.Splitter{}
	}
	if last {
		m.pass(m.takeFinish(true))
	}
}

// outputSoFar includes the text since the server's last count.
func (m *meter) outputSoFar() int64 {
	if m.document.lines != nil && m.report.hasOutput { // Ollama counts once, in its last line.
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
	case m.finish != nil && e.Data() != nil: // A comment overtakes the finish.
		m.pass(m.takeFinish(m.events.done))
	}
	finishes := m.events.finishesChoice(e)
	if finishes {
		m.unfinished--
	}
	// Of a completion, only the last choice waits. With a list of prompts, the event after any other choice can be far off.
	if finishes && (m.unfinished <= 0 || bytes.Contains(e, []byte(`"delta":`))) {
		m.finish = bytes.Clone(e)
	} else {
		m.pass(m.hidden.fromChoice(e))
	}
}

// takeFinish returns what the client gets of the finish that waits, or nil. If a finish ends the stream, its usage is the final one.
func (m *meter) takeFinish(endsStream bool) sse.Event {
	finish := m.finish
	m.finish = nil
	if hasWantedUsage := endsStream && m.hidden&HideFinal == 0; hasWantedUsage {
		return finish
	}
	return m.hidden.fromChoice(finish)
}

// pass gives an event to the client.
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
	r.cachedOfOne = r.hasCached && m.report.isVLLM
	r.counted = m.outputSoFar() > r.Output
	r.Output = m.outputSoFar()
	isOneDocument := !m.stream && !m.document.batch
	r.Final = r.HasInput && !r.counted && (isOneDocument || m.events.summed)
	if m.document.batch {
		r.listed = m.report.index
	} else if answers := m.document.choices; m.report.hasTimings && answers.count > 1 {
		r.Output += answers.tokensAfterFirst(r.Output)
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
