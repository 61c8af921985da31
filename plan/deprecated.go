package plan

import (
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/state"
)

// Settle is the former name of StatusAfter.
//
// Deprecated: Use [Plan.StatusAfter].
func (p Plan) Settle(s state.Snapshot, faults []action.Fault, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	return p.StatusAfter(s, faults, now)
}
