package promptbatch

import (
	"bytes"
	"io"
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const (
	// maxBuffered limits the memory of a prompt list's parts. The same limit applies separately to a merged response
	// that is buffered until its last part has succeeded.
	maxBuffered = 8 << 20
	// partCost is the approximate memory in bytes of a part that has ended, not counting its response.
	partCost = 2 << 10
)

func bufferLimit(budget *body.Budget) int64 { return min(maxBuffered, budget.Total/16) }

// reorderBuffer accounts for the responses that are buffered because the responses to earlier parts of the prompt list
// have not been merged yet. Without buffering, one slow response would make the later parts keep their queue slots.
type reorderBuffer struct {
	budget *body.Budget

	mu   sync.Mutex
	size int64
	// unread is the number of responses that did not fit into the buffer, and are waiting in their connections.
	unread int
}

func (b *reorderBuffer) isFull() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.size >= bufferLimit(b.budget) || b.unread > 0
}

// bufferedPart tracks how much of a reorderBuffer one part uses. It is protected by the reorderBuffer's mutex.
type bufferedPart struct {
	buffer *reorderBuffer
	// overhead is the memory in bytes that the part needs in addition to its response.
	overhead         int64
	response         memory
	isUnread, isOver bool
}

// begin adds a new part's overhead to the buffer. repeated is the number of bytes that each part's body duplicates from
// the original request.
func (p *bufferedPart) begin(s *reorderBuffer, repeated int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	p.buffer, p.overhead, p.response.budget = s, partCost+repeated, s.budget
	s.size += p.overhead
}

// growTo reserves a total of size bytes for the part's response, and reports whether they were available.
func (p *bufferedPart) growTo(size int64) bool {
	s := p.buffer
	s.mu.Lock()
	defer s.mu.Unlock()
	if p.isOver {
		return false
	}
	more := size - p.response.size
	if s.size+more > bufferLimit(s.budget) || p.response.growTo(size) != nil {
		p.isUnread = true
		s.unread++
		return false
	}
	s.size += more
	return true
}

func (p *bufferedPart) end() {
	s := p.buffer
	s.mu.Lock()
	defer s.mu.Unlock()
	s.size -= p.overhead + p.response.size
	if p.isUnread {
		s.unread--
	}
	p.response.release()
	p.overhead, p.isUnread, p.isOver = 0, false, true
}

// readAhead reads as much of a response into memory as the buffer allows, and returns a reader to use instead of the
// response.
func (p *bufferedPart) readAhead(response io.ReadCloser) io.ReadCloser {
	var data []byte
	for {
		if len(data) == cap(data) {
			size := max(512, 2*len(data))
			if hasSpace := p.growTo(int64(size)); !hasSpace {
				return readCloser{io.MultiReader(bytes.NewReader(data), response), response}
			}
			data = append(make([]byte, 0, size), data...)
		}
		n, err := response.Read(data[len(data):cap(data)])
		data = data[:len(data)+n]
		if err != nil {
			_ = response.Close() // The response has ended, so nothing more is read.
			return io.NopCloser(io.MultiReader(bytes.NewReader(data), errorReader{err}))
		}
	}
}

type readCloser struct {
	io.Reader
	io.Closer
}

type errorReader struct{ err error }

func (r errorReader) Read([]byte) (int, error) { return 0, r.err }
