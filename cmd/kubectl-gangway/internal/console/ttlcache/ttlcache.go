// Package ttlcache lets all tabs of the console share the answers that cannot come from a watch.
package ttlcache

import (
	"context"
	"errors"
	"sync"
	"time"
)

const (
	// loadTime limits a load, which no single caller can cancel.
	loadTime = time.Minute
	// retryAfter is the longest time for which an error is repeated.
	retryAfter = 5 * time.Second
	// keep is how long a value stays after its last use.
	keep = 2 * time.Minute
)

// ErrPending says that the first value of a key is still being loaded.
var ErrPending = errors.New("it is still loading")

// Cache has the latest value of each key. It is safe for concurrent use.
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
	// loading is closed at the end of the load that runs; nil if there is none.
	loading chan struct{}
	expiry  *time.Timer
}

// New returns a Cache whose loads end with ctx.
func New[K comparable, V any](ctx context.Context, load func(context.Context, K) (V, error)) *Cache[K, V] {
	return &Cache[K, V]{ctx: ctx, load: load, entries: map[K]*entry[V]{}}
}

// Get returns a value that is at most maxAge old. If ctx ends before that is loaded, it returns the one before. If the load
// fails, it returns the last good value beside the error.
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

// refresh returns the entry of a key, and what to wait for if it is too old.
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
