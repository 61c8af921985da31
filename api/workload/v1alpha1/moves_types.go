package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConditionStartsFailing is True while a role replica has failed to start three times on one node and has not served
// since, although its revision has served before. Otherwise, the condition is absent.
// Since: Gangway 0.7.0.
const ConditionStartsFailing = "StartsFailing"

// The values of FailedStartsStatus.State. Moving, NoOtherNode, NoCapacity and MovingHasNotHelped are also reasons for
// ConditionStartsFailing.
const (
	// ReasonMoving means that Gangway is moving the failing replica to another node: either the replica was recreated
	// with Pods that prefer other nodes, or its replacement replica is starting.
	ReasonMoving = "Moving"
	// ReasonAnotherReplicaMoves means that the failing replica must wait, because Gangway moves only one of a model's
	// replicas to another node at a time.
	ReasonAnotherReplicaMoves = "AnotherReplicaMoves"
	// ReasonNoOtherNode means that the failing replica cannot move, because no other Ready node matches its Pod.
	ReasonNoOtherNode = "NoOtherNode"
	// ReasonNoCapacity means that the failing replica restarts in place and keeps its GPUs, because no other node is
	// known to have capacity for it.
	// Since: Gangway 0.8.0.
	ReasonNoCapacity = "NoCapacity"
	// ReasonMovingHasNotHelped means that the replica still fails to start after three moves between nodes, so Gangway
	// stops moving it.
	ReasonMovingHasNotHelped = "MovingHasNotHelped"
	// ReasonRevisionUnproven means that Gangway does not move the failing replica, because its revision has not served
	// on any node.
	ReasonRevisionUnproven = "RevisionUnproven"
)

// FailedStartsStatus records when a role replica fails to start and when Gangway moves it to another node. The record
// remains until the replica serves requests or its revision changes.
type FailedStartsStatus struct {
	// Group is the name of the ServingGroup.
	// Since: Gangway 0.7.0.
	Group string `json:"group"`

	// RoleID identifies the role replica, such as `prefill-0`.
	// Since: Gangway 0.7.0.
	RoleID string `json:"roleID"`

	// Revision is the replica's ControllerRevision.
	// Since: Gangway 0.7.0.
	Revision string `json:"revision"`

	// Nodes is ordered by the time of each node's first failed startup.

	// Nodes counts the failed startups on each node since the replica was last moved.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Nodes []NodeFailuresStatus `json:"nodes,omitempty"`

	// Moves lists the replica's moves between nodes, oldest first.
	// Since: Gangway 0.7.0.
	// +optional
	// +listType=atomic
	Moves []MoveStatus `json:"moves,omitempty"`

	// State is `Moving` while Gangway moves the replica. Otherwise, this field explains why the replica was not moved
	// after three failed startups: `AnotherReplicaMoves`, `NoOtherNode`, `NoCapacity`, `MovingHasNotHelped`, or
	// `RevisionUnproven`.
	// Since: Gangway 0.7.0.
	// +optional
	State string `json:"state,omitempty"`
}

// NodeFailuresStatus counts a role replica's failed startups on one node.
type NodeFailuresStatus struct {
	// Node is the name of the node.
	// Since: Gangway 0.7.0.
	Node string `json:"node"`

	// Count is the number of failed startups, up to 3.
	// Since: Gangway 0.7.0.
	Count int32 `json:"count"`

	// CountedUntil is when the last startup included in `count` ended, according to the node's clock.
	// Since: Gangway 0.7.0.
	CountedUntil metav1.Time `json:"countedUntil"`
}

// MoveStatus records that Gangway moved a role replica off a node.
type MoveStatus struct {
	// Node is the node where the replica failed to start.
	// Since: Gangway 0.7.0.
	Node string `json:"node"`

	// Time is when the move began.
	// Since: Gangway 0.7.0.
	Time metav1.Time `json:"time"`

	// Error contains the exit code and the last error message of the failed startup that caused the move. Long messages
	// are truncated.
	// Since: Gangway 0.8.0.
	// +optional
	Error string `json:"error,omitempty"`
}
