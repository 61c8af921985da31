package demand

import (
	"math"
	"slices"
	"time"
)

// TimeSlice numbers the periods of 10 seconds. If several data planes need the last slot outside the reserve, each has it for one.
func TimeSlice(now time.Time) int64 { return now.Unix() / 10 }

// Capacity describes the slots of a backend.
type Capacity struct {
	// Servers has the IDs of the servers that can take work, in ascending order. An ID is the hash of an address.
	Servers []uint64
	// PerServer is the number of slots of the largest server. Sizes has that of each of the Servers, or is nil if all are equal.
	PerServer int
	Sizes     []int
	// ReservedPercent of the slots are only for the priorities from ReservedFor.
	ReservedPercent, ReservedFor int
}

// Slots returns the number of slots on all servers.
func (c *Capacity) Slots() int {
	if c.Sizes == nil {
		return c.PerServer * len(c.Servers)
	}
	slots := 0
	for _, size := range c.Sizes {
		slots += size
	}
	return slots
}

// sizes returns the number of slots of each server. The result must not be changed.
func (c *Capacity) sizes() []int {
	if c.Sizes == nil {
		return slices.Repeat([]int{c.PerServer}, len(c.Servers))
	}
	return c.Sizes
}

// Unreserved returns how many of a number of slots every priority may use. The reserve is rounded up, but leaves one slot.
func (c *Capacity) Unreserved(slots int) int {
	return min(slots, max(1, slots*(100-c.ReservedPercent)/100))
}

// MayUseReserve reports whether a priority may use all slots.
func (c *Capacity) MayUseReserve(priority int) bool {
	return c.ReservedPercent == 0 || priority >= c.ReservedFor
}

// MostOnOneServer returns how many slots of a server a priority may use, in all data planes together.
func (c *Capacity) MostOnOneServer(priority int) int {
	if c.MayUseReserve(priority) {
		return c.PerServer
	}
	n := max(1, len(c.Servers))
	return (c.Unreserved(n*c.PerServer) + n - 1) / n
}

// Share is how far a data plane may fill the servers when it starts a request of some priority.
type Share struct {
	// Servers has the order of Capacity.Servers.
	Servers []ServerShare
	// Unreserved limits the slots on all servers together that are held without a right to the reserve.
	Unreserved int
}

// ServerShare is the part of a Share that is on one server.
type ServerShare struct {
	// Slots limits all work of the data plane, and Unreserved its work without a right to the reserve.
	Slots, Unreserved int
}

// Slots returns the sum for all servers.
func (s *Share) Slots() (slots int) {
	for _, server := range s.Servers {
		slots += server.Slots
	}
	return slots
}

// KeepOneSlot adds a slot to a Share that has none.
func (s *Share) KeepOneSlot(mayUseReserve bool) {
	for server := range s.Servers {
		if s.has(server, mayUseReserve) {
			return
		}
	}
	if len(s.Servers) > 0 {
		s.Servers[0], s.Unreserved = ServerShare{Slots: 1, Unreserved: 1}, 1
	}
}

// spread returns a Share with the same fraction of each server, rounded up. Each server has a part of the reserve, so that a
// conversation finds a slot on the server that has its prompt.
func (c *Capacity) spread(slots int) Share {
	all := c.Slots()
	if all == 0 {
		return Share{}
	}
	share := Share{Servers: make([]ServerShare, len(c.Servers)), Unreserved: c.Unreserved(slots)}
	for i, size := range c.sizes() {
		share.Servers[i] = ServerShare{Slots: (slots*size + all - 1) / all, Unreserved: (share.Unreserved*size + all - 1) / all}
	}
	return share
}

// Share returns the slots that the other data planes leave to a priority of this one. Higher priorities get theirs first.
// Within a priority, each data plane keeps what it needs of an equal part, and the rest is divided again (max-min fairness).
// Of 32 slots, a data plane gets 32 beside an idle one, 28 beside one that claims 4, and 16 beside one that claims 1000.
//
// The data plane counts as if it claimed all slots for this priority, so it can use its part before anyone has heard of its
// requests. Until the others have, the engines get more requests than they have slots. That is the better error: such a
// request waits in the engine, whereas an empty slot wastes a GPU.
func (a *BackendAdvice) Share(c *Capacity, priority int, turn int64) Share {
	if !a.HasPeers() {
		return c.spread(shareByRequests(c.Slots(), a.Others))
	}
	claims := slices.Clone(a.SlotClaims)
	claims[a.Own] = append(slices.Clip(claims[a.Own]), Claim{Priority: priority, Slots: c.Slots()})
	d := newDivision(c, a, turn)
	d.grant(claims)
	if d.othersWaitAbove(priority) {
		// Whatever the higher priorities of this data plane leave of its slots, or of an engine's time, is due to the other one.
		return c.spread(0)
	}
	return d.leftByOthers
}

// FirstChoice returns for each server the slots that no other data plane counts on: those that this data plane has claimed,
// and an equal part of those that nobody has. Shares overlap while slots are free. If each data plane fills its first choice
// first, two requests do not meet on one server while another is idle.
func (a *BackendAdvice) FirstChoice(c *Capacity, turn int64) []int {
	if !a.HasPeers() {
		return c.sizes()
	}
	d := newDivision(c, a, turn)
	d.grant(a.SlotClaims)
	d.grantInRounds(slices.Repeat([]int{c.Slots()}, len(a.SlotClaims)), true)
	return d.ownSlots
}

// shareByRequests is the rule of the releases without claims, which all data planes follow while one of those takes part.
// It is max-min fairness without priorities. The others count with the least that their smoothed numbers can mean.
func shareByRequests(slots int, others []int) int {
	// This keeps a sum of fractions that is just above a whole number from being rounded up.
	const roundingError = 1e-9
	left := float64(slots)
	for i, requests := range others {
		equalPart := left / float64(len(others)-i+1)
		needed := max(0, float64(requests)-tolerance(requests))
		left -= min(needed, equalPart)
	}
	return max(1, int(math.Ceil(left-roundingError)))
}
