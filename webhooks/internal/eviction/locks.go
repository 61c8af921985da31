package eviction

import (
	"context"
	"fmt"
	"hash/crc32"

	"k8s.io/apimachinery/pkg/types"
)

// modelLocks lets the evictions of one model take turns. This only avoids conflicts, so models may share a lock.
type modelLocks [256]chan struct{}

func newModelLocks() *modelLocks {
	t := &modelLocks{}
	for i := range t {
		t[i] = make(chan struct{}, 1)
	}
	return t
}

// take gives up when ctx ends, unlike a mutex: an answer that comes too late lets the eviction pass.
func (t *modelLocks) take(ctx context.Context, model types.UID) (release func(), err error) {
	lock := t[crc32.ChecksumIEEE([]byte(model))%uint32(len(t))]
	select {
	case lock <- struct{}{}:
		return func() { <-lock }, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("wait for other evictions: %w", ctx.Err())
	}
}
