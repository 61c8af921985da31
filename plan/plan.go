// Package plan decides what to write for a ModelServing. Compute turns an observed snapshot and the current time into a
// Plan. It reads no clock, no cluster and no environment; equal inputs give equal Plans, including the order of the writes.
//
// # The algorithm
//
// A plan takes one step, and remembers nothing: the next one may run in another manager, on a stale cache, after any of
// its writes. So each plan derives everything again, in stages. Each is a package in internal that reads those before it:
//
//	facts    what exists, its revision and its health
//	target   the position, the number and the revision of the units. A unit is a ServingGroup or a role replica; the
//	         rollout type only decides which of the two is "due" when it is outdated
//	propose  what to delete, replace or withhold, and why
//	arbiter  accepts a proposal, or names its wait: the list in its gates.go has every reason
//	write    the order of drains, deletions and creations, and the records from which another manager can go on
//	report   the status and the Events
//
// propose and arbiter take turns, so that a rollout counts only what scaling and recovery have left. Two things flow back:
// any stage may ask the clock for the next plan, and a role replica whose in-place update the arbiter starts is from then
// on read as starting. The logs of the two cases below are testdata/rollouts/worked-*.golden.
//
// # Where to look
//
//	Which revision does a Pod get?   internal/target/revisions.go and gates.go
//	Why was a Pod deleted?           internal/propose/propose.go
//	What does a rollout wait for?    internal/arbiter/gates.go
//	What does a held rollout do?     internal/target/hold.go
//	Which weights does a Pod get?    internal/facts/weights.go
//	Which names does a model have?   internal/write/names.go
//	When does a unit count as down?  internal/facts/health.go
//
// # A wrong image
//
// Four groups serve on v1, with maxUnavailable 2. The spec changes to v2, which never starts.
//
//  1. target finds all four due, and v2 unproven with the fallback v1. propose asks to replace 3, 2, 1 and 0. The arbiter
//     accepts 3 and 2; then only two serve, so 1 and 0 wait for the budget.
//  2. Groups 3 and 2 are empty. The trial has room for two, so target gives them v2, and write creates their Pods.
//  3. A Pod of group 0 fails. Its recovery asks no budget. The trial is full, so target gives the new Pod v1.
//  4. The spec changes to v3. Groups 3 and 2 have never served, so they are replaced first, and at no cost to the budget.
//
// # A rollout of roles
//
// Two groups each have two replicas of role a and one of role b. Both templates change, with RoleRollingUpdate.
//
//  1. target finds all six replicas due. In each group the arbiter accepts a-1, and a-0 waits for the budget of its role.
//  2. The budget of b allows b-0 in both groups, but neither serves without it. That of group 1 takes the one group that
//     maxUnavailable allows, and that of group 0 waits for the budget of groups.
//  3. Role a gets the requests, so write deletes a-1 first, and b-0 of group 1 only when that has drained.
//  4. When a-1 is whole again, a-0 follows. When group 1 serves again, b-0 of group 0 does.
package plan

import (
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// Plan is what one reconciliation of a ModelServing writes.
type Plan struct {
	// Before is written first, in order. When an action fails that is not optional, the sequences do
	// not start. It contains the ControllerRevision of the update revision.
	Before []action.Action

	// StatusFirst: Status is written before the sequences run. It records deletions and recoveries
	// that the sequences carry out, and another manager may have to finish them; or the sequences
	// take a while.
	StatusFirst bool

	// Sequences are independent of one another: one for each ServingGroup that needs a write, by
	// ordinal, and one each for the download of the weights and for the route.
	Sequences []action.Sequence

	// After is written last, if nothing failed. It deletes old ControllerRevisions.
	After []action.Action

	// Status is the complete status once every action has succeeded.
	Status workloadv1alpha1.ModelServingStatus

	// Events report transitions in Status. They are recorded after Status is written.
	Events []action.Event

	// Running are reported like Events, but each only once.
	Running []Running

	// WaitsFor names the budgets that keep this plan from replacing more, for people.
	WaitsFor []string

	// RequeueAfter is when to reconcile again if no event arrives before; 0 for never.
	RequeueAfter time.Duration
}
