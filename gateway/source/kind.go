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

// kind watches the objects of one Kubernetes kind, and triggers a translation when they change.
type kind[T client.Object] struct {
	*Source
	cache cache.Cache
	name  string
	// example is an empty object of the watched kind.
	example T
	// crd is the name of the kind's CRD, which may not be installed. It is empty for kinds that are always served.
	crd string
	// changed reports whether an update to an object can affect the translation.
	changed func(before, now T) bool
	// withdrawn reports whether an update revokes something that must no longer be used, which makes the translation
	// urgent. now is nil if the object was deleted.
	withdrawn func(before, now T) bool
	// used reports whether the translation uses an object. If it is nil, all objects are used.
	used func(T) bool

	// known is closed when the objects have been listed for the first time, or when the CRD is found to be missing.
	known   chan struct{}
	isKnown func()

	mu sync.Mutex
	// informer is nil until the informer has synced.
	informer toolscache.SharedIndexInformer
	// stale is true if list does not include the latest changes.
	stale bool
	// upgraded is true if the CRD has changed since list was built. Objects can then differ even though their
	// generations are the same.
	upgraded bool

	list  []T
	byUID map[types.UID]T
}

// newKind returns a kind and registers it with the Source, which begins to watch it on startup.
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

// watch waits until the API server serves the kind, and then starts its informer.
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
		// Only a missing CRD proves that there are no objects of this kind. A kind that is not served yet does not,
		// because a starting API server does not serve all kinds at once. A translation without the HTTPRoutes would
		// remove them from all proxy Pods.
		err := crdwatch.Await(ctx, k.manager, k.example, sync.OnceFunc(func() {
			log.Info("Waiting until the kind is served", "reason", "the CustomResourceDefinition "+k.crd+" is not installed, or is too old")
			k.isKnown()
		}))
		if errors.Is(err, context.Canceled) {
			return // GetInformer reports the other errors.
		}
		if err := crdwatch.RefreshAfterUpgrade(ctx, k.manager, k.crd, k.example, k.notifyOfUpgrade); err != nil && ctx.Err() == nil {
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
		log.Error(err, "Cannot watch the kind") // The startup timeout will terminate the process.
		return
	}
	// The order matters: the first translation begins when all kinds are known, and it reads only the kinds that are
	// marked as stale.
	k.notify(false)
	k.isKnown()
}

// follow adds the indexes and event handlers to an informer that has synced, and makes it the source of the kind's
// objects.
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

// objects returns the informer's objects without copying them. If only irrelevant fields of an object have changed,
// such as its status, the earlier pointer is returned, so that the object is not translated again. After a CRD upgrade,
// all pointers are new.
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
		if before, exists := k.byUID[object.GetUID()]; exists && !upgraded && !k.changed(before, object) {
			object = before
		}
		byUID[object.GetUID()] = object
		list = append(list, object)
	}
	k.list, k.byUID = list, byUID
	k.metrics.objects.WithLabelValues(k.name).Set(float64(len(list)))
	return list
}

// get returns the named object from the informer's cache, or nil.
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

// byIndex returns the objects that match a key in the named informer index.
func (k *kind[T]) byIndex(index, key string) []any {
	k.mu.Lock()
	informer := k.informer
	k.mu.Unlock()
	if informer == nil {
		return nil
	}
	found, err := informer.GetIndexer().ByIndex(index, key)
	if err != nil {
		panic(err) // The index does not exist, which is a programming error.
	}
	return found
}
