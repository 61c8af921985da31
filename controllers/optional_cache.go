package controllers

import (
	"context"
	"reflect"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

// optionalCache caches a kind that the manager may not be permitted to read. In the manager's main cache, a missing
// permission would block every read of that kind, and keep the controller from starting.
type optionalCache struct {
	informer toolscache.SharedIndexInformer
	live     client.Reader
	// last holds the error, or nil, from the informer's most recent list or watch request.
	last atomic.Pointer[error]
}

// newOptionalCache returns a cache of the object named by only, or of all objects of its kind if only is empty. The
// caller must run the cache's informer.
func newOptionalCache(c client.WithWatch, obj client.Object, list client.ObjectList, only client.ObjectKey) (*optionalCache, error) {
	oc := &optionalCache{live: c}
	options := func(o metav1.ListOptions) *client.ListOptions {
		if only.Name != "" {
			o.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, only.Name).String()
		}
		return &client.ListOptions{Namespace: only.Namespace, Limit: o.Limit, Continue: o.Continue, Raw: &o}
	}
	oc.informer = toolscache.NewSharedIndexInformer(&toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			into := list.DeepCopyObject().(client.ObjectList)
			err := c.List(ctx, into, options(o))
			oc.last.Store(&err)
			return into, err
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			w, err := c.Watch(ctx, list, options(o))
			oc.last.Store(&err)
			return w, err
		},
	}, obj, 0, toolscache.Indexers{})
	if err := oc.informer.SetTransform(cache.TransformStripManagedFields()); err != nil {
		return nil, err
	}
	return oc, oc.informer.SetWatchErrorHandlerWithContext(func(ctx context.Context, r *toolscache.Reflector, err error) {
		if !volcano.IsHidden(err) { // The manager already reports missing permissions at startup.
			toolscache.DefaultWatchErrorHandler(ctx, r, err)
		}
	})
}

// get copies the object with the given key to into. The result shares memory with the cache, and must not be modified.
// While the informer is not up to date, get reads from the API server. If the kind is forbidden or not installed, it
// returns the informer's error.
func (oc *optionalCache) get(ctx context.Context, key client.ObjectKey, into client.Object) error {
	switch last := oc.last.Load(); {
	case last != nil && volcano.IsHidden(*last):
		return *last
	case last == nil || *last != nil || !oc.informer.HasSynced():
		return oc.live.Get(ctx, key, into)
	}
	obj, exists, err := oc.informer.GetStore().GetByKey(toolscache.NamespacedNameAsObjectName(key).String())
	if err != nil {
		return err
	}
	if !exists {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(obj).Elem())
	return nil
}
