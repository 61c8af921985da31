// Package ttlcache caches values for a short time, so that all browser tabs of the console share the responses that
// cannot come from a watch.
package ttlcache

import (
	"context"
	"errors"
	"sync"
	"time"
)

const (
	// loadTime is the timeout for loading a value. Callers share a load, so no single caller can cancel it.
	loadTime = time.Minute
	// retryAfter is the maximum time for which an error is cached.
	retryAfter = 5 * time.Second
	// keep is how long an entry stays in the cache after its last use.
	keep = 2 * time.Minute
)

// ErrPending is returned while the first value for a key is still loading.
var ErrPending = errors.New("it is still loading")

// Cache loads values on demand and keeps the latest value for each key. It is safe for concurrent use.
type Cache[K comparable, V any] struct {
	ctx  context.Context
	load func(context.Context, K) (V, error)

	mu      sync.Mutex
	entries map[K]*entry[V]
}

type entry[V any] struct {
	value  V
	err    error
	loaded time.Time
	// loading is closed when the load in progress ends. It is nil if no load is in progress.
	loading chan struct{}
	expiry  *time.Timer
}

// New returns a Cache that gets its values from load. Canceling ctx cancels all loads.
func New[K comparable, V any](ctx context.Context, load func(context.Context, K) (V, error)) *Cache[K, V] {
	return &Cache[K, V]{ctx: ctx, load: load, entries: map[K]*entry[V]{}}
}

// Get returns the value for key, and reloads it first if it is older than maxAge. If ctx is done before the load
// finishes, Get returns the previous result, or ErrPending if there is none. If the load fails, Get returns the last
// good value along with the error.
func (c *Cache[K, V]) Get(ctx context.Context, key K, maxAge time.Duration) (V, error) {
	e, loading := c.refresh(key, maxAge)
	if loading != nil {
		select {
		case <-loading:
		case <-ctx.Done():
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return e.value, e.err
}

// refresh returns the entry for key. If the entry is too old, it makes sure that a load is running and also returns a
// channel that is closed when the load ends.
func (c *Cache[K, V]) refresh(key K, maxAge time.Duration) (e *entry[V], loading <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e = c.entries[key]
	if e == nil {
		e = &entry[V]{err: ErrPending, expiry: time.AfterFunc(keep, func() { c.forget(key) })}
		c.entries[key] = e
	}
	e.expiry.Reset(keep)
	if e.err != nil {
		maxAge = min(maxAge, retryAfter)
	}
	if time.Since(e.loaded) < maxAge {
		return e, nil
	}
	if e.loading == nil {
		e.loading = make(chan struct{})
		go c.fill(key, e)
	}
	return e, e.loading
}

func (c *Cache[K, V]) fill(key K, e *entry[V]) {
	ctx, cancel := context.WithTimeout(c.ctx, loadTime)
	defer cancel()
	value, err := c.load(ctx, key)
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil {
		e.value = value
	}
	close(e.loading)
	e.err, e.loaded, e.loading = err, time.Now(), nil
}

func (c *Cache[K, V]) forget(key K) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.entries, key)
}
