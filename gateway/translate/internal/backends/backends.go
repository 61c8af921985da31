// Package backends is the translation step that resolves a backendRef to an AIService, or to a port of a Service, a
// ServiceImport, an InferencePool or a model. It does not read Pods or EndpointSlices, so that routes do not depend on
// them.
package backends

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
)

// ID identifies a backend by its object, port and protocol.
type ID struct {
	objectindex.Ref
	Port     int32
	Protocol ir.Protocol
}

// Name returns the name of the ir.Backend for this ID: KIND/NAMESPACE/NAME/PORT, followed by the protocol unless that
// is HTTP1.
func (id ID) Name() string {
	name := strings.Join([]string{id.Kind, id.Namespace, id.Ref.Name, strconv.Itoa(int(id.Port))}, "/")
	if id.Protocol != ir.HTTP1 {
		name += "/" + string(id.Protocol)
	}
	return name
}

// Backend is a resolved backendRef: a destination to which routes send requests or connections.
type Backend struct {
	ir.Backend
	ID ID

	// Service is the Service or ServiceImport whose EndpointSlices list the servers. PortName selects the port in those
	// EndpointSlices.
	Service  objectindex.Ref
	PortName string
	// ClusterSet is the virtual address of a ServiceImport. It is needed because not all multi-cluster implementations
	// import EndpointSlices.
	ClusterSet ir.Endpoint
	// Pods selects the server Pods if the backend has no Service. Each of a Pod's PodPorts counts as a separate server.
	Pods     objectindex.Selector
	PodPorts []int32

	// Owner is the model that owns the backend's Service, if any. The model's policies also apply to the Service.
	Owner objectindex.Ref
	// OfModel is set if the backend is a ModelServing or VLLMService, or the Service that such a model's own route
	// uses.
	OfModel ModelPort
	// HasTLSPolicy is true if the protocol is TCP and a BackendTLSPolicy applies to the port.
	HasTLSPolicy bool
	// IsFallback is true if the backend is an AIService with spec.fallback set.
	IsFallback bool
	// Picker is the endpoint picker that selects the servers of an InferencePool. FailsOpen is true if the servers get
	// requests even when the picker does not respond.
	Picker    *Backend
	FailsOpen bool
}

// Object returns the Kubernetes object that the backend refers to. For an endpoint picker, that is its Service.
func (b *Backend) Object() objectindex.Ref { return cmp.Or(b.Service, b.ID.Ref) }

// NameWithTLS returns the name of the ir.Backend for connections that are encrypted again after a listener has
// terminated TLS. The name is distinct because other listeners can forward to the same port without adding TLS.
func (b *Backend) NameWithTLS() string { return b.Name + "/TLS" }

// Backends resolves backend references, and caches the results.
type Backends struct {
	cluster *objectindex.Cluster
	// tlsPolicies counts the BackendTLSPolicies that target each Service port. A key without a port name counts the
	// policies for the whole Service.
	tlsPolicies *memo.Table[servicePort, []struct{}]
	find        func(ID) lookupResult
}

// lookupResult contains either a backend, or the reason why the lookup failed.
type lookupResult struct {
	backend *Backend
	problem report.Problem
}

// New adds the translation step that resolves backend references.
func New(c *objectindex.Cluster) *Backends {
	b := &Backends{cluster: c, tlsPolicies: memo.Count(c.Policies, portsWithTLS)}
	b.find = memo.Func(c.Graph, func(wanted ID) lookupResult {
		backend, problem := b.read(wanted)
		return lookupResult{backend, problem}
	})
	return b
}

// groups maps each kind that a route can use as a backend to its API group.
var groups = map[string]gatewayv1.Group{
	objectindex.Service:       corev1.GroupName,
	objectindex.ServiceImport: mcsv1alpha1.GroupName,
	objectindex.ModelServing:  workloadv1alpha1.GroupName,
	objectindex.VLLMService:   aiinfrav1alpha1.GroupName,
	objectindex.AIService:     gangwayv1alpha1.GroupName,
	objectindex.InferencePool: inferencev1.GroupName,
}

