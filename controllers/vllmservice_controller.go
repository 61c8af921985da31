package controllers

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/controllers/metrics"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// +kubebuilder:rbac:groups=aiinfra.example.com,resources=vllmservices,verbs=get;list;watch
// +kubebuilder:rbac:groups=aiinfra.example.com,resources=vllmservices/status,verbs=update
// +kubebuilder:rbac:groups=aiinfra.example.com,resources=vllmservices/finalizers,verbs=update
// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;list;watch;create;update;delete
// +kubebuilder:rbac:groups=apps,resources=replicasets,verbs=get
// +kubebuilder:rbac:groups="",resources=persistentvolumeclaims,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=pods,verbs=get;list;watch;update;delete
// +kubebuilder:rbac:groups=monitoring.coreos.com,resources=servicemonitors,verbs=get;list;watch;create;update;delete

// vllmServiceController is the name of the controller in logs and metrics.
const vllmServiceController = "vllmservice"

// VLLMServiceReconciler reconciles VLLMServices. The only state that it keeps between reconciles is the backoff after
// failures and the mutations made by admission.
type VLLMServiceReconciler struct {
	client    client.Client
	gather    *gather.VLLMServices
	volcano   *schedulerObjects
	writer    *apply.Writer
	mutations *foreignmutations.Tracker
	clock     clock.PassiveClock
	failures  workqueue.TypedRateLimiter[reconcile.Request]

	capabilities *Capabilities
}

