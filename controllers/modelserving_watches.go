package controllers

import (
	"context"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/moveroom"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
	"github.com/gangway-serving/gangway/internal/managermemory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
)

// +kubebuilder:rbac:groups=resource.k8s.io,resources=resourceslices;deviceclasses;devicetaintrules;resourceclaims;resourceclaimtemplates,verbs=list

// newMoveGate returns the gate that checks whether the cluster has capacity to move a failing replica to another node.
// It logs failed checks. The gate caches a failure, so it is logged once for all models.
func newMoveGate(mgr ctrl.Manager, opts Options) *moveroom.Gate {
	return &moveroom.Gate{Now: opts.Clock.Now, Read: func(ctx context.Context) (capacity.View, error) {
		view, err := nodeinventory.ReadSummary(ctx, mgr.GetAPIReader())
		if err != nil {
			mgr.GetLogger().Error(err, "Cannot check the cluster's capacity, so failing replicas restart in place until the next check")
		}
		return view, err
	}}
}

func setupModelServing(mgr ctrl.Manager, opts Options, capabilities *Capabilities, routes *routes, downloads *downloads, policies *foreignmutations.Tracker, gangScheduler *schedulerObjects) error {
	indexer := mgr.GetFieldIndexer()
	if err := gather.Index(context.Background(), indexer); err != nil {
		return err
	}
	if err := indexer.IndexField(context.Background(), &corev1.Pod{}, indexNode, nodeOfPod); err != nil {
		return fmt.Errorf("index Pods by node: %w", err)
	}
	plans := &memos{}
	r := &ModelServingReconciler{
		mutations: policies,
		reserved:  gangScheduler.reservations,
		client:    mgr.GetClient(),
		gather: &gather.ModelServings{
			Cache:      mgr.GetCache(),
			Live:       newLiveReader(mgr.GetAPIReader()),
			Moves:      newMoveGate(mgr, opts),
			Schedulers: detectSchedulers(capabilities),
			Route:      routes.ForModelServing,
			Volcano:    gangScheduler.get,
			Unread:     plans.unread,
			Downloads:  downloads,
		},
		writer: &apply.Writer{
			Client:   mutationAwareClient{mgr.GetClient(), policies},
			Live:     mgr.GetAPIReader(),
			Recorder: mgr.GetEventRecorder(recorderName),
		},
		clock:             opts.Clock,
		failures:          opts.backoff(),
		own:               newOwnWrites(),
		pace:              &pacer{},
		memos:             plans,
		memory:            managermemory.Limit(opts.MemoryLimit),
		reported:          utilcache.NewExpiring(),
		useRevisionHashes: opts.RevisionHashes,
	}
	if opts.InjectPods {
		r.writer.InjectPods()
	}
	all := enqueueModelServings(mgr.GetCache(), func(client.Object) string { return metav1.NamespaceAll })
	b := builder.ControllerManagedBy(mgr).
		Named(modelServingController).
		For(&workloadv1alpha1.ModelServing{}, builder.WithPredicates(r.pace.predicate())).
		Watches(&corev1.Pod{}, enqueueOwner(r.pace), builder.WithPredicates(podPredicate())).
		Watches(&corev1.Service{}, enqueueOwner(r.pace), builder.WithPredicates(changedPredicate())).
		Watches(&appsv1.ControllerRevision{}, enqueueOwner(r.pace), builder.WithPredicates(changedPredicate())).
		Watches(&corev1.Node{}, enqueueOwnersOn(mgr.GetCache()), builder.WithPredicates(nodePredicate())).
		Watches(&corev1.Node{}, enqueueDrainedFrom(mgr.GetCache()), builder.WithPredicates(nodePredicate())).
		Watches(&corev1.PersistentVolumeClaim{}, handler.EnqueueRequestsFromMapFunc(forPVC(routes, routedModelServings))).
		WatchesMetadata(&corev1.Namespace{}, enqueueModelServings(mgr.GetCache(), client.Object.GetName), builder.WithPredicates(queuePredicate())).
		WatchesRawSource(capabilities.Changes(all, slices.Collect(maps.Values(gangCapabilities))...)).
		WithOptions(opts.controller())
	downloads.watch(b)
	c, err := routes.watch(b, routedModelServings).Build(r)
	if err != nil {
		return err
	}
	routes.watchLater(c, routedModelServings)
	capabilities.OnServed(PodGroups, func(context.Context) error { return c.Watch(gangScheduler.changes(r)) })
	for api, capability := range gangCapabilities {
		capabilities.OnServed(capability, func(ctx context.Context) error {
			if err := ownerindex.Add(ctx, indexer, api.NewGang()); err != nil {
				return err
			}
			return c.Watch(source.Kind[client.Object](mgr.GetCache(), api.NewGang(), enqueueOwnerOfGang(mgr.GetCache(), r.pace), podGroupPredicate()))
		})
	}
	return nil
}

