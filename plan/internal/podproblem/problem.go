// Package podproblem finds out why Pods are not Ready. The status reports the message of a problem, and the code that decides
// something reads its typed fields.
package podproblem

// Problem is why a Pod is not Ready, or why its ServingGroup is not available.
type Problem struct {
	Reason, Message string
	// Transient is true for a normal step of a startup, a rollout or a recovery, which ends without any action.
	Transient bool
}