// Reconcile gathers a VLLMService's state, computes a plan, applies it, updates the status and emits Events. Failed
// writes are reported in the status and retried with backoff. Reconcile returns an error only when it cannot compute or
// write the status.
func (r *VLLMServiceReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	v := &aiinfrav1alpha1.VLLMService{}
	if err := r.client.Get(ctx, req.NamespacedName, v); err != nil {
		if apierrors.IsNotFound(err) {
			r.failures.Forget(req)
			deleteVLLMMetrics(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	terminating, err := isTerminating(ctx, r.client, v)
	if err != nil {
		return ctrl.Result{}, err
	}
	if terminating {
		deleteVLLMMetrics(req.NamespacedName) // A finalizer can keep the object for a long time, during which it is not expected to serve.
		return ctrl.Result{}, nil
	}
	start := time.Now()
	defer func() { metrics.ObservePass(vllmServiceController, time.Since(start)) }()

	snapshot, err := r.gather.Snapshot(ctx, v)
	if err != nil {
		return ctrl.Result{}, err
	}
	if err := r.addKueue(ctx, &snapshot); err != nil {
		return ctrl.Result{}, err
	}
	recheck, err := r.volcano.explainPods(ctx, &snapshot)
	if err != nil {
		return ctrl.Result{}, err
	}
	now, undone := r.clock.Now(), undoAdmission(r.mutations, &snapshot.Route)
	planStart := time.Now()
	p := vllm.Compute(snapshot, now)
	metrics.ObservePlan(vllmServiceController, time.Since(planStart))

	faults := r.writer.Do(ctx, v, apply.Work{Sequences: p.Sequences}).Faults
	if ctx.Err() != nil {
		return ctrl.Result{}, ctx.Err()
	}
	if !undone && undoAdmission(r.mutations, &snapshot.Route) {
		return ctrl.Result{RequeueAfter: cacheRetry}, nil // The planned status is outdated.
	}
	status, events := p.StatusAfter(snapshot, faults, now)
	reportVLLMMetrics(v, &status)
	_, wrote, err := apply.Status(ctx, r.client, v, func(v *aiinfrav1alpha1.VLLMService) { status.DeepCopyInto(&v.Status) })
	switch {
	case apierrors.IsConflict(err): // The cache was stale.
		return ctrl.Result{RequeueAfter: r.failures.When(req)}, nil
	case err != nil:
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if wrote {
		r.emit(ctx, v, events)
	}
	if len(action.Retriable(faults)) > 0 {
		return ctrl.Result{RequeueAfter: earlier(r.failures.When(req), p.RequeueAfter)}, nil
	}
	r.failures.Forget(req)
	return ctrl.Result{RequeueAfter: earlier(recheck, p.RequeueAfter)}, nil
}

// emit emits and logs Events. Call it after the status update that they describe.
func (r *VLLMServiceReconciler) emit(ctx context.Context, v *aiinfrav1alpha1.VLLMService, events []action.Event) {
	log := ctrl.LoggerFrom(ctx)
	for _, e := range events {
		log.Info("transition", "reason", e.Reason, "message", e.Message, "warning", e.Type == corev1.EventTypeWarning)
		r.writer.Emit(v, "Reconcile", e)
	}
}

func setupVLLMService(mgr ctrl.Manager, opts Options, caps *Capabilities, routes *routes, downloads *downloads, policies *foreignmutations.Tracker, gangScheduler *schedulerObjects) error {
	pods, err := vllmPods(mgr, opts.Namespaces)
	if err != nil {
		return err
	}
	r := &VLLMServiceReconciler{
		mutations: policies,
		volcano:   gangScheduler,
		client:    mgr.GetClient(),
		gather: &gather.VLLMServices{
			Cache: mgr.GetCache(), Live: newLiveReader(mgr.GetAPIReader()), Routes: routes.Routes, Pods: pods, Downloads: downloads,
			Monitors: func(ctx context.Context) (bool, error) { return caps.Served(ctx, ServiceMonitors) },
		},
		writer: &apply.Writer{
			Client: mutationAwareClient{mgr.GetClient(), policies}, Live: mgr.GetAPIReader(),
			Recorder: mgr.GetEventRecorder(recorderName),
		},
		clock:    opts.Clock,
		failures: opts.backoff(),

		capabilities: caps,
	}
	b := ctrl.NewControllerManagedBy(mgr).
		Named(vllmServiceController).
		// Do not filter out status updates. A reconcile that reads a stale status from the cache may see nothing to
		// update, so the status event must trigger another reconcile.
		For(&aiinfrav1alpha1.VLLMService{}, builder.WithPredicates(changedPredicate())).
		Owns(&appsv1.Deployment{}).
		Owns(&corev1.Service{}).
		Watches(&corev1.PersistentVolumeClaim{}, handler.EnqueueRequestsFromMapFunc(forPVC(routes, routedVLLMServices))).
		WatchesRawSource(source.Kind[client.Object](pods, &corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(namedByLabel(names.LabelVLLMService)), podPredicate())).
		WatchesRawSource(caps.Changes(enqueueVLLMServices(routes, isMonitored), ServiceMonitors)).
		WatchesRawSource(caps.Changes(enqueueVLLMServices(routes, usesQueue), kueueWorkloads)).
		WithOptions(opts.controller())
	downloads.watch(b)
	c, err := routes.watch(b, routedVLLMServices).Build(r)
	if err != nil {
		return err
	}
	routes.watchLater(c, routedVLLMServices)
	caps.OnServed(ServiceMonitors, func(context.Context) error {
		monitor := &unstructured.Unstructured{}
		monitor.SetGroupVersionKind(vllm.ServiceMonitorKind())
		owner := handler.EnqueueRequestForOwner(mgr.GetScheme(), mgr.GetRESTMapper(), &aiinfrav1alpha1.VLLMService{}, handler.OnlyControllerOwner())
		return c.Watch(source.Kind[client.Object](mgr.GetCache(), monitor, owner))
	})
	caps.OnServed(kueueWorkloads, func(context.Context) error {
		return c.Watch(source.Kind[client.Object](mgr.GetCache(), kueue.API.NewGang(), handler.EnqueueRequestsFromMapFunc(forWorkload(pods)), podGroupPredicate()))
	})
	return nil
}

// forPVC returns a function that maps a PersistentVolumeClaim to the models of the given kind that use it.
func forPVC(routes *routes, kind routedKind) handler.MapFunc {
	return func(ctx context.Context, pvc client.Object) []reconcile.Request {
		return requests(routes.find(ctx, kind, nil,
			client.InNamespace(pvc.GetNamespace()), client.MatchingFields{gather.IndexPVC: pvc.GetName()}))
	}
}

func isMonitored(obj client.Object) bool {
	v, ok := obj.(*aiinfrav1alpha1.VLLMService)
	return ok && v.Spec.Monitoring != nil && v.Spec.Monitoring.Enabled
}

// enqueueVLLMServices returns a handler that enqueues all VLLMServices that depend on an optional API, as reported by
// usesAPI.
func enqueueVLLMServices(routes *routes, usesAPI func(client.Object) bool) handler.EventHandler {
	return handler.Funcs{
		GenericFunc: func(ctx context.Context, _ event.GenericEvent, q workqueue.TypedRateLimitingInterface[reconcile.Request]) {
			for _, req := range requests(routes.find(ctx, routedVLLMServices, usesAPI)) {
				q.Add(req)
			}
		},
	}
}
