package arbiter

// A budget decides whether a unit may be disrupted now and, if not, what the disruption waits for. A unit is a ServingGroup
// or a role replica. Rollouts, escalations and evictions all use budgets.
//
// A budget counts what is left, not what is missing: missing and terminating units may be in no list. It has no memory.
// Each disruption is written to the status of the ModelServing before it starts, with optimistic locking, so the next
// budget sees it, whoever computes it.

// budgetUnit is the state of a unit that the spec wants.
type budgetUnit struct {
	name string
	// inUse: it is loaded or gets requests. Other units are free to disrupt, so that broken ones never block their repair.
	inUse bool
	// counts: it counts toward the minimum. A unit in use does not if it fails a probe, is being evicted, or is new
	// and cannot take over from an old one yet.
	counts bool
}

// budget keeps a minimum of units.
type budget struct {
	units         []budgetUnit
	index         map[string]int
	minimum, left int
	repair        bool
}

// newBudget returns a budget, which takes ownership of the slice.
func newBudget(minimum int, units []budgetUnit) *budget {
	b := &budget{units: units, index: make(map[string]int, len(units)), minimum: minimum}
	for i, u := range units {
		b.index[u.name] = i
		if u.counts {
			b.left++
		}
	}
	return b
}

// allowRepair lets the next disruption start whatever the minimum is. A model that is down could not be repaired
// otherwise.
func (b *budget) allowRepair() { b.repair = true }

// allows reports whether a unit may be disrupted now.
func (b *budget) allows(name string) bool {
	i, wanted := b.index[name]
	return !wanted || !b.units[i].inUse || b.repair || b.leftWithout(i) >= b.minimum
}

// allowsTogether reports whether several units may be disrupted at once.
func (b *budget) allowsTogether(names []string) bool {
	left, anyInUse := b.left, false
	for _, name := range names {
		if i, wanted := b.index[name]; wanted {
			left -= b.left - b.leftWithout(i)
			anyInUse = anyInUse || b.units[i].inUse
		}
	}
	return !anyInUse || left >= b.minimum
}

// take is like allows. If the unit may be disrupted, it counts as disrupted from now on.
func (b *budget) take(name string) bool {
	allowed := b.allows(name)
	if i, wanted := b.index[name]; allowed && wanted {
		b.left, b.repair = b.leftWithout(i), false
		b.units[i] = budgetUnit{name: name}
	}
	return allowed
}

func (b *budget) leftWithout(i int) int {
	if b.units[i].counts {
		return b.left - 1
	}
	return b.left
}

// countOthers returns the number of other units that count toward the minimum.
func (b *budget) countOthers(name string) int { return b.leftWithout(b.index[name]) }

// waitsFor returns the other units that must come back before a unit can be taken.
func (b *budget) waitsFor(name string) []string {
	var names []string
	for _, u := range b.units {
		if !u.counts && u.name != name {
			names = append(names, u.name)
		}
	}
	return names
}
