package modelinfo

import (
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The limits of template.leaveFailingNodes. The planner applies them, and the manager needs them to know when a plan must see
// other nodes.
const (
	// MaxFailedStarts is the number of failed startups on one node after which a replica moves to another node.
	MaxFailedStarts = 3
	// MaxMoves is how many times a replica can move to another node. The count resets once the replica has served or
	// its revision changes.
	MaxMoves = 3
)

// LeavesFailingNodes returns template.leaveFailingNodes. The default is true, except with the recoveryPolicy None, which
// promises restarts in place.
func LeavesFailingNodes(spec *workloadv1alpha1.ModelServingSpec) bool {
	return ptr.Deref(spec.Template.LeaveFailingNodes, spec.RecoveryPolicy != workloadv1alpha1.RecoverNone)
}

// MayMoveSoon reports whether a replica is close to moving to another node. That is the case if it needs at most one
// more failed startup, or only lacks a node to move to.
func MayMoveSoon(r *workloadv1alpha1.FailedStartsStatus) bool {
	isHeld := r.State == workloadv1alpha1.ReasonRevisionUnproven || r.State == workloadv1alpha1.ReasonAnotherReplicaMoves
	isNearLimit := func(n workloadv1alpha1.NodeFailuresStatus) bool { return n.Count >= MaxFailedStarts-1 }
	return !isHeld && len(r.Moves) < MaxMoves && slices.ContainsFunc(r.Nodes, isNearLimit)
}

// HasFailedEnough reports whether a replica has reached MaxFailedStarts on some node.
func HasFailedEnough(r *workloadv1alpha1.FailedStartsStatus) bool {
	return slices.ContainsFunc(r.Nodes, func(n workloadv1alpha1.NodeFailuresStatus) bool { return n.Count >= MaxFailedStarts })
}

// NeedsCapacity reports whether a replica would move if another node had capacity for it.
func NeedsCapacity(r *workloadv1alpha1.FailedStartsStatus) bool {
	return MayMoveSoon(r) && HasFailedEnough(r) && r.State != workloadv1alpha1.ReasonMoving
}

// SuspectedNodes returns the nodes on which a replica has failed repeatedly, with the most likely cause first. Nodes in
// status.avoidedNodes come first, because a replica has failed there before, followed by the other nodes in the order
// in which they failed. A single failure does not count, because a worker Pod often fails once if it starts before its
// entry Pod.
func SuspectedNodes(failures []workloadv1alpha1.NodeFailuresStatus, avoided []workloadv1alpha1.MoveStatus) []string {
	var repeated, known []string
	for _, n := range failures {
		if n.Count > 1 {
			repeated = append(repeated, n.Node)
		}
	}
	for _, move := range avoided {
		if i := slices.Index(repeated, move.Node); i >= 0 {
			known, repeated = append(known, move.Node), slices.Delete(repeated, i, i+1)
		}
	}
	return append(known, repeated...)
}

// WithMove returns a replica's moves after a model swap has taken it off a node. A replica can be swapped onto the same node any number
// of times, so each node counts once. Once the replica has failed on MaxMoves nodes, the nodes are unlikely to be the cause, and the move
// is not added.
func WithMove(moves []workloadv1alpha1.MoveStatus, move workloadv1alpha1.MoveStatus) []workloadv1alpha1.MoveStatus {
	others := slices.DeleteFunc(slices.Clone(moves), func(earlier workloadv1alpha1.MoveStatus) bool { return earlier.Node == move.Node })
	if len(others) >= MaxMoves {
		return moves
	}
	return append(others, move)
}
