// Package podproblem determines why Pods are not Ready. A problem has a message for the status, and typed fields for
// the code that makes decisions.
package podproblem

import "github.com/gangway-serving/gangway/internal/gang"

// Problem describes why a Pod is not Ready, or why its ServingGroup is not available.
type Problem struct {
	Reason, Message string
	// Transient is true for a normal step of a startup, a rollout or a recovery, which ends without any action.
	Transient bool
	// HasPendingRecovery is true if Message ends by describing a recovery that is not due yet.
	HasPendingRecovery bool
	Details
}

// Details contains typed information about a Problem that its reason does not convey.
type Details struct {
	Cause Cause
	// Obstacle is the most specific gang scheduling obstacle that the problem's message mentions.
	Obstacle gang.ObstacleKind
	// Pod and Container are set for a container that has crashed.
	Pod, Container string
}

// Cause distinguishes problems that have the same reason in the status. The reasons are documented, so
// they cannot be split.
type Cause int

const (
	// Unspecified means that the reason alone identifies the cause.
	Unspecified Cause = iota
	// IgnoredByScheduler means that no scheduler has looked at the Pods, so free capacity would not help them.
	IgnoredByScheduler
	// SchedulingGate means that a Pod has a scheduling gate that is not Kueue's.
	SchedulingGate
	// QueueRefusal means that the model's scheduler queue does not accept any Pods.
	QueueRefusal
	// KueueGateWithoutQueue means that Kueue has gated a Pod that has no queue.
	KueueGateWithoutQueue
	// KueueGate means that a Pod waits in a queue to which Gangway did not submit it.
	KueueGate
	// KueueTopologyGate means that Kueue has admitted a Pod, but has not chosen its node.
	KueueTopologyGate
	// KueuePodSetGroupGate means that Kueue has admitted a Pod that belongs to a PodSet group, but has not chosen its
	// node.
	KueuePodSetGroupGate
)
