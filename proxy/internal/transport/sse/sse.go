// Package sse splits a stream of server-sent events as it arrives, and keeps its bytes as they are.
package sse

import (
	"bytes"
	"errors"
)

// MaxEvent is the size of the largest incomplete event that a Splitter keeps.
const MaxEvent = 4 << 20

// ErrTooLarge says that an event has not ended after MaxEvent bytes.
var ErrTooLarge = errors.New("an event of the stream is larger than 4 MiB")

// Event is the text of an event with the blank line that ends it. It can be only a comment or a line ending.
type Event []byte

// Name returns the type of the event, or "".
func (e Event) Name() string {
	var name []byte
	e.eachValue("event", func(value []byte) { name = value })
	return string(name)
}

// Data returns the data lines, joined with newlines, or nil. It can be a part of the Event.
func (e Event) Data() []byte { return e.Field("data") }

// Field is Data for the lines of any field.
func (e Event) Field(name string) []byte {
	var data []byte
	e.eachValue(name, func(value []byte) {
		if data == nil {
			data = value[:len(value):len(value)]
		} else {
			data = append(append(data, '\n'), value...)
		}
	})
	return data
}

// eachValue calls f for each line of a field. Nested iterators would allocate for each event.
func (e Event) eachValue(field string, f func(value []byte)) {
	for rest := bytes.TrimPrefix(e, []byte("\uFEFF")); len(rest) > 0; {
		var lines, line []byte
		for lines, rest, _ = bytes.Cut(rest, []byte("\n")); len(lines) > 0; {
			line, lines, _ = bytes.Cut(lines, []byte("\r"))
			if name, _, _ := bytes.Cut(line, []byte(":")); string(name) == field {
				f(bytes.TrimPrefix(line[min(len(name)+1, len(line)):], []byte(" ")))
			}
		}
	}
}

// Splitter finds the events of one stream. Its zero value is ready for use.
type Splitter struct {
	rest []byte
	// inLine says that the current line is not blank, and afterCR that a line feed would belong to the last one.
	inLine, afterCR bool
}

// Split calls f with each event that p completes. An Event is valid during the call. The events and Rest together are
// the bytes of the stream, also after ErrTooLarge. After an error of f, the Splitter cannot be used any more.
func (s *Splitter) Split(p []byte, f func(Event) error) error {
	withCR := s.afterCR || bytes.IndexByte(p, '\r') >= 0
	for len(p) > 0 {
		var n int
		if withCR {
			n = s.endWithCR(p)
		} else {
			n = s.end(p)
		}
		if n == 0 {
			s.rest = append(s.rest, p...)
			if len(s.rest) > MaxEvent {
				return ErrTooLarge
			}
			return nil
		}
		event := p[:n]
		if len(s.rest) > 0 {
			s.rest = append(s.rest, event...)
			event, s.rest = s.rest, nil // A stream waits most of the time, and needs no buffer then.
		}
		if err := f(event); err != nil {
			return err
		}
		p = p[n:]
	}
	return nil
}

// Rest returns the start of an event that has not ended.
func (s *Splitter) Rest() []byte { return s.rest }

// end returns the length of p up to the end of an event, or 0. p has no carriage return.
func (s *Splitter) end(p []byte) int {
	for at := 0; at < len(p); {
		if !s.inLine && p[at] == '\n' {
			return at + 1
		}
		n := bytes.IndexByte(p[at:], '\n')
		s.inLine = n < 0
		if s.inLine {
			break
		}
		at += n + 1
	}
	return 0
}

// endWithCR is end for all line endings.
func (s *Splitter) endWithCR(p []byte) int {
	for i, c := range p {
		second := s.afterCR && c == '\n'
		s.afterCR = c == '\r'
		switch {
		case second && i == 0 && len(s.rest) == 0:
			return 1 // A client may wait for it to finish the last event.
		case second:
		case c != '\r' && c != '\n':
			s.inLine = true
		case s.inLine:
			s.inLine = false
		case s.afterCR && i+1 < len(p) && p[i+1] == '\n':
			s.afterCR = false
			return i + 2
		default:
			return i + 1
		}
	}
	return 0
}
