// Package source watches the objects that configure Gateways, translates them after each change, and publishes the
// result for the proxy Pods. It runs on all control plane replicas.
package source

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/internal/issuers"
	"github.com/gangway-serving/gangway/gateway/internal/wasmfetch"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/gateway/httpproxy"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// readTimeout is how long a translation waits for a Secret, or for the Pods of a new InferencePool. A slower API server
// blocks all translations, so the timeout matches the time that package cachefreshness waits for the API server.
const readTimeout = 10 * time.Second

// newBackoff returns the backoff between attempts to watch a kind or to translate.
func newBackoff() wait.Backoff {
	return wait.Backoff{Duration: 100 * time.Millisecond, Factor: 2, Jitter: 0.1, Cap: 10 * time.Second, Steps: math.MaxInt}
}

// Options configure a Source.
type Options struct {
	Translate translate.Options
	// SettleDelay and SettleMax debounce changes. A translation starts when no change has arrived for SettleDelay, or
	// at the latest SettleMax after the first change.
	SettleDelay, SettleMax time.Duration
	// Namespace is the control plane's namespace, which contains the parameters of GatewayClasses and the signing keys
	// of OIDC issuers.
	Namespace string
	// HTTPProxy configures the outbound HTTP proxy for reaching issuers, providers and Wasm modules.
	HTTPProxy httpproxy.Settings
	// Store receives each Gateway's translated xDS resources.
	Store *store.Store
	// OnResult is called after each translation with the result and each Gateway's configuration version. A Gateway has
	// no version if its configuration could not be built.
	OnResult func(*translate.Result, map[types.NamespacedName]string)
	// OnPublish is optional. It is called after each translation with the input objects, the result and the xDS
	// resources that the proxy Pods receive. It is called before OnResult, because the status updates that OnResult
	// triggers read the model loads that OnPublish updates.
	OnPublish func(*input.Resources, *translate.Result, map[types.NamespacedName]*xds.Resources)
}

// Source watches the objects that configure Gateways and publishes their translation. It is a controller-runtime
// Runnable.
type Source struct {
	options    Options
	cache      cache.Cache
	live       client.Reader
	manager    ctrl.Manager
	changes    *changes
	metrics    *metrics
	translator *translate.Translator
	plugins    *wasmfetch.Loader
	issuers    *issuers.Syncer
	proxy      readProxy
	cacheKey   *cacheKey
	kinds      []watcher
	// auditSecrets contains the reference keys of the Secrets that the audit log parameters named in the last
	// translation. It is atomic because informer event handlers read it.
	auditSecrets atomic.Pointer[sets.Set[string]]
	objects
	published     map[types.NamespacedName]*xds.Resources
	limited       map[translate.RouteName]string
	otherVersions *otherVersions
	// first is closed after the first translation.
	first chan struct{}
}

type watcher interface {
	watch(context.Context)
	status() (name string, known <-chan struct{})
}

// SetupWithManager adds a Source to the manager. The manager's cache must be configured with CacheOptions.
func SetupWithManager(mgr ctrl.Manager, o Options, registry prometheus.Registerer) (*Source, error) {
	s := &Source{
		options: o, cache: mgr.GetCache(), live: mgr.GetAPIReader(), manager: mgr,
		changes: newChanges(o.SettleDelay, o.SettleMax), metrics: newMetrics(registry),
		translator: translate.New(o.Translate), published: map[types.NamespacedName]*xds.Resources{}, first: make(chan struct{}),
		otherVersions: newOtherVersions(mgr.GetAPIReader(), o.Translate.ControllerName),
	}
	s.cacheKey = &cacheKey{
		name: types.NamespacedName{Namespace: o.Namespace, Name: policies.CacheKeySecret}, live: s.live, writer: mgr.GetClient(),
		retry: time.AfterFunc(math.MaxInt64, func() { s.changes.add(false) }),
	}
	s.objects = newObjects(s)
	s.plugins = wasmfetch.NewLoader(func() { s.changes.add(false) })
	var err error
	s.issuers, err = issuers.SetupWithManager(mgr, o.Namespace)
	if err != nil {
		return nil, fmt.Errorf("set up the keys of issuers: %w", err)
	}
	if s.modelServingPods, err = newPods(s, mgr, "Pod of ModelServing", "", modelServingPods); err != nil {
		return nil, fmt.Errorf("create a cache of Pods: %w", err)
	}
	if s.vllmServicePods, err = newPods(s, mgr, "Pod of VLLMService", "", vllmServicePods); err != nil {
		return nil, fmt.Errorf("create a cache of Pods: %w", err)
	}
	if s.revisions, err = newRevisions(s, mgr); err != nil {
		return nil, fmt.Errorf("create a cache of ControllerRevisions: %w", err)
	}
	s.kinds = append(s.kinds, s.modelServingPods, s.vllmServicePods)
	s.poolPods = &poolPods{source: s, manager: mgr, watched: map[podSelector]*watchedPods{}}
	return s, mgr.Add(s)
}

