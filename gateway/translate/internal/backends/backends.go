// Package backends is the step of the translator that finds what a backendRef stands for: a port of a Service, a ServiceImport,
// an InferencePool or a model, or an AIService. It reads no Pod and no EndpointSlice, so that routes do not depend on them.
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

// ID identifies a backend.
type ID struct {
	objectindex.Ref
	Port     int32
	Protocol ir.Protocol
}

// Name returns that of the ir.Backend.
func (id ID) Name() string {
	name := strings.Join([]string{id.Kind, id.Namespace, id.Ref.Name, strconv.Itoa(int(id.Port))}, "/")
	if id.Protocol != ir.HTTP1 {
		name += "/" + string(id.Protocol)
	}
	return name
}

// Backend is what routes send requests or connections to.
type Backend struct {
	ir.Backend
	ID ID

	// Service is the Service or ServiceImport whose EndpointSlices have the servers, on the port with the name PortName.
	Service  objectindex.Ref
	PortName string
	// ClusterSet is the virtual address of a ServiceImport. Not all implementations import EndpointSlices.
	ClusterSet ir.Endpoint
	// Pods are the servers if there is no Service. Each of their PodPorts is a server of its own.
	Pods     objectindex.Selector
	PodPorts []int32

	// Owner is the model that a Service belongs to, whose policies apply to it.
	Owner objectindex.Ref
	// OfModel is set if the backend is a ModelServing or VLLMService, or the Service of its route.
	OfModel ModelPort
	// HasTLSPolicy: the protocol is TCP, and a BackendTLSPolicy applies to the port.
	HasTLSPolicy bool
	// IsFallback: it is an AIService with spec.fallback.
	IsFallback bool
	// Picker selects the servers of an InferencePool. FailsOpen: they also get requests without its answer.
	Picker    *Backend
	FailsOpen bool
}

// Object returns the object that the backend is a port of.
func (b *Backend) Object() objectindex.Ref { return cmp.Or(b.Service, b.ID.Ref) }

// NameWithTLS returns the name of the ir.Backend for connections that are encrypted again after a listener has terminated TLS.
// Other listeners can forward to the same port as it is.
func (b *Backend) NameWithTLS() string { return b.Name + "/TLS" }

// Backends finds backends.
type Backends struct {
	cluster *objectindex.Cluster
	// tlsPolicies counts the BackendTLSPolicies of a port, and without its name those of the whole Service.
	tlsPolicies *memo.Table[servicePort, []struct{}]
	find        func(ID) lookupResult
}

// lookupResult has either a backend, or the reason why there is none.
type lookupResult struct {
	backend *Backend
	problem report.Problem
}

// New adds the step.
func New(c *objectindex.Cluster) *Backends {
	b := &Backends{cluster: c, tlsPolicies: memo.Count(c.Policies, portsWithTLS)}
	b.find = memo.Func(c.Graph, func(wanted ID) lookupResult {
		backend, problem := b.read(wanted)
		return lookupResult{backend, problem}
	})
	return b
}

// groups have the API group of each kind that a route can refer to.
var groups = map[string]gatewayv1.Group{
	objectindex.Service:       corev1.GroupName,
	objectindex.ServiceImport: mcsv1alpha1.GroupName,
	objectindex.ModelServing:  workloadv1alpha1.GroupName,
	objectindex.VLLMService:   aiinfrav1alpha1.GroupName,
	objectindex.AIService:     gangwayv1alpha1.GroupName,
	objectindex.InferencePool: inferencev1.GroupName,
}

// Resolve returns what a route refers to, or why that is nothing.
func (b *Backends) Resolve(from objectindex.Ref, ref *gatewayv1.BackendObjectReference) (*Backend, report.Problem) {
	group := ptr.Deref(ref.Group, "")
	to := objectindex.NewRef(string(ptr.Deref(ref.Kind, objectindex.Service)), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(from.Namespace))), string(ref.Name))
	if own, isKnown := groups[to.Kind]; !isKnown || own != group {
		return nil, problemOf(to, gatewayv1.RouteReasonInvalidKind, "is in the API group %q, which is not supported for this kind; use a Service, %s, %s, %s, %s or %s",
			group, withGroup(objectindex.ServiceImport), withGroup(objectindex.ModelServing), withGroup(objectindex.VLLMService),
			withGroup(objectindex.AIService), withGroup(objectindex.InferencePool))
	}
	// Whether the object exists is not disclosed to other namespaces.
	if !b.cluster.Granted(from, string(group), to) {
		return nil, problemOf(to, gatewayv1.RouteReasonRefNotPermitted, "is in another namespace; a ReferenceGrant there must allow %ss of namespace %s",
			from.Kind, from.Namespace)
	}
	result := b.find(ID{to, ptr.Deref(ref.Port, 0), protocolOfRoutes(from.Kind)})
	return result.backend, result.problem
}

// Get returns the backend with an ID, or nil if it is gone.
func (b *Backends) Get(id ID) *Backend { return b.find(id).backend }

// read gets what a route wants: the port is 0 if it names none, and HTTP1 stands for the version of HTTP that the port has. The
// ID of the result has the actual values, and leads to the same result.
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
	return &Backend{ID: id, Backend: ir.Backend{Name: id.Name(), Protocol: id.Protocol, Model: isModel}}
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

// provider returns an AIService as a backend without servers. Its filter sends the requests.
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
