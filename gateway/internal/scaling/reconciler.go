// Package scaling implements the reconciler for ModelAutoscalers. Once a second, it reads each autoscaler's target and
// the target's load from caches, lets package autoscale decide on a replica count, and writes whatever has changed.
package scaling

import (
	"context"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/spec/scalingschedule"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// +kubebuilder:rbac:groups=gangway.dev,resources=modelautoscalers,verbs=list;watch
// +kubebuilder:rbac:groups=gangway.dev,resources=modelautoscalers/status,verbs=patch
// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings/scale,verbs=get;update
// +kubebuilder:rbac:groups=aiinfra.example.com,resources=vllmservices/scale,verbs=get;update
// +kubebuilder:rbac:groups=gangway.dev,resources=rolescalingadapters/scale,verbs=get;update
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

const (
	// retryAfter is the delay before the next pass after an error, or after a replica count was rejected.
	retryAfter = 10 * time.Second
	// passTimeout ends a pass that waits for a cache that never syncs, for example because a permission is missing.
	passTimeout = 30 * time.Second
)

// Reconciler sets the replica count of each ModelAutoscaler's target.
type Reconciler struct {
	client client.Client
	// cached returns shared objects, which must not be modified.
	cached   client.Reader
	loads    demand.Source
	clock    clock.PassiveClock
	recorder events.EventRecorder
	metrics  *metrics

	mu        sync.Mutex
	histories map[types.NamespacedName]autoscalerHistory
}

// autoscalerHistory is what one autoscaler remembers between passes. It includes the UID, because a new autoscaler with
// the same name must not inherit the history.
type autoscalerHistory struct {
	uid types.UID
	autoscale.History
	// settlesAt is when all replicas will have served for minReadySeconds. It is zero while any replica is not serving.
	settlesAt time.Time
}

// NewReconciler returns a Reconciler without any history, which is how a new leader starts. The registry can be nil.
//
// The Reconciler uses c to read ModelAutoscalers and for all writes, and reads everything else from the cached reader.
// That reader's objects may have been transformed by Strip, and the only Pods in it must be the Pods without a node.
// Unless it is a modelautoscalers.Indexed reader, each pass lists all autoscalers in the namespace.
func NewReconciler(
	c client.Client, cached client.Reader, loads demand.Source, clock clock.PassiveClock, recorder events.EventRecorder, registry prometheus.Registerer,
) *Reconciler {
	return &Reconciler{
		client: c, cached: cached, loads: loads, clock: clock, recorder: recorder,
		metrics: newMetrics(registry), histories: map[types.NamespacedName]autoscalerHistory{},
	}
}

// Reconcile runs one pass for a ModelAutoscaler: it scales the target, updates the status, and schedules the next pass.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, passTimeout)
	defer cancel()
	a := &gangwayv1alpha1.ModelAutoscaler{}
	if err := r.client.Get(ctx, request.NamespacedName, a); apierrors.IsNotFound(err) || a.DeletionTimestamp != nil {
		r.forget(request.NamespacedName)
		return ctrl.Result{}, nil
	} else if err != nil {
		return ctrl.Result{}, fmt.Errorf("get the ModelAutoscaler: %w", err)
	}
	p, err := r.follow(ctx, a)
	if err == nil {
		err = r.report(ctx, a, p)
	}
	if err != nil {
		// Log the error instead of returning it. The controller's backoff would grow to minutes, during which the load
		// is not monitored.
		ctrl.LoggerFrom(ctx).Error(err, "Cannot follow the load")
	}
	if err != nil || p.rejection != nil {
		return ctrl.Result{RequeueAfter: retryAfter}, nil
	}
	return ctrl.Result{RequeueAfter: demand.Interval}, nil
}

// pass records what one reconcile of an autoscaler has observed and done.
type pass struct {
	target
	// missing says which proxy Pods' requests are not counted. It is empty if the load is complete.
	missing string
	// requests counts each request once, whereas seen counts a request once for each of its sequences.
	requests int
	seen     autoscale.Observation
	split    nameSplit
	goal     requestTarget
	decision autoscale.Decision
	// schedule is empty if the autoscaler has no schedules. ignoredSchedule says why a schedule is being ignored.
	schedule        gangwayv1alpha1.ScheduleStatus
	ignoredSchedule error
	// scaled is true if the target was scaled to the decided replica count. rejection is the error if scaling failed.
	scaled    bool
	rejection error
}

