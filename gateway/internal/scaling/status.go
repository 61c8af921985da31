package scaling

import (
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/words"
)

// readyCondition is the content of a ModelAutoscaler's Ready condition. Its message never includes the current number
// of requests, which changes all the time.
type readyCondition struct {
	status          metav1.ConditionStatus
	reason, message string
}

func following(reason, format string, args ...any) *readyCondition {
	// The API server rejects Events with longer messages, and a scheduler's message can be longer.
	const limit = 1024
	message := fmt.Sprintf(format, args...)
	if len(message) > limit {
		message = strings.ToValidUTF8(message[:limit-len("...")], "") + "..."
	}
	return &readyCondition{metav1.ConditionTrue, reason, message}
}

func failing(reason, format string, args ...any) *readyCondition {
	s := following(reason, format, args...)
	s.status = metav1.ConditionFalse
	return s
}

// state returns the autoscaler's Ready condition, which reports the most important thing that a user should know.
func (p pass) state(spec *gangwayv1alpha1.ModelAutoscalerSpec) *readyCondition {
	switch {
	case p.inactive != nil:
		return p.inactive
	case p.rejection != nil:
		return failing(gangwayv1alpha1.ReasonUpdateRejected, "cannot scale from %d to %s: %s", p.replicas, words.Count(p.decision.Replicas, "replica"), p.rejection)
	case p.ignoredSchedule != nil:
		return failing(gangwayv1alpha1.ReasonWindowIgnored, "ignoring the %s: specify another city in the same time zone, or upgrade Gangway", p.ignoredSchedule)
	case p.capacityProblem != nil:
		return p.capacityProblem
	case p.missing != "":
		return failing(gangwayv1alpha1.ReasonReportsMissing, "not scaling down, because the request count may be incomplete: %s", p.missing)
	case p.split.tooMany > 0:
		return p.split.whyTooMany()
	case p.seen.ScaledToZero && p.schedule.Window != "":
		model := p.subject.Model
		return following(gangwayv1alpha1.ReasonAsleep, "the schedule %q is waiting for the model to scale up from zero; run kubectl gangway why %s to find out why it has not",
			p.schedule.Window, model.SeenFrom(model.Namespace))
	case p.seen.ScaledToZero:
		return following(gangwayv1alpha1.ReasonAsleep, "the model is scaled to zero and will scale up to the desired number of replicas")
	case p.goal.requests == 0:
		return p.goal.whyUnknown()
	default:
		return p.stateOfLoad(spec)
	}
}

// stateOfLoad returns the Ready condition for an autoscaler that is free to scale with the load.
func (p pass) stateOfLoad(spec *gangwayv1alpha1.ModelAutoscalerSpec) *readyCondition {
	d, noSide := p.decision, [autoscale.Sides]bool{}
	enough := (d.Replicas - p.unusable) * p.goal.requests
	switch {
	case d.Starved != noSide:
		return p.split.whyStarved(d.Starved)
	case d.AboveMax:
		return following(gangwayv1alpha1.ReasonAtMaxReplicas, "within the last %s, there were more than %d requests per replica: raise maxReplicas",
			spec.ScaleDownDelay, p.goal.requests)
	case p.serving < d.Replicas:
		return following(gangwayv1alpha1.ReasonReplicasLoading, "%d of %d replicas are serving; the others already count as capacity and will handle the backlog",
			p.serving, d.Replicas)
	case d.Backlogged > 0 && p.seen.Demand() > enough:
		return following(gangwayv1alpha1.ReasonScaled, "the backlog exceeds %s; replicas will be added unless it clears", words.Count(enough, "request"))
	case p.requestsWait() && (d.Falling || p.goal.exceedsSlots()):
		return p.goal.whyRequestsWait()
	case p.isAtFloorOfNames(spec):
		return p.split.whyFloor()
	case d.KeptFor != noSide:
		return p.split.whyKept(d.KeptFor)
	case d.Falling:
		return following(gangwayv1alpha1.ReasonScaleDownDelayed, "fewer replicas would be enough; up to half of them are removed after the load stays this low for %s", spec.ScaleDownDelay)
	case p.isAtFloorOfSchedule():
		return following(gangwayv1alpha1.ReasonScaled, "%s", p.schedule.Message)
	default:
		return following(gangwayv1alpha1.ReasonScaled, "the replicas can handle %s, at %d per replica", words.Count(enough, "request"), p.goal.requests)
	}
}

