package load

import (
	"reflect"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// adviceLifetime is for how long advice is fresh.
const adviceLifetime = 5 * demand.Interval

// advice is the last answer of the control plane.
type advice struct {
	*demand.BackendAdvice
	// confirmed is when an answer last had the claims that this data plane had just reported. A control plane that cannot
	// reach the API server goes on answering, but with old claims.
	confirmed time.Time
}

var noAdvice = advice{BackendAdvice: &demand.BackendAdvice{}}

// Advice returns the last advice, and whether it is fresh. The pointer stays the same until the content changes.
func (b *Backend) Advice(now time.Time) (_ *demand.BackendAdvice, fresh bool) {
	a := b.advice.Load()
	return a.BackendAdvice, now.Sub(a.confirmed) < adviceLifetime
}

func (b *Backend) advise(a demand.BackendAdvice) {
	b.mu.Lock()
	defer b.mu.Unlock()
	next := *b.advice.Load()
	if !reflect.DeepEqual(next.BackendAdvice, &a) {
		next.BackendAdvice = &a
	}
	isInAdvice := func(claims []demand.Claim) bool { return slices.EqualFunc(claims, a.SlotClaims[a.Own], isAdvised) }
	if !a.HasPeers() || slices.ContainsFunc(b.reported[:], isInAdvice) {
		next.confirmed = time.Now()
	}
	b.advice.Store(&next)
}

// isAdvised reports whether advice repeats a claim. The control plane of an earlier release leaves out what is Fillable.
func isAdvised(reported, advised demand.Claim) bool {
	reported.Fillable, advised.Fillable = 0, 0
	return reported == advised
}

// SetCapacity tells the backend of the slots of its queue, or with nil that it has no queue. The value must not change.
func (b *Backend) SetCapacity(c *demand.Capacity) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.capacity = c
}

// slotDemand has the slots that the work of one priority holds or waits for.
type slotDemand struct {
	priority int
	slots    gauge
	// smoother is for all these slots, and heldSmoother for those that the work holds.
	smoother, heldSmoother demand.SlotClaimSmoother
}

func (b *Backend) claimOf(priority int) *slotDemand {
	for _, c := range b.claims {
		if c.priority == priority {
			return c
		}
	}
	c := &slotDemand{priority: priority}
	b.claims = append(b.claims, c)
	return c
}

// sampleClaims returns demand.Load.Claims.
func (b *Backend) sampleClaims(p period) []demand.Claim {
	scarce := b.slotsAreScarce()
	claims := []demand.Claim{}
	if scarce {
		claims = append(claims, b.stuckClaims(p.end)...)
	}
	stuck := map[int]int{}
	for _, c := range claims {
		stuck[c.Priority] += c.Slots
	}
	var inUse []*slotDemand
	for _, c := range b.claims {
		mean := c.slots.mean(p)
		slots := c.smoother.Add(b.limitClaim(mean, stuck[c.priority]), scarce)
		onAnyServer := max(0, slots-stuck[c.priority])
		claims = append(claims, demand.Claim{Priority: c.priority, Slots: onAnyServer, Fillable: b.sampleFillable(c, onAnyServer)})
		if mean > 0 || slots+c.slots.value > 0 {
			inUse = append(inUse, c)
		}
	}
	b.claims, b.backlog.latelyUpTo = inUse, b.backlog.upTo
	if b.capacity == nil {
		return nil
	}
	copy(b.reported[1:], b.reported[:])
	b.reported[0] = demand.MergeSlotClaims(claims)
	return b.reported[0]
}

// limitClaim hides the ups and downs of a long backlog, which change no share. The limit is twice the slots, because another
// data plane may use servers that this one has ejected.
func (b *Backend) limitClaim(slots float64, stuck int) float64 {
	if b.capacity == nil || b.capacity.Slots() == 0 {
		return slots
	}
	return min(slots, float64(2*b.capacity.Slots()+stuck))
}

// slotsAreScarce reports whether the data planes together want all slots. Only then are exact claims worth writes to a Lease.
func (b *Backend) slotsAreScarce() bool {
	a := b.advice.Load()
	if b.capacity == nil || !a.HasPeers() {
		return false
	}
	wanted := 0
	for _, c := range slices.Concat(a.SlotClaims...) {
		wanted += c.Slots
	}
	// The advice does not have what this data plane has got since its last report.
	unreported := 0
	for _, c := range b.claims {
		unreported += c.slots.value
	}
	for _, c := range a.SlotClaims[a.Own] {
		unreported -= c.Slots
	}
	return wanted+max(0, unreported) >= b.capacity.Unreserved(b.capacity.Slots())
}

// stuckClaims returns the slots that are held on servers which are stalled, or take no more work.
func (b *Backend) stuckClaims(now time.Time) (claims []demand.Claim) {
	for s := range b.busy {
		_, takesWork := slices.BinarySearch(b.capacity.Servers, s.id)
		if takesWork && !b.isStalled(s, now) {
			continue
		}
		for _, held := range s.slots {
			if takesWork && b.isGrantedAnyway(held) {
				continue
			}
			claims = append(claims, demand.Claim{Priority: held.Priority, Slots: held.Count, Server: s.id})
		}
	}
	return claims
}

// isGrantedAnyway reports whether slots on a server are within the equal part that a flood gets of each server. A claim for
// them would only shift the slots of all data planes, and move conversations away from their caches.
func (b *Backend) isGrantedAnyway(held Slots) bool {
	isFlood := b.claimOf(held.Priority).slots.value >= 2*b.capacity.Slots()
	return isFlood && held.Count*len(b.advice.Load().SlotClaims) <= b.capacity.PerServer
}
