package arbiter

// A budget decides whether a unit (a ServingGroup or a role replica) may be disrupted now and, if not, what the
// disruption has to wait for. Rollouts, escalated recoveries and evictions all use budgets.
//
// A budget counts the units that remain rather than those that are missing, because missing and terminating units may
// not appear in any list. It keeps no state between plans. Each disruption is written to the ModelServing's status
// before it starts, with optimistic locking, so the next budget sees it, no matter which process computes that budget.

// budgetUnit is the state of a desired ServingGroup or role replica in a budget.
type budgetUnit struct {
	name string
	// inUse is true if the group or role replica has loaded the model or receives requests. One that is not in use can
	// be disrupted without counting against the budget, so that a broken replica never blocks its own repair.
	inUse bool
	// The counts field is true if the group or role replica counts toward the budget's minimum. One that is in use
	// still does not count if it fails a probe, is being evicted, or is new and cannot take over from an old replica
	// yet.
	counts bool
}

// budget limits disruptions so that a minimum number of ServingGroups or role replicas stays available.
type budget struct {
	units         []budgetUnit
	index         map[string]int
	minimum, left int
	repair        bool
}

// newBudget returns a budget that keeps at least minimum of the units available. It takes ownership of the slice.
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

// allowRepair lets the next disruption start regardless of the minimum. Otherwise, a model that is down could never be
// repaired.
func (b *budget) allowRepair() { b.repair = true }

// allows reports whether the named ServingGroup or role replica may be disrupted now.
func (b *budget) allows(name string) bool {
	i, wanted := b.index[name]
	return !wanted || !b.units[i].inUse || b.repair || b.leftWithout(i) >= b.minimum
}

// allowsTogether reports whether all the named ServingGroups or role replicas may be disrupted at the same time.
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

// take reports whether the named ServingGroup or role replica may be disrupted now. If so, the budget counts it as
// disrupted from then on.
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

// countOthers returns how many groups or role replicas other than the named one count toward the budget's minimum.
func (b *budget) countOthers(name string) int { return b.leftWithout(b.index[name]) }

// waitsFor returns the groups or role replicas that must recover before the named one can be disrupted. These are the
// other ones that do not count toward the budget's minimum.
func (b *budget) waitsFor(name string) []string {
	var names []string
	for _, u := range b.units {
		if !u.counts && u.name != name {
			names = append(names, u.name)
		}
	}
	return names
}
