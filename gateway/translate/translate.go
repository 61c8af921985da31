// Package translate makes the configuration of data planes and the conditions of status of Gateway API resources.
//
// It is a pure function of Resources: it reads neither a cluster nor a clock, and equal objects give equal results on
// all replicas. A mistake in an object affects only what depends on this object.
package translate

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Resources are the objects of a cluster, in any order. Neither objects nor lists may be changed after a translation: an
// object that changed in the cluster is another pointer. Results are kept by pointer, so use those of the informers, not
// copies.
type Resources struct {
	GatewayClasses  []*gatewayv1.GatewayClass
	Gateways        []*gatewayv1.Gateway
	ListenerSets    []*gatewayv1.ListenerSet
	HTTPRoutes      []*gatewayv1.HTTPRoute
	GRPCRoutes      []*gatewayv1.GRPCRoute
	TLSRoutes       []*gatewayv1.TLSRoute
	TCPRoutes       []*gatewayv1.TCPRoute
	UDPRoutes       []*gatewayv1.UDPRoute
	ReferenceGrants []*gatewayv1.ReferenceGrant
	// BackendTLSPolicies apply to Services.
	BackendTLSPolicies []*gatewayv1.BackendTLSPolicy
	Namespaces         []*corev1.Namespace
	Services           []*corev1.Service
	EndpointSlices     []*discoveryv1.EndpointSlice
	Secrets            []*corev1.Secret
	// ConfigMaps have certificate authorities.
	ConfigMaps     []*corev1.ConfigMap
	ModelServings  []*workloadv1alpha1.ModelServing
	VLLMServices   []*aiinfrav1alpha1.VLLMService
	InferencePools []*inferencev1.InferencePool
	ServiceImports []*mcsv1alpha1.ServiceImport
	// Pods are those of ModelServings, VLLMServices and InferencePools.
	Pods []*corev1.Pod
	// Revisions are those of ModelServings. They say which roles and workers a ServingGroup needs.
	Revisions []*appsv1.ControllerRevision
	// Policies are pointers to the policies and AIServices of the group gangway.dev.
	Policies []metav1.Object
	// Parameters have the parameters of each Gateway, including those of its GatewayClass.
	Parameters map[types.NamespacedName]map[string]string
	// Plugins have the modules of the WasmPlugins.
	Plugins map[types.NamespacedName]*policies.Plugin
	// FrontendValidations have the listeners with tls.frontendValidation, a field of older CRDs that the Go type lacks.
	// Like its Gateway, an entry must not change.
	FrontendValidations map[*gatewayv1.Gateway][]gatewayv1.SectionName
	// AutoscaledModels are the targets of ModelAutoscalers, as KIND/NAMESPACE/NAME. The control plane counts their requests,
	// and the data planes find the sizes of their servers.
	AutoscaledModels sets.Set[string]
}

// Options configure the translation.
type Options struct {
	// ControllerName selects the GatewayClasses. Gateways of other classes are ignored.
	ControllerName gatewayv1.GatewayController
	Limits         Limits
}

// Limits protect the control plane and the data planes. 0 is no limit. Beyond a limit, the youngest routes are not
// accepted; the others do not change.
type Limits struct {
	// Listeners are those of a Gateway and its ListenerSets. Beyond it, those of the youngest ListenerSets are not accepted.
	Listeners int
	// Routes and RoutesPerListener are the routes of a Gateway and of one of its listeners.
	Routes, RoutesPerListener int
	RulesPerRoute             int
	BackendsPerRule           int
	// Endpoints are the addresses of all backends of a Gateway.
	Endpoints int
}

// ReasonLimitExceeded is the reason of the condition Accepted of routes beyond one of the Limits.
const ReasonLimitExceeded gatewayv1.RouteConditionReason = "LimitExceeded"

// ReasonHostnameConflict is the reason of the condition Accepted of an HTTPRoute or GRPCRoute if an older route of the other
// kind has one of its host names on the same listener. The specification allows one kind.
const ReasonHostnameConflict gatewayv1.RouteConditionReason = "HostnameConflict"

