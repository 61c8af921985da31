package eviction

import (
	"context"
	"fmt"
	"hash/crc32"

	"k8s.io/apimachinery/pkg/types"
)

// modelLocks serializes the evictions of each model. The locks only serve to avoid update conflicts, so it is harmless
// if several models share a lock.
type modelLocks [256]chan struct{}

func newModelLocks() *modelLocks {
	t := &modelLocks{}
	for i := range t {
		t[i] = make(chan struct{}, 1)
	}
	return t
}

// acquire locks the model and returns a function that unlocks it. Unlike a mutex, it gives up when ctx ends, because a
// late response would let the eviction pass unchecked.
func (l *modelLocks) acquire(ctx context.Context, model types.UID) (release func(), err error) {
	lock := l[crc32.ChecksumIEEE([]byte(model))%uint32(len(l))]
	select {
	case lock <- struct{}{}:
		return func() { <-lock }, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("wait for other evictions: %w", ctx.Err())
	}
}
