package usage

import "github.com/gangway-serving/gangway/internal/inference/payload"

// escapes measures the escapes in JSON that passes in parts.
type escapes struct {
	// overhead is how much longer they are than the text that they stand for.
	overhead int64
	// unfinished is the start of an escape at the end of the last part.
	unfinished []byte
}

// add measures the escape with which the rest of a part begins.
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

// resume must be called with each new part.
func (e *escapes) resume(part []byte) {
	if len(e.unfinished) > 0 {
		e.add(append(e.unfinished, part[:min(len(part), payload.MaxEscape)]...))
	}
}