// follow scales the autoscaler's target to the replica count that its load needs.
func (r *Reconciler) follow(ctx context.Context, a *gangwayv1alpha1.ModelAutoscaler) (p pass, err error) {
	now := r.clock.Now()
	p.target, err = readTarget(ctx, r.cached, a, now)
	if err != nil || p.inactive != nil {
		return p, err
	}
	total, err := r.loads.Total(ctx, p.subject.Model.Key())
	if err != nil {
		return p, fmt.Errorf("read the load: %w", err)
	}
	p.missing, p.requests = total.Missing, p.partOf(total.Requests).All()
	p.seen = autoscale.Observation{
		Time: now, Requests: p.partOf(total.InSequences()), Complete: total.Missing == "", Replicas: p.replicas, Serving: p.serving,
		// A RoleScalingAdapter also reports a rejection if its replica count is too low. That rejection must not block
		// a scale-up of the adapter.
		LacksCapacity: p.capacityProblem != nil && p.serving < p.replicas,
		ScaledToZero:  meta.IsStatusConditionTrue(p.conditions, workloadv1alpha1.ConditionAsleep),
	}
	p.split = readNameSplit(p.target, int(a.Spec.MaxReplicas))
	p.seen.OnlyFor = p.split.requestsFor(p.seen.Requests, total)
	p.schedule, p.ignoredSchedule = scalingschedule.At(&a.Spec, now)
	policy, err := p.policy(&a.Spec)
	if err != nil {
		return p, err
	}
	p.goal = goalOf(a, total.ReplicaSizes[p.subject.Role], p.seen)
	policy = p.goal.applyTo(policy, p.replicas)
	policy.Unusable = p.unusable
	p.decision = r.decide(a, policy, p)
	if p.decision.Replicas != p.replicas {
		p.scaled, p.rejection = r.scale(ctx, p.target, p.decision.Replicas)
	}
	// A limit, such as the manager's memory, may allow part of the increase, so try smaller steps. Later passes add
	// whatever else fits.
	for err, step := p.rejection, (p.decision.Replicas-p.replicas)/2; isRejection(err) && step > 0; step /= 2 {
		p.scaled, err = r.scale(ctx, p.target, p.replicas+step)
		if p.scaled {
			p.decision.Replicas, p.rejection = p.replicas+step, nil
		}
	}
	return p, nil
}

func (p pass) policy(spec *gangwayv1alpha1.ModelAutoscalerSpec) (autoscale.Policy, error) {
	delay, err := time.ParseDuration(string(spec.ScaleDownDelay))
	if err != nil {
		return autoscale.Policy{}, fmt.Errorf("spec.scaleDownDelay: %w", err)
	}
	scheduled := int(p.schedule.MinReplicas)
	least := max(p.least, p.split.floor, int(*spec.MinReplicas), scheduled)
	return autoscale.Policy{Min: least, Max: int(spec.MaxReplicas), Scheduled: scheduled, Delay: delay}, nil
}

func (r *Reconciler) decide(a *gangwayv1alpha1.ModelAutoscaler, policy autoscale.Policy, p pass) (d autoscale.Decision) {
	r.mu.Lock()
	defer r.mu.Unlock()
	name := client.ObjectKeyFromObject(a)
	m := r.histories[name]
	if m.uid != a.UID {
		m = autoscalerHistory{uid: a.UID}
		if a.Status.LastScaleTime == nil {
			m.History = autoscale.Fresh()
		}
	}
	if p.serving < p.replicas {
		m.settlesAt = time.Time{}
	} else if m.settlesAt.IsZero() && p.modelServing != nil {
		// Add a second, as the planner does for the rounded timestamp of a Pod's condition.
		m.settlesAt = p.seen.Time.Add(time.Duration(p.modelServing.Spec.MinReadySeconds)*time.Second + time.Second)
	}
	p.split.division.isSettling = m.settlesAt.IsZero() || p.seen.Time.Before(m.settlesAt)
	policy.Split = p.split.division.split()
	d, m.History = autoscale.Decide(policy, m.History, p.seen)
	r.histories[name] = m
	return d
}

func (r *Reconciler) forget(name types.NamespacedName) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.histories, name)
	r.metrics.forget(name)
}

// scale sets the target's replica count through its scale subresource. It writes nothing if the target has changed
// since it was cached, because the next pass decides again.
func (r *Reconciler) scale(ctx context.Context, t target, replicas int) (scaled bool, err error) {
	scales, scale, object := r.client.SubResource("scale"), &autoscalingv1.Scale{}, t.object.DeepCopyObject().(client.Object)
	if err := scales.Get(ctx, object, scale); err != nil || scale.UID != t.object.GetUID() || int(scale.Spec.Replicas) != t.replicas {
		return false, client.IgnoreNotFound(err)
	}
	scale.Spec.Replicas = toInt32(replicas)
	err = scales.Update(ctx, object, client.WithSubResourceBody(scale), client.FieldOwner(modelautoscalers.FieldManager))
	if apierrors.IsConflict(err) {
		return false, nil
	}
	return err == nil, err
}

// isRejection reports whether an error means that a webhook or policy has rejected the replica count, as opposed to the
// webhook being unavailable.
func isRejection(err error) bool {
	return apierrors.IsInvalid(err) || apierrors.IsForbidden(err) || apierrors.IsBadRequest(err)
}

// report updates the metrics, writes the autoscaler's status if it has changed, and then emits the Events.
func (r *Reconciler) report(ctx context.Context, a *gangwayv1alpha1.ModelAutoscaler, p pass) error {
	updated := a.DeepCopy()
	updated.Status = p.status(a, metav1.NewTime(r.clock.Now()))
	r.metrics.record(updated, p)
	if !equality.Semantic.DeepEqual(a.Status, updated.Status) {
		// The default status does not contain Requests and ServingReplicas. Setting them to -1 in the base of the patch
		// makes the patch include them even if they are 0.
		before := a.DeepCopy()
		before.Status.Requests, before.Status.ServingReplicas = -1, -1
		if err := r.client.Status().Patch(ctx, updated, client.MergeFrom(before)); err != nil {
			return client.IgnoreNotFound(fmt.Errorf("write the status: %w", err))
		}
	}
	for _, e := range p.events(a, meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady)) {
		ctrl.LoggerFrom(ctx).Info("transition", "reason", e.reason, "message", e.message)
		r.recorder.Eventf(updated, nil, e.kind, e.reason, "Scale", "%s", e.message)
	}
	return nil
}

func toInt32(n int) int32 { return int32(min(n, math.MaxInt32)) }
