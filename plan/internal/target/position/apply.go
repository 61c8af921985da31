package position

import (
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
)

// Allowance is what a pool may spend on stand-ins for units that lose a node.
type Allowance struct {
	// Surge is what the rollout leaves of maxSurge.
	Surge int
	// MayAdd is false if a new stand-in could not help. The existing ones are kept.
	MayAdd bool
}

// Apply takes the positions that scaling adds and removes. It returns the positions after that change, and the ordinals
// to add and remove for it. These include new stand-ins and superseded units.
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
	room := next.keepStandIns(allowance.Surge)
	if allowance.MayAdd {
		next.addStandIns(room)
	}
	wanted := slices.AppendSeq(sortedKeys(next.waiting), maps.Values(next.holders))
	slices.Sort(wanted)
	return next, size.Change{
		Add:    slices.DeleteFunc(slices.Compact(wanted), next.hasPods),
		Remove: slices.DeleteFunc(sortedKeys(next.units), next.isWanted),
	}
}

// UnclaimedSurge returns what is left of an allowance once every unit that needs a stand-in has one.
func (t *Table) UnclaimedSurge(allowance Allowance) int {
	if t == nil {
		return allowance.Surge
	}
	next, _ := t.Apply(size.Change{}, allowance)
	return max(0, allowance.Surge-len(next.waiting))
}

// fill gives each of some positions an ordinal. Positions that can have their last ordinal again come first, so that no
// other position takes it.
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

// lastOrdinal returns the ordinal that a position had last, and whether new Pods can have its names.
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

// keepStandIns keeps as many waiting stand-ins as there is room for, the viable ones first. It returns the room that is left.
func (t *Table) keepStandIns(room int) int {
	var viable, others []int
	for _, ordinal := range sortedKeys(t.waiting) {
		if t.isViable(ordinal) {
			viable = append(viable, ordinal)
		} else {
			others = append(others, ordinal)
		}
	}
	for _, ordinal := range slices.Concat(viable, others) {
		if t.isHolder(t.waiting[ordinal].holder) && room > 0 {
			room--
		} else {
			delete(t.waiting, ordinal)
		}
	}
	return room
}

// addStandIns adds a stand-in for each unit that loses a node, as long as there is room. Units that are lost already come first.
func (t *Table) addStandIns(room int) {
	var lost, others []wait
	for _, position := range sortedKeys(t.holders) {
		holder := t.holders[position]
		if room <= 0 || !t.hasPods(holder) || t.hasStandIn(position) {
			continue
		}
		switch d := t.cluster.Departure(holder, ""); {
		case d.IsLost:
			lost = append(lost, wait{holder, d})
		case d.IsDrain && t.units[holder].Health == facts.Down: // Its next eviction passes.
		case d.Node != "":
			others = append(others, wait{holder, d})
		}
	}
	for i, w := range slices.Concat(lost, others) {
		if i < room {
			t.await(t.freeOrdinal(), w.holder, w.departure)
		}
	}
}

// hasStandIn also counts a stand-in that is being deleted, unless the deletion takes minutes because the stand-in's node is lost.
func (t *Table) hasStandIn(position int) bool {
	for ordinal, record := range t.records {
		if record.Position != position || record.Node == "" {
			continue
		}
		if !t.hasPods(ordinal) || !t.units[ordinal].Dismissed || !t.cluster.Departure(ordinal, "").IsLost {
			return true
		}
	}
	return false
}

// Predecessor returns the ordinal of the stuck unit for which Apply has added the unit with an ordinal.
func (t *Table) Predecessor(ordinal int) (stuck int, found bool) {
	if t == nil {
		return 0, false
	}
	stuck, found = t.predecessors[ordinal]
	return stuck, found
}

// Records returns the records for the next plan, by ordinal. A unit that is not wanted keeps its record until its Pods are
// gone, so that every plan takes the same unit for superseded.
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
