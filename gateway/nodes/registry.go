// Package nodes stores the state of proxy Pods ("nodes" in xDS) in Leases, so that the leader also knows about the
// proxy Pods that are connected to other control plane replicas.
//
// Each proxy Pod owns a Lease with the same name and namespace. The Lease's holder is the replica to which the Pod is
// connected. Leases are not written while nothing changes: a Lease with a holder does not expire, because a proxy Pod
// that loses its replica connects to another replica.
package nodes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/config"
	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/kube/watchscope"
)

const (
	writers = 4
	// maxRetry is the longest delay before a failed write is retried. It is shorter than the period in which a new
	// leader distrusts the Leases, which are outdated after an API server outage.
	maxRetry = 10 * time.Second
)

// Registry writes the state of the proxy Pods that are connected to this replica to their Leases. It implements
// discovery.Observer.
type Registry struct {
	client  client.Client
	options Options
	metrics *metrics
	scope   *watchscope.Scope

	mu    sync.Mutex
	queue workqueue.TypedRateLimitingInterface[string]
	nodes map[string]*node
	// queued contains the names of the proxy Pods in the queue. waiting contains those that did not fit, whose state is
	// written when the queue has space.
	queued, waiting sets.Set[string]
}

type node struct {
	discovery.Report
	connected bool
	// first and last are the times of the oldest and newest change that has not been written to the Lease. first is
	// zero if there is no such change.
	first, last time.Time
	urgent      bool
}

// Options configure a Registry.
type Options struct {
	// Replica is the name of this control plane replica. It must be unique among the replicas.
	Replica string
	// SkipNameValidation allows several Registries in one process, for tests.
	SkipNameValidation bool
	// Debounce, DebounceMax and QueueSize correspond to the fields of config.NodeStatus. Zero selects the default.
	Debounce, DebounceMax time.Duration
	QueueSize             int
}

