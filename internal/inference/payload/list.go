package payload

import (
	"bytes"

	"github.com/tidwall/gjson"
)

// List is what is left of a JSON array in a request. It shares the memory of the request, and needs none for its items.
type List struct {
	// rest follows the opening bracket, or the comma after the last item that was taken.
	rest []byte
}

// Size returns the bytes that are left.
func (l *List) Size() int { return len(l.rest) }

// List returns the items of a member. A member that is no JSON array has none.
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
		_ = s.value(unrecordedDepth) // Scan has checked it.
		end = s.at
		s.peek()
		s.take(',')
	}
	l.rest = s.data[s.at:]
	return s.data[start:end]
}

// unrecordedDepth is that of the items of a top-level member. From there on, the scanner only skips what it reads.
const unrecordedDepth = 2

func (s *scanner) atEndOfList() bool {
	next := s.peek()
	return next == ']' || next == 0
}

// Batch returns the number of prompts in a member that is a list of them, else 0. A list with a number is the tokens of one
// prompt, between which llama.cpp also takes text.
func (r *Request) Batch(m Field) (prompts int64) {
	raw := r.Raw(m)
	// Questions can also be the members of an object.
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
