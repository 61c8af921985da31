package inventory

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Throttled is a Sharer for the manager, which does not cache the Pods of other workloads. It lists the cluster only on demand,
// gives all callers the same Inventory for a short time, and then releases it.
type Throttled struct {
	client.Reader
	// MaxAge is how long an Inventory is reused.
	MaxAge time.Duration

	mu   sync.Mutex
	last *Inventory
}

// Inventory implements Sharer. It always reads all namespaces.
func (t *Throttled) Inventory(ctx context.Context, _ string) (Inventory, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.last != nil {
		return *t.last, nil
	}
	found, err := Read(ctx, withoutDefaults{t.Reader}, "")
	if err != nil {
		return found, err
	}
	t.last = &found
	time.AfterFunc(t.MaxAge, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.last = nil
	})
	return found, nil
}

// withoutDefaults skips the kinds that only set defaults on new Pods. The manager may not read them, and only asks about existing Pods.
type withoutDefaults struct{ client.Reader }

func (r withoutDefaults) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	switch list.(type) {
	case *corev1.LimitRangeList, *schedulingv1.PriorityClassList:
		return nil
	}
	return r.Reader.List(ctx, list, opts...)
}
