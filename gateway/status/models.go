package status

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/internal/scaletozero"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// The control plane's leader tells the manager what proxy Pods have reported to any control plane replica: which models
// can scale to zero, and which Pods are drained or hung. The leader writes this to each model's own HTTPRoute, so that
// it does not need permission to change models.

// +kubebuilder:rbac:groups="",resources=pods,verbs=get;list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=patch

// Loads returns a view of the models' load across all proxy Pods, which the Writer reads from the Pods' Leases.
func (w *Writer) Loads() *fleet.View { return w.loads }

// routesOfLease returns a reconcile request for the HTTPRoute of each model whose Pods are mentioned in a proxy Pod's
// Lease.
func (w *Writer) routesOfLease(_ context.Context, lease *coordinationv1.Lease) (requests []reconcile.Request) {
	if report := w.loads.Read(lease); report != nil {
		for model, l := range report.Load.ByModel {
			if isModel := strings.Count(model, "/") == 2; isModel && l.ConcernsPods() {
				requests = append(requests, reconcile.Request{NamespacedName: modelbackends.RouteOf(model)})
			}
		}
	}
	return requests
}

// beyondLoad filters out Lease updates that change only the reported load. Such updates are frequent, and must not
// trigger a reconcile for every model.
var beyondLoad = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	state := func(o client.Object) []any {
		lease := o.(*coordinationv1.Lease)
		report, until, err := nodes.Read(lease)
		if err == nil {
			l := report.Load
			report.Load = demand.Stored{StoreFailure: l.StoreFailure, UsageStore: l.UsageStore, CanReport: l.CanReport, AuditLog: l.AuditLog}
		}
		return []any{report, until, lease.Spec.HolderIdentity}
	}
	return !reflect.DeepEqual(state(e.ObjectOld), state(e.ObjectNew))
}}

