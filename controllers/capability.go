package controllers

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/cluster"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Capability is an optional API, identified by the name of its CRD.
type Capability string

// The optional APIs that Gangway uses.
const (
	PodGroups       Capability = "podgroups.scheduling.volcano.sh"
	Gateways        Capability = "gateways.gateway.networking.k8s.io"
	HTTPRoutes      Capability = "httproutes.gateway.networking.k8s.io"
	ServiceMonitors Capability = "servicemonitors.monitoring.coreos.com"
	// RoleScalingAdapters is Gangway's own API. It is optional because the cluster may still have the CRDs of an
	// earlier release.
	RoleScalingAdapters Capability = "rolescalingadapters.gangway.dev"

	// kubernetesGangs is Kubernetes' built-in PodGroup API. It has no CRD to watch, and appears when the API server
	// restarts with a feature gate, so it is polled.
	kubernetesGangs Capability = "podgroups.scheduling.k8s.io"
	// kueueWorkloads is Kueue's Workload API. It is read only if Options.Kueue is set.
	kueueWorkloads Capability = kueue.WorkloadCRD
)

// gangCapabilities maps the API of each gang scheduler to its Capability.
var gangCapabilities = map[gang.API]Capability{volcano.API: PodGroups, kubernetes.API: kubernetesGangs, kueue.API: kueueWorkloads}

// pollInterval is how often the manager checks whether an optional API without a CRD is served.
const pollInterval = 15 * time.Second

// capabilityVersions holds the version that Gangway uses of each optional API that has a CRD.
var capabilityVersions = map[Capability]string{
	PodGroups:           "v1beta1",
	Gateways:            "v1",
	HTTPRoutes:          "v1",
	ServiceMonitors:     "v1",
	RoleScalingAdapters: "v1alpha1",
	kueueWorkloads:      kueue.GroupVersion.Version,
}

// capabilityObjects returns an empty object of each kind that Gangway watches in an optional API.
func capabilityObjects(of Capability) []client.Object {
	for api, capability := range gangCapabilities {
		if capability == of {
			return []client.Object{api.NewGang()}
		}
	}
	switch of {
	case Gateways:
		return []client.Object{&gatewayv1.Gateway{}, &gatewayv1.GatewayClass{}}
	case HTTPRoutes:
		return []client.Object{&gatewayv1.HTTPRoute{}}
	case ServiceMonitors:
		monitor := &unstructured.Unstructured{}
		monitor.SetGroupVersionKind(vllm.ServiceMonitorKind())
		return []client.Object{monitor}
	case RoleScalingAdapters:
		return []client.Object{&gangwayv1alpha1.RoleScalingAdapter{}}
	default:
		return nil
	}
}

// Capabilities reports which optional APIs the cluster serves. It reads an API's CRD on first use, and again whenever
// the CRD changes, so that a CRD can be installed later without restarting the manager.
type Capabilities struct {
	live      client.Reader
	informers cache.Informers
	// namespace is any namespace that the manager watches, or "" if it watches all namespaces. It is used to test
	// whether a kind can be listed.
	namespace string
	// usesKueue is a copy of Options.Kueue. If it is false, Kueue's API is treated as not served, and is never read.
	usesKueue bool

	mu       sync.Mutex
	known    map[Capability]cluster.CRDVersion
	onServed map[Capability][]func(context.Context) error
	changes  []subscription
}

type subscription struct {
	of []Capability
	to chan event.GenericEvent
}

// NewCapabilities returns Capabilities that read CRDs from live, which must not be a cached reader, and
// that start informers for the APIs that are served.
func NewCapabilities(live client.Reader, informers cache.Informers) *Capabilities {
	return &Capabilities{
		live:      live,
		informers: informers,
		known:     map[Capability]cluster.CRDVersion{},
		onServed:  map[Capability][]func(context.Context) error{},
	}
}

// OnServed registers start, a function that indexes or watches the objects of an optional API. It runs once, before
// Served first returns true. If it fails, Served returns the error, and the next call retries it. Call OnServed before
// the manager starts. start must not call methods of Capabilities.
func (c *Capabilities) OnServed(of Capability, start func(context.Context) error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.onServed[of] = append(c.onServed[of], start)
}

// Changes returns a source that emits an event when one of the given APIs is installed or removed, or when its fields
// change. Call it before the manager starts.
func (c *Capabilities) Changes(h handler.EventHandler, of ...Capability) source.Source {
	c.mu.Lock()
	defer c.mu.Unlock()
	// All events are identical, so buffering one is enough.
	to := make(chan event.GenericEvent, 1)
	c.changes = append(c.changes, subscription{of: of, to: to})
	return source.Channel(to, h)
}

