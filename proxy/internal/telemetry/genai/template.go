package genai

import (
	"bytes"
	"unsafe"
)

// maxTemplate is the size of the largest event that can become a template. It excludes events that are too large to be
// typical, such as those with log probabilities.
const maxTemplate = 1 << 10

// template is the most recent parsed event that added exactly one string to one block. Most events differ from the
// previous event only in that string, so they can be matched against the template instead of being parsed.
type template struct {
	block *block
	// event[:start] and event[end:] surround the string.
	event      []byte
	start, end int
}

// setTemplate stores event as the stream's template. text is the only text that the event added, and b is the block
// that received it.
func (o *Output) setTemplate(event []byte, b *block, text string) {
	t := &o.stream.template
	start, isInEvent := offsetIn(event, text)
	end := start + len(text)
	if !isInEvent || len(event) > maxTemplate || event[start-1] != '"' || event[end] != '"' || !bytes.HasSuffix(event, []byte("\n")) {
		return
	}
	if len(event) > cap(t.event) {
		capacity := min(2*len(event), maxTemplate)
		if !o.allocate(capacity - cap(t.event)) {
			return
		}
		t.event = make([]byte, 0, capacity)
	}
	t.block, t.event, t.start, t.end = b, append(t.event[:0], event...), start, end
}

// offsetIn returns the offset of text within event, if text points into the event's memory. It compares addresses,
// because the same characters can occur elsewhere in the event.
func offsetIn(event []byte, text string) (offset int, isInside bool) {
	offset = int(uintptr(unsafe.Pointer(unsafe.StringData(text))) - uintptr(unsafe.Pointer(unsafe.SliceData(event)))) //nolint:gosec // Nothing is dereferenced.
	return offset, offset > 0 && offset+len(text) < len(event)
}

// match checks whether p begins with an event that differs from the template only in its string. It returns that string
// and the event's size, or a size of 0 if the event does not match.
func (t *template) match(p []byte) (text []byte, size int) {
	if t.block == nil || !bytes.HasPrefix(p, t.event[:t.start]) {
		return nil, 0
	}
	end := t.start
	for end < len(p) && p[end] != '"' && p[end] >= ' ' {
		if p[end] == '\\' && end+1 < len(p) && p[end+1] >= ' ' {
			end++
		}
		end++
	}
	if end == t.start || !bytes.HasPrefix(p[end:], t.event[t.end:]) {
		return nil, 0
	}
	return p[t.start:end], end + len(t.event) - t.end
}
