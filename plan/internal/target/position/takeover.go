package position

import "github.com/gangway-serving/gangway/plan/internal/facts"

// resolveStandIn decides whether a stand-in takes over, keeps waiting, or is no longer needed.
func (t *Table) resolveStandIn(ordinal int) {
	record, standIn := t.records[ordinal], t.units[ordinal]
	hasPods := standIn != nil
	if t.hasOnlyStuckPods(ordinal) || hasPods && (standIn.Stuck || standIn.Dismissed || standIn.FailsRequests) {
		return
	}
	holder, isHeld := t.holders[record.Position]
	if !isHeld {
		t.records[ordinal] = Record{Position: record.Position}
		if hasPods {
			t.holders[record.Position] = ordinal
		}
		return
	}
	departure, takesOver := t.cluster.Departure(holder, record.Node), false
	if hasPods {
		departure, takesOver = t.compare(standIn, t.units[holder], departure)
	}
	switch {
	case takesOver:
		t.holders[record.Position] = ordinal
	case departure.Node != "":
		t.await(ordinal, holder, departure)
	}
}

func (t *Table) await(standIn, holder int, departure facts.Departure) {
	t.records[standIn] = Record{Position: t.positionOf(holder), Node: departure.Node}
	t.waiting[standIn] = wait{holder, departure}
}

// compare decides between a stand-in with Pods and the holder of its position. A stand-in that neither waits nor takes over goes.
func (t *Table) compare(standIn, holder *Unit, departure facts.Departure) (waitsFor facts.Departure, takesOver bool) {
	node := t.records[standIn.Ordinal].Node
	hasLeft := departure.Node == "" && !t.cluster.RunsOn(holder.Ordinal, node)
	switch {
	case departure.FailsToStart && standIn.Scheduled < holder.Scheduled && !t.loadsInVain(standIn, holder):
		// The holder's nodes stay, so it must not give up GPUs that the stand-in lacks.
		return departure, false
	case t.isBetter(standIn, holder, hasLeft || departure.IsLost || departure.FailsToStart):
		return facts.Departure{}, true
	case t.loadsInVain(standIn, holder):
		return facts.Departure{}, false
	case departure.Node != "":
		// An evicted Pod still holds its GPUs, so a stand-in that loads beside it counts toward maxSurge.
		return departure, false
	case hasLeft && holder.Health == facts.Down:
		// Both would have to load, and the stand-in is ahead. But the holder's other Pods stay if the stand-in cannot start.
		return facts.Departure{}, holder.Terminating || t.cluster.CanStart(standIn.Ordinal)
	case hasLeft && (t.cluster.CanStart(standIn.Ordinal) || !t.cluster.IsAsStrong(holder.Ordinal, standIn.Ordinal)):
		return facts.Departure{Node: node, IsLost: true, Cause: "a role replica lost node " + node}, false
	case holder.Health < facts.Fresh && t.cluster.CanStart(standIn.Ordinal):
		// After a reboot, the holder loads anew.
		return facts.Departure{Node: node, Cause: "the replica on node " + node + " has not resumed serving yet"}, false
	default:
		return facts.Departure{}, false
	}
}

// isBetter reports whether a stand-in serves so well that the holder can go. A holder that works stays until it has lost a Pod
// with its node, so that a taint deletes nothing.
func (t *Table) isBetter(standIn, holder *Unit, isLost bool) bool {
	if holder.Health == facts.Down {
		return standIn.Health > facts.Down
	}
	return isLost && standIn.Health == facts.Stable && t.cluster.IsAsStrong(standIn.Ordinal, holder.Ordinal)
}

// loadsInVain reports whether a stand-in that does not serve loses a node too, and another stand-in would get other nodes. Spot nodes
// often go together. A stand-in that shares the node with the holder stays, since a volume or a selector may allow no other node.
func (t *Table) loadsInVain(standIn, holder *Unit) bool {
	node := t.cluster.Departure(standIn.Ordinal, "").Node
	return standIn.Health == facts.Down && node != "" && t.cluster.IsRepelledBy(standIn.Ordinal, node) &&
		node != t.records[standIn.Ordinal].Node && !t.cluster.RunsOn(holder.Ordinal, node)
}
