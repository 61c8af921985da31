package load

import (
	"slices"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// inheritTime is how long a new proxy Pod adopts the server capacity that other Pods have measured. Without this limit,
// two Pods would pass an outdated value back and forth.
const inheritTime = 30 * time.Second

// sizes holds the size of each server in a Backend: the number of sequences that it runs at once, as determined by
// package concurrency.
type sizes struct {
	// since is when this proxy Pod created the Backend.
	since time.Time
	// changes counts the changes to any server's slots, so that a request can notice a change without checking each
	// server.
	changes atomic.Uint64

	// The Backend's mutex guards byServer and smoothers.
	byServer  map[*Server]serverSize
	smoothers [demand.Roles]demand.SizeSmoother
}

type serverSize struct {
	slots int
	size  demand.Size
}

// SetSize sets the number of slots that the queue may fill on a server, and the server's capacity for the load report.
func (b *Backend) SetSize(s *Server, slots int, size demand.Size) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.sizes.byServer == nil {
		b.sizes.byServer = map[*Server]serverSize{}
	}
	if b.sizes.byServer[s].slots != slots {
		b.sizes.changes.Add(1)
	}
	b.sizes.byServer[s] = serverSize{slots, size}
}

// ForgetSize clears the capacity and the prompt window that SetSize and SetWindow have set for a server.
func (b *Backend) ForgetSize(s *Server) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.sizes.byServer, s)
	s.window.limit = 0
	s.publishWindow()
}

// SlotsOf returns the number of slots that SetSize has set for a server, but at least 1.
func (b *Backend) SlotsOf(s *Server) int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return max(1, b.sizes.byServer[s].slots)
}

// SizeChanges returns a number that grows whenever SetSize changes the slots of a server.
func (b *Backend) SizeChanges() uint64 { return b.sizes.changes.Load() }

// InheritedSize returns the capacity that other proxy Pods have measured for a server of the same role, scaled to one
// rank. It returns zero once the Backend is older than inheritTime.
func (b *Backend) InheritedSize(s *Server) demand.Size {
	if time.Since(b.sizes.since) <= inheritTime {
		return b.advice.Load().MeasuredSize(s.role).Part(s.ranks)
	}
	return demand.Size{}
}

// sizeOfPort scales one rank's capacity to the whole port, assuming that all ranks are equal. Load reports give sizes
// per port.
func (s *Server) sizeOfPort(size demand.Size) demand.Size {
	size.Slots = min(size.Slots*s.ranks, demand.MaxSlots)
	return size
}

// HasDemand reports whether this proxy Pod has work at a server, or any proxy Pod's requests occupy or wait for slots.
func (b *Backend) HasDemand() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.busy) > 0 || slices.ContainsFunc(b.advice.Load().SlotClaims, func(claims []demand.Claim) bool { return len(claims) > 0 })
}

// WantsMoreOf reports whether requests are waiting in the queue while this proxy Pod is using its share of the server's
// slots. If the Pod is not using that share, the requests are waiting for another server.
func (b *Backend) WantsMoreOf(s *Server) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.capacity == nil || b.main().requests.waiting.value == 0 {
		return false
	}
	part := b.capacity.Unreserved(b.sizes.byServer[s].slots) / max(1, len(b.advice.Load().SlotClaims))
	// It is enough that this proxy Pod uses half of its part of the slots, because a request that needs many slots can
	// be waiting while some are free.
	return s.Slots() > 0 && 2*s.Slots() >= part
}

// sample returns each role's mean server capacity, for demand.Load.Sizes.
func (all *sizes) sample() (reported [demand.Roles]demand.Size) {
	var byRole [demand.Roles][]demand.Size
	for s, of := range all.byServer {
		byRole[s.role] = append(byRole[s.role], s.sizeOfPort(of.size))
	}
	for role, servers := range byRole {
		mean := all.smoothers[role].Add(demand.MeanSize(servers))
		if !mean.Origin.IsFlag() { // Omit a size that comes from the engine's flags. The control plane knows the flags, and space in a Lease is scarce.
			reported[role] = mean
		}
	}
	return reported
}
