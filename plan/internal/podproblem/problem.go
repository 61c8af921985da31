// Package podproblem finds out why Pods are not Ready. The status reports the message of a problem, and the code that decides
// something reads its typed fields.
package podproblem

import "github.com/gangway-serving/gangway/internal/gang"

// Problem is why a Pod is not Ready, or why its ServingGroup is not available.
type Problem struct {
	Reason, Message string
	// Transient is true for a normal step of a startup, a rollout or a recovery, which ends without any action.
	Transient bool
	// HasPendingRecovery is true if the message ends with a recovery that is not due yet.
	HasPendingRecovery bool
	Details
}

// Details are the facts behind a problem that its reason does not tell.
type Details struct {
	Cause Cause
	// Obstacle is the most specific obstacle that the message names.
	Obstacle gang.ObstacleKind
	// Pod and Container are set for a container that has crashed.
	Pod, Container string
}

// Cause distinguishes problems that share a released reason.
type Cause int

const (
	// Unspecified means that the reason tells enough.
	Unspecified Cause = iota
	// IgnoredByScheduler means that no scheduler has looked at the Pods, so free capacity would not help them.
	IgnoredByScheduler
	// SchedulingGate means that a Pod has a scheduling gate that is not Kueue's.
	SchedulingGate
	// QueueRefusal means that the model's queue accepts no Pods at all.
	QueueRefusal
	// KueueGateWithoutQueue means that Kueue has gated a Pod that has no queue.
	KueueGateWithoutQueue
	// KueueGate means that a Pod waits in a queue to which Gangway did not submit it.
	KueueGate
	// KueueTopologyGate means that Kueue has admitted a Pod, but has not chosen its node.
	KueueTopologyGate
	// KueuePodSetGroupGate is KueueTopologyGate for a Pod in a PodSet group.
	KueuePodSetGroupGate
)

// Carrier lets the released type status.Problem carry Details. It has no exported fields or methods, so a type that embeds it
// under an unexported name adds nothing to the public API.
type Carrier struct{ carried Details }

// Carry wraps details for DetailsOf.
func Carry(details Details) Carrier { return Carrier{details} }

func (c Carrier) details() Details { return c.carried }

// DetailsOf returns the details of a value that embeds a Carrier.
func DetailsOf(problem interface{ details() Details }) Details { return problem.details() }