func (p pass) isAtFloorOfSchedule() bool { return p.decision.Replicas == int(p.schedule.MinReplicas) }

// isAtFloorOfNames reports whether the target would have fewer replicas if all of its revisions served the same model
// names.
func (p pass) isAtFloorOfNames(spec *gangwayv1alpha1.ModelAutoscalerSpec) bool {
	fewer := p.decision.Replicas - 1
	least := max(p.least, int(*spec.MinReplicas), int(p.schedule.MinReplicas))
	return p.decision.Replicas == p.split.floor && fewer >= least && p.decision.Peak <= fewer*p.goal.requests
}

// mayRemovePausedCanary reports whether the decision scales a paused rollout down, which can remove its canary. The
// autoscaler keeps a replica for the canary only if the revisions serve different model names.
func (p pass) mayRemovePausedCanary() bool {
	return p.decision.Replicas < p.replicas && p.modelServing != nil && hasPausedRollout(p.modelServing) && p.split.floor == 0
}

// status returns the autoscaler's new status. To avoid constant writes, the request count is updated only if something
// else has changed too, or if the stored count is far off.
func (p pass) status(a *gangwayv1alpha1.ModelAutoscaler, now metav1.Time) gangwayv1alpha1.ModelAutoscalerStatus {
	status, ready := *a.Status.DeepCopy(), p.state(&a.Spec)
	status.ObservedGeneration, status.DesiredReplicas, status.ServingReplicas = a.Generation, toInt32(p.decision.Replicas), toInt32(p.serving)
	status.TargetRequests, status.TargetRequestsSource = toInt32(p.goal.requests), p.goal.source
	status.Schedule = nil
	if p.schedule != (gangwayv1alpha1.ScheduleStatus{}) {
		status.Schedule = &p.schedule
	}
	if p.scaled {
		status.LastScaleTime = &now
	}
	meta.SetStatusCondition(&status.Conditions, metav1.Condition{
		Type: gangwayv1alpha1.ConditionReady, Status: ready.status, Reason: ready.reason, Message: ready.message,
		ObservedGeneration: a.Generation, LastTransitionTime: now,
	})
	stored := int(status.Requests)
	if isFarOff := stored > 2*p.decision.Peak || p.seen.All() > 2*stored+1; isFarOff || !equality.Semantic.DeepEqual(status, a.Status) {
		status.Requests = toInt32(p.seen.All())
	}
	return status
}

type event struct{ kind, reason, message string }

// events returns the Events to emit for a pass. before is the previously stored Ready condition, or nil.
func (p pass) events(a *gangwayv1alpha1.ModelAutoscaler, before *metav1.Condition) (all []event) {
	if p.scaled {
		ref, reason := a.Spec.ScaleTargetRef, gangwayv1alpha1.EventScaledUp
		if p.decision.Replicas < p.replicas {
			reason = gangwayv1alpha1.EventScaledDown
		}
		message := fmt.Sprintf("scaled %s %q from %d to %s, with %d open and %d waiting requests and a target of %d per replica",
			ref.Kind, ref.Name, p.replicas, words.Count(p.decision.Replicas, "replica"), p.seen.Open, p.seen.Waiting, p.goal.requests)
		if p.seen.TurnedAway > 0 {
			message += fmt.Sprintf("; %d more would be open if none had been rejected", p.seen.TurnedAway)
		}
		if p.isAtFloorOfNames(&a.Spec) || p.seen.OnlyFor != [autoscale.Sides]int{} {
			message += "; only one revision serves " + p.split.describeAll()
		}
		if p.isAtFloorOfSchedule() {
			message += "; " + p.schedule.Message
		}
		if p.mayRemovePausedCanary() {
			message += "; the rollout is paused, so a removed canary is not recreated: to keep one, raise minReplicas, or use a partition instead of pausing"
		}
		if p.decision.Cancelled {
			message += "; the burst ended before the new replicas finished loading"
		}
		if piled := p.decision.Backlogged; piled > 0 && reason == gangwayv1alpha1.EventScaledUp {
			message += fmt.Sprintf("; a backlog of %d requests does not add replicas, because they take about %s to load", piled, p.decision.LoadingTime.Round(time.Second))
		}
		all = append(all, event{corev1.EventTypeNormal, reason, message})
	}
	if now := p.state(&a.Spec); now.status == metav1.ConditionFalse && (before == nil || before.Reason != now.reason) {
		all = append(all, event{corev1.EventTypeWarning, now.reason, now.message})
	}
	return all
}
