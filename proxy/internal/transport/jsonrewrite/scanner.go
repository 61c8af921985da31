package jsonrewrite

import (
	"bytes"
	"slices"
)

const (
	// maxHeld is how many bytes the scanner buffers before it gives up waiting for the end of a value. A longer Message
	// is edited in chunks.
	maxHeld = 64 << 10
	// maxName is how many bytes of a field name the scanner keeps. Every name that has a role is shorter.
	maxName = 24
)

// scanner edits JSON that arrives in chunks of any size. It buffers only the current Value, Message or Object, so a
// response of any size can be streamed, and an event never waits for a later event.
type scanner struct {
	editor Editor
	// top is the Role of the outermost objects. If top is Message, the whole response is treated as a single Message,
	// whatever its format.
	top Role
	// editsLists is true if the objects in an outermost array also have the Role in the top field. isList is true while
	// the scanner is inside such an array.
	editsLists, isList bool

	// open holds the roles of the enclosing objects and arrays, outermost first. Anything nested more deeply counts as
	// Other.
	open  [4]Role
	depth int
	// next is the role of the next value. If a field name comes first, the name determines the role.
	next      Role
	wantsName bool
	name      []byte

	inString, escaped bool
	// holds is the role of the text that is buffered in held, or Other if nothing is being buffered.
	holds Role
	held  []byte
	// outside is the nesting depth just outside the buffered Object. The Object has ended when depth returns to it.
	outside int
	// afterLine is true if the previous byte was a newline.
	afterLine bool
}

// scan processes the next chunk of the response and returns the bytes to send to the client. It returns nil and false
// if the chunk can be sent as it is.
func (s *scanner) scan(p []byte, last bool) (out []byte, changed bool) {
	if s.canSkip(p) {
		return nil, false
	}
	// The bytes of p before done have been copied to out or to held.
	done := 0
	changed = s.holds != Other
	for i := 0; i < len(p) && s.top != Message; i++ {
		if !s.inString {
			inObject := s.holds == Object
			s.scanOutsideString(p[i])
			switch {
			case inObject && s.depth <= s.outside:
				s.held = append(s.held, p[done:i]...)
				out, done = s.endObject(out, p[i] == '}'), i
			case !inObject && s.holds != Other:
				out, done, changed = append(out, p[done:i+1]...), i+1, true
			}
			continue
		}
		end := i + s.stringEnd(p[i:])
		if s.wantsName {
			s.name = append(s.name, p[i:min(end, i+maxName-len(s.name))]...)
		}
		i = end
		if end == len(p) {
			break
		}
		if s.holds != Other && s.holds != Object {
			s.held = append(s.held, p[done:end]...)
			out, done, s.holds = s.release(out), end, Other
		}
		s.endString(p[end])
	}
	if !changed {
		return nil, false
	}
	if s.holds == Other {
		return append(out, p[done:]...), true
	}
	s.held = append(s.held, p[done:]...)
	switch {
	case !last && len(s.held) <= maxHeld:
	case s.holds == Object:
		out = s.endObject(out, false)
	default:
		out = s.release(out)
		s.holds = Message // Treat the remainder of an overlong Value as free text.
	}
	return out, true
}

// canSkip reports whether p consists of complete events that need no edit.
func (s *scanner) canSkip(p []byte) bool {
	whole := s.top == Event && s.depth == 0 && bytes.HasSuffix(p, []byte("\n\n"))
	return whole && !slices.ContainsFunc(s.editor.Hints(), func(name []byte) bool { return bytes.Contains(p, name) })
}

// scanOutsideString processes a byte that is not part of a JSON string.
func (s *scanner) scanOutsideString(c byte) {
	switch c {
	case '\r':
		return
	case '\n':
		if s.afterLine && s.top == Event {
			s.depth = 0 // A blank line ends the event, so a malformed event does not affect the next one.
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
		if s.inString && !s.wantsName && (s.next == Value || s.next == Message) {
			s.holds = s.next
		}
	}
	s.afterLine = c == '\n'
}

func (s *scanner) enter(isObject bool) {
	r := s.next
	if s.depth == 0 {
		s.isList = !isObject && s.editsLists
	}
	if s.depth == 0 || s.depth == 1 && s.isList {
		r = s.top
	}
	if r == Object && isObject {
		s.holds, s.outside = Object, s.depth
	}
	if r == Value || !isObject && r != Message {
		r = Other
	}
	if s.depth < len(s.open) {
		s.open[s.depth] = r
	}
	s.depth++
	s.nextElement()
}

func (s *scanner) parent() Role {
	if s.depth == 0 || s.depth > len(s.open) {
		return Other
	}
	return s.open[s.depth-1]
}

// nextElement resets the state for the element that follows a bracket or a comma. Every string nested in a Message is a
// Message too.
func (s *scanner) nextElement() {
	parent := s.parent()
	s.next, s.wantsName, s.name = Other, parent == Event || parent == Document, s.name[:0]
	if parent == Message {
		s.next = Message
	}
}

// stringEnd returns the index of the current string's closing quote, or len(p) if the string continues. A newline also
// ends the string, which is then invalid JSON.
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
	s.inString, s.escaped, s.afterLine = false, false, c == '\n'
	if s.wantsName {
		s.next, s.wantsName = s.editor.Field(s.parent(), s.name), false
	}
}

// endObject appends the buffered fields of an Object to out. They are edited only if the Object is complete.
func (s *scanner) endObject(out []byte, complete bool) []byte {
	if complete {
		out = s.release(out)
	}
	out, s.held, s.holds = append(out, s.held...), nil, Other
	return out
}

// release edits the buffered text, appends the result to out, and clears the buffer.
func (s *scanner) release(out []byte) []byte {
	text := string(s.held)
	s.held = nil
	return append(out, s.editor.Edit(s.holds, text)...)
}
