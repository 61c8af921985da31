// Package budget answers whether a unit may be disrupted now and, if not, what that waits for. A unit is a ServingGroup
// or a role replica. The arbiter asks it for rollouts, escalations and evictions.
//
// A budget counts what is left, not what is missing: missing and terminating units may be in no list. It has no memory.
// Each disruption is written to the status of the ModelServing before it starts, with optimistic locking, so the next
// budget sees it, whoever computes it.
package budget

// Unit is the state of a unit that the spec wants.
type Unit struct {
	Name string
	// InUse: it is loaded or gets requests. Other units are free to disrupt, so that broken ones never block their repair.
	InUse bool
	// Counts: it counts toward the minimum. A unit in use does not if it fails a probe, is being evicted, or is new
	// and cannot take over from an old one yet.
	Counts bool
}

// Budget keeps a minimum of units.
type Budget struct {
	units         []Unit
	index         map[string]int
	minimum, left int
	repair        bool
}

// New returns a budget, which takes ownership of the slice.
func New(minimum int, units []Unit) *Budget {
	b := &Budget{units: units, index: make(map[string]int, len(units)), minimum: minimum}
	for i, u := range units {
		b.index[u.Name] = i
		if u.Counts {
			b.left++
		}
	}
	return b
}

// AllowRepair lets the next disruption start whatever the minimum is. A model that is down could not be repaired
// otherwise.
func (b *Budget) AllowRepair() { b.repair = true }

// Allows reports whether a unit may be disrupted now.
func (b *Budget) Allows(name string) bool {
	i, wanted := b.index[name]
	return !wanted || !b.units[i].InUse || b.repair || b.leftWithout(i) >= b.minimum
}

// AllowsTogether reports whether several units may be disrupted at once.
func (b *Budget) AllowsTogether(names []string) bool {
	left, anyInUse := b.left, false
	for _, name := range names {
		if i, wanted := b.index[name]; wanted {
			left -= b.left - b.leftWithout(i)
			anyInUse = anyInUse || b.units[i].InUse
		}
	}
	return !anyInUse || left >= b.minimum
}

// Take is like Allows. If the unit may be disrupted, it counts as disrupted from now on.
func (b *Budget) Take(name string) bool {
	allowed := b.Allows(name)
	if i, wanted := b.index[name]; allowed && wanted {
		b.left, b.repair = b.leftWithout(i), false
		b.units[i] = Unit{Name: name}
	}
	return allowed
}

func (b *Budget) leftWithout(i int) int {
	if b.units[i].Counts {
		return b.left - 1
	}
	return b.left
}

// LeftWithout returns the number of other units that count toward the minimum.
func (b *Budget) LeftWithout(name string) int { return b.leftWithout(b.index[name]) }

// WaitsFor returns the other units that must come back before a unit can be taken.
func (b *Budget) WaitsFor(name string) []string {
	var names []string
	for _, u := range b.units {
		if !u.Counts && u.Name != name {
			names = append(names, u.Name)
		}
	}
	return names
}
