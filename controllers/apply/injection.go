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
	// skipPeriod is how long the controller sets the scheduling fields of new Pods itself after the Pod webhook has
	// failed to inject them.
	skipPeriod = 30 * time.Second
	// slowFailure is the threshold for a slow failure of the Pod webhook. A call that takes this long to fail suspends
	// injection for all owners, so that they do not each have to wait for the same failure.
	slowFailure = time.Second
	// allOwners is the key in Writer.skips for a failure that suspends injection for all owners. The other keys are
	// owner UIDs.
	allOwners = "all"
)

// These are the values of the result label in the gangway_pod_injections_total metric.
const (
	resultInjected  = "Injected"
	resultNotCalled = "NotCalled"
	resultFailed    = "Failed"
)

// skip records why Pods are created without the Pod webhook's injection, as a metric label and a message for the Event.
type skip struct{ result, message string }

// InjectPods makes the Writer leave it to the Pod webhook to set the scheduler name and the gang annotations on Pods.
// If injection fails, the Writer creates the Pods with those fields already set, as planned. Call InjectPods before Do.
func (w *Writer) InjectPods() { w.skips = cache.NewExpiring() }

// send creates obj, and stores the API server's response in it. It first adjusts Jobs, Deployments and Pods to what the
// namespace admits.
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

// mayBeCausedByGate reports whether err, an error from creating a gated Pod, might not occur for the complete Pod. A
// gated Pod is one that is marked for injection by the Pod webhook. It can be rejected not only by Gangway's webhook,
// but also by any webhook or policy that runs before it.
func mayBeCausedByGate(err error) bool {
	var response apierrors.APIStatus
	return errors.As(err, &response) && !apierrors.IsAlreadyExists(err) && !apierrors.IsConflict(err) &&
		!apierrors.IsTooManyRequests(err) && kindOf(err) != action.QuotaExceeded
}

// sendComplete creates a Pod with its scheduling fields already set, instead of relying on the Pod webhook to inject
// them. It records and reports the reason for skipping the webhook only if the creation succeeds, because only then is
// it clear that injection was the problem.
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

// reportLostGang emits a warning if a Pod was stored without its spec.schedulingGroup, and is therefore outside its
// PodGroup. An update cannot repair that. Third-party webhooks that were built with old API types drop the field.
func (r *run) reportLostGang(planned, stored action.Object) {
	pod, isPod := planned.(*corev1.Pod)
	if !isPod || pod.Spec.SchedulingGroup == nil || kubernetes.API.GangOf(pod) == kubernetes.API.GangOf(stored.(*corev1.Pod)) {
		return
	}
	harmful := &foreignmutations.HarmfulChange{Kind: "Pod", Name: pod.Name, Field: "spec.schedulingGroup"}
	r.Emit(r.owner, string(action.Create), action.Event{Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.ReasonOverwritten, Message: harmful.Error()})
}
