package load

import (
	"reflect"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// adviceLifetime is how long the control plane's advice counts as fresh after it was last confirmed.
const adviceLifetime = 5 * demand.Interval

// advice is the control plane's latest response to this proxy Pod's load reports for one backend.
type advice struct {
	*demand.BackendAdvice
	// confirmed is the last time that the advice either included the slot claims that this proxy Pod had just reported,
	// or showed that the Pod has no peers. A response alone is not enough, because a control plane that cannot reach
	// the API server keeps responding, but with old claims.
	confirmed time.Time
}

var noAdvice = advice{BackendAdvice: &demand.BackendAdvice{}}

// Advice returns the control plane's latest advice, and whether it is fresh. The pointer stays the same until the
// content changes.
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
	isInAdvice := func(claims []demand.Claim) bool { return slices.Equal(claims, a.SlotClaims[a.Own]) }
	if !a.HasPeers() || slices.ContainsFunc(b.reported[:], isInAdvice) {
		next.confirmed = time.Now()
	}
	b.advice.Store(&next)
}

// SetCapacity sets the slots of the backend's request queue, or nil if the backend has no queue. The caller must not
// modify c afterwards.
func (b *Backend) SetCapacity(c *demand.Capacity) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.capacity = c
}

// slotDemand counts the slots that the requests of one priority occupy or wait for.
type slotDemand struct {
	priority int
	slots    gauge
	// smoother smooths the total number of slots, and heldSmoother only the number of occupied slots.
	smoother, heldSmoother demand.SlotClaimSmoother
}

func (b *Backend) slotDemandOf(priority int) *slotDemand {
	for _, c := range b.slotDemands {
		if c.priority == priority {
			return c
		}
	}
	c := &slotDemand{priority: priority}
	b.slotDemands = append(b.slotDemands, c)
	return c
}

// sampleClaims returns the slots that this proxy Pod's requests occupy or wait for, by priority, for
// demand.Load.Claims. It returns nil if the backend has no queue.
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
	for _, c := range b.slotDemands {
		mean := c.slots.mean(p)
		slots := c.smoother.Add(b.limitClaim(mean, stuck[c.priority]), scarce)
		onAnyServer := max(0, slots-stuck[c.priority])
		claims = append(claims, demand.Claim{Priority: c.priority, Slots: onAnyServer, Fillable: b.sampleFillable(c, onAnyServer)})
		if mean > 0 || slots+c.slots.value > 0 {
			inUse = append(inUse, c)
		}
	}
	b.slotDemands, b.backlog.latelyUpTo = inUse, b.backlog.upTo
	if b.capacity == nil {
		return nil
	}
	copy(b.reported[1:], b.reported[:])
	b.reported[0] = demand.MergeSlotClaims(claims)
	return b.reported[0]
}

// limitClaim caps the number of slots that this proxy Pod asks for. That hides the fluctuations of a long backlog,
// which do not change how slots are divided. The cap is twice the backend's slots, because another proxy Pod may use
// servers that this Pod has ejected. The stuck argument, the number of slots that are occupied on stalled or removed
// servers (see stuckClaims), is added to the cap.
func (b *Backend) limitClaim(slots float64, stuck int) float64 {
	if b.capacity == nil || b.capacity.Slots() == 0 {
		return slots
	}
	return min(slots, float64(2*b.capacity.Slots()+stuck))
}

// slotsAreScarce reports whether the proxy Pods together want all unreserved slots. Only then are exact slot claims
// worth the writes to a Lease.
func (b *Backend) slotsAreScarce() bool {
	a := b.advice.Load()
	if b.capacity == nil || !a.HasPeers() {
		return false
	}
	wanted := 0
	for _, c := range slices.Concat(a.SlotClaims...) {
		wanted += c.Slots
	}
	// The advice does not include the requests that this proxy Pod has received since its last report.
	unreported := 0
	for _, c := range b.slotDemands {
		unreported += c.slots.value
	}
	for _, c := range a.SlotClaims[a.Own] {
		unreported -= c.Slots
	}
	return wanted+max(0, unreported) >= b.capacity.Unreserved(b.capacity.Slots())
}

// stuckClaims returns server-specific claims for the slots that requests occupy on servers that are stalled or no
// longer take work.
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

// isGrantedAnyway reports whether the given slots meet two conditions. They belong to a priority that floods the
// backend, which means that its requests want at least twice the backend's slots. They also fit within this proxy Pod's
// equal share of a server's slots. Claiming them separately would only shift the slots of all proxy Pods, and move
// conversations away from their caches.
func (b *Backend) isGrantedAnyway(held Slots) bool {
	isFlood := b.slotDemandOf(held.Priority).slots.value >= 2*b.capacity.Slots()
	return isFlood && held.Count*len(b.advice.Load().SlotClaims) <= b.capacity.PerServer
}
