package status

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// transitionEvents returns the Events for what has changed between the stored status and the new status st. The planner
// reports recoveries, creations and deletions itself.
func transitionEvents(in *Input, st *workloadv1alpha1.ModelServingStatus, progress rolloutState) []action.Event {
	return slices.Concat(scaleToZeroEvents(in), rolloutEvents(in, st, progress.updating), warnings(&in.ModelServing.Status, st), roleEvents(in, st))
}

func normalEvent(reason, message string) []action.Event {
	return []action.Event{{Type: corev1.EventTypeNormal, Reason: reason, Message: message}}
}

// warningReasons lists the condition reasons that cause a Warning Event when a condition changes to them.
var warningReasons = []struct{ condition, reason string }{
	{workloadv1alpha1.ConditionUpdateInProgress, workloadv1alpha1.ReasonRolloutStalled},
	{workloadv1alpha1.ConditionRolloutStalled, workloadv1alpha1.ReasonNewRevisionFails},
	{workloadv1alpha1.ConditionRolloutStalled, workloadv1alpha1.ReasonNewPodFails},
	{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonGangPending},
	{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonQueueNotFound},
	{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonQueueNotOpen},
	{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonWaitingForQuota},
	{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonKueueUnavailable},
	{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonOutsideQueue},
	{workloadv1alpha1.ConditionSchedulingSupported, workloadv1alpha1.ReasonFeatureIgnored},
}

func warnings(old, st *workloadv1alpha1.ModelServingStatus) (events []action.Event) {
	for _, w := range warningReasons {
		was, is := meta.FindStatusCondition(old.Conditions, w.condition), meta.FindStatusCondition(st.Conditions, w.condition)
		hadReason, hasReason := was != nil && was.Reason == w.reason, is != nil && is.Reason == w.reason
		if hasReason && !hadReason {
			events = append(events, action.Event{Type: corev1.EventTypeWarning, Reason: w.reason, Message: is.Message})
		}
	}
	return events
}

func rolloutEvents(in *Input, st *workloadv1alpha1.ModelServingStatus, updating bool) []action.Event {
	wasUpdating := meta.IsStatusConditionTrue(in.ModelServing.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	starts := updating && (!wasUpdating || in.hasNewRevision())
	ends := wasUpdating && !updating
	switch {
	case starts:
		return normalEvent(workloadv1alpha1.EventRolloutStarted, fmt.Sprintf("rolling out revision %s", st.UpdateRevision))
	case ends && in.outdatedGroups() == 0 && st.ServingReplicas > 0:
		return normalEvent(workloadv1alpha1.EventRolloutCompleted, fmt.Sprintf("revision %s is rolled out", st.UpdateRevision))
	case ends && slices.ContainsFunc(in.Groups, in.runsUpdate):
		return normalEvent(workloadv1alpha1.EventRolloutCompleted,
			fmt.Sprintf("revision %s is rolled out as far as the partition allows", st.UpdateRevision))
	default:
		return nil
	}
}

// runsUpdate reports whether a group keeps a fully Ready role replica that is on the update revision.
func (in *Input) runsUpdate(g Group) bool {
	return g.Kept && slices.ContainsFunc(g.Replicas, func(replica *state.Replica) bool {
		return replica.IsWhole(g.ToDelete) && replica.Revision == in.Update.Hash
	})
}

// roleEvents returns an Event for each role whose replicas have all just become Ready.
func roleEvents(in *Input, st *workloadv1alpha1.ModelServingStatus) (events []action.Event) {
	old := &in.ModelServing.Status
	for i := range st.Roles {
		role := &st.Roles[i]
		desired := int32(in.Replicas) * ptr.Deref(in.ModelServing.Spec.Template.Roles[i].Replicas, 1)
		if desired == 0 || role.ReadyReplicas < desired {
			continue
		}
		wasReady := int32(0)
		for j := range old.Roles {
			if old.Roles[j].Name == role.Name {
				wasReady = old.Roles[j].ReadyReplicas
			}
		}
		if wasReady < desired {
			message := fmt.Sprintf("all %d replicas of role %s are Ready", desired, role.Name)
			if desired == 1 {
				message = fmt.Sprintf("the replica of role %s is Ready", role.Name)
			}
			events = append(events, action.Event{
				Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventRoleRunning, Field: names.RoleField(role.Name),
				Message: message,
			})
		}
	}
	return events
}

// FormatReplicas returns "1 replica", "2 replicas" and so on.
func FormatReplicas(n int) string {
	return words.Count(n, "replica")
}