// SetupWithManager adds a Registry to the manager. The Registry runs on all control plane replicas, not only on the
// leader.
func SetupWithManager(mgr ctrl.Manager, o Options, registry prometheus.Registerer) (*Registry, error) {
	// Use an uncached client, because the manager's client would keep all of the cluster's Leases and Pods in memory.
	direct, err := client.New(mgr.GetConfig(), client.Options{HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, err
	}
	defaults := config.Default().NodeStatus
	o.Debounce, o.DebounceMax = cmp.Or(o.Debounce, defaults.Debounce.Duration), cmp.Or(o.DebounceMax, defaults.DebounceMax.Duration)
	o.QueueSize = cmp.Or(o.QueueSize, defaults.QueueSize)
	r := &Registry{
		client: direct, options: o, metrics: newMetrics(registry), scope: watchscope.Of(mgr),
		nodes: map[string]*node{}, queued: sets.New[string](), waiting: sets.New[string](),
	}
	c, err := controller.NewTyped("gateway-nodes", mgr, controller.TypedOptions[string]{
		Reconciler:              reconcile.TypedFunc[string](r.reconcile),
		NeedLeaderElection:      new(false),
		MaxConcurrentReconciles: writers,
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[string](250*time.Millisecond, maxRetry),
		SkipNameValidation:      &o.SkipNameValidation,
	})
	if err != nil {
		return nil, err
	}
	return r, c.Watch(source.TypedFunc[string](func(_ context.Context, queue workqueue.TypedRateLimitingInterface[string]) error {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.queue = queue
		for name := range r.queued {
			queue.Add(name)
		}
		return nil
	}))
}

// Report records a proxy Pod's latest state, and queues a write of its Lease. It implements discovery.Observer.
func (r *Registry) Report(report discovery.Report) {
	r.change(report.Node, func(n *node) {
		refused := len(report.Errors) > 0 && !maps.Equal(report.Errors, n.Errors)
		unhealthy := !ptr.Deref(report.Healthy, true) && ptr.Deref(n.Healthy, true)
		otherDemand := !maps.Equal(report.Demand, n.Demand) || !reflect.DeepEqual(report.Load.ByModel, n.Load.ByModel)
		otherAuditState := report.Load.AuditLog != n.Load.AuditLog // The last report of a Pod must be written before the Pod is gone.
		n.Report, n.connected, n.urgent = report, true, n.urgent || refused || unhealthy || otherDemand || otherAuditState
	})
}

// Disconnected records that a proxy Pod has disconnected from this replica, and queues a write of its Lease. It
// implements discovery.Observer.
func (r *Registry) Disconnected(name string) {
	r.change(name, func(n *node) { n.connected = false })
}

func (r *Registry) change(name string, change func(*node)) {
	// A proxy Pod outside the scope is left over from before the scope was set, and its Lease cannot be written.
	if namespace, _, _ := strings.Cut(name, "/"); !r.scope.Has(namespace) {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.nodes[name]
	if n == nil {
		n = &node{}
		r.nodes[name] = n
	}
	change(n)
	n.last = time.Now()
	if n.first.IsZero() {
		n.first = n.last
	}
	switch {
	case r.queued.Has(name):
		if n.urgent {
			r.add(name)
		}
	case len(r.queued) < r.options.QueueSize:
		r.add(name)
	case !r.waiting.Has(name):
		r.waiting.Insert(name)
		r.metrics.dropped.Inc()
	}
	r.measure()
}

func (r *Registry) measure() {
	r.metrics.depth.Set(float64(len(r.queued)))
	r.metrics.pending.Set(float64(len(r.queued) + len(r.waiting)))
}

func (r *Registry) add(name string) {
	if !r.queued.Has(name) {
		r.metrics.enqueued.Inc()
	}
	r.waiting.Delete(name)
	r.queued.Insert(name)
	if r.queue != nil {
		r.queue.Add(name)
	}
}

func (r *Registry) reconcile(ctx context.Context, name string) (reconcile.Result, error) {
	r.mu.Lock()
	n := r.nodes[name]
	// A reconcile that was queued during the previous reconcile can find that its proxy Pod is waiting for space in the
	// queue.
	if !r.queued.Has(name) || n.first.IsZero() {
		r.mu.Unlock()
		return reconcile.Result{}, nil
	}
	if wait := n.debounceDelay(time.Now(), &r.options); wait > 0 {
		r.mu.Unlock()
		return reconcile.Result{RequeueAfter: wait}, nil
	}
	written := *n
	n.first, n.urgent = time.Time{}, false
	r.mu.Unlock()

	timer := prometheus.NewTimer(r.metrics.flush)
	err := r.write(ctx, name, &written)
	timer.ObserveDuration()

	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil {
		n.first, n.urgent = written.first, n.urgent || written.urgent
		return reconcile.Result{}, err
	}
	if !n.first.IsZero() {
		return reconcile.Result{RequeueAfter: time.Millisecond}, nil
	}
	if !n.connected {
		delete(r.nodes, name)
	}
	r.queued.Delete(name)
	if next, ok := r.next(); ok {
		r.add(next)
	}
	r.measure()
	return reconcile.Result{}, nil
}

// next returns the waiting proxy Pod that should enter the queue next. It prefers a Pod with an urgent change, such as
// an error or a request for a model that is scaled to zero. Such a change must not wait until the configuration
// versions of all other proxy Pods are written.
func (r *Registry) next() (name string, ok bool) {
	for name = range r.waiting {
		if r.nodes[name].urgent {
			break
		}
	}
	return name, len(r.waiting) > 0
}

// debounceDelay returns how long to wait for further changes before writing the Lease.
func (n *node) debounceDelay(now time.Time, o *Options) time.Duration {
	switch {
	case n.urgent:
		return 0
	case !n.connected:
		// Most proxy Pods connect to another replica within this time, and that replica then writes the Lease.
		return n.last.Add(o.DebounceMax).Sub(now)
	default:
		return min(n.last.Add(o.Debounce).Sub(now), n.first.Add(o.DebounceMax).Sub(now))
	}
}

// +kubebuilder:rbac:groups="",resources=pods,verbs=get
// +kubebuilder:rbac:groups=coordination.k8s.io,resources=leases,verbs=get;create;update

var errNoPod = errors.New("the proxy has no Pod")

func (r *Registry) write(ctx context.Context, name string, n *node) error {
	parts := strings.Split(name, "/")
	lease := &coordinationv1.Lease{Namespace: parts[0], Name: parts[2]}
	_, err := controllerutil.CreateOrUpdate(ctx, r.client, lease, func() error {
		if lease.UID == "" {
			if !n.connected {
				return errNoPod
			}
			if err := r.own(ctx, lease, parts[1]); err != nil {
				return err
			}
		}
		// During a network partition, reading the Lease can take so long that the proxy Pod has moved to another
		// replica in the meantime.
		hasMoved := ptr.Deref(lease.Spec.HolderIdentity, r.options.Replica) != r.options.Replica && !r.isConnected(name)
		if hasMoved {
			return nil
		}
		return write(lease, n.Report, n.connected, r.options.Replica, time.Now())
	})
	switch {
	case errors.Is(err, errNoPod):
		if n.connected {
			ctrl.LoggerFrom(ctx).Info("The state of a data plane is not used, because it has no Pod", "node", name)
		}
		return nil
	case err != nil:
		return fmt.Errorf("write the state of proxy Pod %s: %w", name, err)
	default:
		return nil
	}
}

// isConnected reports whether the proxy Pod is connected to this replica. It may only be called while the Pod's Lease
// is being written, which guarantees that the Pod is in r.nodes.
func (r *Registry) isConnected(name string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.nodes[name].connected
}

// own sets the labels of a new Lease, and makes the proxy Pod its owner. It returns errNoPod if the Gateway has no Pod
// with the Lease's name.
func (r *Registry) own(ctx context.Context, lease *coordinationv1.Lease, gateway string) error {
	pod := &corev1.Pod{}
	err := r.client.Get(ctx, types.NamespacedName{Namespace: lease.Namespace, Name: lease.Name}, pod)
	if apierrors.IsNotFound(err) || err == nil && pod.Labels[gatewayv1.GatewayNameLabelKey] != gateway {
		return errNoPod
	}
	if err != nil {
		return err
	}
	lease.Labels = map[string]string{gatewayv1.GatewayNameLabelKey: gateway}
	if class := pod.Labels[gatewayv1.GatewayClassNameLabelKey]; class != "" {
		lease.Labels[gatewayv1.GatewayClassNameLabelKey] = class
	}
	return controllerutil.SetOwnerReference(pod, lease, r.client.Scheme())
}
