package load

import (
	"slices"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// inheritTime is for how long a new data plane takes over what the others have measured. Later, two data planes would hand an
// outdated size back and forth.
const inheritTime = 30 * time.Second

// sizes has what package concurrency has found for the servers of a Backend.
type sizes struct {
	// since is when the data plane got the Backend.
	since time.Time
	// changes counts the changes of slots, so that a request need not look at each server to notice one.
	changes atomic.Uint64

	// The mutex of the Backend guards these.
	byServer  map[*Server]serverSize
	smoothers [demand.Roles]demand.SizeSmoother
}

type serverSize struct {
	slots int
	size  demand.Size
}

// SetSize gives a server the slots that a queue may fill, and the size to report.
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

// ForgetSize undoes SetSize and SetWindow.
func (b *Backend) ForgetSize(s *Server) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.sizes.byServer, s)
	s.window.limit = 0
	s.publishWindow()
}

// SlotsOf returns the slots that SetSize has given a server, and at least one.
func (b *Backend) SlotsOf(s *Server) int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return max(1, b.sizes.byServer[s].slots)
}

// SizeChanges returns a number that grows whenever SetSize changes the slots of a server.
func (b *Backend) SizeChanges() uint64 { return b.sizes.changes.Load() }

// InheritedSize returns what other data planes have measured on such a server while this one is new, and else zero.
func (b *Backend) InheritedSize(s *Server) demand.Size {
	if b.sizes.isNew() {
		return b.advice.Load().MeasuredSize(s.role).Part(s.ranks)
	}
	return demand.Size{}
}

// sizeOfPort returns the size of a port whose ranks are all like this one. Reports count ports, as those of earlier releases do.
func (s *Server) sizeOfPort(size demand.Size) demand.Size {
	size.Slots = min(size.Slots*s.ranks, demand.MaxSlots)
	return size
}

func (all *sizes) isNew() bool { return time.Since(all.since) <= inheritTime }

// HasDemand reports whether this data plane has work at a server, or any data plane claims slots.
func (b *Backend) HasDemand() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.busy) > 0 || slices.ContainsFunc(b.advice.Load().SlotClaims, func(claims []demand.Claim) bool { return len(claims) > 0 })
}

// WantsMoreOf reports whether requests wait in the queue while this data plane fills its part of a server. If it does not,
// they wait for another server.
func (b *Backend) WantsMoreOf(s *Server) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.capacity == nil || b.main().requests.waiting.value == 0 {
		return false
	}
	part := b.capacity.Unreserved(b.sizes.byServer[s].slots) / max(1, len(b.advice.Load().SlotClaims))
	// Half is enough, because a heavy request can wait beside free slots.
	return s.Slots() > 0 && 2*s.Slots() >= part
}

// sample returns demand.Load.Sizes and SizesAreCurrent.
func (all *sizes) sample(advice *demand.BackendAdvice) (reported [demand.Roles]demand.Size, areCurrent bool) {
	var byRole [demand.Roles][]demand.Size
	for s, of := range all.byServer {
		byRole[s.role] = append(byRole[s.role], s.sizeOfPort(of.size))
	}
	someAreMeasured := false
	for role, servers := range byRole {
		mean := all.smoothers[role].Add(demand.MeanSize(servers))
		if !mean.Origin.IsFlag() { // The control plane knows the flags, and room in a Lease is scarce.
			reported[role] = mean
		}
		someAreMeasured = someAreMeasured || mean.Origin == demand.Measured || advice.Measured[role] > 0
	}
	return reported, someAreMeasured && len(all.byServer) > 0 && !all.isNew()
}
