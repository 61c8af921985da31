// Package oldplanner is the previous planner, for a test. It decides what to write for a ModelServing. Compute turns an observed snapshot and the
// current time into a Plan. It reads no clock, no cluster and no environment; equal inputs give equal
// Plans, including the order of the writes.
package oldplanner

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
	// ordinal, and one for the route.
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
