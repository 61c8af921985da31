// Package plan decides what the controller writes for a ModelServing. Compute turns a snapshot of the observed objects
// and the current time into a Plan. It does not read the clock, the cluster or the environment, so equal inputs give
// equal Plans, including the order of the writes.
//
// # The algorithm
//
// A plan takes one step and keeps no state, because the next plan may run in another manager, on a stale cache, after
// any of this plan's writes. Each plan therefore derives everything again, in stages. A unit is a ServingGroup or a
// role replica, and the rollout type only decides which of the two is "due" for replacement when it is outdated. Each
// stage is a package in internal that reads the results of the earlier stages:
//
//	facts    reads which objects exist, their revisions and their health
//	target   decides the number, the positions and the revisions of the units
//	propose  proposes what to delete, replace or withhold, and gives the reason
//	arbiter  accepts a proposal, or says what it waits for; the list in its gates.go has every reason
//	write    orders the drains, deletions and creations, and records them so that another manager can continue
//	report   builds the status and the Events
//
// The propose and arbiter stages alternate, so that a rollout counts only the units that scaling and recovery have
// left. Information flows backward in two cases: any stage may ask the clock to schedule the next plan, and once the
// arbiter starts the in-place update of a role replica, that replica is read as starting. The logs of the two examples
// below are in testdata/rollouts/worked-*.golden.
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
//  1. target finds that all four groups are due, and that v2 is unproven (has not served yet), with v1 as its fallback.
//     propose asks to replace groups 3, 2, 1 and 0. The arbiter accepts 3 and 2. Only two groups then serve, so 1 and 0
//     wait for the rollout budget.
//  2. Groups 3 and 2 are empty. Two groups may have the unproven revision, so target gives them v2, and write creates
//     their Pods.
//  3. A Pod of group 0 fails. Its recovery does not need the budget. No further group may have the unproven revision,
//     so target gives the new Pod v1.
//  4. The spec changes to v3. Groups 3 and 2 have never served, so they are replaced first, at no cost to the budget.
//
// # A rollout of roles
//
// Two groups each have two replicas of role a and one replica of role b. Both templates change, with RoleRollingUpdate.
//
//  1. target finds that all six replicas are due. In each group, the arbiter accepts a-1, and a-0 waits for its role's
//     budget.
//  2. Role b's budget allows replacing b-0 in both groups, but neither group can serve without that replica. Replacing
//     b-0 in group 1 uses the one unavailable group that maxUnavailable allows, so b-0 in group 0 waits for the groups'
//     budget.
//  3. Role a receives the requests, so write deletes a-1 first, and deletes b-0 in group 1 only after a-1 has drained.
//  4. When a-1 is available again, a-0 is replaced. When group 1 serves again, b-0 in group 0 is replaced.
package plan

import (
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// Plan is what one reconciliation of a ModelServing writes.
type Plan struct {
	// Before lists the actions that run first, in order, such as writing the update revision's ControllerRevision. If
	// an action that is not optional fails, the sequences do not start.
	Before []action.Action

	// StatusFirst is true if Status must be written before the sequences run. That is needed if the status records
	// deletions and recoveries that the sequences carry out, because another manager may have to finish them. It is
	// also needed if the sequences take a while.
	StatusFirst bool

	// Sequences are lists of writes. The lists do not depend on one another. There is a sequence for each ServingGroup
	// that needs a write, sorted by ordinal. There is also one for the weights download, and one for the route.
	Sequences []action.Sequence

	// After lists the actions that run last, and only if nothing has failed. They delete old ControllerRevisions.
	After []action.Action

	// Status is the complete status once every action has succeeded.
	Status workloadv1alpha1.ModelServingStatus

	// Events report transitions in Status. They are recorded after Status is written.
	Events []action.Event

	// Running lists the role replicas that have recently become available. They are reported like Events, but each must
	// be reported only once, although several plans can list it.
	Running []Running

	// WaitsFor describes, in human-readable form, the budgets and other limits that keep this plan from replacing more
	// replicas.
	WaitsFor []string

	// RequeueAfter is how soon to reconcile again if no event arrives earlier. It is 0 if no requeue is needed.
	RequeueAfter time.Duration
}
