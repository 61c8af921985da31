package promptbatch

import (
	"io"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// memory is what a buffer takes from the budget for bodies.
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

// keptReader is for a parser that keeps what it reads. It fails when there is no memory for that.
type keptReader struct {
	source io.Reader
	memory *memory
	// kept grows with each read. The parser subtracts what it has passed on.
	kept int64
}

func (r *keptReader) Read(p []byte) (int, error) {
	// The check comes first, so that no bytes are lost if the parser tries again.
	if err := r.memory.growTo(r.kept); err != nil {
		return 0, err
	}
	n, err := r.source.Read(p)
	r.kept += int64(n)
	return n, err
}
