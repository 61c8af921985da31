package status

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// events reports what is new in the status. The planner reports recoveries, creations and deletions
// itself.
func (r *report) events() {
	r.rolloutEvents()
	for _, c := range [...]struct{ condition, reason string }{
		{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonGangPending},
		{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonQueueNotFound},
		{workloadv1alpha1.ConditionGangSchedulingReady, workloadv1alpha1.ReasonQueueNotOpen},
		{workloadv1alpha1.ConditionSchedulingSupported, workloadv1alpha1.ReasonFeatureIgnored},
	} {
		if message, isNew := r.newReason(c.condition, c.reason); isNew {
			r.addEvent(corev1.EventTypeWarning, c.reason, message)
		}
	}
	r.roleEvents()
}

// newReason reports whether a condition has the given reason and had another one before.
func (r *report) newReason(conditionType, reason string) (message string, isNew bool) {
	c := meta.FindStatusCondition(r.st.Conditions, conditionType)
	if c == nil || c.Reason != reason {
		return "", false
	}
	old := meta.FindStatusCondition(r.old.Conditions, conditionType)
	return c.Message, old == nil || old.Reason != reason
}

func (r *report) rolloutEvents() {
	const t = workloadv1alpha1.ConditionUpdateInProgress
	wasUpdating := meta.IsStatusConditionTrue(r.old.Conditions, t)
	switch {
	case r.updating && (!wasUpdating || r.hasNewRevision()):
		r.addEvent(corev1.EventTypeNormal, workloadv1alpha1.EventRolloutStarted,
			fmt.Sprintf("rolling out revision %s", r.st.UpdateRevision))
	case r.updating || !wasUpdating:
	case r.outdatedGroups() == 0 && r.st.ServingReplicas > 0:
		r.addEvent(corev1.EventTypeNormal, workloadv1alpha1.EventRolloutCompleted,
			fmt.Sprintf("revision %s is rolled out", r.st.UpdateRevision))
	case slices.ContainsFunc(r.Groups, r.runsUpdate):
		r.addEvent(corev1.EventTypeNormal, workloadv1alpha1.EventRolloutCompleted,
			fmt.Sprintf("revision %s is rolled out as far as the partition allows", r.st.UpdateRevision))
	}
	if message, isNew := r.newReason(t, workloadv1alpha1.ReasonRolloutStalled); isNew {
		r.addEvent(corev1.EventTypeWarning, workloadv1alpha1.ReasonRolloutStalled, message)
	}
}

// runsUpdate reports whether a group keeps a whole replica of the update revision.
func (r *report) runsUpdate(g Group) bool {
	return g.Kept && slices.ContainsFunc(g.Replicas, func(replica *state.Replica) bool {
		return replica.IsWhole(g.ToDelete) && replica.Revision == r.Update.Hash
	})
}

// roleEvents reports each role whose replicas have all become Ready.
func (r *report) roleEvents() {
	for i := range r.st.Roles {
		role := &r.st.Roles[i]
		desired := int32(r.Replicas) * ptr.Deref(r.ModelServing.Spec.Template.Roles[i].Replicas, 1)
		if desired == 0 || role.ReadyReplicas < desired {
			continue
		}
		wasReady := int32(0)
		for j := range r.old.Roles {
			if r.old.Roles[j].Name == role.Name {
				wasReady = r.old.Roles[j].ReadyReplicas
			}
		}
		if wasReady < desired {
			message := fmt.Sprintf("all %d replicas of role %s are Ready", desired, role.Name)
			if desired == 1 {
				message = fmt.Sprintf("the replica of role %s is Ready", role.Name)
			}
			r.out.Events = append(r.out.Events, action.Event{
				Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventRoleRunning, Field: names.RoleField(role.Name),
				Message: message,
			})
		}
	}
}

// FormatReplicas returns "1 replica", "2 replicas" and so on.
func FormatReplicas(n int) string {
	if n == 1 {
		return "1 replica"
	}
	return fmt.Sprintf("%d replicas", n)
}
