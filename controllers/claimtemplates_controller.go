package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/controllers/internal/claimtemplates"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// +kubebuilder:rbac:groups=resource.k8s.io,resources=resourceclaimtemplates,verbs=list;watch;patch;delete

// claimTemplateCheckInterval is how often the manager checks whether it can list ResourceClaimTemplates, until it can.
// That changes only when Kubernetes or the manager's role is upgraded.
const claimTemplateCheckInterval = 5 * time.Minute

// claimTemplateReconciler adopts and deletes the ResourceClaimTemplates that are labelled for a model. It reconciles
// a whole namespace at once, because several models can use one template.
type claimTemplateReconciler struct {
	client client.Client
	live   client.Reader
	// templates caches only the metadata of labelled templates. Reading it starts its watch, so it must not be read
	// until isServed is true.
	templates cache.Cache
	isServed  atomic.Bool
}

func setupClaimTemplates(mgr ctrl.Manager, opts Options) error {
	templates, err := addCache(mgr, opts.Namespaces, cache.Options{
		DefaultLabelSelector: gather.HasLabel(podmeta.LabelClaimTemplateFor), DefaultTransform: cache.TransformStripManagedFields(),
	})
	if err != nil {
		return err
	}
	r := &claimTemplateReconciler{client: mgr.GetClient(), live: mgr.GetAPIReader(), templates: templates}
	options := opts.controller()
	options.Reconciler = r
	c, err := controller.New("claimtemplate", mgr, options)
	if err != nil {
		return err
	}
	// The watches start only when the API is available, so that the manager does no work per event in a cluster without DRA.
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		if !r.awaitAPI(ctx, probeNamespace(mgr, opts)) {
			return nil
		}
		r.isServed.Store(true)
		return r.watch(c, mgr.GetCache())
	}))
}

// awaitAPI waits until the manager can list ResourceClaimTemplates. It returns false if the manager stops first.
func (r *claimTemplateReconciler) awaitAPI(ctx context.Context, namespace string) bool {
	for {
		served, err := cluster.CanList(ctx, r.live, claimTemplateList(), namespace)
		if served {
			return true
		}
		delay := claimTemplateCheckInterval
		if err != nil && ctx.Err() == nil {
			ctrl.LoggerFrom(ctx).Error(err, "Support for ResourceClaimTemplates not detected")
			delay = pollInterval
		}
		select {
		case <-ctx.Done():
			return false
		case <-time.After(delay):
		}
	}
}

func (r *claimTemplateReconciler) watch(c controller.Controller, objects cache.Cache) error {
	namespace := handler.EnqueueRequestsFromMapFunc(func(_ context.Context, obj client.Object) []reconcile.Request {
		return []reconcile.Request{{Namespace: obj.GetNamespace()}}
	})
	specChanged := onUpdate(func(before, after client.Object) bool {
		return before.GetUID() != after.GetUID() || before.GetGeneration() != after.GetGeneration()
	})
	// The resource claims in a Pod or a ControllerRevision are immutable, so updates can be ignored.
	addedOrDeleted := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool { return e.ObjectOld.GetUID() != e.ObjectNew.GetUID() }}
	hasClaims := predicate.NewPredicateFuncs(func(obj client.Object) bool { return len(obj.(*corev1.Pod).Spec.ResourceClaims) > 0 })
	template := &metav1.PartialObjectMetadata{}
	template.SetGroupVersionKind(claimTemplateKind)
	for _, events := range []source.Source{
		source.Kind[client.Object](r.templates, template, namespace),
		source.Kind[client.Object](objects, &workloadv1alpha1.ModelServing{}, namespace, specChanged),
		source.Kind[client.Object](objects, &appsv1.ControllerRevision{}, namespace, addedOrDeleted),
		source.Kind[client.Object](objects, &corev1.Pod{}, namespace, addedOrDeleted, hasClaims),
	} {
		if err := c.Watch(events); err != nil {
			return fmt.Errorf("watch ResourceClaimTemplates and their users: %w", err)
		}
	}
	return nil
}

// Reconcile updates the owners of the labelled ResourceClaimTemplates in a namespace, and deletes the obsolete
// templates.
func (r *claimTemplateReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if !r.isServed.Load() {
		return ctrl.Result{}, nil
	}
	changes, err := r.decide(ctx, req.Namespace, r.client)
	if err != nil || len(changes) == 0 {
		return ctrl.Result{}, err
	}
	// A stale cache can miss a rollback that needs the template again, or show a model that is already deleted. The
	// manager cannot restore a template, so it confirms these rare writes with the API server.
	changes, err = r.decide(ctx, req.Namespace, r.live)
	errs := []error{err}
	for _, change := range changes {
		// If the template has changed or disappeared in the meantime, that event triggers another reconcile.
		if err := r.apply(ctx, change); client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
			errs = append(errs, fmt.Errorf("change ResourceClaimTemplate %q: %w", change.Template.Name, err))
		}
	}
	return ctrl.Result{}, errors.Join(errs...)
}

// decide computes the changes to a namespace's ResourceClaimTemplates. It reads the models and revisions through the
// given reader. Templates can always come from the cache, because each write has a precondition. Pods can come from the
// cache too, because they are created only from a spec or a revision.
func (r *claimTemplateReconciler) decide(ctx context.Context, namespace string, from client.Reader) ([]claimtemplates.Change, error) {
	templates := claimTemplateList()
	if err := r.templates.List(ctx, templates, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list the ResourceClaimTemplates: %w", err)
	}
	if len(templates.Items) == 0 {
		return nil, nil
	}
	var (
		pods      corev1.PodList
		revisions appsv1.ControllerRevisionList
		models    workloadv1alpha1.ModelServingList
	)
	all := []client.ListOption{client.InNamespace(namespace), client.UnsafeDisableDeepCopy}
	ofModels := append(slices.Clone(all), client.HasLabels{podmeta.LabelModelServing})
	// Read the models last, to minimize the time in which a rollback can go unnoticed.
	err := errors.Join(r.client.List(ctx, &pods, ofModels...), from.List(ctx, &revisions, ofModels...), from.List(ctx, &models, all...))
	if err != nil {
		return nil, fmt.Errorf("list the users of ResourceClaimTemplates: %w", err)
	}
	return claimtemplates.Decide(claimtemplates.Namespace{Templates: templates.Items, Models: models.Items, Revisions: revisions.Items, Pods: pods.Items}), nil
}

// apply deletes a template or patches its owner references. It fails with a conflict if the template differs from the
// version that the decision was based on.
func (r *claimTemplateReconciler) apply(ctx context.Context, change claimtemplates.Change) error {
	template := change.Template.DeepCopy()
	template.SetGroupVersionKind(claimTemplateKind)
	if !change.Delete {
		patch := client.MergeFromWithOptions(template.DeepCopy(), client.MergeFromWithOptimisticLock{})
		template.OwnerReferences = change.Owners
		return r.client.Patch(ctx, template, patch)
	}
	if err := r.client.Delete(ctx, template, client.Preconditions{UID: &template.UID, ResourceVersion: &template.ResourceVersion}); err != nil {
		return err
	}
	ctrl.LoggerFrom(ctx).Info("Deleted a ResourceClaimTemplate that is no longer used", "template", template.Name)
	return nil
}

var claimTemplateKind = resourcev1.SchemeGroupVersion.WithKind("ResourceClaimTemplate")

func claimTemplateList() *metav1.PartialObjectMetadataList {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(claimTemplateKind.GroupVersion().WithKind(claimTemplateKind.Kind + "List"))
	return list
}
