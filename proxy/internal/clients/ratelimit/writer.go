package ratelimit

import (
	"crypto/rand"
	"errors"
	"sync"
)

// writerLifetime is how many seconds Valkey remembers a writer's last command. By then, the command no longer affects
// even an hourly limit.
const writerLifetime = 2 * 3600

// writer sends one numbered command at a time. Valkey keeps the number of the last command that it has executed, so
// that the outcome of a command without a reply can be looked up. This needs one key per writer instead of one per
// request.
//
// A Valkey cluster runs a script only if all its keys are in one hash slot, so a writer serves only the counters of one
// slot.
type writer struct {
	key    string
	slot   hashSlot
	number int64
}

// writers is a pool of the writers that have no command in flight. The zero value is ready for use.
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

// release returns a writer to the pool. Call it only if the writer's last command got a reply.
func (ws *writers) release(w writer) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.idle == nil {
		ws.idle = map[hashSlot][]writer{}
	}
	ws.idle[w.slot] = append(ws.idle[w.slot], w)
}

// noResponseError is the error for a command whose outcome is unknown: it was sent, and may have been executed.
type noResponseError struct {
	error
	writer
	add buckets
}

func (e *noResponseError) Unwrap() error { return e.error }

// asNoResponse returns the noResponseError in err, or nil if err does not come from a command that may have been
// executed.
func asNoResponse(err error) *noResponseError {
	d, _ := errors.AsType[*noResponseError](err)
	return d
}