// NeedLeaderElection returns false, because every replica serves the proxy Pods that are connected to it.
func (s *Source) NeedLeaderElection() bool { return false }

// Missing describes what the Source is still waiting for before it publishes its first translation. It returns an empty
// string after that.
func (s *Source) Missing() string {
	var unknown []string
	for _, k := range s.kinds {
		if name, known := k.status(); !isClosed(known) {
			unknown = append(unknown, name)
		}
	}
	switch {
	case len(unknown) > 0:
		return "caches of " + strings.Join(unknown, ", ")
	case !isClosed(s.first):
		return "first snapshot"
	default:
		return ""
	}
}

// PendingSince returns the time of the oldest change that has not been published yet, or zero if there is none.
func (s *Source) PendingSince() time.Time { return s.changes.pendingSince() }

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// Start watches and translates until the context ends.
func (s *Source) Start(ctx context.Context) error {
	for _, k := range s.kinds {
		go k.watch(ctx)
	}
	// Wait for all kinds, because a translation of only some of the objects would remove routes that the proxy Pods are
	// serving.
	for _, k := range s.kinds {
		_, known := k.status()
		select {
		case <-ctx.Done():
			return nil
		case <-known:
		}
	}
	s.changes.add(true) // Translate once even if the API server does not serve any of the kinds.
	backoff, retry := newBackoff(), time.AfterFunc(math.MaxInt64, func() { s.changes.add(true) })
	defer retry.Stop()
	defer s.cacheKey.retry.Stop()
	for {
		batch, err := s.changes.next(ctx)
		if err != nil {
			return nil
		}
		s.metrics.merged.Add(float64(batch.count - 1))
		s.metrics.wait.Observe(time.Since(batch.first).Seconds())
		start := time.Now()
		if err := s.build(ctx); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Cannot translate the changes yet")
			retry.Reset(backoff.Step())
			continue
		}
		s.changes.done()
		backoff = newBackoff()
		retry.Stop()
		s.metrics.duration.Observe(time.Since(start).Seconds())
		if !isClosed(s.first) {
			close(s.first)
		}
	}
}

