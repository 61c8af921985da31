package genai

// memory tracks and limits the memory that an Output's buffers use.
type memory struct {
	limit   int
	reserve func(total int) bool
	// length is the number of bytes in the buffers. allocated also includes their spare capacity and other overhead.
	length, allocated int
	// truncated stays set once something was left out, so that the recorded text has no gaps in the middle.
	truncated bool
}

// allocate reserves size more bytes for the Output, and reports whether it succeeded.
func (m *memory) allocate(size int) bool {
	if !m.reserve(m.allocated + size) {
		return false
	}
	m.allocated += size
	return true
}

// extend appends as much of the text as the limit and the reservation allow.
func (m *memory) extend(buffer []byte, text string) []byte {
	if m.truncated {
		return buffer
	}
	if left := m.limit - m.length; len(text) > left {
		text, m.truncated = text[:left], true
	}
	if needed := len(buffer) + len(text); needed > cap(buffer) {
		const minCapacity = 64
		capacity := max(needed, minCapacity, min(cap(buffer)+cap(buffer)/2, m.limit))
		if !m.allocate(capacity - cap(buffer)) {
			m.truncated = true
			return buffer
		}
		buffer = append(make([]byte, 0, capacity), buffer...)
	}
	m.length += len(text)
	return append(buffer, text...)
}
