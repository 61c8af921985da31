package controllers

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/controllers/internal/disruptionmetrics"
	"github.com/gangway-serving/gangway/controllers/metrics"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/managermemory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
	planstatus "github.com/gangway-serving/gangway/plan/status"
)

// modelServingController is the name of the controller in logs and metrics.
const modelServingController = "modelserving"

// ModelServingReconciler reconciles ModelServings. Between reconciles, it remembers the backoff after failures, the
// pacing of reconciles, and which ServingGroups are healthy and unchanged. It also tracks the mutations made by
// admission, and the writes that the cache does not show yet. Finally, it keeps any ongoing move of a replica to
// another node, and the role replicas that it recently reported as running.
type ModelServingReconciler struct {
	client    client.Client
	gather    *gather.ModelServings
	reserved  reservations
	writer    *apply.Writer
	clock     clock.PassiveClock
	failures  workqueue.TypedRateLimiter[reconcile.Request]
	own       *ownWrites
	pace      *pacer
	memos     *memos
	mutations *foreignmutations.Tracker
	memory    managermemory.Limit
	reported  *cache.Expiring
	// useRevisionHashes is a copy of Options.RevisionHashes. If it is true, the status reports revision hashes instead
	// of names.
	useRevisionHashes bool
}

// While the cache does not show the manager's own writes, a reconcile is retried after cacheRetry or on the next event.
// After cacheTimeout, the reconcile reads the written objects from the API server.
const (
	cacheRetry   = 100 * time.Millisecond
	cacheTimeout = 2 * time.Second
)

// memoryRetry is how often the manager rechecks a model that does not fit in the manager's memory, in case other models
// have freed some.
const memoryRetry = 10 * time.Second

// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings,verbs=get;list;watch
// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings/status,verbs=update
// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings/finalizers,verbs=update
// +kubebuilder:rbac:groups="",resources=pods,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups="",resources=services,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups="",resources=nodes,verbs=get;list;watch
// +kubebuilder:rbac:groups=apps,resources=controllerrevisions,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups=scheduling.volcano.sh;scheduling.k8s.io,resources=podgroups,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups=kueue.x-k8s.io,resources=workloads,verbs=get;list;watch;patch;delete
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// Reconcile gathers a ModelServing's state, computes a plan, applies it, updates the status and emits Events. Failed
// writes are reported in the status and retried with backoff. Reconcile returns an error only when it cannot compute or
// write the status.
func (r *ModelServingReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	ms := &workloadv1alpha1.ModelServing{}
	if err := r.client.Get(ctx, req.NamespacedName, ms); err != nil {
		if apierrors.IsNotFound(err) {
			r.failures.Forget(req)
			r.pace.forget(req.NamespacedName)
			r.memos.forget(req.NamespacedName)
			r.own.forget(req.NamespacedName)
			r.forgetDeleted(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if terminating, err := isTerminating(ctx, r.client, ms); terminating || err != nil {
		if terminating {
			r.forgetDeleted(req.NamespacedName)
		}
		return ctrl.Result{}, err
	}
	if r.awaitsAdapter(ctx, ms) {
		return ctrl.Result{RequeueAfter: cacheRetry}, nil
	}
	start := time.Now()
	defer func() { metrics.ObservePass(modelServingController, time.Since(start)) }()

	defer r.gather.Moves.Release(ms)
	snapshot, err := r.gather.Snapshot(ctx, ms)
	if err != nil {
		return ctrl.Result{}, err
	}
	if pending := r.own.missingIn(snapshot); pending != nil {
		return r.waitForCache(ctx, snapshot, pending)
	}
	r.reserved.addTo(&snapshot)
	now, undone := r.clock.Now(), undoAdmission(r.mutations, &snapshot.Route)
	planStart := time.Now()
	p := r.compute(ctx, snapshot, now)
	r.gather.Moves.Planned(ms, snapshot.Pods, &p.Status)
	r.pace.recordReconcile(req.NamespacedName, len(snapshot.Pods))
	metrics.ObservePlan(modelServingController, time.Since(planStart))

	observed, wroteFirst := ms, false
	if p.StatusFirst {
		if observed, wroteFirst, err = r.write(ctx, observed, r.asStored(ms, p.Status)); err != nil {
			return r.retry(req, err)
		}
	}
	r.reportRunning(ms, p.Running)
	result := r.writer.Do(ctx, ms, apply.Work{
		Before: p.Before, Sequences: p.Sequences, After: p.After, Consume: true,
		Outdated: func() bool { return r.isOutdated(ctx, ms) },
	})
	r.own.record(ms, result.Written)
	if learned := !undone && undoAdmission(r.mutations, &snapshot.Route); result.Outdated || learned {
		if wroteFirst {
			r.emit(ctx, ms, p.Events)
		}
		return ctrl.Result{RequeueAfter: cacheRetry}, nil // The planned status is outdated.
	}
	faults := action.Retriable(result.Faults)
	if ctx.Err() != nil {
		return ctrl.Result{}, ctx.Err() // The manager is stopping. The next leader will find the objects that were written.
	}

	status, events := p.StatusAfter(snapshot, faults, now)
	if status = r.asStored(ms, status); len(result.Faults) == 0 {
		r.pace.expectStatus(observed, &status)
	}
	observed, wrote, err := r.write(ctx, observed, status)
	if err != nil {
		if wroteFirst {
			r.emit(ctx, ms, p.Events) // Emit the Events now. The next reconcile will find these transitions already in the status, and will not report them.
		}
		return r.retry(req, err)
	}
	if wrote || wroteFirst {
		r.emit(ctx, ms, events)
	}
	metrics.ReportStatus(ms, &observed.Status)
	disruptionmetrics.Report(observed, snapshot.Pods)

	if len(faults) > 0 {
		return ctrl.Result{RequeueAfter: earlier(r.failures.When(req), p.RequeueAfter)}, nil
	}
	r.failures.Forget(req)
	return ctrl.Result{RequeueAfter: p.RequeueAfter}, nil
}

// forgetDeleted drops a deleted model's metrics and its pending moves to other nodes. It also runs while a finalizer
// keeps the model, because the metrics would otherwise stay at their last values.
func (r *ModelServingReconciler) forgetDeleted(name types.NamespacedName) {
	r.gather.Moves.Forget(name)
	metrics.DeleteModelServing(name)
	disruptionmetrics.Delete(name)
}

// compute returns the plan for a snapshot. If the model's Pods would exhaust the manager's memory, which would stop the
// manager for all models, the plan only reports an invalid spec and does not write any objects.
func (r *ModelServingReconciler) compute(ctx context.Context, s state.Snapshot, now time.Time) plan.Plan {
	all := func() []workloadv1alpha1.ModelServing {
		var list workloadv1alpha1.ModelServingList
		if err := r.client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "The memory of the other models is not counted")
		}
		return list.Items
	}
	spec := &s.ModelServing.Spec
	if pods := modelinfo.TotalPods(spec, ptr.Deref(spec.Replicas, 1)); pods <= names.MaxPods {
		if err := r.memory.CheckStored(s.ModelServing, pods, int64(len(s.Pods)+len(s.Orphans)), all); err != nil {
			st, events := planstatus.InvalidSpec(s.ModelServing, "spec.replicas: "+err.Error(), now)
			return plan.Plan{Status: st, Events: events, RequeueAfter: memoryRetry}
		}
	}
	return r.memos.of(s).Compute(s, now)
}

// isOutdated reports whether the spec of ms has changed, or ms is being deleted or no longer exists.
func (r *ModelServingReconciler) isOutdated(ctx context.Context, ms *workloadv1alpha1.ModelServing) bool {
	now := &workloadv1alpha1.ModelServing{}
	err := r.client.Get(ctx, client.ObjectKeyFromObject(ms), now, client.UnsafeDisableDeepCopy)
	return apierrors.IsNotFound(err) || err == nil && (now.UID != ms.UID || now.Generation != ms.Generation || now.DeletionTimestamp != nil)
}

// asStored returns a planned status as it should be stored. If Options.RevisionHashes is set, the revision names are
// replaced by their hashes.
func (r *ModelServingReconciler) asStored(ms *workloadv1alpha1.ModelServing, status workloadv1alpha1.ModelServingStatus) workloadv1alpha1.ModelServingStatus {
	if r.useRevisionHashes {
		status.CurrentRevision = names.RevisionHash(ms.Name, status.CurrentRevision)
		status.UpdateRevision = names.RevisionHash(ms.Name, status.UpdateRevision)
	}
	return status
}

// write updates the ModelServing's status if it has changed, and counts the new recoveries and node moves in the
// metrics.
func (r *ModelServingReconciler) write(ctx context.Context, observed *workloadv1alpha1.ModelServing, status workloadv1alpha1.ModelServingStatus) (now *workloadv1alpha1.ModelServing, wrote bool, err error) {
	now, wrote, err = apply.Status(ctx, r.client, observed, func(ms *workloadv1alpha1.ModelServing) {
		status.DeepCopyInto(&ms.Status)
	})
	if err == nil && wrote {
		r.own.recordStatus(now)
		metrics.RecordRecoveries(observed, observed.Status.Recoveries, status.Recoveries)
		disruptionmetrics.RecordMoves(observed, &status)
	}
	return now, wrote, err
}

// waitForCache requeues a reconcile because the cache does not show the manager's pending writes yet. After
// cacheTimeout, it checks the writes against the API server, and returns an error if that does not resolve any of them.
func (r *ModelServingReconciler) waitForCache(ctx context.Context, s state.Snapshot, pending *pendingWrites) (ctrl.Result, error) {
	lag := time.Since(pending.last)
	if lag < cacheTimeout {
		return ctrl.Result{RequeueAfter: cacheRetry}, nil
	}
	waited := len(pending.writes)
	if err := pending.verify(ctx, r.writer.Live, s); err != nil {
		return ctrl.Result{}, err
	}
	if len(pending.writes) < waited {
		return ctrl.Result{RequeueAfter: cacheRetry}, nil
	}
	return ctrl.Result{}, fmt.Errorf("the cache does not show %s after %s", pending.first(), lag.Round(time.Second))
}

// retry returns the result for a reconcile that failed to write the status. A conflict only means that the cache was
// stale, so it is requeued with backoff instead of being reported as an error.
func (r *ModelServingReconciler) retry(req ctrl.Request, err error) (ctrl.Result, error) {
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: r.failures.When(req)}, nil
	}
	return ctrl.Result{}, client.IgnoreNotFound(err)
}

// emit emits and logs Events. Call it after the status update that they describe.
func (r *ModelServingReconciler) emit(ctx context.Context, ms *workloadv1alpha1.ModelServing, events []action.Event) {
	log := ctrl.LoggerFrom(ctx)
	for _, e := range events {
		log.Info("transition", "reason", e.Reason, "message", e.Message, "warning", e.Type == corev1.EventTypeWarning)
		r.writer.Emit(ms, "Reconcile", e)
		if e.Reason == workloadv1alpha1.EventDrainTimeout {
			metrics.RecordDrainTimeout(ms)
		}
	}
}

// reportRunning emits an Event for each role replica that has started running, unless that startup was already
// reported.
func (r *ModelServingReconciler) reportRunning(ms *workloadv1alpha1.ModelServing, all []plan.Running) {
	for _, running := range all {
		if _, reported := r.reported.Get(running); !reported {
			r.writer.Emit(ms, "Reconcile", running.Event)
		}
		r.reported.Set(running, nil, 10*time.Minute)
	}
}

// earlier returns the shorter of two requeue delays, where 0 means never.
func earlier(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}
