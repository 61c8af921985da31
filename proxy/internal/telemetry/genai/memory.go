package genai

// memory accounts for the buffers of an Output.
type memory struct {
	limit   int
	reserve func(total int) bool
	// length is what the buffers hold, and allocated includes their spare capacity.
	length, allocated int
	// truncated stays set once something was left out, so that the recorded text has no gaps in the middle.
	truncated bool
}

// allocate reports whether the Output may use more memory.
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
