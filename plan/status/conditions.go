package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/route"
)

// setConditions sets every condition, from the counts and the first problem found.
func (r *report) setConditions() {
	r.st.Conditions = slices.Clone(r.old.Conditions)
	found := r.diagnose(r.Groups)
	if found == nil && r.rollout.rolling {
		found = r.roleSurgeWithoutNodes()
	}
	update := r.updateInProgress(found)
	// During a rollout, transient problems are caused by the rollout itself, so they are not reported separately.
	if found != nil && found.Transient && r.rollout.rolling {
		found = nil
	}
	r.set(update)
	r.set(r.available(found))
	r.set(r.progressing(found, update))
	r.set(r.gangScheduling())
	r.schedulingSupported()
	r.setOptional(kueue.ConditionQuotaAtRisk, r.quotaAtRisk())
	r.setOptional(workloadv1alpha1.ConditionRouteReady, r.Route)
	r.setOptional(workloadv1alpha1.ConditionWeightsReady, r.Weights)
	r.setOptional(route.ConditionHostClaimed, r.HostClaimed)
	if r.HostClaimed != nil {
		// Overwrite the whole condition, because its lastTransitionTime must change with the host, although its status
		// stays True.
		*meta.FindStatusCondition(r.st.Conditions, route.ConditionHostClaimed) = *r.HostClaimed
	}
	r.setOptional(workloadv1alpha1.ConditionCoordinatedRoleRolloutBlocked, r.Coordination)
	r.setOptional(workloadv1alpha1.ConditionRolloutStalled, r.rollout.hold)
	r.setOptional(podreport.ConditionScaleDownPending, nil) // A plan that is still waiting for the Gateway does not get this far.
	r.set(r.withHold(r.ready(found, update), found))
}

func (r *report) setOptional(conditionType string, c *metav1.Condition) {
	if c == nil {
		meta.RemoveStatusCondition(&r.st.Conditions, conditionType)
		return
	}
	r.set(*c)
}

func (r *report) set(c metav1.Condition) { set(r.st, r.ModelServing.Generation, r.Now, c) }

// set adds or replaces a condition in st. The condition's lastTransitionTime changes only if its status does.
func set(st *workloadv1alpha1.ModelServingStatus, generation int64, now time.Time, c metav1.Condition) {
	c.ObservedGeneration = generation
	c.LastTransitionTime = metav1.NewTime(now.Truncate(time.Second))
	c.Message = TruncateMessage(c.Message)
	meta.SetStatusCondition(&st.Conditions, c)
}

// TruncateMessage shortens a condition's message to the API schema's length limit.
func TruncateMessage(message string) string {
	const limit = 32768
	if len(message) > limit {
		// The API server would replace a partial UTF-8 character, and every reconciliation would then write the status
		// again.
		return strings.ToValidUTF8(message[:limit-len("...")], "") + "..."
	}
	return message
}

func condition(conditionType string, status bool, reason, message string) metav1.Condition {
	c := metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: reason, Message: message}
	if status {
		c.Status = metav1.ConditionTrue
	}
	return c
}

// updateInProgress returns the UpdateInProgress condition. found is the first problem in the groups, or nil.
func (r *report) updateInProgress(found *podproblem.Problem) metav1.Condition {
	const t = workloadv1alpha1.ConditionUpdateInProgress
	if !r.rollout.updating {
		if outdated := r.outdatedGroups(); outdated > 0 {
			return condition(t, false, workloadv1alpha1.ReasonUpToDate,
				fmt.Sprintf("no ServingGroup is waiting for revision %s; the partition keeps %d at an earlier revision", r.st.UpdateRevision, outdated))
		}
		return condition(t, false, workloadv1alpha1.ReasonUpToDate, fmt.Sprintf("no ServingGroup is waiting for revision %s", r.st.UpdateRevision))
	}
	// The count comes last, because "1 of 1" reads as success, also if that group never starts.
	reason, obstacle := r.obstacle(found)
	return condition(t, true, reason, fmt.Sprintf("%s; %d of %d ServingGroups are at revision %s",
		obstacle, r.st.UpdatedReplicas, r.Replicas, r.st.UpdateRevision))
}

