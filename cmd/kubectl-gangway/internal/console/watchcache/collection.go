package watchcache

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// collection holds the objects of one watch. It is the store that a client-go Reflector keeps up to date.
type collection struct {
	scope scope
	// listed is closed when the first list request has succeeded or failed. markListed closes it, and is safe to call
	// repeatedly.
	listed     chan struct{}
	markListed func()
	// idle is the timer that stops the watch once it is no longer read. The Reader manages it.
	idle *time.Timer

	mu      sync.Mutex
	objects map[client.ObjectKey]client.Object
	// sorted caches the objects in order of namespace and name. It is reset to nil on every change.
	sorted  []client.Object
	version string
	// The unreadable error explains why there are no objects. The interrupted error explains why the objects may be
	// stale.
	unreadable, interrupted error
}

func newCollection(s scope) *collection {
	c := &collection{scope: s, listed: make(chan struct{})}
	c.markListed = sync.OnceFunc(func() { close(c.listed) })
	return c
}

func (c *collection) await(ctx context.Context) error {
	// If the first list has already finished, its result is used even if the caller's context has expired.
	select {
	case <-c.listed:
		return nil
	default:
	}
	select {
	case <-c.listed:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (c *collection) get(ctx context.Context, key client.ObjectKey) (client.Object, error) {
	if err := c.await(ctx); err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.unreadable == nil && c.objects[key] == nil {
		resource, _ := meta.UnsafeGuessKindToResource(c.scope.kind.gvk)
		return nil, apierrors.NewNotFound(resource.GroupResource(), key.Name)
	}
	return c.objects[key], c.unreadable
}

func (c *collection) list(ctx context.Context) (sorted []client.Object, version string, _ error) {
	if err := c.await(ctx); err != nil {
		return nil, "", err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.sorted == nil {
		c.sorted = slices.SortedFunc(maps.Values(c.objects), func(a, b client.Object) int {
			return cmp.Or(cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
		})
	}
	return c.sorted, c.version, c.unreadable
}

func (c *collection) isComplete() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.objects != nil
}

func (c *collection) interruption() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.interrupted
}

// listFailed records the error of a list request. The cached objects are kept, unless the error means that the user can
// no longer see them.
func (c *collection) listFailed(err error) {
	defer c.markListed()
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case isRejection(c.unreadable) && !isRejection(err): // An outage does not lift an earlier rejection.
	case c.objects == nil || isRejection(err):
		c.objects, c.sorted, c.unreadable, c.interrupted = nil, nil, err, nil
	default:
		c.interrupted = err
	}
}

func (c *collection) setInterruption(err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.interrupted = err
}

func (c *collection) Replace(items []any, version string) error {
	defer c.markListed()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.objects, c.sorted, c.version, c.unreadable, c.interrupted = map[client.ObjectKey]client.Object{}, nil, version, nil, nil
	for _, item := range items {
		c.put(item.(client.Object))
	}
	return nil
}

func (c *collection) Add(item any) error { return c.Update(item) }

func (c *collection) Update(item any) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.put(item.(client.Object))
	return nil
}

func (c *collection) put(obj client.Object) {
	obj.SetManagedFields(nil) // Managed fields are half of a Pod's size, and the console does not use them.
	if c.scope.isSlim {
		slim(obj)
	}
	c.objects[client.ObjectKeyFromObject(obj)], c.sorted = obj, nil
}

func (c *collection) Delete(item any) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.objects, client.ObjectKeyFromObject(item.(client.Object)))
	c.sorted = nil
	return nil
}

func (*collection) Resync() error { return nil }
