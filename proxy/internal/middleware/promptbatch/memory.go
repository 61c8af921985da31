package promptbatch

import (
	"io"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// memory tracks how many bytes a buffer has reserved from the proxy's memory budget for bodies.
type memory struct {
	budget *body.Budget
	size   int64
}

func (m *memory) growTo(size int64) error {
	if size <= m.size {
		return nil
	}
	if err := m.budget.Resize(m.size, size); err != nil {
		return err
	}
	m.size = size
	return nil
}

func (m *memory) release() {
	_ = m.budget.Resize(m.size, 0) // Shrinking cannot fail.
	m.size = 0
}

// keptReader charges the bytes that a parser has read and still buffers to the memory budget. Read fails if the budget
// cannot cover them.
type keptReader struct {
	source io.Reader
	memory *memory
	// kept is the number of bytes that the parser still buffers. Each Read increases it, and the parser subtracts the
	// bytes that it has passed on.
	kept int64
}

func (r *keptReader) Read(p []byte) (int, error) {
	// Check the budget before reading, so that no bytes are lost if the parser tries again.
	if err := r.memory.growTo(r.kept); err != nil {
		return 0, err
	}
	n, err := r.source.Read(p)
	r.kept += int64(n)
	return n, err
}
