package promptbatch

import (
	"bytes"
	"io"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const (
	// maxBuffered limits the memory of a list's parts. It separately limits a merged response that is buffered until
	// its last part has succeeded.
	maxHeld = 8 << 20
	// partCost is the approximate memory in bytes of a part that has ended, not counting its response.
	partCost = 2 << 10
)

func heldLimit(budget *body.Budget) int64 { return min(maxHeld, budget.Total/16) }

// reorderBuffer accounts for the responses that are buffered because earlier parts have not been merged yet. Without
// buffering, one slow response would keep the later parts in their slots.
type reorderBuffer struct {
	budget *body.Budget

	mu   sync.Mutex
	size int64
	// unread is the number of responses that did not fit into the buffer, and are waiting in their connections.
	unread int
}

func (s *reorderBuffer) isFull() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.size >= heldLimit(s.budget) || s.unread > 0
}

// bufferedPart tracks how much of a reorderBuffer one part uses. It is protected by the reorderBuffer's mutex.
type bufferedPart struct {
	shelf *reorderBuffer
	// overhead is the memory in bytes that the part needs in addition to its response.
	other            int64
	answer           memory
	isUnread, isOver bool
}

// begin adds a new part's overhead to the buffer. repeated is the number of bytes that each part's body duplicates from
// the original request.
func (k *bufferedPart) begin(s *reorderBuffer, repeated int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k.shelf, k.other, k.answer.budget = s, partCost+repeated, s.budget
	s.size += k.other
}

// growTo reserves a total of size bytes for the part's response, and reports whether they were available.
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

// readAhead reads as much of a response into memory as the buffer allows, and returns a reader to use instead of the
// response.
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
			_ = answer.Close() // The response has ended, so nothing more is read.
			return io.NopCloser(io.MultiReader(bytes.NewReader(data), failing{err}))
		}
	}
}

type readCloser struct {
	io.Reader
	io.Closer
}

// errorReader is a reader that always returns err.
type failing struct{ err error }

func (f failing) Read([]byte) (int, error) { return 0, f.err }
