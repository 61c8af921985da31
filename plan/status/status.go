// Package status computes a ModelServing's status: the counts, the conditions, and the Events that report their
// transitions. It makes no decisions, and no decision depends on its messages. The status rules live here. The planner
// stage internal/report only translates a plan into an Input, and adds what that type cannot carry.
//
// A condition's message names the first and most specific problem, and repeats the message from the kubelet or the
// scheduler. It contains no times, or anything else that changes between reconciliations while the cluster does not, so
// that a steady cluster causes no writes. lastTransitionTime changes only with a condition's status, and an Event is
// reported only when a reason is new.
package status

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/state"
)

// Input is what the planner observed and decided.
type Input struct {
	ModelServing *workloadv1alpha1.ModelServing
	Now          time.Time
	// Base holds the fields of the new status that the planner sets itself, such as removals.
	Base workloadv1alpha1.ModelServingStatus
	// Update is the update revision. CurrentRevision is the name of the revision that a rollout starts from.
	Update          *state.Revision
	CurrentRevision string
	CollisionCount  *int32

	// Replicas is the desired number of ServingGroups, not counting surge groups.
	Replicas int
	Groups   []Group
	Paused   bool
	// ProgressDeadline is how long a rollout may make no progress before it is reported as stalled.
	ProgressDeadline time.Duration
	// CountByLabel is true if names.LabelCounted marks the Pods by which an autoscaler counts the groups.
	CountByLabel bool

	// Schedulers holds the features and the state of each gang scheduler.
	Schedulers schedulers.Set
	// Route is the RouteReady condition, or nil if there is no gatewayRef.
	Route   *metav1.Condition
	Address string
	// Coordination is the CoordinatedRoleRolloutBlocked condition, or nil if there is no roleCoordination.
	Coordination *metav1.Condition
	// HostClaimed is the HostClaimed condition with its lastTransitionTime, or nil if there is no gatewayRef.
	HostClaimed *metav1.Condition
	// Asleep is the Asleep (scaled to zero) condition, or nil if the model does not scale to zero.
	Asleep *metav1.Condition
	// Weights is the WeightsReady condition, or nil if there is no spec.weights. WeightsFailed is true if that
	// condition reports an error.
	Weights       *metav1.Condition
	WeightsFailed bool
}

// Group is a ServingGroup that is desired or still has objects.
type Group struct {
	*state.Group
	// Kept is true if the group is desired and this plan does not delete it.
	Kept bool
	// Recreating is true if the group is desired, and this plan or an earlier plan deletes it in order to create it
	// again.
	Recreating bool
	// RevisionName is the name of the group's revision.
	RevisionName string
	// Outdated is true if some Pods are not on the update revision. AwaitsUpdate is true if the rollout will replace
	// them.
	Outdated, AwaitsUpdate bool
	// Updated is true if the group has Pods, and all of them are on the update revision.
	Updated   bool
	Available bool
	// Serving is true if the group can serve requests. Settled is true if it is serving, and lacks only role replicas
	// for which the cluster has no capacity.
	Serving, Settled bool
	// DesiredReplicas is the number of role replicas that the group should have.
	DesiredReplicas int
	// ToDelete reports whether this plan deletes a role replica.
	ToDelete func(*state.Replica) bool
	// Creates is the number of objects that this plan creates in the group.
	Creates int
	// PendingRecovery describes what a recovery is waiting for, and ActiveRecovery describes what is being recreated.
	// Each is empty if there is no such recovery.
	PendingRecovery, ActiveRecovery string
	// LacksWeights is true if the group's Pods cannot be created until the weights have been downloaded.
	LacksWeights bool
	// Recovering is true if this plan deletes the group in order to recover it.
	Recovering bool
}

// Output holds the new status, the Events that report its changes, and when to compute it again.
type Output struct {
	Status workloadv1alpha1.ModelServingStatus
	Events []action.Event
	// RequeueAt is when the status must be computed again even if no event arrives. It is zero if that is not needed.
	RequeueAt time.Time
}

// Report computes the complete status.
func Report(in Input) Output {
	st := count(&in)
	r := &report{Input: &in, rollout: observeRollout(&in, st.Roles), old: &in.ModelServing.Status, st: &st}
	r.download = in.weightsProblem()
	st.RolloutResumeTime = r.rollout.resumed
	if r.rollout.rolling && !r.rollout.stalled {
		r.requeueAt(r.rollout.deadline)
	}
	r.setConditions()
	r.setAsleep()
	return Output{Status: st, Events: transitionEvents(&in, &st, r.rollout), RequeueAt: r.nextCheck}
}

// report turns the counts, the state of the rollout and the diagnosis into the conditions of st.
type report struct {
	diagnoser
	rollout rolloutState
	// download explains why the spec's weights are not available yet. It is nil if there is no such problem.
	download *podproblem.Problem
	old, st  *workloadv1alpha1.ModelServingStatus
}
