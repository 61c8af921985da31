package workqueues

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Trigger adds objects to the queue of a controller. Before the controller runs, it does nothing: the controller starts
// with all objects.
type Trigger struct {
	mu    sync.Mutex
	queue requests
}

// Start implements source.Source.
func (t *Trigger) Start(_ context.Context, queue requests) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.queue = queue
	return nil
}

// Add starts a pass for an object.
func (t *Trigger) Add(name types.NamespacedName) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.queue != nil {
		t.queue.Add(reconcile.Request{NamespacedName: name})
	}
}
