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

// collection has the objects of one watch. It is the store of a Reflector.
type collection struct {
	scope scope
	// answered is closed when the first list has succeeded or failed.
	answered chan struct{}
	answer   func()
	// idle belongs to the Reader.
	idle *time.Timer

	mu      sync.Mutex
	objects map[client.ObjectKey]client.Object
	// sorted has the objects, or is nil after a change.
	sorted  []client.Object
	version string
	// unreadable is why there are no objects, and interrupted why they may be old.
	unreadable, interrupted error
}

func newCollection(s scope) *collection {
	c := &collection{scope: s, answered: make(chan struct{})}
	c.answer = sync.OnceFunc(func() { close(c.answered) })
	return c
}

func (c *collection) await(ctx context.Context) error {
	// An answer that is there counts also for a caller whose time is up.
	select {
	case <-c.answered:
		return nil
	default:
	}
	select {
	case <-c.answered:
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

// listFailed keeps the objects, unless the user may no longer see them.
func (c *collection) listFailed(err error) {
	defer c.answer()
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case isRefusal(c.unreadable) && !isRefusal(err): // An outage gives the user no permission.
	case c.objects == nil || isRefusal(err):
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
	defer c.answer()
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
	obj.SetManagedFields(nil) // They are half of a Pod, and nothing reads them.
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