// Result has the Gateways of our GatewayClasses, and the routes that refer to them. It shares memory with other
// Results: do not change it.
//
// Conditions have no lastTransitionTime. Programmed is set only if it is False because of the spec: otherwise it
// depends on the data planes.
type Result struct {
	Snapshots map[types.NamespacedName]*ir.Snapshot
	Gateways  map[types.NamespacedName]*gatewayv1.GatewayStatus
	// Routes have one status for each parentRef to one of the Gateways.
	Routes map[RouteName][]gatewayv1.RouteParentStatus
	// ListenerSets are those of the Gateways.
	ListenerSets map[types.NamespacedName]*gatewayv1.ListenerSetStatus
	// BackendTLSPolicies have one status for each Gateway whose routes use the Service.
	BackendTLSPolicies map[types.NamespacedName][]gatewayv1.PolicyAncestorStatus
	// Policies are those of all kinds. They have one status for each Gateway, and for each target that none serves.
	Policies map[PolicyName][]gatewayv1.PolicyAncestorStatus
	// InferencePools have one status for each Gateway whose routes refer to them.
	InferencePools map[types.NamespacedName][]gatewayv1.RouteParentStatus
}

// RouteName is the name of a route of any kind.
type RouteName struct {
	// Kind is HTTPRoute, GRPCRoute, TLSRoute, TCPRoute or UDPRoute.
	Kind string
	types.NamespacedName
}

// Translator keeps parts of the last Result, to translate only what changed. Its methods must not be called at the same
// time.
type Translator struct {
	options       Options
	rules         memo[metav1.Object, *translatedRoute]
	endpoints     memo[backend, members]
	checked       memo[modelPort, *balancing.Checked]
	sizes         memo[modelPort, *statedSizes]
	certificates  memo[certificateSource, keyPair]
	policyResults memo[policyOnGateway, *policyResult]
	last          *translation
}

// New returns a Translator.
func New(o Options) *Translator { return &Translator{options: o} }

// translation has the Result of Resources, and what is needed to change it.
type translation struct {
	*Translator
	resources Resources
	index     *index
	gateways  map[types.NamespacedName]*gateway
	// listenerSets are those of the gateways.
	listenerSets map[types.NamespacedName]*listenerSet
	attached     map[RouteName]*attachment
	// pending are the routes that are still to be attached, the oldest first.
	pending []*routeObject
	// limited says that a route was not accepted because of older ones. Then a change can concern others.
	limited bool
	// conflicted are the routes that do not get all their requests or connections because of older ones.
	conflicted map[RouteName]bool
	// shadowed are the routes of models whose status says that another route gets their requests.
	shadowed []RouteName
	// closed are the routes of models whose status says that a policy fails their requests.
	closed []RouteName
	result *Result
}

// Translate returns the Result of r. It depends on nothing else: a new Translator returns the same.
func (t *Translator) Translate(r *Resources) *Result {
	if t.last == nil || !t.last.update(r) {
		t.rules.next()
		t.certificates.next()
		t.endpoints.next()
		t.checked.next()
		t.sizes.next()
		t.last = t.translate(r)
	}
	return t.last.result
}

func (t *Translator) translate(r *Resources) *translation {
	routes := r.routes()
	x := &translation{
		Translator: t, resources: *r, index: newIndex(r),
		gateways: map[types.NamespacedName]*gateway{}, listenerSets: map[types.NamespacedName]*listenerSet{},
		attached: make(map[RouteName]*attachment, len(routes)), conflicted: map[RouteName]bool{},
		result: &Result{Routes: make(map[RouteName][]gatewayv1.RouteParentStatus, len(routes))},
	}
	ours := map[gatewayv1.ObjectName]bool{}
	for _, class := range r.GatewayClasses {
		ours[gatewayv1.ObjectName(class.Name)] = class.Spec.ControllerName == t.options.ControllerName
	}
	for _, g := range r.Gateways {
		if ours[g.Spec.GatewayClassName] {
			x.gateways[nameOf(g)] = x.newGateway(g)
		}
	}
	x.attachRoutes(routes)
	x.attachPolicies()
	x.result.InferencePools = x.inferencePoolStatus()
	x.finish()
	return x
}

// finish sets the Snapshots, the status of Gateways and ListenerSets, and what follows from the order of routes.
func (x *translation) finish() {
	x.result.Gateways = make(map[types.NamespacedName]*gatewayv1.GatewayStatus, len(x.gateways))
	x.result.Snapshots = make(map[types.NamespacedName]*ir.Snapshot, len(x.gateways))
	x.result.ListenerSets = make(map[types.NamespacedName]*gatewayv1.ListenerSetStatus, len(x.listenerSets))
	for name, s := range x.listenerSets {
		x.result.ListenerSets[name] = s.status()
	}
	for name, g := range x.gateways {
		x.result.Gateways[name] = g.status(x.index.runsEnvoy(name))
		x.result.Snapshots[name] = x.snapshot(g)
	}
	x.reportShadows()
}

