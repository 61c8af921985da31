package quota

import (
	"crypto/rand"
	"errors"
)

// writerLifetime is how many seconds the server remembers a command. By then, a limit per hour has forgotten it too.
const writerLifetime = 2 * 3600

// writer sends one command at a time, and numbers them. The server keeps the number of the last one that it has executed,
// which takes one key for each connection instead of one for each request.
type writer struct {
	key    string
	number int64
}

// nextWriter returns an idle writer, with the number for a new command.
func (s *Store) nextWriter() (w writer) {
	select {
	case w = <-s.writers:
	default:
		w.key = keyPrefix + "writer:" + rand.Text()
	}
	w.number++
	return w
}

// release is only for a writer whose command was answered.
func (s *Store) release(w writer) {
	select {
	case s.writers <- w:
	default:
	}
}

// doubt is the error of a command that may have been executed.
type doubt struct {
	error
	writer
	add buckets
}

// doubtOf returns nil if an error leaves none.
func doubtOf(err error) *doubt {
	d, _ := errors.AsType[*doubt](err)
	return d
}
