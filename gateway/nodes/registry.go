// Package nodes keeps the state of data planes in Leases, so that the leader knows those that are connected to other
// replicas of the control plane.
//
// Each data plane has a Lease with the name and in the namespace of its Pod, which also owns it. Its holder is the
// replica to which the data plane is connected. At rest, Leases are not written: a Lease with a holder does not expire,
// because a data plane that loses its replica connects to another one.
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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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
)

const (
	writers = 4
	// maxRetry is less than the time for which a new leader doubts the Leases, which are old after an outage of the API server.
	maxRetry = 10 * time.Second
)

// Registry writes the state of the data planes that are connected to this replica. It is a discovery.Observer.
type Registry struct {
	client  client.Client
	options Options
	metrics *metrics

	mu    sync.Mutex
	queue workqueue.TypedRateLimitingInterface[string]
	nodes map[string]*node
	// queued are the nodes in the queue. The state of those in waiting is written when the queue has room.
	queued, waiting sets.Set[string]
}

type node struct {
	discovery.Report
	connected bool
	// first and last are the times of the changes that are not written. They are zero if there are none.
	first, last time.Time
	urgent      bool
}

// Options configure a Registry.
type Options struct {
	// Replica is the name of this replica. It must be different from those of the others.
	Replica string
	// SkipNameValidation allows several Registries in one process, for tests.
	SkipNameValidation bool
	// Debounce, DebounceMax and QueueSize are those of config.NodeStatus. 0: the default.
	Debounce, DebounceMax time.Duration
	QueueSize             int
}

// SetupWithManager adds a Registry to the manager. It runs on all replicas.
func SetupWithManager(mgr ctrl.Manager, o Options, registry prometheus.Registerer) (*Registry, error) {
	// The manager's client would keep all Leases and Pods of the cluster in memory.
	direct, err := client.New(mgr.GetConfig(), client.Options{HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, err
	}
	defaults := config.Default().NodeStatus
	o.Debounce, o.DebounceMax = cmp.Or(o.Debounce, defaults.Debounce.Duration), cmp.Or(o.DebounceMax, defaults.DebounceMax.Duration)
	o.QueueSize = cmp.Or(o.QueueSize, defaults.QueueSize)
	r := &Registry{
		client: direct, options: o, metrics: newMetrics(registry),
		nodes: map[string]*node{}, queued: sets.New[string](), waiting: sets.New[string](),
	}
	c, err := controller.NewTyped("gateway-nodes", mgr, controller.TypedOptions[string]{
		Reconciler:              reconcile.TypedFunc[string](r.reconcile),
		NeedLeaderElection:      ptr.To(false),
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

// Report implements discovery.Observer.
func (r *Registry) Report(report discovery.Report) {
	r.change(report.Node, func(n *node) {
		refused := len(report.Errors) > 0 && !maps.Equal(report.Errors, n.Errors)
		unhealthy := !ptr.Deref(report.Healthy, true) && ptr.Deref(n.Healthy, true)
		otherDemand := !maps.Equal(report.Demand, n.Demand) || !reflect.DeepEqual(report.Load.ByModel, n.Load.ByModel)
		otherAuditState := report.Load.AuditLog != n.Load.AuditLog // The last report of a Pod must be written before the Pod is gone.
		n.Report, n.connected, n.urgent = report, true, n.urgent || refused || unhealthy || otherDemand || otherAuditState
	})
}

// Disconnected implements discovery.Observer.
func (r *Registry) Disconnected(name string) {
	r.change(name, func(n *node) { n.connected = false })
}

func (r *Registry) change(name string, change func(*node)) {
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
	// A pass that was added during the last one can find its node waiting for room.
	if !r.queued.Has(name) || n.first.IsZero() {
		r.mu.Unlock()
		return reconcile.Result{}, nil
	}
	if wait := n.settled(time.Now(), &r.options); wait > 0 {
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

// next returns the node that gets the room in the queue. An error or a request for a sleeping model must not wait until the
// versions of all other data planes are written.
func (r *Registry) next() (name string, ok bool) {
	for name = range r.waiting {
		if r.nodes[name].urgent {
			break
		}
	}
	return name, len(r.waiting) > 0
}

// settled returns how long to wait for further changes.
func (n *node) settled(now time.Time, o *Options) time.Duration {
	switch {
	case n.urgent:
		return 0
	case !n.connected:
		// Most data planes connect to another replica within this time, which then writes the Lease.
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
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: parts[0], Name: parts[2]}}
	_, err := controllerutil.CreateOrUpdate(ctx, r.client, lease, func() error {
		if lease.UID == "" {
			if !n.connected {
				return errNoPod
			}
			if err := r.own(ctx, lease, parts[1]); err != nil {
				return err
			}
		}
		// On a cut network, the read of the Lease can take so long that the data plane has moved to another replica.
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

// isConnected is for a node that is being written, which stays in r.nodes for that long.
func (r *Registry) isConnected(name string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.nodes[name].connected
}

// own sets the owner and the labels of a new Lease.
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