func (w *Writer) reconcileModel(ctx context.Context, request reconcile.Request) (result reconcile.Result, err error) {
	if !w.scaleToZero.HasTranslation() {
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	route := &gatewayv1.HTTPRoute{}
	if err := w.client.Get(ctx, request.NamespacedName, route); err != nil {
		return result, client.IgnoreNotFound(err)
	}
	model, entry, own := w.ownEntry(route)
	if entry == nil {
		return result, nil
	}
	scaleToZeroChanged, recheck, err := w.setScaleToZeroConditions(ctx, route)
	if err != nil {
		return result, err
	}
	result.RequeueAfter = recheck
	report, isWatched, err := w.loads.Servers(ctx, model, own, podreport.Read(route, metav1.GetControllerOfNoCopy(route).UID))
	if err != nil {
		return reconcile.Result{}, err
	}
	switch err := w.annotate(ctx, route, report); {
	case apierrors.IsConflict(err), apierrors.IsNotFound(err):
		return result, nil // The change to the route triggers another reconcile.
	case err != nil:
		// An admission policy that forbids the patch must not prevent a model from scaling up from zero or from
		// draining.
		ctrl.LoggerFrom(ctx).Error(err, "The report on the servers of a model is only in the condition of its route")
	}
	var pods *metav1.Condition
	if report != nil {
		pods = new(report.Condition())
	}
	if isWatched {
		result.RequeueAfter = demand.Interval
	}
	podsChanged := setCondition(entry, podreport.ConditionType, pods, route.Generation)
	if scaleToZeroChanged || podsChanged {
		if _, err := w.update(ctx, route); err != nil {
			return reconcile.Result{}, err
		}
	}
	return result, nil
}

// setScaleToZeroConditions sets the schedule and idle conditions in a route that has this controller's status entry. It
// does not write the route to the API server.
func (w *Writer) setScaleToZeroConditions(ctx context.Context, route *gatewayv1.HTTPRoute) (changed bool, recheck time.Duration, _ error) {
	model, entry, own := w.ownEntry(route)
	schedule, err := w.scaleToZero.Schedule(ctx, model, entry.Conditions)
	if err != nil {
		return false, 0, err
	}
	scheduleChanged := setCondition(entry, scaletozero.ConditionSchedule, schedule, route.Generation)
	now := time.Now()
	idle, isSwappable, err := w.scaleToZero.Idle(ctx, model, own, entry.Conditions, now)
	if err != nil || isSwappable {
		return scheduleChanged, 0, err
	}
	if idle != nil {
		recheck = w.scaleToZero.Recheck(model, entry.Conditions, now)
	}
	hadSwap := meta.RemoveStatusCondition(&entry.Conditions, swapstate.ConditionType)
	idleChanged := setCondition(entry, names.ConditionIdle, idle, route.Generation)
	return scheduleChanged || hadSwap || idleChanged, recheck, nil
}

// ownEntry returns the model that owns a route, this controller's entry in the route's status, and the Gateway of that
// entry. All results are empty if the model or the entry is missing.
func (w *Writer) ownEntry(route *gatewayv1.HTTPRoute) (model string, entry *gatewayv1.RouteParentStatus, gateway types.NamespacedName) {
	i := slices.IndexFunc(route.Status.Parents, func(p gatewayv1.RouteParentStatus) bool { return p.ControllerName == w.options.ControllerName })
	if i < 0 || modelbackends.OfRoute(route) == "" {
		return "", nil, gateway
	}
	entry = &route.Status.Parents[i]
	gateway = types.NamespacedName{Namespace: cmp.Or(string(ptr.Deref(entry.ParentRef.Namespace, "")), route.Namespace), Name: string(entry.ParentRef.Name)}
	return modelbackends.OfRoute(route), entry, gateway
}

// ownRoutes implements scaletozero.Routes. It lets the scale-to-zero loop read and write this controller's status entry
// in a model's HTTPRoute.
type ownRoutes struct{ w *Writer }

func (r ownRoutes) Entry(route *gatewayv1.HTTPRoute) (string, *gatewayv1.RouteParentStatus, types.NamespacedName) {
	return r.w.ownEntry(route)
}

func (r ownRoutes) Store(ctx context.Context, route *gatewayv1.HTTPRoute, v scaletozero.Decision) (isStored bool, err error) {
	_, entry, _ := r.w.ownEntry(route)
	idleChanged := setCondition(entry, names.ConditionIdle, &v.Idle, route.Generation)
	swapChanged := setCondition(entry, swapstate.ConditionType, v.Swap.Condition(), route.Generation)
	if !idleChanged && !swapChanged {
		return true, nil
	}
	return r.w.update(ctx, route)
}

// annotate stores a report in the route's annotation, and copies the patched metadata back to route.
func (w *Writer) annotate(ctx context.Context, route *gatewayv1.HTTPRoute, report *podreport.Report) error {
	annotated := route.DeepCopy()
	report.Annotate(annotated)
	if annotated.Annotations[podreport.Annotation] == route.Annotations[podreport.Annotation] {
		return nil
	}
	if err := w.client.Patch(ctx, annotated, client.MergeFromWithOptions(route, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("annotate HTTPRoute %q: %w", route.Name, err)
	}
	route.ObjectMeta = annotated.ObjectMeta
	return nil
}

// setCondition sets a condition in a route's status entry, or removes the condition if c is nil. It reports whether the
// entry changed.
func setCondition(entry *gatewayv1.RouteParentStatus, conditionType string, c *metav1.Condition, generation int64) (changed bool) {
	if c == nil {
		return meta.RemoveStatusCondition(&entry.Conditions, conditionType)
	}
	c.ObservedGeneration = generation
	return meta.SetStatusCondition(&entry.Conditions, *c)
}

// onAllReplicas is a Runnable that starts a cache without waiting for leader election.
type onAllReplicas struct {
	start func(context.Context) error
}

// Start implements manager.Runnable.
func (r onAllReplicas) Start(ctx context.Context) error { return r.start(ctx) }

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (onAllReplicas) NeedLeaderElection() bool { return false }
