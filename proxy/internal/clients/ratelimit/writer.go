package ratelimit

import (
	"crypto/rand"
	"errors"
	"sync"
)

// writerLifetime is how many seconds the server remembers a command. By then, a limit per hour has forgotten it too.
const writerLifetime = 2 * 3600

// writer sends one command at a time, and numbers them. The server keeps the number of the last one that it has executed,
// so that a command without an answer can be looked up. That takes a key for each writer instead of one for each request.
//
// A cluster runs a script only if all its keys are in one hash slot, so a writer serves only the counters of one slot.
type writer struct {
	key    string
	slot   hashSlot
	number int64
}

// writers keeps the writers that have no command on its way. The zero value is ready for use.
type writers struct {
	mu   sync.Mutex
	idle map[hashSlot][]writer
}

// next returns an idle or new writer, with the number for a new command.
func (ws *writers) next(slot hashSlot) writer {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	idle := ws.idle[slot]
	if len(idle) == 0 {
		return writer{key: keyPrefix + "writer:" + slot.tag() + rand.Text(), slot: slot, number: 1}
	}
	w := idle[len(idle)-1]
	ws.idle[slot] = idle[:len(idle)-1]
	w.number++
	return w
}

// release is only for a writer whose command was answered.
func (ws *writers) release(w writer) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.idle == nil {
		ws.idle = map[hashSlot][]writer{}
	}
	ws.idle[w.slot] = append(ws.idle[w.slot], w)
}

// noResponseError is the error of a command that may have been executed.
type noResponseError struct {
	error
	writer
	add buckets
}

func (d *noResponseError) Unwrap() error { return d.error }

// unansweredOf returns nil unless the command of an error may have been executed.
func unansweredOf(err error) *noResponseError {
	d, _ := errors.AsType[*noResponseError](err)
	return d
}
