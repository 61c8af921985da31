package payload

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

const (
	// longestKey is a length in bytes that exceeds the longest Field name, even with every character escaped.
	longestKey = 160
	// maxElements is the maximum number of offsets that Request.Elements returns.
	maxElements = 64
	// Two quotes within denseQuotes bytes suggest that the next denseRun bytes contain many more quotes, so the scanner
	// reads that run eight bytes at a time.
	denseQuotes, denseRun = 8, 512
)

// scanner walks a JSON body and validates its grammar, except for the contents of strings. Strings make up nearly all
// of a prompt, invalid contents cannot change where they end, and the server validates them anyway.
type scanner struct {
	request *Request
	data    []byte
	at      int
	// These fields describe the value of the current top-level field. start is the offset at which that value begins,
	// and elements is what Request.Elements returns for it.
	start    int
	elements []int
	// within is the quoted key of the field whose value is being scanned.
	within []byte
	// The context field says what an engine expects of the current value. The part field holds the media-related fields
	// of the innermost JSON object.
	context    valueContext
	part       partFields
	linksMedia bool
	media      []Span
	// whiteSpace is the number of bytes that peek has skipped.
	whiteSpace int
}

func (r *Request) scanJSON() error {
	s := scanner{request: r, data: r.Data, context: inRequest}
	if s.peek() != '{' {
		return s.unexpected()
	}
	if err := s.value(0); err != nil {
		return err
	}
	if s.peek(); s.at < len(s.data) {
		return s.unexpected()
	}
	r.ReferencesMedia, r.Media, r.whiteSpace = s.linksMedia, s.foundMedia(), s.whiteSpace
	return nil
}

func (s *scanner) unexpected() error {
	if s.at == len(s.data) {
		return fmt.Errorf("%w: it ends too early, after %d bytes", ErrSyntax, s.at)
	}
	return fmt.Errorf("%w: unexpected character at byte %d", ErrSyntax, s.at+1)
}

// peek skips white space and returns the next byte, or 0 at the end.
func (s *scanner) peek() byte {
	for ; s.at < len(s.data); s.at++ {
		if c := s.data[s.at]; c > ' ' || c != ' ' && c != '\n' && c != '\r' && c != '\t' {
			return c
		}
		s.whiteSpace++
	}
	return 0
}

// value skips one JSON value. depth is the number of objects and arrays that enclose it.
func (s *scanner) value(depth int) error {
	var ok bool
	switch s.peek() {
	case '{':
		return s.object(depth + 1)
	case '[':
		return s.list(depth+1, ']')
	case '"':
		start := s.at
		ok = s.text()
		if ok && s.context != inText {
			s.noteString(Span{start, s.at})
		}
	case 't', 'f', 'n':
		ok = s.word("true") || s.word("false") || s.word("null")
	default:
		start := s.at
		ok = s.number()
		if !ok && pythonjson.StartsWithNonFinite(s.data[start:]) {
			return ErrNonFinite
		}
	}
	if !ok {
		return s.unexpected()
	}
	return nil
}

func (s *scanner) object(depth int) error {
	outer := s.part
	s.part = partFields{earlierMedia: len(s.media)}
	err := s.list(depth, '}')
	s.notePart()
	s.part = outer
	return err
}

// list skips an object or an array.
func (s *scanner) list(depth int, closing byte) (err error) {
	if depth > MaxDepth {
		return ErrTooDeep
	}
	s.at++
	for first := true; ; first = false {
		if s.peek(); s.take(closing) {
			return nil
		}
		switch {
		case !first && !s.take(','):
			err = s.unexpected()
		case closing == '}':
			err = s.field(depth)
		default:
			err = s.value(depth)
			if depth == 2 && s.data[s.at-1] == '}' && len(s.elements) < maxElements {
				s.elements = append(s.elements, s.at-s.start)
			}
		}
		if err != nil {
			return err
		}
	}
}

func (s *scanner) field(depth int) error {
	quoted := s.peek() == '"'
	start := s.at
	if !quoted || !s.text() {
		return s.unexpected()
	}
	key := s.data[start:s.at]
	if s.peek(); !s.take(':') {
		return s.unexpected()
	}
	if s.peek(); depth == 1 {
		s.start, s.elements = s.at, nil
	}
	name, isEscaped := key[1:len(key)-1], bytes.IndexByte(key, '\\') >= 0
	if isEscaped && len(key) <= longestKey {
		name = []byte(nameOf(key))
	}
	outer, outerContext, value := s.within, s.context, s.at
	s.within, s.context = key, s.context.of(name)
	err := s.value(depth)
	s.within, s.context = outer, outerContext
	if err == nil && s.data[value] == '"' {
		s.noteLink(outer, name, Span{value, s.at})
	}
	if err != nil || depth > 1 || len(key) > longestKey {
		return err
	}
	if isEscaped && !json.Valid(key) {
		s.at = start
		return s.unexpected()
	}
	return s.request.record(name, Span{s.start, s.at}, s.elements)
}

// text skips a JSON string, and returns false if it is unterminated. A string ends at the first quote that follows an
// even number of backslashes.
func (s *scanner) text() bool {
	for data, at := s.data, s.at+1; ; {
		n := bytes.IndexByte(data[at:], '"')
		if n < 0 {
			s.at = len(data)
			return false
		}
		quote, backslashes := at+n, 0
		for data[quote-backslashes-1] == '\\' {
			backslashes++
		}
		if at = quote + 1; backslashes%2 == 0 {
			s.at = at
			return true
		}
		if n < denseQuotes {
			at += skipEscapedQuotes(data[at-2 : min(len(data), at+denseRun)])
		}
	}
}

// skipEscapedQuotes returns how many bytes after the first two can be skipped because every quote in them follows a
// single backslash. It checks eight bytes at a time, which is faster than searching for each quote when a prompt
// contains JSON or code.
func skipEscapedQuotes(data []byte) (skipped int) {
	for ; len(data) >= 10; data, skipped = data[8:], skipped+8 {
		if escaped := equalBytes(data[1:], '\\') &^ equalBytes(data, '\\'); equalBytes(data[2:], '"')&^escaped != 0 {
			break
		}
	}
	return skipped
}

// equalBytes compares the first eight bytes of data with c. In the result, the high bit of each matching byte is set.
func equalBytes(data []byte, c byte) uint64 {
	const ones, low = 0x0101010101010101, 0x7f7f7f7f7f7f7f7f
	x := binary.LittleEndian.Uint64(data) ^ ones*uint64(c)
	return ^((x&low + low) | x | low)
}

func (s *scanner) number() bool {
	s.take('-')
	if !s.take('0') && !s.digits() || s.take('.') && !s.digits() {
		return false
	}
	if !s.take('e') && !s.take('E') {
		return true
	}
	if !s.take('+') {
		s.take('-')
	}
	return s.digits()
}

func (s *scanner) digits() bool {
	start := s.at
	for s.at < len(s.data) && s.data[s.at]-'0' <= 9 {
		s.at++
	}
	return s.at > start
}

func (s *scanner) take(c byte) bool {
	if s.at == len(s.data) || s.data[s.at] != c {
		return false
	}
	s.at++
	return true
}

func (s *scanner) word(w string) bool {
	if !bytes.HasPrefix(s.data[s.at:], []byte(w)) {
		return false
	}
	s.at += len(w)
	return true
}
