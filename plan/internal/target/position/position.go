// Package position assigns a position to each unit (a ServingGroup or role replica) in a pool, which is a model's
// groups or the replicas of one role in one group.
//
// Scaling and partitions count positions, and a unit's position is usually its ordinal. But a unit cannot be recreated
// under its own name if one of its Pods is stuck terminating, or if it must keep running until its node is terminated.
// Such a unit gets a replacement replica, which has a free ordinal and the original's position. A node drain therefore
// changes neither the number of units nor what a partition protects. The API calls replacement replicas stand-ins, and
// status.standIns records their positions. The unit that currently counts for a position is called its holder.
//
// For example, a model has three groups, and group 0 is on a node that is being drained:
//
//  1. An eviction is rejected, and group 3 is added as a replacement in position 0. Group 0 still holds that position,
//     so scaling ignores group 3.
//  2. Group 3 starts serving, so the eviction is admitted. Group 3 now holds the position, and group 0 is superseded
//     and deleted.
//  3. If the node had been uncordoned before the eviction, group 3 would have been superseded instead.
//
// A termination notice, a shutdown, an unreachable node, an admitted eviction and repeated startup failures add a
// replacement in the same way; see facts.NodeDisruption.
//
// Decide finds the positions of the existing units. Table.Apply finds ordinals for the positions that scaling adds.
package position

import (
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// Record is an entry in status.standIns. It stores the position of a group or role replica that replaces another one.
type Record struct {
	Position int
	// Node is the node that the original is losing. It is set only while the replacement waits to take over.
	Node string
}

// Unit is a ServingGroup or role replica that has Pods.
type Unit struct {
	Ordinal int
	Health  facts.Health
	// Scheduled is the number of the unit's role replicas that have nodes.
	Scheduled int
	// Stuck is true if the unit cannot be completed, because a Pod that is stuck terminating occupies one of its names.
	Stuck bool
	// FailsRequests is true if the unit's revision fails requests and a new unit would get a fallback revision. The
	// unit is then useless as a replacement.
	FailsRequests bool
	// Terminating is true if all of the unit's Pods are terminating. Dismissed is true if that is because an earlier
	// plan superseded the unit, or if the unit was on standby and is being released.
	Terminating, Dismissed bool
}

// Cluster provides information about the nodes and Pods of a pool's units (groups or role replicas), which it
// identifies by ordinal.
type Cluster interface {
	// HasStuckPod reports whether a Pod that is stuck terminating occupies a Pod name of the unit with this ordinal.
	HasStuckPod(ordinal int) bool
	// NodeDisruption returns which node a unit is losing, and why. recorded is the node for which the unit already has
	// a replacement, or "".
	NodeDisruption(ordinal int, recorded string) facts.NodeDisruption
	// RunsOn reports whether a group or role replica has an active Pod on a node.
	RunsOn(ordinal int, node string) bool
	// IsOnTerminatingNode reports whether a unit has a Pod on a node that has a termination notice or is shutting down.
	IsOnTerminatingNode(ordinal int) bool
	// IsRepelledBy reports whether a group or role replica has a Pod on the given node, and the scheduler would not
	// choose that node for the Pod again.
	IsRepelledBy(ordinal int, node string) bool
	// IsAsStrong reports whether a group or role replica has at least as many available replicas of each role as the
	// other one. Replicas beyond a role's count in the spec are ignored.
	IsAsStrong(ordinal, other int) bool
	// CanServeWithout reports whether a unit serves reliably and has at least as many available replicas as another
	// unit (see IsAsStrong), so that the other unit can be deleted.
	CanServeWithout(ordinal, other int) bool
	// CanStart reports whether a unit that does not serve yet has nodes and is within its progress deadline.
	CanStart(ordinal int) bool
	// LacksQuota reports whether a group or role replica needs admission by a queue, and none of its Pods has been
	// admitted yet.
	LacksQuota(ordinal int) bool
}

// Slot is the position of one group or role replica, and says whether it is a replacement that has not taken over.
type Slot struct {
	Position int
	// ReplacementFor describes the node that the original is losing. It is set only for a replacement replica that
	// waits to take over.
	ReplacementFor facts.NodeDisruption
	// Extra is true if another ServingGroup or role replica holds the position. Scaling and partitions then ignore this
	// one.
	Extra bool
}

// IsPendingReplacement reports whether the unit is a replacement replica that waits to take over.
func (s Slot) IsPendingReplacement() bool { return s.ReplacementFor.Node != "" }

// wait describes what a replacement replica waits for: the original group or role replica that it will take over from,
// and the node disruption that affects the original.
type wait struct {
	// holder is the ordinal of the original group or role replica.
	holder     int
	disruption facts.NodeDisruption
}

// Table maps the groups or role replicas in a pool to their positions. In a nil Table, each position equals the
// ordinal.
type Table struct {
	cluster Cluster
	// units and records are indexed by ordinal.
	units   map[int]*Unit
	records map[int]Record
	// holders maps each position to the ordinal of the unit that holds it.
	holders map[int]int
	// waiting contains the replacements that have not taken over yet, by ordinal.
	waiting map[int]wait
	// superseded contains the ordinals of the groups or role replicas that have lost their positions.
	superseded map[int]bool
	// predecessors maps the ordinal of each replacement that Apply added for a stuck unit to the stuck unit's ordinal.
	predecessors map[int]int
}

// Decide returns the positions of the existing groups or role replicas. The units argument lists them, and must be
// sorted by ordinal. The records argument contains the previous plan's records, by ordinal.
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
		// If two units have the same position, the unit with a record has replaced the other.
		if position := t.positionOf(u.Ordinal); isRecorded || !t.isHeld(position) {
			t.holders[position] = u.Ordinal
		}
	}
	for _, ordinal := range sortedKeys(records) {
		if records[ordinal].Node != "" {
			t.resolveReplacement(ordinal)
		}
	}
	for ordinal := range t.units {
		t.superseded[ordinal] = !t.isWanted(ordinal)
	}
	return t
}

// Of returns the Slot of the group or role replica with the given ordinal.
func (t *Table) Of(ordinal int) Slot {
	if t == nil {
		return Slot{Position: ordinal}
	}
	slot := Slot{Position: t.positionOf(ordinal), Extra: t.superseded[ordinal]}
	if t.isWaiting(ordinal) {
		slot.ReplacementFor, slot.Extra = t.waiting[ordinal].disruption, true
	}
	return slot
}

// IsSuperseded reports whether the group or role replica with the given ordinal is unwanted because another one has its
// position, as after a replacement has taken over.
func (t *Table) IsSuperseded(ordinal int) bool {
	return t != nil && (t.superseded[ordinal] || t.hasOnlyStuckPods(ordinal))
}

// SurgeLeft returns the part of maxSurge that the replacements leave for a rollout. A replacement that cannot start yields to the
// rollout, because the new template might fix the problem.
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

// isViable reports whether the group or role replica with the given ordinal has Pods, and is serving or is expected to
// start.
func (t *Table) isViable(ordinal int) bool {
	return t.hasPods(ordinal) && (t.units[ordinal].Health > facts.Down || t.cluster.CanStart(ordinal))
}

func sortedKeys[V any](m map[int]V) []int { return slices.Sorted(maps.Keys(m)) }
