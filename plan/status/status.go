// Package status computes the status of a ModelServing: counts, conditions and the Events that report
// their transitions. It makes no decisions, and no decision depends on its messages. It is the home of
// these rules; the stage internal/report only translates a plan into an Input, and adds what that type cannot carry.
//
// A condition's message names the first problem, the most specific one first, and repeats the message
// of the kubelet or the scheduler. It contains no times and nothing else that changes from pass to pass
// while the cluster does not, so that a steady cluster causes no writes. lastTransitionTime changes
// only with the status of a condition, and an Event is reported only when a reason is new.
package status

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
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
	// Update is the update revision, CurrentRevision the name of the one before it.
	Update          *state.Revision
	CurrentRevision string
	CollisionCount  *int32

	// Replicas is the desired number of ServingGroups, without those of a surge.
	Replicas int
	Groups   []Group
	Paused   bool
	// ProgressDeadline is how long a rollout may make no progress before it is reported as stalled.
	ProgressDeadline time.Duration
	// CountByLabel: names.LabelCounted marks the Pods by which an autoscaler counts the groups.
	CountByLabel bool

	// GangInstalled: the cluster serves Volcano's PodGroups.
	GangInstalled bool
	// Scheduler is the gang scheduler; nil if nothing is known about it.
	Scheduler gang.Scheduler
	// Route is the condition RouteReady, nil without a gatewayRef.
	Route   *metav1.Condition
	Address string
	// Coordination is the condition CoordinatedRoleRolloutBlocked, nil without a roleCoordination.
	Coordination *metav1.Condition
	// HostClaimed is that condition with its lastTransitionTime, nil without a gatewayRef.
	HostClaimed *metav1.Condition
	// Asleep is that condition, nil if the model does not scale to zero.
	Asleep *metav1.Condition
	// Weights is the condition WeightsReady, nil without spec.weights. WeightsFailed is true if it reports an error.
	Weights       *metav1.Condition
	WeightsFailed bool

	problemCollector
}

// Group is a ServingGroup that is desired or still has objects.
type Group struct {
	*state.Group
	// Kept: the group is desired, and this pass does not delete it.
	Kept bool
	// Recreating: the group is desired, and is deleted to be created again, in this pass or since an
	// earlier one.
	Recreating bool
	// RevisionName is the name of the group's revision.
	RevisionName string
	// Outdated: some Pods are not of the update revision. AwaitsUpdate: the rollout will replace them.
	Outdated, AwaitsUpdate bool
	// Updated: the group has Pods, and all of them are of the update revision.
	Updated   bool
	Available bool
	// Serving: it can answer requests. Settled: it serves, and lacks only role replicas for which there is no room.
	Serving, Settled bool
	// DesiredReplicas is the number of role replicas that the group should have.
	DesiredReplicas int
	// ToDelete reports whether this pass deletes a role replica.
	ToDelete func(*state.Replica) bool
	// Creates is the number of objects that this pass creates.
	Creates int
	// PendingRecovery is what a recovery waits for, ActiveRecovery what is being recreated. Both are
	// empty when there is none.
	PendingRecovery, ActiveRecovery string
	// LacksWeights is true if the group gets no Pods until the weights are there.
	LacksWeights bool
	// Recovering: this pass deletes the group to recover it.
	Recovering bool
}

// Output is the new status, and what follows from it.
type Output struct {
	Status workloadv1alpha1.ModelServingStatus
	Events []action.Event
	// RequeueAt is when the status must be computed again without an event; zero for never.
	RequeueAt time.Time
}

// Report computes the complete status.
func Report(in Input) Output {
	st := count(&in)
	r := &report{diagnoser: diagnoser{Input: &in}, rollout: observeRollout(&in, st.Roles), old: &in.ModelServing.Status, st: &st}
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
	// download is why the weights of the spec are not there, or nil.
	download *podproblem.Problem
	old, st  *workloadv1alpha1.ModelServingStatus
}
