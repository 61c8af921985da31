package status

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// InvalidSpec returns the status and Events for a ModelServing whose spec is invalid, and for which nothing is
// therefore planned.
func InvalidSpec(ms *workloadv1alpha1.ModelServing, message string, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	st := ms.Status.DeepCopy()
	st.ObservedGeneration = ms.Generation
	// The Pods stay as they are, so an autoscaler still needs the stored selector.
	st.LabelSelector = cmp.Or(st.LabelSelector, scaleSelector(ms))
	set(st, ms.Generation, now, condition(workloadv1alpha1.ConditionReady, false, workloadv1alpha1.ReasonInvalidSpec, message))
	set(st, ms.Generation, now, condition(workloadv1alpha1.ConditionProgressing, false, workloadv1alpha1.ReasonInvalidSpec, message))
	var events []action.Event
	if was := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady); was == nil || was.Reason != workloadv1alpha1.ReasonInvalidSpec {
		events = append(events, action.Event{Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.ReasonInvalidSpec, Message: message})
	}
	return *st, events
}

// WithFaults returns the planned status as it is after some writes have failed, with the API server's message in the
// conditions. routed is the route's output with the same failures applied.
func WithFaults(ms *workloadv1alpha1.ModelServing, planned workloadv1alpha1.ModelServingStatus, faults []action.Fault, routed route.Output, now time.Time) (workloadv1alpha1.ModelServingStatus, []action.Event) {
	st := planned.DeepCopy()
	if routed.Condition != nil {
		restore(st, ms, workloadv1alpha1.ConditionRouteReady)
		set(st, ms.Generation, now, *routed.Condition)
		st.Address = routed.Address
		if c := routed.Condition; c.Status != metav1.ConditionTrue && isReadyButForRoute(st) {
			restore(st, ms, workloadv1alpha1.ConditionReady)
			set(st, ms.Generation, now, routeNotReady(c))
		}
	}
	if i := slices.IndexFunc(faults, func(f action.Fault) bool { return isGangOverwritten(&f) }); i >= 0 {
		restore(st, ms, workloadv1alpha1.ConditionGangSchedulingReady)
		set(st, ms.Generation, now, condition(workloadv1alpha1.ConditionGangSchedulingReady, false, workloadv1alpha1.ReasonOverwritten, faults[i].Message))
	}
	if hasCollision(faults) {
		st.CollisionCount = new(ptr.Deref(st.CollisionCount, 0) + 1)
	}
	worst, count := worstFault(faults)
	if worst == nil {
		return *st, nil
	}
	reason := workloadv1alpha1.ReasonCreateFailed
	switch worst.Kind {
	case action.NameConflict:
		reason = workloadv1alpha1.ReasonNameConflict
	case foreignmutations.KindHarmfulChange:
		reason = workloadv1alpha1.ReasonOverwritten
	}
	progressing := reason
	if _, pod := worst.Action.Object.(*corev1.Pod); pod && worst.Kind == action.QuotaExceeded {
		progressing = workloadv1alpha1.ReasonQuotaExceeded
	}
	message := worst.Message
	if worst.Action.Reason == action.ReasonSelect {
		message = fmt.Sprintf("the labels of Pod %q cannot be changed: %s", worst.Action.Object.GetName(), message)
	}
	if count > 1 {
		message = fmt.Sprintf("%s (and %d more)", message, count-1)
	}
	report := func(conditionType string, status bool, reason string) {
		restore(st, ms, conditionType)
		set(st, ms.Generation, now, condition(conditionType, status, reason, message))
	}
	report(workloadv1alpha1.ConditionProgressing, true, progressing)
	if onlyReplacementsExceedQuota(&planned, faults) {
		return *st, nil // The model is not Ready because an engine fails to start, and a larger quota would not fix that.
	}
	if !meta.IsStatusConditionTrue(planned.Conditions, workloadv1alpha1.ConditionAvailable) {
		report(workloadv1alpha1.ConditionAvailable, false, reason)
	}
	report(workloadv1alpha1.ConditionReady, false, reason)

	was := meta.FindStatusCondition(ms.Status.Conditions, workloadv1alpha1.ConditionReady)
	if was != nil && was.Reason == reason {
		return *st, nil
	}
	return *st, []action.Event{{Type: corev1.EventTypeWarning, Reason: reason, Message: message}}
}

