package source

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// relist reads the kind's objects from the API server after a CRD upgrade, and triggers a translation of them.
//
// The informer's objects cannot be used. For a moment after the upgrade, the API server accepts new fields but drops
// them from the events of open watches, and an informer that has received such an event does not list again.
func (k *kind[T]) relist(ctx context.Context) {
	var objects map[types.UID]T
	err := newBackoff().DelayFunc().Until(ctx, true, true, func(ctx context.Context) (_ bool, err error) {
		if objects, err = k.listLive(ctx); err != nil && ctx.Err() == nil {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot list objects after an upgrade of their CustomResourceDefinition", "kind", k.name)
		}
		return err == nil, nil
	})
	if err != nil {
		return // The context has ended.
	}
	k.mu.Lock()
	k.relisted = objects
	k.mu.Unlock()
	k.notify(false)
}

// listLive returns the API server's objects, with the same fields that the cache keeps.
func (k *kind[T]) listLive(ctx context.Context) (map[types.UID]T, error) {
	gvk, err := apiutil.GVKForObject(k.example, k.manager.GetScheme())
	if err != nil {
		return nil, err
	}
	gvk.Kind += "List"
	list, err := k.manager.GetScheme().New(gvk)
	if err != nil {
		return nil, err
	}
	if err := k.live.List(ctx, list.(client.ObjectList)); err != nil {
		return nil, fmt.Errorf("read the %s: %w", gvk.Kind, err)
	}
	objects := make(map[types.UID]T, meta.LenList(list))
	// The items are copied, because a single object would otherwise keep the whole list in memory.
	return objects, meta.EachListItemWithAlloc(list, func(item runtime.Object) error {
		object := item.(T)
		objects[object.GetUID()] = object
		_, err := strip(object)
		return err
	})
}
