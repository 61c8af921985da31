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
	// countSettle is how long the numbers of attached routes must not change before they are written. While routes change
	// all the time, there is a translation every 500 ms.
	countSettle = 700 * time.Millisecond
	// countMax is the time after which they are written nevertheless. While 1,000 routes are created, this is a handful of
	// writes.
	countMax = 5 * time.Second
	// conflictDelay is the time until an object that another client has changed is in the cache.
	conflictDelay = 100 * time.Millisecond
)

// changes are objects with a new status.
type changes struct {
	objects []client.Object
	// counted are those of which only numbers of attached routes and ListenerSets differ, and counts these numbers.
	counted []client.Object
	counts  []int32
}

// add adds an object with its next status, unless that does not differ.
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

// write writes the changes of a Gateway and its ListenerSets. It returns when the next attempt is due, or 0.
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

// countingDelay returns how long the numbers of attached routes of a Gateway are not to be written yet.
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

// pendingRouteCounts has numbers of attached routes that are not written yet.
type pendingRouteCounts struct {
	counts []int32
	// first is the time of the first change, and last that of the last one.
	first, last time.Time
}

// wait returns how long the counts are not to be written yet.
func (c *pendingRouteCounts) wait(counts []int32, now time.Time) time.Duration {
	if c.first.IsZero() {
		c.first = now
	}
	if !slices.Equal(c.counts, counts) {
		c.counts, c.last = counts, now
	}
	return min(c.last.Add(countSettle).Sub(now), c.first.Add(countMax).Sub(now))
}
