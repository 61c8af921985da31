// Package sse splits a stream of server-sent events into events as it arrives, without changing its bytes.
package sse

import (
	"bytes"
	"errors"
)

// MaxEvent is the maximum size, in bytes, of an incomplete event that a Splitter buffers.
const MaxEvent = 4 << 20

// byteOrderMark can precede the first event, as the standard for server-sent events says.
const byteOrderMark = "\ufeff"

// TrimStart removes the byte order mark and the white space that can precede the first event of a stream.
func TrimStart(p []byte) []byte { return bytes.TrimLeft(p, byteOrderMark+" \t\r\n") }

// ErrTooLarge is returned when an event is still incomplete after MaxEvent bytes.
var ErrTooLarge = errors.New("an event of the stream is larger than 4 MiB")

// Event is the raw text of an event, including the blank line that ends it. It may consist of only a comment or a line
// ending.
type Event []byte

// Name returns the value of the event field, which is the event's type, or "" if there is none.
func (e Event) Name() string {
	var name []byte
	e.eachValue("event", func(value []byte) { name = value })
	return string(name)
}

// Data returns the event's data lines joined with newlines, or nil if there are none. The result may share memory with
// the Event.
func (e Event) Data() []byte { return e.Field("data") }

// Field is like Data, but returns the lines of the named field.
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

// eachValue calls f with the value of each line of the given field. It takes a callback because nested iterators would
// allocate for each event.
func (e Event) eachValue(field string, f func(value []byte)) {
	for rest := bytes.TrimPrefix(e, []byte(byteOrderMark)); len(rest) > 0; {
		var lines, line []byte
		for lines, rest, _ = bytes.Cut(rest, []byte("\n")); len(lines) > 0; {
			line, lines, _ = bytes.Cut(lines, []byte("\r"))
			if name, _, _ := bytes.Cut(line, []byte(":")); string(name) == field {
				f(bytes.TrimPrefix(line[min(len(name)+1, len(line)):], []byte(" ")))
			}
		}
	}
}

// Splitter splits one stream into events. Its zero value is ready for use.
type Splitter struct {
	rest []byte
	// inLine is true if the current line is not blank. afterCR is true if the last byte was a carriage return, so that
	// a line feed would be part of the same line ending.
	inLine, afterCR bool
}

// Split calls f with each event that p completes. The Event is valid only during that call. The events followed by Rest
// add up to the exact bytes of the stream, even after ErrTooLarge. If f returns an error, the Splitter must not be used
// again.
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
			event, s.rest = s.rest, nil // Free the buffer, because a stream spends most of its time waiting.
		}
		if err := f(event); err != nil {
			return err
		}
		p = p[n:]
	}
	return nil
}

// Rest returns the buffered beginning of an incomplete event.
func (s *Splitter) Rest() []byte { return s.rest }

// end returns the number of bytes of p up to the end of the current event, or 0 if the event does not end in p. p must
// not contain a carriage return.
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

// endWithCR is like end, but also handles CR and CRLF line endings.
func (s *Splitter) endWithCR(p []byte) int {
	for i, c := range p {
		second := s.afterCR && c == '\n'
		s.afterCR = c == '\r'
		switch {
		case second && i == 0 && len(s.rest) == 0:
			return 1 // Emit the line feed at once, because a client may need it to finish the previous event.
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
