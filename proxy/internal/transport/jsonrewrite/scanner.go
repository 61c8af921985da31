package jsonrewrite

import (
	"bytes"
	"slices"
)

const (
	// maxHeld is the size of the parts in which a long Message is edited.
	maxHeld = 64 << 10
	// maxName is more than the length of a name that has a role.
	maxName = 24
)

// scanner edits JSON objects that pass in parts of any size. It holds back only a Value, a Message or an Object until
// its end, so that an answer of any size needs no buffer, and no event waits for a later one.
type scanner struct {
	editor Editor
	// top is the role of the outermost objects. With Message, the whole answer is one, whatever its format.
	top Role
	// editsLists says that the objects of an outermost array have that role too, and isList that such an array is open.
	editsLists, isList bool

	// open has the roles of the outer objects and arrays. Those beyond it have none.
	open  [4]Role
	depth int
	// next is the role of the next value, unless a name comes first.
	next      Role
	wantsName bool
	name      []byte

	inString, escaped bool
	// holds is the role of the text in held, or Other.
	holds Role
	held  []byte
	// outside is the depth at which an Object that is held has ended.
	outside int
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
	changed = s.holds != Other
	for i := 0; i < len(p) && s.top != Message; i++ {
		if !s.inString {
			inObject := s.holds == Object
			s.between(p[i])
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
		s.holds = Message // The rest of a Value that is too long is only text.
	}
	return out, true
}

// canSkip reports whether a part consists of whole events that need no edit.
func (s *scanner) canSkip(p []byte) bool {
	whole := s.top == Event && s.depth == 0 && bytes.HasSuffix(p, []byte("\n\n"))
	return whole && !slices.ContainsFunc(s.editor.Hints(), func(name []byte) bool { return bytes.Contains(p, name) })
}

// between reads a byte that is outside of strings.
func (s *scanner) between(c byte) {
	switch c {
	case '\r':
		return
	case '\n':
		if s.afterLine && s.top == Event {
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

// nextElement prepares for what follows a bracket or a comma. All strings in a Message are Messages.
func (s *scanner) nextElement() {
	parent := s.parent()
	s.next, s.wantsName, s.name = Other, parent == Event || parent == Document, s.name[:0]
	if parent == Message {
		s.next = Message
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
	s.inString, s.escaped, s.afterLine = false, false, c == '\n'
	if s.wantsName {
		s.next, s.wantsName = s.editor.Field(s.parent(), s.name), false
	}
}

// endObject appends the held members of an Object, with their edit if they are all.
func (s *scanner) endObject(out []byte, complete bool) []byte {
	if complete {
		out = s.release(out)
	}
	out, s.held, s.holds = append(out, s.held...), nil, Other
	return out
}

// release appends the edit of the held text.
func (s *scanner) release(out []byte) []byte {
	text := string(s.held)
	s.held = nil
	return append(out, s.editor.Edit(s.holds, text)...)
}
