// Package watchcache answers reads of a cluster from watches. The code of the commands can so run for each tab and each second, at
// no cost to the API server.
//
// A watch starts with the first read that needs it, and ends when none has needed it for a while. Unlike the cache of
// controller-runtime, a Reader returns the refusals of the API server, from which the commands tell what a user may not read.
package watchcache

import (
	"context"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

const (
	// idleTime is how long a watch outlives its last read.
	idleTime = 5 * time.Minute
	// getAge is how often an object is read that the user may get, but not list.
	getAge = 10 * time.Second
)

// Reader is a client.Reader. What it returns shares memory with its watches, and must not be changed.
type Reader struct {
	ctx    context.Context
	client client.WithWatch
	gets   *ttlcache.Cache[object, client.Object]
	// inventories are by the namespace to which they fall back.
	inventories *ttlcache.Cache[string, nodeinventory.Inventory]
	// inventoryPods is the size of the latest one.
	inventoryPods atomic.Int64

	mu      sync.Mutex
	watches map[scope]*collection
}

// object names one object.
type object struct {
	kind kind
	key  client.ObjectKey
}

// New returns a Reader whose watches end with ctx.
func New(ctx context.Context, c client.WithWatch) *Reader {
	r := &Reader{ctx: ctx, client: c, watches: map[scope]*collection{}}
	r.gets = ttlcache.New(ctx, func(ctx context.Context, o object) (client.Object, error) {
		into := o.kind.newObject()
		return into, c.Get(ctx, o.key, into)
	})
	r.inventories = ttlcache.New(ctx, r.readInventory)
	return r
}

// Get implements client.Reader.
func (r *Reader) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	k, err := kindOf(into, r.client.Scheme())
	if err != nil {
		return err
	}
	found, err := r.collection(scope{kind: k, namespace: key.Namespace}).get(ctx, key)
	if apierrors.IsForbidden(err) {
		// The role view allows this for the own Namespace, on whose labels a route can depend.
		found, err = r.gets.Get(ctx, object{k, key}, getAge)
	}
	if err != nil {
		return err
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(found).Elem())
	return nil
}

// List implements client.Reader. The items are sorted by namespace and name.
func (r *Reader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return r.list(ctx, list, false, opts)
}

func (r *Reader) list(ctx context.Context, list client.ObjectList, isSlim bool, opts []client.ListOption) error {
	k, err := kindOf(list, r.client.Scheme())
	if err != nil {
		return err
	}
	options := (&client.ListOptions{}).ApplyOptions(opts)
	s := scopeOf(k, options)
	s.isSlim = isSlim
	all, version, err := r.collection(s).list(ctx)
	if err != nil {
		return err
	}
	var items []runtime.Object
	for _, obj := range all {
		isInNamespace := options.Namespace == "" || options.Namespace == obj.GetNamespace()
		if isInNamespace && (options.LabelSelector == nil || options.LabelSelector.Matches(labels.Set(obj.GetLabels()))) {
			items = append(items, obj)
		}
	}
	list.SetResourceVersion(version)
	return meta.SetList(list, items)
}

// collection returns one that has the objects of a scope.
func (r *Reader) collection(s scope) *collection {
	r.mu.Lock()
	defer r.mu.Unlock()
	everywhere := s
	everywhere.namespace = ""
	c := r.watches[everywhere]
	if c == nil || !c.isComplete() {
		c = r.watches[s]
	}
	if c == nil {
		c = r.start(s)
	}
	c.idle.Reset(idleTime)
	return c
}

func (r *Reader) start(s scope) *collection {
	ctx, cancel := context.WithCancel(r.ctx)
	c := newCollection(s)
	c.idle = time.AfterFunc(idleTime, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.watches[s] == c {
			delete(r.watches, s)
		}
		cancel()
	})
	r.watches[s] = c
	go c.follow(ctx, r.client)
	return c
}

// Interruption returns why a watch has not resumed, or nil if all are current.
func (r *Reader) Interruption() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range r.watches {
		if err := c.interruption(); err != nil {
			return err
		}
	}
	return nil
}