func (s *Source) build(ctx context.Context) error {
	r := &input.Resources{
		GatewayClasses:  s.gatewayClasses.objects(),
		Gateways:        s.gateways.objects(),
		ListenerSets:    s.listenerSets.objects(),
		HTTPRoutes:      s.httpRoutes.objects(),
		GRPCRoutes:      s.grpcRoutes.objects(),
		TLSRoutes:       s.tlsRoutes.objects(),
		TCPRoutes:       s.tcpRoutes.objects(),
		UDPRoutes:       s.udpRoutes.objects(),
		ReferenceGrants: s.referenceGrants.objects(),
		Namespaces:      s.namespaces.objects(),
		Services:        s.services.objects(),
		ServiceImports:  s.serviceImports.objects(),
		EndpointSlices:  s.endpointSlices.objects(),
		ModelServings:   s.modelServings.objects(),
		VLLMServices:    s.vllmServices.objects(),
		InferencePools:  s.inferencePools.objects(),
		Nodes:           s.nodes.objects(),
		Revisions:       s.revisions.objects(),
		Pods:            slices.Concat(s.modelServingPods.objects(), s.vllmServicePods.objects()),
	}
	if err := s.otherVersions.restore(ctx, r); err != nil {
		return err
	}
	pods, err := s.poolPods.objects(ctx, r.InferencePools)
	if err != nil {
		return err
	}
	r.Pods = append(r.Pods, pods...)
	s.addPolicies(r)
	r.AutoscaledModels = s.autoscalers.models()
	references, keySetIDs := s.references(r), keySetIDs(r)
	for id := range keySetIDs {
		references.Insert(reference{"ConfigMap", s.issuers.NameOf(id)})
	}
	references.Insert(s.proxyReferences())
	references.Insert(s.cacheKey.reference())
	if r.ConfigMaps, err = s.configMaps.objects(ctx, references); err != nil {
		return err
	}
	r.Parameters = parameters(r, s.options.Namespace)
	references.Insert(s.auditReferences(r)...)
	if r.Secrets, err = s.secrets.objects(ctx, references); err != nil {
		return err
	}
	r.KeySets = s.keySets(r)
	s.addHTTPProxy(ctx, r)
	s.cacheKey.addTo(ctx, r)
	clusterRanges := s.addClusterRanges(r)
	s.plugins.SetClusterRanges(clusterRanges)
	r.Plugins = s.plugins.Load(ctx, s.pluginRequests(r))
	result := s.translator.Translate(r)
	// This must precede publishing, because a proxy Pod asks for an issuer's keys as soon as it receives the policy.
	s.issuers.SetDesired(s.wantedIssuers(r, result, clusterRanges), keySetIDs)
	versions := s.publish(ctx, result.Snapshots)
	s.reportLimits(ctx, result)
	if s.options.OnPublish != nil {
		s.options.OnPublish(r, result, maps.Clone(s.published))
	}
	s.options.OnResult(result, versions)
	return nil
}

// publish converts the snapshots to xDS resources, updates the Store, and returns each Gateway's configuration version.
func (s *Source) publish(ctx context.Context, snapshots map[types.NamespacedName]*ir.Snapshot) map[types.NamespacedName]string {
	log := ctrl.LoggerFrom(ctx)
	versions := make(map[types.NamespacedName]string, len(snapshots))
	for name, snapshot := range snapshots {
		last := s.published[name]
		resources, err := last.Update(snapshot)
		if err != nil {
			s.metrics.failures.Inc()
			log.Error(err, "Cannot build the configuration of a Gateway, whose data planes keep the last one", "gateway", name)
			continue
		}
		if last == nil || last.Version != resources.Version {
			for route, reason := range resources.Invalid {
				if last == nil || last.Invalid[route] == nil {
					s.metrics.faulty.Inc()
					log.Error(reason, "A route responds with status 500, because data planes would refuse it", "gateway", name, "route", route)
				}
			}
			s.metrics.published.Inc()
			s.options.Store.Publish(name, resources)
		}
		s.published[name] = resources
		versions[name] = resources.Version
	}
	for name := range s.published {
		if snapshots[name] == nil {
			delete(s.published, name)
			s.options.Store.Delete(name)
		}
	}
	return versions
}

// reportLimits logs and counts each route that has exceeded a limit since the previous translation.
func (s *Source) reportLimits(ctx context.Context, result *translate.Result) {
	limited := map[translate.RouteName]string{}
	for name, parents := range result.Routes {
		for i := range parents {
			for _, c := range parents[i].Conditions {
				if c.Reason == string(translate.ReasonLimitExceeded) {
					limited[name] = c.Message
				}
			}
		}
	}
	for name, message := range limited {
		if _, before := s.limited[name]; !before {
			s.metrics.limited.Inc()
			ctrl.LoggerFrom(ctx).Info("A route is not accepted because of a limit", "kind", name.Kind, "route", name.NamespacedName, "limit", message)
		}
	}
	s.limited = limited
}