// detectSchedulers returns a function that reports which gang schedulers are installed, and their features.
func detectSchedulers(c *Capabilities) func(context.Context) (schedulers.Set, error) {
	return func(ctx context.Context) (schedulers.Set, error) {
		set, err := schedulers.Detect(
			func(api gang.API) (bool, error) { return c.Served(ctx, gangCapabilities[api]) },
			func(field string) (bool, error) { return c.HasSpecField(ctx, PodGroups, field) })
		if err == nil && c.usesKueue {
			set.Kueue.Enabled = true
			set.Kueue.Served, err = c.Served(ctx, kueueWorkloads)
		}
		return set, err
	}
}

// onEvent returns handlers that call enqueue with the object of every event, and with both objects of
// an update.
func onEvent(enqueue func(context.Context, client.Object, workqueue.TypedRateLimitingInterface[reconcile.Request])) handler.Funcs {
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q queue) { enqueue(ctx, e.Object, q) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
			enqueue(ctx, e.ObjectOld, q)
			enqueue(ctx, e.ObjectNew, q)
		},
		DeleteFunc:  func(ctx context.Context, e event.DeleteEvent, q queue) { enqueue(ctx, e.Object, q) },
		GenericFunc: func(ctx context.Context, e event.GenericEvent, q queue) { enqueue(ctx, e.Object, q) },
	}
}

// enqueueOwner returns a handler that enqueues the ModelServing that controls an object or may adopt it. It matches by
// name, so objects of a deleted ModelServing trigger its successor of the same name, which is waiting for their names
// to become free.
func enqueueOwner(pace *pacer) handler.EventHandler {
	return onEvent(func(_ context.Context, obj client.Object, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		addOwner(q, pace, obj)
	})
}

func addOwner(q workqueue.TypedRateLimitingInterface[reconcile.Request], pace *pacer, obj client.Object) {
	name := obj.GetLabels()[names.LabelModelServing]
	if ref := ownerindex.Owner(obj); ref != nil {
		name = ref.Name
	}
	if name != "" {
		key := types.NamespacedName{Namespace: obj.GetNamespace(), Name: name}
		q.AddAfter(reconcile.Request{NamespacedName: key}, pace.delay(key))
	}
}

// enqueueOwnerOfGang returns a handler that enqueues the ModelServing to which a gang (a PodGroup or Kueue Workload)
// belongs. A gang that the scheduler has just created is owned only by its Pods, so its ModelServing is found through a
// Pod.
func enqueueOwnerOfGang(pods client.Reader, pace *pacer) handler.EventHandler {
	return onEvent(func(ctx context.Context, obj client.Object, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		addOwner(q, pace, obj)
		if obj.GetLabels()[names.LabelModelServing] != "" {
			return
		}
		for _, ref := range obj.GetOwnerReferences() {
			pod := &corev1.Pod{}
			if ref.Kind == "Pod" && pods.Get(ctx, client.ObjectKey{Namespace: obj.GetNamespace(), Name: ref.Name}, pod, client.UnsafeDisableDeepCopy) == nil {
				addOwner(q, pace, pod)
				return
			}
		}
	})
}

// indexNode is the name of the cache index of Pods by node name.
const indexNode = "gangway.node"

func nodeOfPod(obj client.Object) []string { return []string{obj.(*corev1.Pod).Spec.NodeName} }

// enqueueOwnersOn returns a handler for Node events that enqueues the ModelServings with Pods on that Node.
func enqueueOwnersOn(reader client.Reader) handler.EventHandler {
	return onEvent(func(ctx context.Context, node client.Object, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		var pods corev1.PodList
		err := reader.List(ctx, &pods, client.MatchingFields{indexNode: node.GetName()}, client.UnsafeDisableDeepCopy)
		if err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list the Pods of a Node", "node", node.GetName())
			return
		}
		for i := range pods.Items {
			if ref := ownerindex.Owner(&pods.Items[i]); ref != nil {
				q.AddAfter(reconcile.Request{Namespace: pods.Items[i].Namespace, Name: ref.Name}, settleDelay)
			}
		}
	})
}

// enqueueDrainedFrom returns a handler for Node events that enqueues the ModelServings whose status is tracking a drain
// of that Node.
func enqueueDrainedFrom(reader client.Reader) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, node client.Object) (requests []reconcile.Request) {
		var all workloadv1alpha1.ModelServingList
		if err := reader.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list the ModelServings")
		}
		for i := range all.Items {
			if slices.Contains(modelinfo.DrainingNodes(&all.Items[i].Status), node.GetName()) {
				requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&all.Items[i])})
			}
		}
		return requests
	})
}

// enqueueModelServings returns a handler that enqueues all ModelServings in the namespace that the given function
// returns for the event's object.
func enqueueModelServings(reader client.Reader, namespace func(client.Object) string) handler.EventHandler {
	return onEvent(func(ctx context.Context, obj client.Object, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		var all workloadv1alpha1.ModelServingList
		if err := reader.List(ctx, &all, client.InNamespace(namespace(obj)), client.UnsafeDisableDeepCopy); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list the ModelServings")
			return
		}
		for i := range all.Items {
			q.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&all.Items[i])})
		}
	})
}
