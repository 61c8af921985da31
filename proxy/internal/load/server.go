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
	// A server is stalled if it has work, and has freed no slot for stallFactor times as long as slots are usually
	// held, and at least for minStall.
	stallFactor = 4
	minStall    = 2 * time.Second
	// slotTimeSamples is about how many requests the usual time remembers.
	slotTimeSamples = 8
)

// Server has the sums of the work at one server.
type Server struct {
	id      uint64
	address string
	role    demand.Role
	// rank is its place among the ranks behind its address. Without any, it is the first of one.
	rank, ranks int

	// The mutex of the Backend guards these. slots has one entry for each priority.
	requests, sequences, unsent, handOvers int
	slots                                  []Slots
	isBusy                                 bool
	// progress is when it last freed a slot, or got work after it had none.
	progress time.Time
	prompts  promptLine
	window   window

	// published has copies that need no mutex, since each pick reads the sums of all servers.
	published struct{ sequences, unsent, slots, unreserved, fullUpTo atomic.Int64 }
}

// Server returns the Server at an address. One that returns to the backend still has the work that was left on it.
func (b *Backend) Server(role demand.Role, address string) *Server {
	return b.Rank(role, address, 0, 1)
}

// Rank is Server for one of the data-parallel ranks behind an address.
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

// ID returns the hash of the address, or for a rank the hash of HOST:PORT/RANK. It is the same in all data planes.
func (s *Server) ID() uint64 { return s.id }

// Address returns HOST:PORT.
func (s *Server) Address() string { return s.address }

// PartOf returns what the server gets of a number of slots for its address.
func (s *Server) PartOf(slots int) int { return (slots + s.ranks - 1 - s.rank) / s.ranks }

// Sequences returns the number of sequences of all work at the server.
func (s *Server) Sequences() int { return int(s.published.sequences.Load()) }

// Unsent returns how many of the Sequences have slots at the server, but have not been sent to it.
func (s *Server) Unsent() int { return int(s.published.unsent.Load()) }

// Slots returns how many slots are held.
func (s *Server) Slots() int { return int(s.published.slots.Load()) }

// UnreservedSlots returns how many slots are held without a right to the reserve.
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

// publish must follow each change of a server's sums. The server can be nil.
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

// SlotsAbove returns how many slots of a server are held by higher priorities than this one.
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

// IsStalled reports whether a server has freed no slot for unusually long. It may be frozen, or only busy with long
// answers. That is no reason to eject it, but nobody should count on its slots becoming free.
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

// SlotTime returns for how long work has recently held its slots.
func (b *Backend) SlotTime() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.slotTime
}