// obstacle returns the reason and message that explain why a rollout has not finished.
func (r *report) obstacle(found *podproblem.Problem) (reason, message string) {
	switch refusal := r.scheduler().Refusal(); {
	case r.rollout.hold != nil:
		return r.rollout.hold.Reason, r.rollout.hold.Message
	case r.Paused && r.st.NameSplit != nil && r.st.SurgeReplicas > 0:
		// The surge counts as updated, so the count alone would suggest that no old ServingGroup is left.
		return workloadv1alpha1.ReasonRolloutPaused, "the rollout is paused during a change of model names, and its surge is still running"
	case r.Paused:
		return workloadv1alpha1.ReasonRolloutPaused, "the rollout is paused"
	case r.download != nil:
		return r.download.Reason, "the rollout is waiting for the weights"
	case r.rollout.waitsFor != "":
		return workloadv1alpha1.ReasonScaledToZero, "the rollout continues when there are " + r.rollout.waitsFor
	case refusal != nil:
		return refusal.Reason, "the rollout is waiting: " + refusal.Message
	case r.rollout.stalled:
		message = fmt.Sprintf("the rollout has made no progress for %s", r.ProgressDeadline)
		if found != nil {
			message += ": " + found.Message
		}
		return workloadv1alpha1.ReasonRolloutStalled, message
	default:
		return workloadv1alpha1.ReasonRollingUpdate, r.describeWait(found)
	}
}

// describeWait describes what a rollout is waiting for while it is within its progress deadline.
func (r *report) describeWait(found *podproblem.Problem) string {
	starting := slices.IndexFunc(r.Groups, func(g Group) bool { return g.isComingBack() })
	switch {
	case found != nil && found.Transient && found.Reason == workloadv1alpha1.ReasonWeightsPending:
		return "the rollout is waiting: " + found.Message // A download is named first, because it can take hours.
	case len(r.st.OpenRequests) > 0:
		return fmt.Sprintf("the rollout is waiting: Pod %q is finishing its open requests", r.st.OpenRequests[0].Pod)
	case starting >= 0:
		return fmt.Sprintf("the rollout is waiting for ServingGroup %q to become available", r.Groups[starting].Name)
	default:
		return "the rollout is not finished"
	}
}

func (r *report) allAvailable() bool { return int(r.st.AvailableReplicas) >= r.Replicas }

func (r *report) availability() string {
	return fmt.Sprintf("%d of %d ServingGroups are available", r.st.AvailableReplicas, r.Replicas)
}

// surplusPod returns a message about a Pod whose group is no longer desired, or "" if there is no such Pod.
func (r *report) surplusPod() string {
	for i := range r.Groups {
		g := &r.Groups[i]
		if g.Kept || g.Recreating {
			continue
		}
		for _, replica := range g.Replicas {
			if len(replica.Pods) > 0 {
				return fmt.Sprintf("Pod %q is no longer needed and %s", replica.Pods[0].Name, r.describeTermination(g))
			}
		}
	}
	return ""
}

func (r *report) available(found *podproblem.Problem) metav1.Condition {
	const t = workloadv1alpha1.ConditionAvailable
	switch {
	case r.Replicas == 0:
		return condition(t, true, workloadv1alpha1.ReasonScaledToZero, "spec.replicas is 0")
	case r.allAvailable():
		return condition(t, true, workloadv1alpha1.ReasonAllGroupsAvailable, r.availability())
	case found != nil:
		return condition(t, false, found.Reason, r.availability()+": "+found.Message)
	default:
		return condition(t, false, workloadv1alpha1.ReasonRollingUpdate, r.availability())
	}
}

func (r *report) progressing(found *podproblem.Problem, update metav1.Condition) metav1.Condition {
	const t = workloadv1alpha1.ConditionProgressing
	surplus := r.surplusPod()
	switch {
	case r.rollout.stalled, r.rollout.hold != nil:
		return condition(t, false, workloadv1alpha1.ReasonRolloutStalled, update.Message)
	case r.rollout.rolling:
		return condition(t, true, workloadv1alpha1.ReasonRollingUpdate, update.Message)
	case found != nil:
		return condition(t, true, found.Reason, found.Message)
	case r.download != nil:
		return condition(t, true, r.download.Reason, r.download.Message)
	case surplus != "":
		return condition(t, true, workloadv1alpha1.ReasonPodTerminating, surplus)
	case r.Replicas == 0:
		return condition(t, false, workloadv1alpha1.ReasonScaledToZero, "spec.replicas is 0 and no Pods are left")
	default:
		return condition(t, false, workloadv1alpha1.ReasonAllGroupsAvailable, r.availability())
	}
}

