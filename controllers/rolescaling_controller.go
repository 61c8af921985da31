package controllers

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/controllers/metrics"
	"github.com/gangway-serving/gangway/internal/kube/scalingadapters"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

// +kubebuilder:rbac:groups=gangway.dev,resources=rolescalingadapters,verbs=list;watch;patch
// +kubebuilder:rbac:groups=gangway.dev,resources=rolescalingadapters/status,verbs=update
// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings,verbs=patch

// roleScalingController is the name of the controller in logs and metrics.
const roleScalingController = "rolescaling"

// RoleScalingReconciler copies the replica counts of RoleScalingAdapters to the roles of a ModelServing. Requests are
// keyed by the ModelServing's name, because its adapters depend on each other.
type RoleScalingReconciler struct {
	client   client.Client
	served   func(context.Context) (bool, error)
	writer   *apply.Writer
	failures workqueue.TypedRateLimiter[reconcile.Request]
}

// Reconcile processes all RoleScalingAdapters of one ModelServing.
func (r *RoleScalingReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if served, err := r.served(ctx); !served || err != nil {
		return ctrl.Result{}, err
	}
	all, err := scalingadapters.Of(ctx, r.client, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	if len(all) == 0 {
		r.failures.Forget(req)
		return ctrl.Result{}, nil
	}
	start := time.Now()
	defer func() { metrics.ObservePass(roleScalingController, time.Since(start)) }()

	ms := &workloadv1alpha1.ModelServing{}
	if err := r.client.Get(ctx, req.NamespacedName, ms); apierrors.IsNotFound(err) {
		ms = nil
	} else if err != nil {
		return ctrl.Result{}, fmt.Errorf("get the ModelServing: %w", err)
	}
	retry := false
	for _, d := range rolescaling.Compute(ms, all) {
		rejected, err := r.applyDecision(ctx, ms, d)
		if err != nil && !apierrors.IsConflict(err) {
			return ctrl.Result{}, client.IgnoreNotFound(err)
		}
		retry = retry || rejected || err != nil // A conflict means that the cache was stale.
	}
	if retry {
		return ctrl.Result{RequeueAfter: r.failures.When(req)}, nil
	}
	r.failures.Forget(req)
	return ctrl.Result{}, nil
}

// applyDecision performs the writes for one RoleScalingAdapter: it initializes the adapter's replicas and scales the
// role if needed, and then updates the adapter's status. rejected is true if the API server did not accept the role's
// new replica count.
func (r *RoleScalingReconciler) applyDecision(ctx context.Context, ms *workloadv1alpha1.ModelServing, d rolescaling.Decision) (rejected bool, err error) {
	adapter := d.Adapter
	if d.Initial != nil {
		before := adapter.DeepCopy()
		adapter.Spec.Replicas = d.Initial
		if err := r.client.Patch(ctx, adapter, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
			return false, fmt.Errorf("set the replicas of RoleScalingAdapter %q: %w", adapter.Name, err)
		}
	}
	if d.Change != nil {
		var response apierrors.APIStatus
		switch err := r.scale(ctx, ms, adapter.Name, *d.Change); {
		case apierrors.IsConflict(err):
			return false, err
		case errors.As(err, &response):
			rejected = true
			d.Reject(err.Error())
		case err != nil:
			return false, fmt.Errorf("scale role %q of ModelServing %q: %w", d.Change.Role, ms.Name, err)
		}
	}
	_, _, err = apply.Status(ctx, r.client, adapter, func(a *gangwayv1alpha1.RoleScalingAdapter) {
		a.Status.ObservedGeneration = a.Generation
		a.Status.Replicas, a.Status.Selector = d.Replicas, d.Selector
		d.Ready.ObservedGeneration = a.Generation
		meta.SetStatusCondition(&a.Status.Conditions, d.Ready)
	})
	return rejected, err
}

// scale patches a role's replica count and nothing else, because the spec can have fields that this version of Gangway
// does not know. It fails with a conflict if ms has changed.
func (r *RoleScalingReconciler) scale(ctx context.Context, ms *workloadv1alpha1.ModelServing, adapter string, c rolescaling.Change) error {
	patch, err := json.Marshal([]map[string]any{
		{"op": "replace", "path": "/metadata/resourceVersion", "value": ms.ResourceVersion},
		{"op": "add", "path": fmt.Sprintf("/spec/template/roles/%d/replicas", c.Index), "value": c.To},
	})
	if err != nil {
		return err
	}
	write := action.Action{Verb: action.Update, Object: ms, Reason: workloadv1alpha1.EventRoleScaled}
	if err := r.client.Patch(ctx, ms, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(scalingadapters.FieldManager)); err != nil {
		return err
	}
	if ptr.Deref(ms.Spec.Template.Roles[c.Index].Replicas, 1) != c.To {
		// Gangway's webhook keeps the old replica count if the adapter has changed in the meantime.
		return apierrors.NewBadRequest("an admission webhook or policy reverted the change")
	}
	metrics.RecordWrite(write, workloadv1alpha1.ModelServingKind)
	event := action.Event{
		Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventRoleScaled, Field: fmt.Sprintf("spec.template.roles{%s}", c.Role),
		Message: fmt.Sprintf("RoleScalingAdapter %q changed the replicas of role %q in each ServingGroup from %d to %d", adapter, c.Role, c.From, c.To),
	}
	ctrl.LoggerFrom(ctx).Info("transition", "reason", event.Reason, "message", event.Message, "warning", false)
	r.writer.Emit(ms, "Reconcile", event)
	return nil
}

func setupRoleScaling(mgr ctrl.Manager, opts Options, capabilities *Capabilities) error {
	r := &RoleScalingReconciler{
		client:   mgr.GetClient(),
		served:   func(ctx context.Context) (bool, error) { return capabilities.Served(ctx, RoleScalingAdapters) },
		writer:   &apply.Writer{Client: mgr.GetClient(), Recorder: mgr.GetEventRecorder(recorderName)},
		failures: opts.backoff(),
	}
	c, err := builder.ControllerManagedBy(mgr).
		Named(roleScalingController).
		Watches(&workloadv1alpha1.ModelServing{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(onUpdate(roleReplicasChanged))).
		WithOptions(opts.controller()).
		Build(r)
	if err != nil {
		return err
	}
	capabilities.OnServed(RoleScalingAdapters, func(context.Context) error {
		// Do not filter out status updates. A reconcile that reads a stale status from the cache may see nothing to
		// update, so the status event must trigger another reconcile.
		return c.Watch(source.Kind[client.Object](mgr.GetCache(), &gangwayv1alpha1.RoleScalingAdapter{}, enqueueScaled(), changedPredicate()))
	})
	return nil
}

func roleReplicasChanged(before, after *workloadv1alpha1.ModelServing) bool {
	return before.UID != after.UID || before.Generation != after.Generation ||
		before.Status.ServingReplicas != after.Status.ServingReplicas || !slices.Equal(before.Status.Roles, after.Status.Roles)
}

// enqueueScaled returns a handler that enqueues the ModelServing that a RoleScalingAdapter scales.
func enqueueScaled() handler.EventHandler {
	return onEvent(func(_ context.Context, obj client.Object, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		if adapter, ok := obj.(*gangwayv1alpha1.RoleScalingAdapter); ok {
			q.Add(reconcile.Request{Namespace: adapter.Namespace, Name: adapter.Spec.ModelServing})
		}
	})
}
