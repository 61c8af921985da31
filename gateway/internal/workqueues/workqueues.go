// Package workqueues has the queues of the controllers with which the leader writes. Each controller has its own, so that none
// waits for another, and their metrics are summed up by scope.
package workqueues

import (
	"context"
	"math"
	"sync"
	"time"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Group is a group of controllers.
type Group string

// The scopes.
const (
	Infrastructure Group = "infrastructure"
	GatewayStatus  Group = "gateway-status"
	RouteStatus    Group = "route-status"
	PolicyStatus   Group = "policy-status"
)

const (
	// settle is how long a pass waits for further triggers after the first.
	settle = 20 * time.Millisecond
	// The time until a failed pass is repeated doubles from minBackoff to maxBackoff.
	minBackoff = 100 * time.Millisecond
	maxBackoff = time.Minute
	// urgent is the priority of triggers that do not settle.
	urgent      = 100
	concurrency = 4
)

type requests = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Options returns those of one controller.
func (s Group) Options() controller.Options {
	// A replica that is not the leader has the metrics, too.
	m := metricsOf(s)
	return controller.Options{
		MaxConcurrentReconciles: concurrency,
		CacheSyncTimeout:        math.MaxInt64, // A slow cache must not end a process that serves data planes.
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minBackoff, maxBackoff),
		NewQueue: func(name string, backoff workqueue.TypedRateLimiter[reconcile.Request]) requests {
			return &queue{
				PriorityQueue: priorityqueue.New(name, func(o *priorityqueue.Opts[reconcile.Request]) { o.RateLimiter = backoff }),
				metrics:       m, pending: map[reconcile.Request]time.Time{},
			}
		},
	}
}

// AtOnce returns a handler whose triggers neither settle nor wait for others.
func AtOnce(h handler.EventHandler) handler.EventHandler {
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requests) { h.Create(ctx, e, urgentQueue{q}) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requests) { h.Update(ctx, e, urgentQueue{q}) },
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requests) { h.Delete(ctx, e, urgentQueue{q}) },
	}
}

type urgentQueue struct{ requests }

func (q urgentQueue) Add(r reconcile.Request) {
	q.requests.(priorityqueue.PriorityQueue[reconcile.Request]).AddWithOpts(priorityqueue.AddOpts{Priority: ptr.To(urgent)}, r)
}

// queue adds settling and metrics to the methods that controllers and handlers call.
type queue struct {
	priorityqueue.PriorityQueue[reconcile.Request]
	metrics

	mu sync.Mutex
	// pending has the time of the first trigger. It is zero if an object only waits for a retry.
	pending map[reconcile.Request]time.Time
}

func (q *queue) Add(r reconcile.Request) { q.AddWithOpts(priorityqueue.AddOpts{}, r) }

func (q *queue) AddWithOpts(o priorityqueue.AddOpts, items ...reconcile.Request) {
	// A pass that a controller plans for later is neither a trigger nor a retry.
	if o.After == 0 {
		for _, r := range items {
			q.count(r, o.RateLimited)
		}
		if !o.RateLimited && ptr.Deref(o.Priority, 0) < urgent {
			o.After = settle // Of several times, the earliest applies.
		}
	}
	q.PriorityQueue.AddWithOpts(o, items...)
}

func (q *queue) count(r reconcile.Request, retry bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	first, waits := q.pending[r]
	if !waits {
		q.depth.Inc()
	}
	switch {
	case retry:
		q.retries.Inc()
	case first.IsZero():
		q.triggers.Inc()
		first = time.Now()
	default:
		q.triggers.Inc()
		q.merged.Inc()
	}
	q.pending[r] = first
}

func (q *queue) GetWithPriority() (r reconcile.Request, priority int, shutdown bool) {
	r, priority, shutdown = q.PriorityQueue.GetWithPriority()
	q.mu.Lock()
	defer q.mu.Unlock()
	if first, waits := q.pending[r]; waits {
		delete(q.pending, r)
		q.depth.Dec()
		if !first.IsZero() {
			q.settling.Observe(time.Since(first).Seconds())
		}
	}
	return r, priority, shutdown
}
