package workqueues

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Trigger lets other code add requests to a controller's queue. It does nothing before the controller has started,
// because the controller begins by reconciling all objects.
type Trigger struct {
	mu    sync.Mutex
	queue requests
}

// Start connects the Trigger to the controller's queue. It implements source.Source.
func (t *Trigger) Start(_ context.Context, queue requests) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.queue = queue
	return nil
}

// Add queues a reconcile request for an object.
func (t *Trigger) Add(name types.NamespacedName) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.queue != nil {
		t.queue.Add(reconcile.Request{NamespacedName: name})
	}
}
