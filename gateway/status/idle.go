package status

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// The leader tells the manager which models can sleep. It combines what data planes have reported to any replica in a
// condition of each model's own HTTPRoute, so it needs no permission to change models.

// +kubebuilder:rbac:groups="",resources=pods,verbs=get;list;watch

// reconnectTime is how long a new leader doubts older Leases: all replicas may have been down.
const reconnectTime = 15 * time.Second

// sleeper is a model that scales to zero.
type sleeper struct {
	idle time.Duration
	// gateways route to it. They are sorted.
	gateways []types.NamespacedName
}

// sleepers are those of the last translation.
type sleepers struct {
	trigger
	started time.Time
	byModel atomic.Pointer[map[string]sleeper]
}

// Start implements source.Source.
func (s *sleepers) Start(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	s.started = time.Now()
	return s.trigger.Start(ctx, queue)
}

func (s *sleepers) publish(result *translate.Result) {
	next := map[string]sleeper{}
	for gateway, snapshot := range result.Snapshots {
		for i := range snapshot.Backends {
			if z := &snapshot.Backends[i].ScaleToZero; z.Model != "" && !slices.Contains(next[z.Model].gateways, gateway) {
				next[z.Model] = sleeper{z.Idle, append(next[z.Model].gateways, gateway)}
				slices.SortFunc(next[z.Model].gateways, func(a, b types.NamespacedName) int { return cmp.Compare(a.String(), b.String()) })
			}
		}
	}
	last := ptr.Deref(s.byModel.Swap(&next), nil)
	for _, all := range []map[string]sleeper{last, next} {
		for model := range all {
			if !reflect.DeepEqual(last[model], next[model]) {
				s.add(models.RouteOf(model))
			}
		}
	}
}

// routesOf returns the HTTPRoutes that depend on the Pod or Lease of a data plane.
func (s *sleepers) routesOf(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	gateway := gatewayOf(ctx, o)[0].NamespacedName
	for model, m := range ptr.Deref(s.byModel.Load(), nil) {
		if slices.Contains(m.gateways, gateway) {
			requests = append(requests, reconcile.Request{NamespacedName: models.RouteOf(model)})
		}
	}
	return requests
}

func (w *Writer) reconcileIdle(ctx context.Context, request reconcile.Request) (result reconcile.Result, err error) {
	all, route := w.sleepers.byModel.Load(), &gatewayv1.HTTPRoute{}
	if all == nil {
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	if err := w.client.Get(ctx, request.NamespacedName, route); err != nil {
		return result, client.IgnoreNotFound(err)
	}
	owner := metav1.GetControllerOfNoCopy(route)
	i := slices.IndexFunc(route.Status.Parents, func(p gatewayv1.RouteParentStatus) bool { return p.ControllerName == w.options.ControllerName })
	if owner == nil || i < 0 {
		return result, nil
	}
	model, entry, changed := demand.Key(owner.Kind, route.Namespace, owner.Name), &route.Status.Parents[i], false
	own := types.NamespacedName{Namespace: cmp.Or(string(ptr.Deref(entry.ParentRef.Namespace, "")), route.Namespace), Name: string(entry.ParentRef.Name)}
	if m := (*all)[model]; slices.Contains(m.gateways, own) {
		c, err := w.judge(ctx, model, m, meta.IsStatusConditionTrue(entry.Conditions, names.ConditionIdle))
		if err != nil {
			return result, err
		}
		c.ObservedGeneration = route.Generation
		changed = meta.SetStatusCondition(&entry.Conditions, c)
		if left := reconnectTime + time.Second - time.Since(w.sleepers.started); left > 0 {
			result.RequeueAfter = left
		}
	} else {
		changed = meta.RemoveStatusCondition(&entry.Conditions, names.ConditionIdle)
	}
	if changed {
		if _, err := w.update(ctx, route); err != nil {
			return reconcile.Result{}, err
		}
	}
	return result, nil
}

func (w *Writer) judge(ctx context.Context, model string, m sleeper, asleep bool) (c metav1.Condition, err error) {
	planes, err := w.witnesses(ctx, model, m.gateways)
	if c = idleCondition(planes, asleep, m.idle); err != nil || asleep || c.Status == metav1.ConditionFalse || !w.options.ReplicasArePods {
		return c, err
	}
	// A replica that is lost with its node does not release its Leases.
	for i, p := range planes {
		err := w.live.Get(ctx, types.NamespacedName{Namespace: w.options.Namespace, Name: p.replica}, &corev1.Pod{})
		if apierrors.IsNotFound(err) {
			planes[i].replica = ""
		} else if err != nil {
			return c, err
		}
	}
	return idleCondition(planes, asleep, m.idle), nil
}

// witnesses include terminating data planes, which can still have streams.
func (w *Writer) witnesses(ctx context.Context, model string, gateways []types.NamespacedName) (all []witness, err error) {
	for _, gateway := range gateways {
		pods := &corev1.PodList{}
		if err := w.dataPlanes.List(ctx, pods, ofGateway(gateway)...); err != nil {
			return nil, err
		}
		for i := range pods.Items {
			pod, lease := &pods.Items[i], &coordinationv1.Lease{}
			if pod.Status.Phase != corev1.PodRunning || pod.Labels[names.LabelManagedBy] != names.ManagedByGangway {
				continue
			}
			name := client.ObjectKeyFromObject(pod)
			if err := w.dataPlanes.Get(ctx, name, lease); client.IgnoreNotFound(err) != nil {
				return nil, err
			}
			all = append(all, w.sleepers.witness(name.String(), lease, model))
		}
	}
	slices.SortFunc(all, func(a, b witness) int { return cmp.Compare(a.name, b.name) })
	return all, nil
}

func (s *sleepers) witness(name string, lease *coordinationv1.Lease, model string) witness {
	report, _, err := nodes.Read(lease)
	if err != nil {
		return witness{name: name}
	}
	p := witness{name: name, state: report.Demand[model], configured: ptr.Deref(report.Healthy, false)}
	if written := lease.Spec.RenewTime; time.Since(s.started) > reconnectTime || written != nil && written.After(s.started) {
		p.replica = ptr.Deref(lease.Spec.HolderIdentity, "")
	}
	return p
}
