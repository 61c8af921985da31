package position

import "github.com/gangway-serving/gangway/plan/internal/facts"

// resolveReplacement decides whether a replacement takes over, keeps waiting, or is no longer needed.
func (t *Table) resolveReplacement(ordinal int) {
	record, replacement := t.records[ordinal], t.units[ordinal]
	hasPods := replacement != nil
	if t.isUseless(ordinal) {
		return
	}
	holder, isHeld := t.holders[record.Position]
	if !isHeld && t.cluster.LacksQuota(ordinal) {
		// The original is recreated instead, because it still has its quota.
		if !hasPods {
			delete(t.records, ordinal)
		}
		return
	}
	if !isHeld {
		t.records[ordinal] = Record{Position: record.Position}
		if hasPods {
			t.holders[record.Position] = ordinal
		}
		return
	}
	disruption, takesOver := t.cluster.NodeDisruption(holder, record.Node), false
	if hasPods {
		disruption, takesOver = t.compare(replacement, t.units[holder], disruption)
	}
	switch {
	case takesOver:
		t.holders[record.Position] = ordinal
	case disruption.Node != "":
		t.await(ordinal, holder, disruption)
	}
}

// isUseless reports whether a replacement can never take over.
func (t *Table) isUseless(replacement int) bool {
	u := t.units[replacement]
	if u == nil {
		return t.hasOnlyStuckPods(replacement) || t.hasSuccessor(replacement)
	}
	return t.hasOnlyStuckPods(replacement) || u.Stuck || u.Dismissed || u.FailsRequests
}

// hasSuccessor reports whether a second replacement was added for the same position while the given replacement was
// being deleted.
func (t *Table) hasSuccessor(replacement int) bool {
	for ordinal, record := range t.records {
		exists := t.isWaiting(ordinal) || t.hasPods(ordinal) && !t.units[ordinal].Dismissed
		if exists && record.Node != "" && record.Position == t.positionOf(replacement) {
			return true
		}
	}
	return false
}

func (t *Table) await(replacement, holder int, disruption facts.NodeDisruption) {
	t.records[replacement] = Record{Position: t.positionOf(holder), Node: disruption.Node}
	t.waiting[replacement] = wait{holder, disruption}
}

// compare chooses between a replacement that has Pods and the original that holds its position (the holder argument).
// It either returns the node disruption for which the replacement keeps waiting, or reports that the replacement takes
// over. A replacement that neither waits nor takes over is deleted.
func (t *Table) compare(replacement, holder *Unit, disruption facts.NodeDisruption) (waitsFor facts.NodeDisruption, takesOver bool) {
	hasLeft := disruption.Node == "" && !t.cluster.RunsOn(holder.Ordinal, t.records[replacement.Ordinal].Node)
	switch {
	case t.cluster.LacksQuota(replacement.Ordinal):
		// The replacement lacks quota. If it took over, the original would give up its own quota, and a waiting job
		// could take that quota.
		return disruption, false
	case disruption.FailsToStart && replacement.Scheduled < holder.Scheduled && !t.isOnDisruptedNode(replacement, holder):
		// The original's nodes are not being terminated, so it must not give up GPUs that the replacement lacks.
		return disruption, false
	case t.isBetter(replacement, holder, hasLeft || disruption.IsLost || disruption.FailsToStart):
		return facts.NodeDisruption{}, true
	case t.isOnDisruptedNode(replacement, holder):
		return facts.NodeDisruption{}, false
	case disruption.Node != "":
		// An evicted Pod still occupies its GPUs, so a replacement that starts beside it counts toward maxSurge.
		return disruption, false
	default:
		return t.compareAfterDisruption(replacement, holder, hasLeft)
	}
}

// compareAfterDisruption chooses between a replacement and an original (holder) that is no longer losing a node, either
// because it has left the node or because the node is no longer disrupted.
func (t *Table) compareAfterDisruption(replacement, holder *Unit, hasLeft bool) (waitsFor facts.NodeDisruption, takesOver bool) {
	// An original that has lost a role replica can still serve, but its recovery may be about to delete the whole
	// group.
	isWeaker := !t.cluster.IsAsStrong(holder.Ordinal, replacement.Ordinal)
	switch node := t.records[replacement.Ordinal].Node; {
	case hasLeft && holder.Health == facts.Down:
		// Both the original and the replacement must load the model, and the replacement has a head start. But if the
		// replacement cannot start, the original keeps its remaining Pods.
		return facts.NodeDisruption{}, holder.Terminating || t.cluster.CanStart(replacement.Ordinal)
	case hasLeft && (t.cluster.CanStart(replacement.Ordinal) || isWeaker):
		return facts.NodeDisruption{Node: node, IsLost: true, Cause: "a role replica lost node " + node}, false
	case (holder.Health < facts.Fresh || isWeaker) && t.cluster.CanStart(replacement.Ordinal):
		// After a node reboot, the original has to load the model again.
		return facts.NodeDisruption{Node: node, Cause: "the replica on node " + node + " has not resumed serving yet"}, false
	default:
		return facts.NodeDisruption{}, isWeaker && t.isBetter(replacement, holder, true)
	}
}

// isBetter reports whether a replacement serves well enough for the original (holder) to be deleted. A taint alone
// never deletes a working original. Such an original stays until it loses a Pod along with its node, or until it is
// released from standby (../standby.go).
func (t *Table) isBetter(replacement, holder *Unit, isLost bool) bool {
	if holder.Health == facts.Down {
		return replacement.Health > facts.Down
	}
	return isLost && replacement.Health == facts.Stable && t.cluster.IsAsStrong(replacement.Ordinal, holder.Ordinal)
}

// isOnDisruptedNode reports whether a replacement is losing a node too, and should be deleted so that a new replacement
// gets other nodes. Spot nodes are often terminated together. A replacement that serves is deleted only if the original
// (holder) can return from standby. A replacement on the original's node stays, because a volume or a node selector
// might not allow any other node.
func (t *Table) isOnDisruptedNode(replacement, holder *Unit) bool {
	node := t.cluster.NodeDisruption(replacement.Ordinal, "").Node
	getsOtherNodes := node != "" && t.cluster.IsRepelledBy(replacement.Ordinal, node) &&
		node != t.records[replacement.Ordinal].Node && !t.cluster.RunsOn(holder.Ordinal, node)
	if !getsOtherNodes {
		return false
	}
	return replacement.Health == facts.Down ||
		t.cluster.IsOnTerminatingNode(holder.Ordinal) && t.cluster.CanServeWithout(holder.Ordinal, replacement.Ordinal)
}
