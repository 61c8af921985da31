package status

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

const (
	// countSettle is how long the counts of attached routes must be stable before they are written. It is longer than
	// the 500 ms between translations while routes are changing continuously.
	countSettle = 700 * time.Millisecond
	// countMax is the time after which the counts of attached routes are written even if they are still changing.
	// Creating 1,000 routes then causes only a handful of writes.
	countMax = 5 * time.Second
	// conflictDelay is how long to wait after a write conflict, so that the other client's change can reach the cache.
	conflictDelay = 100 * time.Millisecond
)

// changes collects the Gateways and ListenerSets whose status must be written.
type changes struct {
	objects []client.Object
	// The counted field lists the objects whose status has changed only in the numbers of attached routes and
	// ListenerSets. The counts field holds those numbers.
	counted []client.Object
	counts  []int32
}

// add records an object whose status is to change from before to next. It does nothing if the two are equal.
func (c *changes) add(o client.Object, before, next *gatewayv1.GatewayStatus) {
	if equality.Semantic.DeepEqual(before, next) {
		return
	}
	without := *next
	without.Listeners = slices.Clone(next.Listeners)
	without.AttachedListenerSets = before.AttachedListenerSets
	counts := []int32{ptr.Deref(next.AttachedListenerSets, 0)}
	for i := range without.Listeners {
		counts = append(counts, next.Listeners[i].AttachedRoutes)
		if i < len(before.Listeners) {
			without.Listeners[i].AttachedRoutes = before.Listeners[i].AttachedRoutes
		}
	}
	if !equality.Semantic.DeepEqual(*before, without) {
		c.objects = append(c.objects, o)
		return
	}
	c.counted = append(c.counted, o)
	c.counts = append(c.counts, counts...)
}

// write writes the status changes of a Gateway and its ListenerSets. It returns the delay until the next attempt, or 0
// if nothing is left to write.
func (w *Writer) write(ctx context.Context, gateway types.NamespacedName, c *changes) (time.Duration, error) {
	wait := w.countingDelay(gateway, c.counts)
	if wait <= 0 {
		c.objects = append(c.objects, c.counted...)
	}
	for _, o := range c.objects {
		written, err := w.update(ctx, o)
		if err != nil {
			return 0, err
		}
		if !written {
			wait = conflictDelay
		}
	}
	return max(0, wait), nil
}

// countingDelay returns how much longer to postpone writing a Gateway's counts of attached routes.
func (w *Writer) countingDelay(gateway types.NamespacedName, counts []int32) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	pending := w.counting[gateway]
	if pending == nil {
		pending = &pendingRouteCounts{}
		w.counting[gateway] = pending
	}
	wait := time.Duration(0)
	if len(counts) > 0 {
		wait = pending.wait(counts, time.Now())
	}
	if wait <= 0 {
		delete(w.counting, gateway)
	}
	return wait
}

// pendingRouteCounts contains counts of attached routes that have not been written to the status yet.
type pendingRouteCounts struct {
	counts []int32
	// first and last are the times of the first and the latest change to the counts.
	first, last time.Time
}

// wait records the current counts, and returns how much longer to postpone writing them.
func (c *pendingRouteCounts) wait(counts []int32, now time.Time) time.Duration {
	if c.first.IsZero() {
		c.first = now
	}
	if !slices.Equal(c.counts, counts) {
		c.counts, c.last = counts, now
	}
	return min(c.last.Add(countSettle).Sub(now), c.first.Add(countMax).Sub(now))
}
