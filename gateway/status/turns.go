package status

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/internal/sharing"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/kube/inventory"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file reads what package sharing needs, and stores its decisions. One pass has all models with yieldSeconds, so that no
// two of them count on the same GPUs. It reads nodes, Pods and whole models from the API server, and only while a model waits.

// +kubebuilder:rbac:groups="",resources=nodes;pods,verbs=list
// +kubebuilder:rbac:groups=scheduling.k8s.io,resources=priorityclasses,verbs=list

// turnInterval is the time between two passes while a model waits. No watch tells of the Pods of other tools.
const turnInterval = 2 * time.Second

// turns is the state of the one worker that makes these passes.
type turns struct {
	trigger
	// awaitsPods says that a turn is under way, so that each translation can have the change of a Pod that it waits for.
	awaitsPods atomic.Bool
	// replaced has the resourceVersion that each route had before the last pass wrote it.
	replaced map[types.UID]string
	// restsUntil keeps a cluster that takes more than a second to list from being listed without a break.
	restsUntil time.Time
}

// allTurns is the only request of that worker.
var allTurns = types.NamespacedName{Name: "turns"}

// Start implements source.Source. A new leader goes on with the stored turns.
func (t *turns) Start(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	defer t.add(allTurns)
	return t.trigger.Start(ctx, queue)
}

// sharer is where a model with yieldSeconds is stored.
type sharer struct {
	sleeper
	route *gatewayv1.HTTPRoute
	entry *gatewayv1.RouteParentStatus
	// planes are those of its Gateways.
	planes []witness
}

func (w *Writer) reconcileTurns(ctx context.Context, _ reconcile.Request) (result reconcile.Result, _ error) {
	sharers, all, err := w.readSharers(ctx)
	if err != nil || len(all) == 0 {
		return result, err
	}
	if slices.ContainsFunc(sharers, func(s sharer) bool { return w.turns.replaced[s.route.UID] == s.route.ResourceVersion }) {
		return reconcile.Result{RequeueAfter: turnInterval}, nil // The write starts a pass when it reaches the cache.
	}
	if left := w.loads.Doubts() + time.Second; left > 0 {
		result.RequeueAfter = left
	}
	var cluster *sharing.Cluster
	if slices.ContainsFunc(all, func(m sharing.Model) bool { return m.NeedsCluster() }) {
		if left := time.Until(w.turns.restsUntil); left > 0 {
			return reconcile.Result{RequeueAfter: left}, nil
		}
		start := time.Now()
		cluster, err = w.readCluster(ctx, all)
		if err != nil {
			return reconcile.Result{}, err
		}
		took := time.Since(start)
		w.turns.restsUntil, result.RequeueAfter = time.Now().Add(took-time.Second), turnInterval+4*took
	}
	decisions := sharing.Decide(all, cluster, time.Now())
	w.turns.awaitsPods.Store(slices.ContainsFunc(decisions, func(d sharing.Decision) bool {
		return d.Turn.Phase == turn.Next || d.Turn.Phase == turn.Asked
	}))
	if err := w.storeTurns(ctx, sharers, decisions); err != nil {
		return reconcile.Result{}, err
	}
	return result, nil
}

// readSharers returns the models with yieldSeconds as the caches have them, in two lists of the same order.
func (w *Writer) readSharers(ctx context.Context) (sharers []sharer, all []sharing.Model, _ error) {
	sleepers := ptr.Deref(w.sleepers.sharing.Load(), nil)
	for _, key := range slices.Sorted(maps.Keys(sleepers)) {
		s := sharer{sleeper: sleepers[key], route: &gatewayv1.HTTPRoute{}}
		if err := w.client.Get(ctx, models.RouteOf(key), s.route); client.IgnoreNotFound(err) != nil {
			return nil, nil, err
		}
		model, entry, gateway := w.ownEntry(s.route)
		if model != key || !slices.Contains(s.gateways, gateway) {
			continue
		}
		planes, err := w.loads.Of(ctx, s.gateways...)
		if err == nil {
			err = w.loads.CheckReplicas(ctx, planes)
		}
		if err != nil {
			return nil, nil, err
		}
		s.entry, s.planes = entry, witnesses(planes, key)
		sharers, all = append(sharers, s), append(all, sharing.Model{
			Owner: models.OwnerOf(key), Pool: w.loads.PoolOf(s.route.Namespace), Yield: s.yield, Hold: s.hold,
			Turn: turn.Read(entry.Conditions), IsAsleep: meta.IsStatusConditionTrue(entry.Conditions, names.ConditionIdle),
			Reports: sumOfUses(s.planes, s.idle), IsUnschedulable: s.isUnschedulable,
		})
	}
	return sharers, all, nil
}

