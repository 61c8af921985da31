package source

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/kube/crdwatch"
)

// kind has the objects of one kind.
type kind[T client.Object] struct {
	*Source
	cache cache.Cache
	name  string
	// example is an empty object.
	example T
	// crd is the name of the CRD, which may be missing.
	crd string
	// changed reports whether the translation of an object can differ.
	changed func(before, now T) bool
	// withdrawn reports whether something must not be used any more. now is nil for a deleted object.
	withdrawn func(before, now T) bool
	// used reports whether an object is translated. Default: all.
	used func(T) bool

	// known is closed when the objects have been read for the first time, or if the CRD is missing.
	known   chan struct{}
	isKnown func()

	mu sync.Mutex
	// informer is nil until it has all objects.
	informer toolscache.SharedIndexInformer
	// stale: list does not have the latest changes.
	stale bool
	// upgraded: the CRD has changed since list was made, so objects can differ although their generations do not.
	upgraded bool

	list  []T
	byUID map[types.UID]T
}

// newKind returns a kind that is watched from the start.
func newKind[T client.Object](s *Source, example T, crd string, changed func(before, now T) bool) *kind[T] {
	k := makeKind(s, example, crd, changed)
	s.kinds = append(s.kinds, k)
	return k
}

func makeKind[T client.Object](s *Source, example T, crd string, changed func(before, now T) bool) *kind[T] {
	name := fmt.Sprintf("%T", example)
	k := &kind[T]{Source: s, cache: s.cache, name: name[strings.LastIndex(name, ".")+1:], example: example, crd: crd, changed: changed, known: make(chan struct{})}
	k.isKnown = sync.OnceFunc(func() { close(k.known) })
	return k
}

func (k *kind[T]) status() (name string, known <-chan struct{}) { return k.name, k.known }

// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch

// watch waits until the kind is served, and starts its informer.
func (k *kind[T]) watch(ctx context.Context) {
	log := ctrl.LoggerFrom(ctx).WithValues("kind", k.name)
	if k.cache != k.Source.cache {
		go func() {
			if err := k.cache.Start(ctx); err != nil {
				log.Error(err, "Cannot start a cache")
			}
		}()
	}
	if k.crd != "" {
		// Only a missing CRD means that there are no objects. An API server that starts does not serve all kinds at once, and a
		// translation without the HTTPRoutes would remove them from all data planes.
		err := crdwatch.Await(ctx, k.manager, k.example, sync.OnceFunc(func() {
			log.Info("Waiting until the kind is served", "reason", "the CustomResourceDefinition "+k.crd+" is not installed, or is too old")
			k.isKnown()
		}))
		if errors.Is(err, context.Canceled) {
			return // GetInformer reports the other errors.
		}
		if err := crdwatch.AfterUpgrade(ctx, k.manager, k.crd, k.notifyOfUpgrade); err != nil && ctx.Err() == nil {
			log.Error(err, "Cannot watch for upgrades of the CustomResourceDefinition")
		}
	}
	var informer cache.Informer
	err := newBackoff().DelayFunc().Until(ctx, true, true, func(ctx context.Context) (_ bool, err error) {
		if informer, err = k.cache.GetInformer(ctx, k.example, cache.BlockUntilSynced(false)); err != nil {
			log.Info("Waiting until the kind is served", "reason", err.Error())
		}
		return err == nil, nil
	})
	if err != nil || !toolscache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
		return
	}
	if err := k.follow(informer); err != nil {
		log.Error(err, "Cannot watch the kind") // The startup time-out ends the process.
		return
	}
	// In this order: the first translation begins when all kinds are known, and reads only those that are stale.
	k.notify(false)
	k.isKnown()
}

// follow uses an informer that has all objects.
func (k *kind[T]) follow(informer cache.Informer) error {
	full, ok := informer.(toolscache.SharedIndexInformer)
	if !ok {
		return fmt.Errorf("a %T does not give access to its objects", informer)
	}
	if err := full.AddIndexers(indexers(k.example)); err != nil {
		return err
	}
	k.mu.Lock()
	k.informer = full
	k.mu.Unlock()
	_, err := full.AddEventHandler(toolscache.ResourceEventHandlerDetailedFuncs{
		AddFunc: func(o any, initial bool) {
			if !initial && k.isUsed(o.(T)) {
				k.notify(false)
			}
		},
		UpdateFunc: func(o, n any) {
			before, now := o.(T), n.(T)
			if k.isUsed(now) && (before.GetUID() != now.GetUID() || k.changed(before, now)) {
				k.notify(k.withdrawn != nil && k.withdrawn(before, now))
			}
		},
		DeleteFunc: func(o any) {
			if unknown, ok := o.(toolscache.DeletedFinalStateUnknown); ok {
				o = unknown.Obj
			}
			var none T
			if before := o.(T); k.isUsed(before) {
				k.notify(k.withdrawn != nil && k.withdrawn(before, none))
			}
		},
	})
	return err
}

func (k *kind[T]) isUsed(object T) bool { return k.used == nil || k.used(object) }

func (k *kind[T]) notify(urgent bool) {
	k.mu.Lock()
	k.stale = true
	k.mu.Unlock()
	k.metrics.triggers.WithLabelValues(k.name).Inc()
	k.changes.add(urgent)
}

func (k *kind[T]) notifyOfUpgrade() {
	k.mu.Lock()
	k.upgraded = true
	k.mu.Unlock()
	k.notify(false)
}

// objects returns the pointers of the informer. An object of which only other fields have changed, for example its
// status, is still the earlier pointer, and is not translated again. After an upgrade of the CRD, all pointers are new.
func (k *kind[T]) objects() []T {
	k.mu.Lock()
	informer, stale, upgraded := k.informer, k.stale, k.upgraded
	k.stale, k.upgraded = false, false
	k.mu.Unlock()
	if informer == nil || !stale && !upgraded {
		return k.list
	}
	stored := informer.GetStore().List()
	list, byUID := make([]T, 0, len(stored)), make(map[types.UID]T, len(stored))
	for _, o := range stored {
		object := o.(T)
		switch before, exists := k.byUID[object.GetUID()]; {
		case upgraded:
			object = object.DeepCopyObject().(T)
		case exists && !k.changed(before, object):
			object = before
		}
		byUID[object.GetUID()] = object
		list = append(list, object)
	}
	k.list, k.byUID = list, byUID
	k.metrics.objects.WithLabelValues(k.name).Set(float64(len(list)))
	return list
}

// get returns an object of the informer, or nil.
func (k *kind[T]) get(name types.NamespacedName) (none T) {
	k.mu.Lock()
	informer := k.informer
	k.mu.Unlock()
	if informer == nil {
		return none
	}
	o, exists, err := informer.GetStore().GetByKey(name.String())
	if err != nil || !exists {
		return none
	}
	return o.(T)
}

// having returns the objects that an index has for a key.
func (k *kind[T]) having(index, key string) []any {
	k.mu.Lock()
	informer := k.informer
	k.mu.Unlock()
	if informer == nil {
		return nil
	}
	found, err := informer.GetIndexer().ByIndex(index, key)
	if err != nil {
		panic(err) // There is no such index.
	}
	return found
}