// Resolve returns the backend that a route's backendRef refers to, or the reason why the reference is invalid.
func (b *Backends) Resolve(from objectindex.Ref, ref *gatewayv1.BackendObjectReference) (*Backend, report.Problem) {
	group := ptr.Deref(ref.Group, "")
	to := objectindex.NewRef(string(ptr.Deref(ref.Kind, objectindex.Service)), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(from.Namespace))), string(ref.Name))
	if own, isKnown := groups[to.Kind]; !isKnown || own != group {
		return nil, problemOf(to, gatewayv1.RouteReasonInvalidKind, "is in the API group %q, which is not supported for this kind; use a Service, %s, %s, %s, %s or %s",
			group, withGroup(objectindex.ServiceImport), withGroup(objectindex.ModelServing), withGroup(objectindex.VLLMService),
			withGroup(objectindex.AIService), withGroup(objectindex.InferencePool))
	}
	// Check the grant first, so that other namespaces cannot learn whether the object exists.
	if !b.cluster.Granted(from, string(group), to) {
		return nil, problemOf(to, gatewayv1.RouteReasonRefNotPermitted, "is in another namespace; a ReferenceGrant there must allow %ss of namespace %s",
			from.Kind, from.Namespace)
	}
	result := b.find(ID{to, ptr.Deref(ref.Port, 0), protocolOfRoutes(from.Kind)})
	return result.backend, result.problem
}

// Get returns the backend with the given ID, or nil if it no longer resolves.
func (b *Backends) Get(id ID) *Backend { return b.find(id).backend }

// read resolves the backend that a route asks for. In the wanted argument, the port is 0 if the route does not name a
// port, and HTTP1 stands for whichever HTTP version the port uses. The result's ID has the actual port and protocol,
// and resolves to the same backend.
func (b *Backends) read(wanted ID) (*Backend, report.Problem) {
	switch wanted.Kind {
	case objectindex.Service:
		return b.service(wanted)
	case objectindex.ServiceImport:
		return b.serviceImport(wanted)
	case objectindex.InferencePool:
		return b.pool(wanted)
	case kindEndpointPicker:
		return b.picker(wanted.NamespacedName, wanted.Port)
	case objectindex.AIService:
		return b.provider(wanted)
	default:
		return b.model(wanted)
	}
}

func newBackend(id ID, isModel bool) *Backend {
	return &Backend{ID: id, Name: id.Name(), Protocol: id.Protocol, Model: isModel}
}

func withGroup(kind string) string { return kind + "." + string(groups[kind]) }

func problemOf(object objectindex.Ref, reason gatewayv1.RouteConditionReason, format string, args ...any) report.Problem {
	return report.Newf(reason, "%s %s %s", object.Kind, object.NamespacedName, fmt.Sprintf(format, args...))
}

func notFound(object objectindex.Ref) report.Problem {
	return problemOf(object, gatewayv1.RouteReasonBackendNotFound, "does not exist")
}

func onlyForHTTPRoutes(object objectindex.Ref) report.Problem {
	return problemOf(object, gatewayv1.RouteReasonUnsupportedProtocol, "is not supported for this kind of route; use an HTTPRoute")
}

// provider resolves an AIService to a backend without servers, because the AIService's filter sends the requests
// itself.
func (b *Backends) provider(wanted ID) (*Backend, report.Problem) {
	s, exists := b.cluster.Policies.Get(wanted.Ref).(*gangwayv1alpha1.AIService)
	if !exists {
		return nil, notFound(wanted.Ref)
	}
	if wanted.Protocol != ir.HTTP1 {
		return nil, onlyForHTTPRoutes(wanted.Ref)
	}
	result := newBackend(ID{Ref: wanted.Ref, Protocol: ir.HTTP1}, true)
	result.IsFallback = s.Spec.Fallback
	return result, report.Problem{}
}
