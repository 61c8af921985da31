package promptbatch

import (
	"bytes"
	"io"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const (
	// maxHeld limits the memory of the parts of a list, and that of an answer that is held until its last part has succeeded.
	maxHeld = 8 << 20
	// partCost is about the memory of a part that has ended, beside its answer.
	partCost = 2 << 10
)

func heldLimit(budget *body.Budget) int64 { return min(maxHeld, budget.Total/16) }

// reorderBuffer has the answers that have come before their turn. Otherwise one long answer would keep the later parts in their slots.
type reorderBuffer struct {
	budget *body.Budget

	mu   sync.Mutex
	size int64
	// unread is the number of answers that had no room, and wait in their connections.
	unread int
}

func (s *reorderBuffer) isFull() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.size >= heldLimit(s.budget) || s.unread > 0
}

// bufferedPart is one part's share of a reorderBuffer, whose mutex guards it.
type bufferedPart struct {
	shelf *reorderBuffer
	// other is the size of what the part needs beside its answer.
	other            int64
	answer           memory
	isUnread, isOver bool
}

// begin counts a part whose body has so many bytes that the list had only once.
func (k *bufferedPart) begin(s *reorderBuffer, repeated int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k.shelf, k.other, k.answer.budget = s, partCost+repeated, s.budget
	s.size += k.other
}

// growTo reports whether the answer has so much room.
func (k *bufferedPart) growTo(size int64) bool {
	s := k.shelf
	s.mu.Lock()
	defer s.mu.Unlock()
	if k.isOver {
		return false
	}
	more := size - k.answer.size
	if s.size+more > heldLimit(s.budget) || k.answer.growTo(size) != nil {
		k.isUnread = true
		s.unread++
		return false
	}
	s.size += more
	return true
}

func (k *bufferedPart) end() {
	s := k.shelf
	s.mu.Lock()
	defer s.mu.Unlock()
	s.size -= k.other + k.answer.size
	if k.isUnread {
		s.unread--
	}
	k.answer.release()
	k.other, k.isUnread, k.isOver = 0, false, true
}

// readAhead takes as much of an answer into memory as there is room for, and returns the reader that takes its place.
func (k *bufferedPart) readAhead(answer io.ReadCloser) io.ReadCloser {
	var data []byte
	for {
		if len(data) == cap(data) {
			size := max(512, 2*len(data))
			if hasRoom := k.growTo(int64(size)); !hasRoom {
				return readCloser{io.MultiReader(bytes.NewReader(data), answer), answer}
			}
			data = append(make([]byte, 0, size), data...)
		}
		n, err := answer.Read(data[len(data):cap(data)])
		data = data[:len(data)+n]
		if err != nil {
			_ = answer.Close() // Nothing more is read.
			return io.NopCloser(io.MultiReader(bytes.NewReader(data), failing{err}))
		}
	}
}

type readCloser struct {
	io.Reader
	io.Closer
}

// failing is a reader that has only an error.
type failing struct{ err error }

func (f failing) Read([]byte) (int, error) { return 0, f.err }
