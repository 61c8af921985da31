package demand

import (
	"math"
	"slices"
	"time"
)

// TimeSlice returns the number of the 10-second period that contains now. If several proxy Pods need the last
// unreserved slot, the slot rotates among them with each period.
func TimeSlice(now time.Time) int64 { return now.Unix() / 10 }

// Capacity describes the queue slots of a backend's servers. A slot is a server's capacity for one sequence.
type Capacity struct {
	// Servers lists the IDs of the servers that can accept requests, in ascending order. An ID is a hash of the
	// server's address.
	Servers []uint64
	// PerServer is the number of slots on the largest server. Sizes is the number of slots on each of the Servers, or
	// nil if all servers have PerServer slots.
	PerServer int
	Sizes     []int
	// ReservedPercent is the percentage of slots that are reserved for requests with a priority of at least
	// ReservedFor.
	ReservedPercent, ReservedFor int
}

// Slots returns the total number of slots on all servers.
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

// sizes returns the number of slots on each server. The caller must not modify the result.
func (c *Capacity) sizes() []int {
	if c.Sizes == nil {
		return slices.Repeat([]int{c.PerServer}, len(c.Servers))
	}
	return c.Sizes
}

// Unreserved returns how many of the given slots requests of any priority may use. The number of reserved slots is
// rounded up, but at least one slot stays unreserved.
func (c *Capacity) Unreserved(slots int) int {
	return min(slots, max(1, slots*(100-c.ReservedPercent)/100))
}

// MayUseReserve reports whether requests of the given priority may use all slots, including the reserved slots.
func (c *Capacity) MayUseReserve(priority int) bool {
	return c.ReservedPercent == 0 || priority >= c.ReservedFor
}

// MostOnOneServer returns the maximum number of slots on one server that requests of the given priority may use, across
// all proxy Pods.
func (c *Capacity) MostOnOneServer(priority int) int {
	if c.MayUseReserve(priority) {
		return c.PerServer
	}
	n := max(1, len(c.Servers))
	return (c.Unreserved(n*c.PerServer) + n - 1) / n
}

// Share is the set of slots that one proxy Pod may fill when it starts a request of a given priority.
type Share struct {
	// Servers contains the limits for each server, in the order of Capacity.Servers.
	Servers []ServerShare
	// Unreserved limits the total number of slots, across all servers, that are occupied by requests whose priority is
	// too low for the reserved slots.
	Unreserved int
}

// ServerShare is the number of slots that one proxy Pod may fill on one server.
type ServerShare struct {
	// Slots limits all of the proxy Pod's work on the server. Unreserved limits the work whose priority is too low for
	// the reserved slots.
	Slots, Unreserved int
}

// Slots returns the total number of slots in the Share across all servers.
func (s *Share) Slots() (slots int) {
	for _, server := range s.Servers {
		slots += server.Slots
	}
	return slots
}

// KeepOneSlot gives the Share one slot on the first server if it has no usable slot on any server.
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

// spread distributes the given number of slots over the servers in proportion to their sizes, rounding up. The reserved
// slots are spread over all servers too, so that a conversation can find a slot on the server that has cached its
// prompt.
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

// Share returns the slots that the other proxy Pods leave for this Pod's requests of the given priority. Higher
// priorities get their slots first. Within a priority, each Pod keeps what it needs of an equal part, and the remainder
// is divided again (max-min fairness). For example, out of 32 slots, a Pod gets 32 if the other Pod is idle, 28 if the
// other Pod claims 4, and 16 if the other Pod claims 1000.
//
// This Pod is treated as if it claimed all slots for this priority, so it can use its part before the other Pods learn
// about its requests. Until they do, the engines can get more requests than they have slots. That is the less harmful
// error: an excess request waits in the engine, whereas an empty slot wastes GPU time.
func (a *BackendAdvice) Share(c *Capacity, priority int, timeSlice int64) Share {
	if !a.HasPeers() {
		return c.spread(shareByRequests(c.Slots(), a.Others))
	}
	claims := slices.Clone(a.SlotClaims)
	claims[a.Own] = append(slices.Clip(claims[a.Own]), Claim{Priority: priority, Slots: c.Slots()})
	d := newDivision(c, a, timeSlice)
	d.grant(claims)
	if d.othersWaitAbove(priority) {
		// Another proxy Pod has waiting requests of a higher priority. That Pod gets any slots or engine time that this
		// Pod's higher-priority requests leave unused.
		return c.spread(0)
	}
	return d.leftByOthers
}

// FirstChoice returns, for each server, the number of slots that no other proxy Pod relies on: the slots that this Pod
// has claimed, plus an equal part of the unclaimed slots. The Shares of different Pods overlap while slots are free. If
// each Pod fills its first-choice slots first, two requests do not end up on one server while another server is idle.
func (a *BackendAdvice) FirstChoice(c *Capacity, timeSlice int64) []int {
	if !a.HasPeers() {
		return c.sizes()
	}
	d := newDivision(c, a, timeSlice)
	d.grant(a.SlotClaims)
	d.grantInRounds(slices.Repeat([]int{c.Slots()}, len(a.SlotClaims)), true)
	return d.ownSlots
}

// shareByRequests returns this proxy Pod's number of slots under max-min fairness without priorities, given the request
// counts of the other Pods. Gangway releases that do not support slot claims use this rule, so all proxy Pods follow it
// while a Pod of such a release is involved. The reported counts are smoothed, so each is treated as the lowest actual
// count that it can stand for.
func shareByRequests(slots int, others []int) int {
	// roundingError keeps a floating-point result that is just above a whole number from being rounded up.
	const roundingError = 1e-9
	left := float64(slots)
	for i, requests := range others {
		equalPart := left / float64(len(others)-i+1)
		needed := max(0, float64(requests)-tolerance(requests))
		left -= min(needed, equalPart)
	}
	return max(1, int(math.Ceil(left-roundingError)))
}