// Served reports whether the cluster serves an optional API.
func (c *Capabilities) Served(ctx context.Context, of Capability) (bool, error) {
	s, err := c.get(ctx, of)
	return s.Available, err
}

// HasSpecField reports whether the cluster serves an optional API and the spec in its CRD has the given field.
func (c *Capabilities) HasSpecField(ctx context.Context, of Capability, field string) (bool, error) {
	s, err := c.get(ctx, of)
	return s.Available && slices.Contains(s.SpecFields, field), err
}

func (c *Capabilities) get(ctx context.Context, of Capability) (cluster.CRDVersion, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	s, ok := c.known[of]
	if !ok {
		var err error
		if s, err = c.detect(ctx, of); err != nil {
			return cluster.CRDVersion{}, err
		}
	}
	if err := c.startWatches(ctx, of, s); err != nil {
		return cluster.CRDVersion{}, err
	}
	c.known[of] = s
	return s, nil
}

func (c *Capabilities) detect(ctx context.Context, of Capability) (cluster.CRDVersion, error) {
	if of == kueueWorkloads && !c.usesKueue {
		return cluster.CRDVersion{}, nil
	}
	if of != kubernetesGangs {
		return cluster.DetectCRD(ctx, c.live, string(of), capabilityVersions[of])
	}
	served, err := cluster.CanList(ctx, c.live, kubernetes.API.NewGangList(), c.namespace)
	return cluster.CRDVersion{Available: served}, err
}

// startWatches runs the functions that OnServed registered for an API, if the API is served. A function that fails is
// retried by the next call, and one that succeeds is not run again.
func (c *Capabilities) startWatches(ctx context.Context, of Capability, s cluster.CRDVersion) error {
	if !s.Available || len(c.onServed[of]) == 0 {
		return nil
	}
	// Before starting the watches, make sure that their informers can be created. There is a short delay between a CRD
	// being established and discovery listing its API. A watch that starts during this delay retries only after 10 s,
	// and misses deletions until then.
	for _, obj := range capabilityObjects(of) {
		if _, err := c.informers.GetInformer(ctx, obj, cache.BlockUntilSynced(false)); err != nil {
			return fmt.Errorf("watch %s: %w", of, err)
		}
	}
	for len(c.onServed[of]) > 0 {
		if err := c.onServed[of][0](ctx); err != nil {
			return fmt.Errorf("watch %s: %w", of, err)
		}
		c.onServed[of] = c.onServed[of][1:]
	}
	return nil
}

// Reconcile detects the current state of one optional API, and notifies the subscribers of Changes if the state has
// changed.
func (c *Capabilities) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	of := Capability(req.Name)
	c.mu.Lock()
	defer c.mu.Unlock()
	now, err := c.detect(ctx, of)
	if err != nil {
		return ctrl.Result{}, err
	}
	if err := c.startWatches(ctx, of, now); err != nil {
		return ctrl.Result{}, err
	}
	var result ctrl.Result
	if of == kubernetesGangs {
		result.RequeueAfter = pollInterval
	}
	before, ok := c.known[of]
	c.known[of] = now
	if ok && before.Available == now.Available && slices.Equal(before.SpecFields, now.SpecFields) {
		return result, nil
	}
	if ok {
		ctrl.LoggerFrom(ctx).Info("optional API has changed", "served", now.Available)
	}
	c.notify(of)
	return result, nil
}

// notify sends an event to the subscribers of an API. It does not need the lock, because the subscribers do not change
// once the manager is running.
func (c *Capabilities) notify(of Capability) {
	for _, s := range c.changes {
		if !slices.Contains(s.of, of) {
			continue
		}
		select {
		case s.to <- event.GenericEvent{}:
		default:
		}
	}
}

// SetupWithManager watches the metadata of the optional APIs' CRDs, and polls for Kubernetes' built-in PodGroup API,
// which has no CRD.
func (c *Capabilities) SetupWithManager(mgr ctrl.Manager, opts controller.Options) error {
	optional := predicate.NewPredicateFuncs(func(obj client.Object) bool {
		_, ok := capabilityVersions[Capability(obj.GetName())]
		return ok
	})
	err := builder.ControllerManagedBy(mgr).
		Named("capability").
		WatchesMetadata(&apiextensionsv1.CustomResourceDefinition{}, &handler.EnqueueRequestForObject{}, builder.WithPredicates(optional)).
		WatchesRawSource(source.Func(func(_ context.Context, q workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
			q.Add(ctrl.Request{Name: string(kubernetesGangs)})
			return nil
		})).
		WithOptions(opts).
		Complete(c)
	if err != nil {
		return fmt.Errorf("watch the CRDs of optional APIs: %w", err)
	}
	return nil
}
