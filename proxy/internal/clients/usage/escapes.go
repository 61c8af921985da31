package usage

import "github.com/gangway-serving/gangway/internal/inference/payload"

// escapes measures the size overhead of escape sequences in JSON that arrives in chunks.
type escapes struct {
	// overhead is how many bytes longer the escape sequences are than the text that they encode.
	overhead int64
	// unfinished holds the start of an escape sequence that may continue in the next chunk.
	unfinished []byte
}

// add measures the escape sequence at the start of rest, which is the remainder of the current chunk.
func (e *escapes) add(rest []byte) {
	continues := len(rest) == 1 || rest[1] == 'u' && len(rest) < payload.MaxEscape
	if continues {
		e.unfinished = append(e.unfinished[:0], rest...)
		return
	}
	length, size := payload.EscapeSize(rest)
	e.overhead += int64(length - size)
	e.unfinished = e.unfinished[:0]
}

// resume completes an escape sequence that began in the previous chunk. It must be called with each new chunk.
func (e *escapes) resume(part []byte) {
	if len(e.unfinished) > 0 {
		e.add(append(e.unfinished, part[:min(len(part), payload.MaxEscape)]...))
	}
}
