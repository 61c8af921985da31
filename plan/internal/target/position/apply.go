package position

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
)

// Allowance limits how many replacements are created for groups or role replicas that are losing a node.
type Allowance struct {
	// Surge is the part of maxSurge that the rollout does not use.
	Surge int
	// MayAdd is false if a new replacement would not help. Existing replacements are kept.
	MayAdd bool
}

// Apply converts the positions that scaling adds and removes into ordinals. It returns the resulting table, and the
// ordinals to add and remove. The added ordinals include new replacements, and the removed ordinals include superseded
// groups or replicas.
func (t *Table) Apply(positions size.Change, allowance Allowance) (next *Table, ordinals size.Change) {
	if t == nil {
		return nil, positions
	}
	next = &Table{
		cluster: t.cluster, units: t.units, superseded: t.superseded, predecessors: map[int]int{},
		records: maps.Clone(t.records), holders: maps.Clone(t.holders), waiting: maps.Clone(t.waiting),
	}
	for _, position := range positions.Remove {
		delete(next.holders, position)
	}
	next.fill(positions.Add)
	allowed := next.keepReplacements(allowance.Surge)
	if allowance.MayAdd {
		next.addReplacements(allowed)
	}
	wanted := slices.AppendSeq(sortedKeys(next.waiting), maps.Values(next.holders))
	slices.Sort(wanted)
	return next, size.Change{
		Add:    slices.DeleteFunc(slices.Compact(wanted), next.hasPods),
		Remove: slices.DeleteFunc(sortedKeys(next.units), next.isWanted),
	}
}

// UnclaimedSurge returns how much of an allowance's surge remains after every group or role replica that needs a
// replacement has one.
func (t *Table) UnclaimedSurge(allowance Allowance) int {
	if t == nil {
		return allowance.Surge
	}
	next, _ := t.Apply(size.Change{}, allowance)
	return max(0, allowance.Surge-len(next.waiting))
}

// fill assigns an ordinal to each position that scaling adds. Positions that can reuse their previous ordinal come
// first, so that no other position takes that ordinal.
func (t *Table) fill(positions []int) {
	for _, position := range positions {
		if ordinal, isUsable := t.lastOrdinal(position); isUsable && !t.isHeld(position) {
			t.assign(position, ordinal)
		}
	}
	for _, position := range positions {
		if !t.isHeld(position) {
			t.assign(position, t.freeOrdinal())
		}
	}
}

func (t *Table) assign(position, ordinal int) {
	for _, former := range append(sortedKeys(t.records), position) {
		if t.positionOf(former) == position && t.cluster.HasStuckPod(former) {
			t.predecessors[ordinal] = former
			break
		}
	}
	t.holders[position] = ordinal
	t.records[ordinal] = Record{Position: position}
}

// lastOrdinal returns the ordinal that a position had most recently, and whether the Pod names of that ordinal are free
// for new Pods.
func (t *Table) lastOrdinal(position int) (ordinal int, isUsable bool) {
	for _, recorded := range sortedKeys(t.records) {
		if t.records[recorded].Position == position && !t.hasPods(recorded) {
			return recorded, !t.cluster.HasStuckPod(recorded)
		}
	}
	return position, t.isFree(position)
}

func (t *Table) isFree(ordinal int) bool {
	_, isRecorded := t.records[ordinal]
	return !isRecorded && !t.hasPods(ordinal) && !t.cluster.HasStuckPod(ordinal)
}

func (t *Table) freeOrdinal() int {
	ordinal := 0
	for !t.isFree(ordinal) {
		ordinal++
	}
	return ordinal
}

// keepReplacements keeps as many waiting replacements as the allowed argument permits, and drops the others. It prefers
// the replacements that serve or can start, with the healthiest first. It returns how many more replacements are
// allowed.
func (t *Table) keepReplacements(allowed int) int {
	var viable, others []int
	for _, ordinal := range sortedKeys(t.waiting) {
		if t.isViable(ordinal) {
			viable = append(viable, ordinal)
		} else {
			others = append(others, ordinal)
		}
	}
	slices.SortStableFunc(viable, func(a, b int) int { return cmp.Compare(t.units[b].Health, t.units[a].Health) })
	for _, ordinal := range slices.Concat(viable, others) {
		if t.isHolder(t.waiting[ordinal].holder) && allowed > 0 {
			allowed--
		} else {
			delete(t.waiting, ordinal)
		}
	}
	return allowed
}

// addReplacements adds replacements for the groups or role replicas that are losing a node, up to the allowed number.
func (t *Table) addReplacements(allowed int) {
	if allowed <= 0 {
		return
	}
	needed := t.neededReplacements()
	for _, w := range needed[:min(allowed, len(needed))] {
		t.await(t.freeOrdinal(), w.holder, w.disruption)
	}
}

// MissingReplacements returns how many groups or role replicas did not get a replacement from Apply, because maxSurge
// was used up.
func (t *Table) MissingReplacements(allowance Allowance) int {
	if !allowance.MayAdd {
		return 0
	}
	return len(t.neededReplacements())
}

// neededReplacements returns the groups or role replicas that are losing a node and have no replacement. Those that are
// already lost come first.
func (t *Table) neededReplacements() []wait {
	var lost, others []wait
	for _, position := range sortedKeys(t.holders) {
		holder := t.holders[position]
		if !t.hasPods(holder) || t.hasReplacement(position) {
			continue
		}
		switch d := t.cluster.NodeDisruption(holder, ""); {
		case d.IsLost:
			lost = append(lost, wait{holder, d})
		case d.IsDrain && t.units[holder].Health == facts.Down: // It needs no replacement, because its next eviction will be admitted.
		case d.Node != "":
			others = append(others, wait{holder, d})
		}
	}
	return slices.Concat(lost, others)
}

// hasReplacement reports whether a replacement exists for a position. A replacement that is being deleted counts too.
// The exception is one whose node is lost or being terminated, because its deletion or its drain can then take minutes.
func (t *Table) hasReplacement(position int) bool {
	for ordinal, record := range t.records {
		if record.Position != position || record.Node == "" {
			continue
		}
		if !t.hasPods(ordinal) || !t.units[ordinal].Dismissed {
			return true
		}
		if !t.cluster.NodeDisruption(ordinal, "").IsLost && !t.cluster.IsOnTerminatingNode(ordinal) {
			return true
		}
	}
	return false
}

// Predecessor returns the ordinal of the group or role replica that a newly added ordinal replaces because it has a Pod
// that is stuck terminating.
func (t *Table) Predecessor(ordinal int) (stuck int, found bool) {
	if t == nil {
		return 0, false
	}
	stuck, found = t.predecessors[ordinal]
	return stuck, found
}

// Records returns the records to store for the next plan, by ordinal. An unwanted group or replica keeps its record
// until its Pods are gone, so that all plans agree on which group or replica has lost its position.
func (t *Table) Records() map[int]Record {
	records := map[int]Record{}
	for ordinal, record := range t.records {
		exists := t.isWanted(ordinal) || t.hasPods(ordinal)
		if exists && record != (Record{Position: ordinal}) {
			records[ordinal] = record
		}
	}
	return records
}
