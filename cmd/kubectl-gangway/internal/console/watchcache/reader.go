// Package watchcache serves Kubernetes reads from watches. This lets the console run the code of the plugin's commands
// every second for every browser tab, without extra load on the API server.
//
// A watch starts with the first read that needs it, and stops when it has not been needed for a while. Unlike
// controller-runtime's cache, a Reader returns the API server's permission errors, which the commands use to report
// what the user cannot read.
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
	// idleTime is how long a watch keeps running after its last read.
	idleTime = 5 * time.Minute
	// getAge is how long an object is cached if the user is allowed to get it but not to list it, so that it cannot be
	// watched.
	getAge = 10 * time.Second
)

// Reader is a client.Reader that is backed by watches. The objects that it returns share memory with its cache and must
// not be modified.
type Reader struct {
	ctx    context.Context
	client client.WithWatch
	gets   *ttlcache.Cache[object, client.Object]
	// inventories caches node inventories. The key is the namespace to fall back to if the user cannot list all Pods.
	inventories *ttlcache.Cache[string, nodeinventory.Inventory]
	// inventoryPods is the number of Pods in the latest inventory.
	inventoryPods atomic.Int64

	mu      sync.Mutex
	watches map[scope]*collection
}

// object identifies a single Kubernetes object, as a cache key.
type object struct {
	kind kind
	key  client.ObjectKey
}

// New returns a Reader whose watches stop when ctx is canceled.
func New(ctx context.Context, c client.WithWatch) *Reader {
	r := &Reader{ctx: ctx, client: c, watches: map[scope]*collection{}}
	r.gets = ttlcache.New(ctx, func(ctx context.Context, o object) (client.Object, error) {
		into := o.kind.newObject()
		return into, c.Get(ctx, o.key, into)
	})
	r.inventories = ttlcache.New(ctx, r.readInventory)
	return r
}

// Get implements client.Reader. It reads from a watch or, if the user cannot list the kind, with a cached get request.
func (r *Reader) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	k, err := kindOf(into, r.client.Scheme())
	if err != nil {
		return err
	}
	found, err := r.collection(scope{kind: k, namespace: key.Namespace}).get(ctx, key)
	if apierrors.IsForbidden(err) {
		// The view ClusterRole lets users get, but not list, their own Namespace, whose labels a route can depend on.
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

// collection returns a collection that contains the objects of scope s. It prefers an existing watch across all
// namespaces that has already listed the objects, and then an existing watch for s. If there is neither, it starts a
// new watch.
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

// Interruption returns the error of a watch that has not resumed, or nil if no watch is interrupted.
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