// update changes the Result if r differs only in routes, policies, EndpointSlices, Pods and the ranges of the cluster, which
// change most often. It returns false if more has to be translated.
func (x *translation) update(r *Resources) bool {
	last := x.resources
	if x.limited || !same(last.Services, r.Services) || !same(last.Gateways, r.Gateways) ||
		!same(last.GatewayClasses, r.GatewayClasses) || !same(last.ReferenceGrants, r.ReferenceGrants) ||
		!same(last.Namespaces, r.Namespaces) || !same(last.Secrets, r.Secrets) ||
		!same(last.ConfigMaps, r.ConfigMaps) || !same(last.ListenerSets, r.ListenerSets) || !same(last.ServiceImports, r.ServiceImports) ||
		!maps.EqualFunc(last.Parameters, r.Parameters, sameButRanges) ||
		!same(last.ModelServings, r.ModelServings) || !same(last.VLLMServices, r.VLLMServices) ||
		!same(last.InferencePools, r.InferencePools) || !same(last.Revisions, r.Revisions) {
		return false
	}
	x.resources = *r
	services := x.index.changeEndpointSlices(difference(last.EndpointSlices, r.EndpointSlices))
	removedPods, addedPods := difference(last.Pods, r.Pods)
	x.index.changePods(removedPods, addedPods)
	if pods := slices.Concat(removedPods, addedPods); len(services)+len(pods) > 0 {
		maps.DeleteFunc(x.endpoints.results, func(of backend, _ *memoized[members]) bool {
			return services.Has(of.service) || slices.ContainsFunc(pods, of.dependsOn)
		})
		maps.DeleteFunc(x.checked.results, func(of modelPort, _ *memoized[*balancing.Checked]) bool { return slices.ContainsFunc(pods, of.has) })
		maps.DeleteFunc(x.sizes.results, func(of modelPort, _ *memoized[*statedSizes]) bool { return slices.ContainsFunc(pods, of.has) })
		for _, g := range x.gateways {
			if beyond(x.countEndpoints(g), x.options.Limits.Endpoints) {
				return false
			}
		}
	}
	x.result = new(*x.result)
	removed, added := differentRoutes(&last, r)
	policiesChanged := !samePolicies(&last, r)
	if policiesChanged {
		x.index.setPolicies(r)
		outdated := slices.DeleteFunc(x.outdatedRoutes(), sets.New(removed...).Has)
		removed, added = append(removed, outdated...), append(added, outdated...)
	}
	routesChanged := len(removed)+len(added) > 0
	if routesChanged {
		x.result.Routes = maps.Clone(x.result.Routes)
		if x.changeRoutes(removed, added); x.limited {
			return false
		}
		x.result.InferencePools = x.inferencePoolStatus()
	}
	if routesChanged || policiesChanged {
		x.attachPolicies()
	}
	x.finish()
	return true
}

// sameButRanges compares parameters. The ranges of the cluster change with its nodes, and concern only policies.
func sameButRanges(a, b map[string]string) bool {
	a, b = maps.Clone(a), maps.Clone(b)
	delete(a, egress.ClusterParameter)
	delete(b, egress.ClusterParameter)
	return maps.Equal(a, b)
}

// difference returns what only one of two lists has.
func difference[T comparable](last, next []T) (removed, added []T) {
	for len(last) > 0 && len(next) > 0 && last[0] == next[0] {
		last, next = last[1:], next[1:]
	}
	before := sets.New(last...)
	for _, o := range next {
		if before.Has(o) {
			before.Delete(o)
		} else {
			added = append(added, o)
		}
	}
	return before.UnsortedList(), added
}

// same reports whether two lists have the same objects, in any order.
func same[T comparable](a, b []T) bool {
	removed, added := difference(a, b)
	return len(removed)+len(added) == 0
}

// members are the servers of a backend.
type members struct {
	ir.Endpoints
	// roles is nil without gatewayRef.prefillDecode. With it, the Endpoints are the decode servers.
	roles *balancing.PrefillDecode
}

// count is for the limit of a Gateway.
func (m members) count() int {
	if m.roles != nil {
		return max(len(m.Addresses), len(m.roles.Servers))
	}
	return len(m.Addresses)
}

func (x *translation) endpointsOfBackend(of backend) members {
	return x.endpoints.get(x.index, of, func(b *builder) members {
		result := members{Endpoints: b.endpoints(of)}
		if of.disaggregated {
			result.roles = b.prefillDecode(of.modelServing)
		}
		return result
	})
}

// beyond reports whether a number exceeds a limit.
func beyond(number, limit int) bool { return limit > 0 && number > limit }
