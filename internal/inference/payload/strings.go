package payload

import (
	"bytes"
	"iter"
)

// Strings yields the string values in a range of the JSON body at any depth, each with the most recent key before it.
// Keys and values are unquoted but not unescaped. The range must not begin inside a string.
func (r *Request) Strings(within Span) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		s := scanner{data: r.Data[:within.End], at: within.Start}
		var key []byte
		for {
			distance := bytes.IndexByte(s.data[s.at:], '"')
			if distance < 0 {
				return
			}
			s.at += distance
			start := s.at + 1
			if isClosed := s.text(); !isClosed {
				return
			}
			text := s.data[start : s.at-1]
			if isKey := s.peek() == ':'; isKey {
				key = text
			} else if !yield(key, text) {
				return
			}
		}
	}
}