// onlyReplacementsExceedQuota reports whether every reportable failed write is a quota's rejection of a Pod that would
// replace a replica that fails to start.
func onlyReplacementsExceedQuota(st *workloadv1alpha1.ModelServingStatus, faults []action.Fault) bool {
	return !slices.ContainsFunc(faults, func(f action.Fault) bool {
		pod, isPod := f.Action.Object.(*corev1.Pod)
		ownsPod := func(s workloadv1alpha1.StandInStatus) bool {
			return s.Group == pod.Labels[names.LabelGroup] && (s.RoleID == "" || s.RoleID == pod.Labels[names.LabelRoleID]) && isForFailedStarts(st, s)
		}
		return severity(&f) > 0 && (!isPod || f.Kind != action.QuotaExceeded || !slices.ContainsFunc(st.StandIns, ownsPod))
	})
}

// isForFailedStarts reports whether a replacement replica was added because an engine fails to start on a node.
func isForFailedStarts(st *workloadv1alpha1.ModelServingStatus, s workloadv1alpha1.StandInStatus) bool {
	return slices.ContainsFunc(st.FailedStarts, func(r workloadv1alpha1.FailedStartsStatus) bool {
		return slices.ContainsFunc(r.Nodes, func(n workloadv1alpha1.NodeFailuresStatus) bool { return n.Node == s.Node })
	})
}

func isReadyButForRoute(st *workloadv1alpha1.ModelServingStatus) bool {
	c := meta.FindStatusCondition(st.Conditions, workloadv1alpha1.ConditionReady)
	return c != nil && (c.Status == metav1.ConditionTrue || c.Reason == workloadv1alpha1.ReasonRouteNotReady)
}

// isGangOverwritten reports whether a write failed because an admission policy changes a PodGroup's minimum size. The
// model may still be serving.
func isGangOverwritten(f *action.Fault) bool {
	return f.Kind == foreignmutations.KindHarmfulChange && action.KindOf(f.Action.Object) == "PodGroup"
}

// restore replaces a planned condition with the stored condition, so that lastTransitionTime does not change if a
// failed write leaves the condition's status as it was.
func restore(st *workloadv1alpha1.ModelServingStatus, ms *workloadv1alpha1.ModelServing, conditionType string) {
	was := meta.FindStatusCondition(ms.Status.Conditions, conditionType)
	now := meta.FindStatusCondition(st.Conditions, conditionType)
	if was != nil && now != nil {
		*now = *was
	}
}

// worstFault returns the first of the most severe failed writes, and the number of failures with that severity. Name
// conflicts are the most severe, then rejected objects, then creations that will be retried. It ignores other writes
// that will be retried. It also ignores the route's failures, which the RouteReady condition reports.
func worstFault(faults []action.Fault) (worst *action.Fault, count int) {
	highest := 0
	for i := range faults {
		f := &faults[i]
		s := severity(f)
		switch {
		case s == 0 || s < highest || route.IsRouteObject(f.Action.Object) || isCollision(f) || isGangOverwritten(f):
		case s > highest:
			worst, count, highest = f, 1, s
		default:
			count++
		}
	}
	return worst, count
}

func severity(f *action.Fault) int {
	switch {
	case f.Kind == action.NameConflict:
		return 3
	case f.Kind == action.Refused, f.Kind == action.QuotaExceeded, f.Kind == foreignmutations.KindHarmfulChange:
		return 2
	case f.Action.Verb == action.Create:
		return 1
	default:
		return 0
	}
}

// hasCollision reports whether the update revision's name is already taken. The next reconciliation then uses a
// different hash, as the StatefulSet controller does.
func hasCollision(faults []action.Fault) bool {
	return slices.ContainsFunc(faults, func(f action.Fault) bool { return isCollision(&f) })
}

// isCollision reports whether a ControllerRevision could not be created because another revision with different content
// has the same hash.
func isCollision(f *action.Fault) bool {
	if _, is := f.Action.Object.(*appsv1.ControllerRevision); !is {
		return false
	}
	return f.Kind == action.HashCollision
}
