package stored

import (
	"bytes"
	"slices"
)

// role is what a JSON value is for the scanner.
type role uint8

const (
	other role = iota
	// event is the data of a server-sent event, and document the object of a response.
	event
	document
	// identifier is the id of a response, and message a part of an error, which can quote one.
	identifier
	message
)

// member returns the role of a member of an object. Text of the model or of the client never has one.
func (r role) member(name []byte) role {
	switch {
	case r == event && string(name) == "response":
		return document
	case r == event && string(name) == "response_id", r == document && (string(name) == "id" || string(name) == "previous_response_id"):
		return identifier
	case string(name) == "error", string(name) == "message":
		return message
	}
	return other
}

// eventNames are the ends of the names that have a role in an event. A search is faster if its first letter is rare.
var eventNames = [][]byte{[]byte(`ponse"`), []byte(`ponse_id"`), []byte(`rror"`), []byte(`ge"`)}

const (
	// maxHeld is the size of the parts in which a long message is translated.
	maxHeld = 64 << 10
	// maxName is more than the length of a name that has a role.
	maxName = 24
)

// scanner translates the ids in JSON objects that pass in parts of any size. It holds back only an id or a message until
// its end, so that an answer of any size needs no buffer, and no event waits for a later one.
type scanner struct {
	ids *ids
	// top is the role of the outermost objects. With message, the whole answer is one, whatever its format.
	top role

	// open has the roles of the outer objects and arrays. Those beyond it have none.
	open  [4]role
	depth int
	// next is the role of the next value, unless a name comes first.
	next      role
	wantsName bool
	name      []byte

	inString, escaped bool
	// holds is the role of the text in held, or other.
	holds role
	held  []byte
	// afterLine says that the last byte has ended a line.
	afterLine bool
}

// scan returns what the client gets for the next part. If that is the part itself, it returns nil and false.
func (s *scanner) scan(p []byte, last bool) (out []byte, changed bool) {
	if s.canSkip(p) {
		return nil, false
	}
	// The bytes before done are in out or in held.
	done := 0
	changed = s.holds != other
	for i := 0; i < len(p) && s.top != message; i++ {
		if !s.inString {
			if s.between(p[i]); s.holds != other {
				out, done, changed = append(out, p[done:i+1]...), i+1, true
			}
			continue
		}
		end := i + s.stringEnd(p[i:])
		if s.wantsName {
			s.name = append(s.name, p[i:min(end, i+maxName-len(s.name))]...)
		}
		if i = end; end == len(p) {
			break
		}
		if s.holds != other {
			s.held = append(s.held, p[done:end]...)
			out, done = s.release(out), end
		}
		s.endString(p[end])
	}
	if !changed {
		return nil, false
	}
	if s.holds == other {
		return append(out, p[done:]...), true
	}
	if s.held = append(s.held, p[done:]...); last || len(s.held) > maxHeld {
		out = s.release(out)
		s.holds = message // The rest of an id that is too long is no id.
	}
	return out, true
}

// canSkip reports whether a part consists of whole events without an id or an error, as it does for nearly every token.
func (s *scanner) canSkip(p []byte) bool {
	whole := s.top == event && s.depth == 0 && bytes.HasSuffix(p, []byte("\n\n"))
	return whole && !slices.ContainsFunc(eventNames, func(name []byte) bool { return bytes.Contains(p, name) })
}

// between reads a byte that is outside of strings.
func (s *scanner) between(c byte) {
	switch c {
	case '\r':
		return
	case '\n':
		if s.afterLine && s.top == event {
			s.depth = 0 // What is wrong with an event does not affect the next one.
		}
	case '{', '[':
		s.enter(c == '{')
	case '}', ']':
		s.depth = max(0, s.depth-1)
		s.nextElement()
	case ',':
		s.nextElement()
	case '"':
		s.inString = s.depth > 0
		if s.inString && !s.wantsName && (s.next == identifier || s.next == message) {
			s.holds = s.next
		}
	}
	s.afterLine = c == '\n'
}

func (s *scanner) enter(isObject bool) {
	r := s.next
	if s.depth == 0 {
		r = s.top
	}
	if r == identifier || !isObject && r != message {
		r = other
	}
	if s.depth < len(s.open) {
		s.open[s.depth] = r
	}
	s.depth++
	s.nextElement()
}

func (s *scanner) parent() role {
	if s.depth == 0 || s.depth > len(s.open) {
		return other
	}
	return s.open[s.depth-1]
}

// nextElement prepares for what follows a bracket or a comma. All strings in an error are messages.
func (s *scanner) nextElement() {
	parent := s.parent()
	s.next, s.wantsName, s.name = other, parent == event || parent == document, s.name[:0]
	if parent == message {
		s.next = message
	}
}

// stringEnd returns the index of the closing quote, or len(p). The end of a line also ends a string, which is then not JSON.
func (s *scanner) stringEnd(p []byte) int {
	for i, c := range p {
		switch {
		case c == '\n', c == '"' && !s.escaped:
			return i
		case c == '\\' || s.escaped:
			s.escaped = !s.escaped
		}
	}
	return len(p)
}

func (s *scanner) endString(c byte) {
	s.inString, s.escaped, s.holds, s.afterLine = false, false, other, c == '\n'
	if s.wantsName {
		s.next, s.wantsName = s.parent().member(s.name), false
	}
}

// release appends the translation of the held text.
func (s *scanner) release(out []byte) []byte {
	text := string(s.held)
	if s.held = nil; s.holds == identifier {
		return append(out, s.ids.seal(text)...)
	}
	return append(out, s.ids.replaceIn(text)...)
}