// readCluster also sets the Workload of each model. It returns nil if the control plane may not list all nodes and Pods.
func (w *Writer) readCluster(ctx context.Context, all []sharing.Model) (*sharing.Cluster, error) {
	var classes schedulingv1.PriorityClassList
	switch err := w.live.List(ctx, &classes); {
	case apierrors.IsForbidden(err):
		logRefusal(ctx, err.Error())
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("list PriorityClasses: %w", err)
	}
	byOwner, kinds := map[capacity.Owner]*sharing.Model{}, sets.New[capacity.Owner]()
	for i := range all {
		byOwner[all[i].Owner] = &all[i]
		kinds.Insert(capacity.Owner{Namespace: all[i].Namespace, Kind: all[i].Kind})
	}
	for kind := range kinds {
		var servings workloadv1alpha1.ModelServingList
		var services aiinfrav1alpha1.VLLMServiceList
		list := map[string]client.ObjectList{capacity.KindModelServing: &servings, capacity.KindVLLMService: &services}[kind.Kind]
		if err := w.live.List(ctx, list, client.InNamespace(kind.Namespace)); err != nil {
			return nil, fmt.Errorf("list the models of namespace %q: %w", kind.Namespace, err)
		}
		named := func(name string) *sharing.Model {
			return byOwner[capacity.Owner{Namespace: kind.Namespace, Kind: kind.Kind, Name: name}]
		}
		for i := range servings.Items {
			if m := named(servings.Items[i].Name); m != nil {
				m.Workload = sharing.OfModelServing(&servings.Items[i], classes.Items)
			}
		}
		for i := range services.Items {
			if m := named(services.Items[i].Name); m != nil {
				m.Workload = sharing.OfVLLMService(&services.Items[i], classes.Items)
			}
		}
	}
	found, err := inventory.Read(ctx, w.live, "")
	if err != nil {
		return nil, err
	}
	if len(found.Missing) > 0 {
		logRefusal(ctx, found.Missing[0])
		return nil, nil
	}
	return &sharing.Cluster{Cluster: found.Cluster, Pods: found.Pods}, nil
}

// logRefusal logs a missing permission. It is no error of the pass, because requests must still wake their models.
func logRefusal(ctx context.Context, refusal string) {
	ctrl.LoggerFrom(ctx).Info("No model gives way until the ClusterRole gangway-gateway is that of this release", "reason", refusal)
}

// storeTurns writes the routes that change. The models that give way come first, and those that wake last: if a write fails, no
// model counts on room that is not freed. It stops at a conflict, because the change of that route starts another pass.
func (w *Writer) storeTurns(ctx context.Context, sharers []sharer, decisions []sharing.Decision) error {
	order := make([]int, len(sharers))
	for i := range order {
		order[i] = i
	}
	rank := map[turn.Phase]int{turn.GaveWay: -1, turn.Next: 1, turn.Woken: 1}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(rank[decisions[a].Turn.Phase], rank[decisions[b].Turn.Phase]) })
	w.turns.replaced = map[types.UID]string{}
	for _, i := range order {
		s, d := sharers[i], decisions[i]
		idleChanged := setCondition(s.entry, names.ConditionIdle, new(turnCondition(d, s.planes, s.idle)), s.route.Generation)
		if turnChanged := setCondition(s.entry, turn.ConditionType, d.Turn.Condition(), s.route.Generation); !idleChanged && !turnChanged {
			continue
		}
		before := s.route.ResourceVersion
		if written, err := w.update(ctx, s.route); !written {
			return err
		}
		if s.route.ResourceVersion != before {
			w.turns.replaced[s.route.UID] = before
		}
	}
	return nil
}

// turnsOfPlane starts a pass if the Pod or Lease of a data plane concerns a model with yieldSeconds.
func (s *sleepers) turnsOfPlane(ctx context.Context, o client.Object) []reconcile.Request {
	gateway := gatewayOf(ctx, o)[0].NamespacedName
	for _, m := range ptr.Deref(s.sharing.Load(), nil) {
		if slices.Contains(m.gateways, gateway) {
			return []reconcile.Request{{NamespacedName: allTurns}}
		}
	}
	return nil
}

// turnsOfRoute starts a pass for the route of a model with yieldSeconds.
func (s *sleepers) turnsOfRoute(_ context.Context, route client.Object) []reconcile.Request {
	if _, shares := ptr.Deref(s.sharing.Load(), nil)[modelOf(route)]; shares {
		return []reconcile.Request{{NamespacedName: allTurns}}
	}
	return nil
}
