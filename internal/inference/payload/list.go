package payload

import (
	"bytes"

	"github.com/tidwall/gjson"
)

// List is a cursor over the remaining items of a JSON array in a request. It shares the request's memory, and does not
// allocate for its items.
type List struct {
	// rest is the unread part of the array. It starts after the opening bracket, or after the comma that follows the
	// last item taken.
	rest []byte
}

// Size returns the number of unread bytes in the list.
func (l *List) Size() int { return len(l.rest) }

// List returns the items of an array field. The List is empty if the field is not a JSON array.
func (r *Request) List(m Field) List {
	rest, isArray := bytes.CutPrefix(r.Raw(m), []byte("["))
	if r.Form || !isArray {
		return List{}
	}
	return List{rest}
}

// Take removes up to n items from the start of the list, and returns them with the commas between them.
// The result is empty at the end of the list.
func (l *List) Take(n int) []byte {
	s := scanner{data: l.rest}
	s.peek()
	start, end := s.at, s.at
	for ; n > 0 && !s.atEndOfList(); n-- {
		_ = s.value(unrecordedDepth) // Scan has already validated the JSON.
		end = s.at
		s.peek()
		s.take(',')
	}
	l.rest = s.data[s.at:]
	return s.data[start:end]
}

// unrecordedDepth is the nesting depth of the items in a top-level field. At this depth and deeper, the scanner skips
// values without recording fields.
const unrecordedDepth = 2

func (s *scanner) atEndOfList() bool {
	next := s.peek()
	return next == ']' || next == 0
}

// Batch returns the number of prompts in a field that is a list of prompts, and 0 otherwise. A list that contains a
// number is a single tokenized prompt; llama.cpp allows text between the tokens.
func (r *Request) Batch(m Field) (prompts int64) {
	raw := r.Raw(m)
	// Questions can also be given as the fields of an object.
	if m == Questions && bytes.HasPrefix(raw, []byte("{")) {
		for range gjson.ParseBytes(raw).ForEach {
			prompts++
		}
		return prompts
	}
	list := r.List(m)
	for item := list.Take(1); len(item) > 0; item = list.Take(1) {
		if isNumber(item) {
			return 0
		}
		prompts++
	}
	return prompts
}

func isNumber(value []byte) bool { return value[0] == '-' || '0' <= value[0] && value[0] <= '9' }
