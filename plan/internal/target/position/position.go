// Package position answers which position each unit of a pool has.
//
// Scaling and partitions count positions, and usually the position of a unit is its ordinal. But two kinds of units cannot
// be replaced under their own name: a unit with a Pod that cannot stop, and a unit whose node is going away, which keeps
// its Pods for a while. Such a successor is a stand-in: it has a free ordinal, and the position of the unit that it replaces.
// So a drain changes neither the number of units nor what a partition protects. status.standIns records the positions.
//
// Take three groups, of which group 0 is on a drained node:
//
//  1. An eviction is refused. Group 3 is added as a stand-in in position 0. Group 0 still holds that position, so scaling
//     does not see group 3.
//  2. Group 3 serves, so the eviction passes. Group 3 now holds the position, and group 0 is superseded and deleted.
//  3. Had the node been uncordoned before the eviction, group 3 would have been superseded instead.
//
// A notice, a shutdown, an unreachable node, an eviction that has passed and repeated failed starts add a stand-in in the same
// way; see facts.Departure.
//
// Decide finds the positions of the units that exist. Table.Apply finds ordinals for the positions that scaling adds.
package position

import (
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// Record is the entry of a unit in status.standIns.
type Record struct {
	Position int
	// Node is set while the stand-in waits to take over. It is the node that the holder of the position loses.
	Node string
}

// Unit is a ServingGroup or role replica that has Pods.
type Unit struct {
	Ordinal int
	Health  facts.Health
	// Scheduled is the number of its role replicas that have nodes.
	Scheduled int
	// Stuck is true if it cannot be completed, because a Pod that cannot stop has one of its names.
	Stuck bool
	// FailsRequests is true if its version has failed requests, and a new unit would get a fallback. It is then of no use as a stand-in.
	FailsRequests bool
	// Terminating is true if all of its Pods terminate, and Dismissed if they do because an earlier plan has superseded it.
	Terminating, Dismissed bool
}

// Cluster answers questions about the nodes and Pods of a pool.
type Cluster interface {
	// HasStuckPod reports whether a Pod that cannot stop has a name that belongs to an ordinal.
	HasStuckPod(ordinal int) bool
	// Departure returns which node a unit loses. recorded is the node for which it has a stand-in already, or "".
	Departure(ordinal int, recorded string) facts.Departure
	// RunsOn reports whether a unit has an active Pod on a node.
	RunsOn(ordinal int, node string) bool
	// IsRepelledBy reports whether a unit has a Pod on a node to which the scheduler would not send that Pod again.
	IsRepelledBy(ordinal int, node string) bool
	// IsAsStrong reports whether a unit has as many whole replicas of each role as another unit.
	IsAsStrong(ordinal, other int) bool
	// CanStart reports whether a unit that does not serve yet has nodes, and time left before the progress deadline.
	CanStart(ordinal int) bool
}

// Place is the answer for one unit.
type Place struct {
	Position int
	// StandsInFor is set for a stand-in that waits to take over.
	StandsInFor facts.Departure
	// Extra is true if another unit holds the position. Scaling and partitions do not count this one then.
	Extra bool
}

// IsStandIn reports whether the unit is a stand-in that waits to take over.
func (p Place) IsStandIn() bool { return p.StandsInFor.Node != "" }

// wait is what a stand-in waits for.
type wait struct {
	// holder is the ordinal of the unit that it replaces.
	holder    int
	departure facts.Departure
}

// Table has the positions of a pool. In a nil Table, the position of each unit is its ordinal.
type Table struct {
	cluster Cluster
	// units and records are indexed by ordinal.
	units   map[int]*Unit
	records map[int]Record
	// holders maps each position to the ordinal of the unit that scaling sees there.
	holders map[int]int
	// waiting has the stand-ins that have not taken over yet, by ordinal.
	waiting map[int]wait
	// superseded has the ordinals of the units that have lost their position.
	superseded map[int]bool
	// predecessors maps each ordinal that Apply has added for a stuck unit to the ordinal of that unit.
	predecessors map[int]int
}

// Decide returns the positions of units, which are sorted by ordinal. records are those of the last plan, by ordinal.
func Decide(units []Unit, records map[int]Record, cluster Cluster) *Table {
	t := &Table{
		cluster: cluster, units: map[int]*Unit{}, records: map[int]Record{},
		holders: map[int]int{}, waiting: map[int]wait{}, superseded: map[int]bool{},
	}
	maps.Copy(t.records, records)
	for i, u := range units {
		t.units[u.Ordinal] = &units[i]
		record, isRecorded := records[u.Ordinal]
		if u.Stuck || u.Dismissed || record.Node != "" {
			continue
		}
		// If two units claim a position, the one with a record has replaced the other.
		if position := t.positionOf(u.Ordinal); isRecorded || !t.isHeld(position) {
			t.holders[position] = u.Ordinal
		}
	}
	for _, ordinal := range sortedKeys(records) {
		if records[ordinal].Node != "" {
			t.resolveStandIn(ordinal)
		}
	}
	for ordinal := range t.units {
		t.superseded[ordinal] = !t.isWanted(ordinal)
	}
	return t
}

// Of returns the place of the unit with an ordinal.
func (t *Table) Of(ordinal int) Place {
	if t == nil {
		return Place{Position: ordinal}
	}
	place := Place{Position: t.positionOf(ordinal), Extra: t.superseded[ordinal]}
	if t.isWaiting(ordinal) {
		place.StandsInFor, place.Extra = t.waiting[ordinal].departure, true
	}
	return place
}

// IsSuperseded reports whether the unit with an ordinal is not wanted because another unit has its position.
func (t *Table) IsSuperseded(ordinal int) bool {
	return t != nil && (t.superseded[ordinal] || t.hasOnlyStuckPods(ordinal))
}

// SurgeLeft returns what the stand-ins leave of maxSurge for a rollout. A stand-in that cannot start gives way, because the
// new template may be the cure.
func (t *Table) SurgeLeft(maxSurge int) int {
	if t == nil {
		return maxSurge
	}
	for ordinal := range t.waiting {
		if t.isViable(ordinal) {
			maxSurge--
		}
	}
	return max(0, maxSurge)
}

func (t *Table) positionOf(ordinal int) int {
	if record, isRecorded := t.records[ordinal]; isRecorded {
		return record.Position
	}
	return ordinal
}

func (t *Table) isHeld(position int) bool {
	_, isHeld := t.holders[position]
	return isHeld
}

func (t *Table) isHolder(ordinal int) bool {
	holder, isHeld := t.holders[t.positionOf(ordinal)]
	return isHeld && holder == ordinal
}

func (t *Table) isWaiting(ordinal int) bool {
	_, isWaiting := t.waiting[ordinal]
	return isWaiting
}

func (t *Table) isWanted(ordinal int) bool { return t.isHolder(ordinal) || t.isWaiting(ordinal) }

func (t *Table) hasPods(ordinal int) bool { return t.units[ordinal] != nil }

func (t *Table) hasOnlyStuckPods(ordinal int) bool {
	return !t.hasPods(ordinal) && t.cluster.HasStuckPod(ordinal)
}

// isViable reports whether a unit serves, or can be expected to.
func (t *Table) isViable(ordinal int) bool {
	return t.hasPods(ordinal) && (t.units[ordinal].Health > facts.Down || t.cluster.CanStart(ordinal))
}

func sortedKeys[V any](m map[int]V) []int { return slices.Sorted(maps.Keys(m)) }
