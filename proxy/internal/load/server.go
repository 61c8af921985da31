package load

import (
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
)

const (
	// A server is stalled if it has work, but has not freed a slot for stallFactor times the usual slot time, and for
	// at least minStall.
	stallFactor = 4
	minStall    = 2 * time.Second
	// slotTimeSamples is roughly the number of requests that the moving average of the slot time covers.
	slotTimeSamples = 8
)

// Server holds this proxy Pod's load totals for one server, or for one data-parallel rank.
type Server struct {
	id      uint64
	address string
	role    demand.Role
	// rank is the server's data-parallel rank, and ranks is the number of ranks behind its address. Without data
	// parallelism, they are 0 and 1.
	rank, ranks int

	// The Backend's mutex guards these totals. slots has one entry for each combination of priority and
	// Slots.Unreserved.
	requests, sequences, unsent, handOvers int
	slots                                  []Slots
	isBusy                                 bool
	// progress is when the server last freed a slot, or got work after being idle.
	progress time.Time
	prompts  promptQueue
	window   window

	// published holds copies of the totals that can be read without the mutex, because every load-balancing decision
	// reads the totals of all servers.
	published struct{ sequences, unsent, slots, unreserved, fullUpTo atomic.Int64 }
}

// Server returns a load record for the server at an address. If the address still has work, as when a server rejoins
// the backend, the existing record is returned.
func (b *Backend) Server(role demand.Role, address string) *Server {
	return b.Rank(role, address, 0, 1)
}

// Rank is like Server, but returns the record for one of the data-parallel ranks behind an address.
func (b *Backend) Rank(role demand.Role, address string, rank, ranks int) *Server {
	b.mu.Lock()
	defer b.mu.Unlock()
	for s := range b.busy {
		if s.address == address && s.role == role && s.rank == rank && s.ranks == ranks {
			return s
		}
	}
	name := address
	if ranks > 1 {
		name += "/" + strconv.Itoa(rank)
	}
	s := &Server{id: affinity.Hash(name), address: address, role: role, rank: rank, ranks: ranks}
	s.publishWindow()
	return s
}

// ID returns the hash of the server's address, or of HOST:PORT/RANK for a data-parallel rank. It is the same in all
// proxy Pods.
func (s *Server) ID() uint64 { return s.id }

// Address returns the server's address as HOST:PORT.
func (s *Server) Address() string { return s.address }

// PartOf divides the slots of an address evenly among its data-parallel ranks, and returns this rank's part.
func (s *Server) PartOf(slots int) int { return (slots + s.ranks - 1 - s.rank) / s.ranks }

// Sequences returns the total number of sequences of this proxy Pod's work at the server.
func (s *Server) Sequences() int { return int(s.published.sequences.Load()) }

// Unsent returns how many of the server's Sequences have been given slots, but have not been sent to the server yet.
func (s *Server) Unsent() int { return int(s.published.unsent.Load()) }

// Slots returns how many of the server's slots this proxy Pod's requests occupy.
func (s *Server) Slots() int { return int(s.published.slots.Load()) }

// UnreservedSlots returns how many of the server's slots are occupied by requests that may not use the queue's reserved
// slots.
func (s *Server) UnreservedSlots() int { return int(s.published.unreserved.Load()) }

func (s *Server) count(w *Work, sign int) {
	s.requests += sign
	s.sequences += sign * w.weight.Sequences
	if w.called.IsZero() {
		s.unsent += sign * w.weight.Sequences
	}
	if w.slots.Count == 0 {
		return
	}
	i := slices.IndexFunc(s.slots, func(held Slots) bool {
		return held.Priority == w.slots.Priority && held.Unreserved == w.slots.Unreserved
	})
	if i < 0 {
		s.slots = append(s.slots, w.slots)
		return
	}
	s.slots[i].Count += sign * w.slots.Count
	if s.slots[i].Count == 0 {
		s.slots = slices.Delete(s.slots, i, i+1)
	}
}

// publish updates a server's lock-free totals and its entry in the busy set. It must be called after every change of
// the totals. s can be nil.
func (b *Backend) publish(s *Server, now time.Time) {
	if s == nil {
		return
	}
	slots, unreserved := 0, 0
	for _, held := range s.slots {
		slots += held.Count
		if held.Unreserved {
			unreserved += held.Count
		}
	}
	s.published.sequences.Store(int64(s.sequences))
	s.published.unsent.Store(int64(s.unsent))
	s.published.slots.Store(int64(slots))
	s.published.unreserved.Store(int64(unreserved))

	wasBusy := s.isBusy
	s.isBusy = s.requests+s.handOvers > 0
	if !s.isBusy {
		delete(b.busy, s)
	} else if !wasBusy {
		b.busy[s] = struct{}{}
		s.progress = now
	}
}

// SlotsAbove returns how many of a server's slots are occupied by requests with a priority above the given priority.
func (b *Backend) SlotsAbove(s *Server, priority int) (slots int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, held := range s.slots {
		if held.Priority > priority {
			slots += held.Count
		}
	}
	return slots
}

// IsStalled reports whether a busy server has not freed a slot for unusually long. It may be frozen, or just busy with
// long responses. That is no reason to eject the server, but callers should not expect its slots to become free.
func (b *Backend) IsStalled(s *Server, now time.Time) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.isStalled(s, now)
}

func (b *Backend) isStalled(s *Server, now time.Time) bool {
	return s.isBusy && now.Sub(s.progress) >= max(minStall, stallFactor*b.slotTime)
}

func (b *Backend) noteFreedSlots(s *Server, heldSince time.Time) {
	s.progress = time.Now()
	held := s.progress.Sub(heldSince)
	if b.slotTime == 0 {
		b.slotTime = held
	}
	b.slotTime += (held - b.slotTime) / slotTimeSamples
}

// SlotTime returns a moving average of how long requests have occupied their slots.
func (b *Backend) SlotTime() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.slotTime
}
