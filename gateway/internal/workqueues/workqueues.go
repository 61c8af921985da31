// Package workqueues provides the work queues of the controllers through which the leader writes to the API server.
// Each controller has its own queue, so that no controller waits for another. The queues' metrics are summed by Group.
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

// Group is a group of controllers that share metrics. It is the value of the metrics' scope label.
type Group string

// These are the groups of controllers, named for what they write.
const (
	Infrastructure Group = "infrastructure"
	GatewayStatus  Group = "gateway-status"
	RouteStatus    Group = "route-status"
	PolicyStatus   Group = "policy-status"
)

const (
	// settle is how long a reconcile is delayed after its first trigger, so that further triggers can be merged into
	// it.
	settle = 20 * time.Millisecond
	// The delay before a failed reconcile is retried doubles from minBackoff up to maxBackoff.
	minBackoff = 100 * time.Millisecond
	maxBackoff = time.Minute
	// urgent is the queue priority of triggers that skip the settle delay.
	urgent      = 100
	concurrency = 4
)

type requests = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Options returns the options for one controller in the group.
func (g Group) Options() controller.Options {
	// Create the metrics here, so that replicas that are not the leader export them too.
	m := metricsOf(g)
	return controller.Options{
		MaxConcurrentReconciles: concurrency,
		CacheSyncTimeout:        math.MaxInt64, // A cache that is slow to sync must not stop a process that serves proxy Pods.
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minBackoff, maxBackoff),
		NewQueue: func(name string, backoff workqueue.TypedRateLimiter[reconcile.Request]) requests {
			return &queue{
				PriorityQueue: priorityqueue.New(name, func(o *priorityqueue.Opts[reconcile.Request]) { o.RateLimiter = backoff }),
				metrics:       m, pending: map[reconcile.Request]time.Time{},
			}
		},
	}
}

// AtOnce wraps an event handler so that its requests skip the settle delay and go ahead of other requests in the queue.
func AtOnce(h handler.EventHandler) handler.EventHandler {
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requests) { h.Create(ctx, e, urgentQueue{q}) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requests) { h.Update(ctx, e, urgentQueue{q}) },
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requests) { h.Delete(ctx, e, urgentQueue{q}) },
	}
}

type urgentQueue struct{ requests }

func (q urgentQueue) Add(r reconcile.Request) {
	q.requests.(priorityqueue.PriorityQueue[reconcile.Request]).AddWithOpts(priorityqueue.AddOpts{Priority: new(urgent)}, r)
}

// queue wraps a priority queue, and adds the settle delay and metrics to the methods that controllers and handlers
// call.
type queue struct {
	priorityqueue.PriorityQueue[reconcile.Request]
	metrics

	mu sync.Mutex
	// pending maps each queued request to the time of its first trigger. The time is zero if the request is only
	// waiting for a retry.
	pending map[reconcile.Request]time.Time
}

func (q *queue) Add(r reconcile.Request) { q.AddWithOpts(priorityqueue.AddOpts{}, r) }

func (q *queue) AddWithOpts(o priorityqueue.AddOpts, items ...reconcile.Request) {
	// A reconcile that a controller schedules for later counts as neither a trigger nor a retry.
	if o.After == 0 {
		for _, r := range items {
			q.count(r, o.RateLimited)
		}
		if !o.RateLimited && ptr.Deref(o.Priority, 0) < urgent {
			o.After = settle // If a request is added several times, the earliest due time applies.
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
