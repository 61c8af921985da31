package apply

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/metrics"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/pod/ganginjection"
	"github.com/gangway-serving/gangway/plan/action"
)

const (
	// skipPeriod is how long Pods are created complete after the webhook did not inject one.
	skipPeriod = 30 * time.Second
	// A call that fails after slowFailure or more ends the injection for all owners, so that they do not wait in turn.
	slowFailure = time.Second
	// allOwners is the key of such a failure in Writer.skips. The other keys are the UIDs of owners.
	allOwners = "all"
)

// The results in the metric of injections.
const (
	resultInjected  = "Injected"
	resultNotCalled = "NotCalled"
	resultFailed    = "Failed"
)

// skip is the reason why Pods are created complete.
type skip struct{ result, message string }

// InjectPods makes the Writer leave the scheduler and the gang annotations of Pods to the Pod webhook. Where that
// fails, it creates the Pods complete, as they are planned. Call it before Do.
func (w *Writer) InjectPods() { w.skips = cache.NewExpiring() }

// send creates an object, and stores the response of the API server in it.
func (r *run) send(ctx context.Context, obj client.Object) error {
	switch o := obj.(type) {
	case *batchv1.Job:
		*o = *r.fitJob(ctx, o)
	case *appsv1.Deployment:
		r.fitTemplate(ctx, o)
	case *corev1.Pod:
		return r.fitPod(ctx, o, func(pod *corev1.Pod) error { return r.sendPod(ctx, pod) })
	}
	return r.Client.Create(ctx, obj)
}

func (r *run) sendPod(ctx context.Context, pod *corev1.Pod) error {
	if r.skips == nil {
		return r.Client.Create(ctx, pod)
	}
	for _, key := range []any{r.owner.GetUID(), allOwners} {
		if reason, skipped := r.skips.Get(key); skipped {
			return r.sendComplete(ctx, pod, reason.(skip))
		}
	}
	gated := ganginjection.Gate(pod)
	if gated == nil {
		return r.Client.Create(ctx, pod)
	}
	began := time.Now()
	err := r.Client.Create(ctx, gated)
	switch {
	case err == nil:
		*pod = *gated
		metrics.RecordInjection(resultInjected)
		return nil
	case !mayBeCausedByGate(err):
		return err
	case apierrors.IsInvalid(err) && strings.Contains(err.Error(), ganginjection.Prefix):
		return r.sendComplete(ctx, pod, skip{resultNotCalled, "the namespace is exempt from the webhook, the " +
			"MutatingWebhookConfiguration gangway-mutating is missing or changed, or an older version of Gangway handled the request"})
	}
	reason := skip{resultFailed, err.Error()}
	if time.Since(began) >= slowFailure && strings.Contains(err.Error(), "failed calling webhook "+strconv.Quote(ganginjection.Webhook)) {
		r.skips.Set(allOwners, reason, skipPeriod)
	}
	return r.sendComplete(ctx, pod, reason)
}

// mayBeCausedByGate reports whether the complete Pod could get another response than the gated one. Not only
// Gangway's webhook can reject a gated Pod: so can each webhook and policy that runs before it.
func mayBeCausedByGate(err error) bool {
	var response apierrors.APIStatus
	return errors.As(err, &response) && !apierrors.IsAlreadyExists(err) && !apierrors.IsConflict(err) &&
		!apierrors.IsTooManyRequests(err) && kindOf(err) != action.QuotaExceeded
}

// sendComplete creates a Pod without the webhook. Only its success shows that the gate was the obstacle.
func (r *run) sendComplete(ctx context.Context, pod *corev1.Pod, reason skip) error {
	if err := r.Client.Create(ctx, pod); err != nil {
		return err
	}
	metrics.RecordInjection(reason.result)
	r.reportingSkip.Lock()
	defer r.reportingSkip.Unlock()
	if _, reported := r.skips.Get(r.owner.GetUID()); reported {
		return nil
	}
	r.skips.Set(r.owner.GetUID(), reason, skipPeriod)
	event := action.Event{
		Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.EventPodWebhookSkipped,
		Message: "The Pod webhook did not inject the scheduler and the gang annotations, so the controller sets them: " + reason.message,
	}
	ctrl.LoggerFrom(ctx).Info("transition", "reason", event.Reason, "message", event.Message, "warning", true)
	r.Emit(r.owner, string(action.Create), event)
	return nil
}

// reportLostGang warns of a Pod that was stored outside its PodGroup, which no update can repair. Webhooks of other projects
// that were built with old API types drop the field.
func (r *run) reportLostGang(planned, stored action.Object) {
	pod, isPod := planned.(*corev1.Pod)
	if !isPod || pod.Spec.SchedulingGroup == nil || kubernetes.API.GangOf(pod) == kubernetes.API.GangOf(stored.(*corev1.Pod)) {
		return
	}
	defeat := &foreignmutations.HarmfulChange{Kind: "Pod", Name: pod.Name, Field: "spec.schedulingGroup"}
	r.Emit(r.owner, string(action.Create), action.Event{Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.ReasonOverwritten, Message: defeat.Error()})
}
