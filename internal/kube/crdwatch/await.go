package crdwatch

import (
	"context"
	"math"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/gangway-serving/gangway/internal/kube/cluster"
)

// Await blocks until the API server serves the custom resource, and then returns nil. While the CRD is not installed,
// it calls missing and makes no further requests until the CRD changes.
func Await(ctx context.Context, mgr ctrl.Manager, example client.Object, missing func()) error {
	kind, err := apiutil.GVKForObject(example, mgr.GetScheme())
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var changes <-chan struct{}
	backoff := wait.Backoff{Duration: 50 * time.Millisecond, Factor: 2, Cap: 10 * time.Second, Steps: math.MaxInt}
	for {
		if _, err := mgr.GetRESTMapper().RESTMapping(kind.GroupKind(), kind.Version); err == nil {
			return nil
		}
		if changes == nil {
			changes, err = watchCRD(ctx, mgr, resourceOf(kind).GroupResource().String())
		}
		installed := false
		if changes != nil {
			installed, err = isInstalled(ctx, mgr, resourceOf(kind))
		}
		if err != nil && ctx.Err() == nil {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot check whether a kind is served", "kind", kind.Kind)
		}
		var retry <-chan time.Time
		if installed || err != nil {
			// Discovery lists a kind only some time after its CRD is established, or after the API server starts.
			retry = time.After(backoff.Step())
		} else {
			missing()
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-changes:
		case <-retry:
		}
	}
}

func isInstalled(ctx context.Context, mgr ctrl.Manager, resource schema.GroupVersionResource) (bool, error) {
	versions := []string{resource.Version}
	if _, converts := mgr.GetRESTMapper().(mapper); converts {
		versions = append(versions, alternatives[resource]...)
	}
	for _, version := range versions {
		if crd, err := cluster.DetectCRD(ctx, mgr.GetAPIReader(), resource.GroupResource().String(), version); crd.Installed || err != nil {
			return crd.Installed, err
		}
	}
	return false, nil
}

// watchCRD returns a channel that is signaled when the named CRD is added or updated, until the context ends.
func watchCRD(ctx context.Context, mgr ctrl.Manager, name string) (<-chan struct{}, error) {
	changes := make(chan struct{}, 1)
	notify := func(o any) {
		if o.(metav1.Object).GetName() == name {
			select {
			case changes <- struct{}{}:
			default:
			}
		}
	}
	if err := handleCRDs(ctx, mgr, toolscache.ResourceEventHandlerFuncs{AddFunc: notify, UpdateFunc: func(_, o any) { notify(o) }}); err != nil {
		return nil, err
	}
	return changes, nil
}

// handleCRDs passes the events of all CRDs to a handler until the context ends. All callers share one metadata-only
// watch, which does not receive the schemas.
func handleCRDs(ctx context.Context, mgr ctrl.Manager, h toolscache.ResourceEventHandler) error {
	crd := &metav1.PartialObjectMetadata{}
	crd.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition"))
	informer, err := mgr.GetCache().GetInformer(ctx, crd, cache.BlockUntilSynced(false))
	if err != nil {
		return err
	}
	registration, err := informer.AddEventHandler(h)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = informer.RemoveEventHandler(registration) }) // This fails only for a registration from another informer.
	return nil
}

// Kind returns a source that starts watching a custom resource as soon as the API server serves it. The controller does
// not wait for that. controller-runtime's own source would poll, and log an error each time.
func Kind(mgr ctrl.Manager, example client.Object, h handler.EventHandler, predicates ...predicate.Predicate) source.Source {
	return source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		go func() {
			err := Await(ctx, mgr, example, func() {})
			if err == nil {
				err = source.Kind(mgr.GetCache(), example, h, predicates...).Start(ctx, queue)
			}
			if err != nil && ctx.Err() == nil {
				ctrl.LoggerFrom(ctx).Error(err, "Cannot watch a kind")
			}
		}()
		return nil
	})
}