// isNamedBy reports whether the update argument, which is the UpdateInProgress condition of an active rollout, already
// describes the problem in the found argument. If it does, the Ready condition need not repeat the problem. See
// obstacle for the messages.
func isNamedBy(update metav1.Condition, found *podproblem.Problem) bool {
	return update.Reason == workloadv1alpha1.ReasonRolloutStalled || found.Cause == podproblem.QueueRefusal && !found.HasPendingRecovery
}

func (r *report) ready(found *podproblem.Problem, update metav1.Condition) metav1.Condition {
	const t = workloadv1alpha1.ConditionReady
	surplus := r.surplusPod()
	switch {
	case r.download != nil && !r.download.Transient:
		// A lasting download failure is reported first. Otherwise each Pod that an autoscaler adds would hide the
		// failure while that Pod starts.
		return condition(t, false, r.download.Reason, r.download.Message)
	case !r.allAvailable() && found != nil:
		return condition(t, false, found.Reason, found.Message)
	case r.download != nil:
		return condition(t, false, r.download.Reason, r.download.Message)
	case r.rollout.rolling && found != nil && !isNamedBy(update, found):
		// With a surge, the old groups stay available while a new one fails.
		return condition(t, false, update.Reason, found.Message+"; "+update.Message)
	case r.rollout.rolling:
		return condition(t, false, update.Reason, update.Message)
	case !r.allAvailable():
		return condition(t, false, workloadv1alpha1.ReasonGroupsCreating, r.availability())
	case r.Replicas == 0 && surplus != "":
		return condition(t, false, workloadv1alpha1.ReasonPodTerminating, surplus)
	case r.Route != nil && r.Route.Status != metav1.ConditionTrue:
		return routeNotReady(r.Route)
	case r.Replicas == 0:
		return condition(t, true, workloadv1alpha1.ReasonScaledToZero, "spec.replicas is 0 and no Pods are left")
	default:
		return condition(t, true, workloadv1alpha1.ReasonAllGroupsAvailable, r.availability())
	}
}

func routeNotReady(c *metav1.Condition) metav1.Condition {
	return condition(workloadv1alpha1.ConditionReady, false, workloadv1alpha1.ReasonRouteNotReady, c.Reason+": "+c.Message)
}

func (r *report) gangScheduling() metav1.Condition {
	const t = workloadv1alpha1.ConditionGangSchedulingReady
	if _, grantsQuota := r.scheduler().(gang.QuotaScheduler); grantsQuota {
		return r.admission()
	}
	if refusal := cmp.Or(r.whyOutsideQuota(), r.whyNoGangs(), r.scheduler().Refusal()); refusal != nil {
		return condition(t, false, refusal.Reason, refusal.Message)
	}
	waiting := ""
	for i := range r.Groups {
		g := &r.Groups[i]
		if !g.Kept && !g.Recreating || g.Available {
			continue
		}
		if p := r.gangPending(g); p != nil {
			return condition(t, false, p.Reason, p.Message)
		}
		if scheduled, required := r.gangScheduled(g); waiting == "" && g.DesiredReplicas > 0 && (g.MainGang() == nil || scheduled < required) {
			waiting = g.Name
		}
	}
	if waiting != "" {
		return condition(t, false, workloadv1alpha1.ReasonGroupsCreating, fmt.Sprintf("the gang of ServingGroup %q is not scheduled yet", waiting))
	}
	return condition(t, true, workloadv1alpha1.ReasonGangScheduled, "the gangs of all ServingGroups are scheduled")
}

// schedulingSupported sets the SchedulingSupported condition to False if the scheduler is certain to ignore a feature
// that the spec uses, and removes the condition otherwise.
func (r *report) schedulingSupported() {
	const t = workloadv1alpha1.ConditionSchedulingSupported
	var ignored []string
	for _, f := range r.scheduler().Ignored(r.ModelServing) {
		if f.Certain {
			ignored = append(ignored, f.String())
		}
	}
	if len(ignored) == 0 {
		meta.RemoveStatusCondition(&r.st.Conditions, t)
		return
	}
	r.set(condition(t, false, workloadv1alpha1.ReasonFeatureIgnored, strings.Join(ignored, ". ")))
}
