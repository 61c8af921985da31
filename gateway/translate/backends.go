package translate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/spec/owner"
)

const kindService = "Service"

// backend is a port of a Service or of Pods that routes refer to.
type backend struct {
	ir.Backend
	service types.NamespacedName
	// port is the name of the port in the EndpointSlices. A Service with one port can omit it.
	port      string
	transport corev1.Protocol
	// secured: a BackendTLSPolicy applies to the connections of a TLSRoute, unless they have TLS already.
	secured bool
	// owner is the model that a Service belongs to, whose policies apply to it.
	owner policyTarget
	// reserve: it is an AIService with spec.fallback.
	reserve bool
	// clusterSet is the virtual address of a ServiceImport. Not all implementations import EndpointSlices.
	clusterSet ir.Endpoint
	// pool is the InferencePool, if it is one.
	pool types.NamespacedName
	// pods are set instead of the service.
	pods podPorts
	// modelServing is set if the other Pods of a ModelServing decide which of the pods get requests.
	modelServing types.NamespacedName
	// disaggregated: the modelServing has gatewayRef.prefillDecode for this port.
	disaggregated bool
	// ofModel is set if the backend is a ModelServing or VLLMService, or the Service of its route.
	ofModel modelPort
}

// fault is a reason of a condition, with its message.
type fault struct {
	reason  gatewayv1.RouteConditionReason
	message string
}

func (o *object) unresolved(reason gatewayv1.RouteConditionReason, format string, args ...any) (backend, *fault) {
	return backend{}, &fault{reason, fmt.Sprintf("%s %s/%s ", o.kind, o.namespace, o.name) + fmt.Sprintf(format, args...)}
}

// backend returns what a route refers to.
func (b *builder) backend(from object, ref *gatewayv1.BackendObjectReference) (backend, *fault) {
	to := object{
		group:     string(ptr.Deref(ref.Group, "")),
		kind:      string(ptr.Deref(ref.Kind, kindService)),
		namespace: string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(from.namespace))),
		name:      string(ref.Name),
	}
	read := b.serviceBackend
	switch [2]string{to.group, to.kind} {
	case [2]string{"", kindService}:
	case [2]string{mcsv1alpha1.GroupName, kindServiceImport}:
		read = b.importBackend
	case [2]string{workloadv1alpha1.GroupName, workloadv1alpha1.ModelServingKind}, [2]string{aiinfrav1alpha1.GroupName, aiinfrav1alpha1.VLLMServiceKind}:
		read = b.modelBackend
	case [2]string{gangwayv1alpha1.GroupName, kindAIService}:
		read = b.providerBackend
	case [2]string{inferencev1.GroupName, kindInferencePool}:
		read = b.poolBackend
	default:
		return to.unresolved(gatewayv1.RouteReasonInvalidKind, "is of the group %q, which is not supported with this kind; use a Service, %s.%s, %s.%s, %s.%s, %s.%s or %s.%s",
			to.group, kindServiceImport, mcsv1alpha1.GroupName,
			workloadv1alpha1.ModelServingKind, workloadv1alpha1.GroupName, aiinfrav1alpha1.VLLMServiceKind, aiinfrav1alpha1.GroupName,
			kindAIService, gangwayv1alpha1.GroupName, kindInferencePool, inferencev1.GroupName)
	}
	// Whether the object exists is not disclosed to other namespaces.
	if !b.granted(from, to) {
		return to.unresolved(gatewayv1.RouteReasonRefNotPermitted, "is in another namespace; a ReferenceGrant there must allow %ss of namespace %s",
			from.kind, from.namespace)
	}
	result, problem := read(from.kind, to, ref.Port)
	if result.Model {
		model := cmp.Or(result.owner, policyTarget{kind: to.kind, name: types.NamespacedName{Namespace: to.namespace, Name: to.name}})
		result.ScaleToZero = b.scaleToZero(model)
		if b.disaggregates(model, &result, ref.Port) {
			result.modelServing, result.disaggregated = model.name, true
		}
		if to.name == model.name.Name && isModelKind(model.kind) {
			result.ofModel = modelPort{model, ptr.Deref(ref.Port, 0), result.disaggregated}
		}
	}
	return result, problem
}

func (b *builder) serviceBackend(routeKind string, to object, portNumber *gatewayv1.PortNumber) (backend, *fault) {
	name := types.NamespacedName{Namespace: to.namespace, Name: to.name}
	service := b.service(name)
	if service == nil {
		return to.unresolved(gatewayv1.RouteReasonBackendNotFound, "does not exist")
	}
	if service.Spec.Type == corev1.ServiceTypeExternalName {
		// The specification advises against it because of CVE-2021-25740.
		return to.unresolved(gatewayv1.RouteReasonInvalidKind, "has the type ExternalName, which is not supported; use a Service with EndpointSlices")
	}
	number, transport := ptr.Deref(portNumber, 0), transportOf(routeKind)
	port, protocol, problem := to.portOf(service, routeKind, number)
	if problem != nil {
		return backend{}, problem
	}
	if protocol == ir.HTTP1 && needsTLS(port.AppProtocol) && !b.hasTLS(name, port.Name) {
		return to.unresolved(gatewayv1.RouteReasonUnsupportedProtocol,
			"has the appProtocol %q on port %d, which needs a BackendTLSPolicy; create one for the Service", *port.AppProtocol, number)
	}
	return backend{
		Backend: to.backend(number, protocol, models.IsModelService(service)), service: name, port: port.Name, transport: transport,
		secured: routeKind == kindTLSRoute && b.hasTLS(name, port.Name), owner: ownerOf(service),
	}, nil
}

// portOf returns a port of a Service, and how routes of a kind use it.
func (o *object) portOf(service *corev1.Service, routeKind string, number int32) (port *corev1.ServicePort, protocol ir.Protocol, problem *fault) {
	transport := transportOf(routeKind)
	if port = servicePort(service, number, transport); port == nil {
		_, problem = o.unresolved(gatewayv1.RouteReasonBackendNotFound, "has no %s port %d; it has %s", transport, number, ports(service))
	} else if protocol = protocolOf(routeKind, port.AppProtocol); protocol == "" {
		_, problem = o.unresolved(gatewayv1.RouteReasonUnsupportedProtocol,
			"has the appProtocol %q on port %d; use http, https, kubernetes.io/ws, kubernetes.io/wss or kubernetes.io/h2c, or omit it", *port.AppProtocol, number)
	}
	return port, protocol, problem
}

func ownerOf(service *corev1.Service) policyTarget {
	kind, name := owner.Model(service)
	if kind == "" {
		return policyTarget{}
	}
	return policyTarget{kind: kind, name: types.NamespacedName{Namespace: service.Namespace, Name: name}}
}

func (o *object) backend(port int32, protocol ir.Protocol, model bool) ir.Backend {
	name := strings.Join([]string{o.kind, o.namespace, o.name, strconv.Itoa(int(port))}, "/")
	if protocol != ir.HTTP1 {
		name += "/" + string(protocol)
	}
	return ir.Backend{Name: name, Protocol: protocol, Model: model}
}

// protocolOf returns how routes of a kind use a port, or nothing if HTTPRoutes cannot use it.
func protocolOf(routeKind string, appProtocol *string) ir.Protocol {
	switch routeKind {
	case kindGRPCRoute:
		return ir.H2C
	case kindTLSRoute, kindTCPRoute:
		return ir.TCP
	case kindUDPRoute:
		return ir.UDP
	}
	switch strings.ToLower(ptr.Deref(appProtocol, "http")) {
	case "http", "https", "kubernetes.io/ws", "kubernetes.io/wss":
		return ir.HTTP1
	case "kubernetes.io/h2c":
		return ir.H2C
	default:
		return ""
	}
}

// needsTLS reports whether the servers of a port would not understand requests without TLS.
func needsTLS(appProtocol *string) bool {
	protocol := strings.ToLower(ptr.Deref(appProtocol, ""))
	return protocol == "https" || protocol == "kubernetes.io/wss"
}

func transportOf(routeKind string) corev1.Protocol {
	if routeKind == kindUDPRoute {
		return corev1.ProtocolUDP
	}
	return corev1.ProtocolTCP
}

// servicePort returns nil if the Service has no such port.
func servicePort(service *corev1.Service, number int32, transport corev1.Protocol) *corev1.ServicePort {
	for i := range service.Spec.Ports {
		if p := &service.Spec.Ports[i]; p.Port == number && cmp.Or(p.Protocol, corev1.ProtocolTCP) == transport {
			return p
		}
	}
	return nil
}

func ports(service *corev1.Service) string {
	if len(service.Spec.Ports) == 0 {
		return "no ports"
	}
	list := make([]string, 0, len(service.Spec.Ports))
	for _, p := range service.Spec.Ports {
		list = append(list, fmt.Sprintf("%d/%s", p.Port, cmp.Or(p.Protocol, corev1.ProtocolTCP)))
	}
	return strings.Join(list, ", ")
}

// endpoints returns the servers of a backend that are ready, and those that still serve while they terminate.
func (b *builder) endpoints(of backend) ir.Endpoints {
	if of.pods.selector != "" || of.pool.Name != "" {
		return ir.Endpoints{Backend: of.Name, Addresses: podEndpoints(b.servingPods(of), of.pods.numbers)}
	}
	result := ir.Endpoints{Backend: of.Name}
	endpointSlices := b.endpointSlices(of.service)
	if len(endpointSlices) == 0 && of.clusterSet.Address != "" {
		result.Addresses = []ir.Endpoint{of.clusterSet}
		return result
	}
	// With two families, each Pod has an address of both. One of them is enough.
	for _, family := range []discoveryv1.AddressType{discoveryv1.AddressTypeIPv4, discoveryv1.AddressTypeIPv6} {
		if result.Addresses = of.addresses(endpointSlices, family); len(result.Addresses) > 0 {
			break
		}
	}
	return result
}

func (of *backend) addresses(endpointSlices []*discoveryv1.EndpointSlice, family discoveryv1.AddressType) []ir.Endpoint {
	// An endpoint can be in two slices while it moves from one to the other.
	all := servers{}
	for _, slice := range endpointSlices {
		if slice.AddressType != family {
			continue
		}
		for _, port := range slice.Ports {
			if ptr.Deref(port.Name, "") != of.port || ptr.Deref(port.Protocol, corev1.ProtocolTCP) != of.transport || port.Port == nil {
				continue
			}
			for i := range slice.Endpoints {
				e := &slice.Endpoints[i]
				ready := ptr.Deref(e.Conditions.Ready, true)
				if !ready && (!ptr.Deref(e.Conditions.Serving, true) || !ptr.Deref(e.Conditions.Terminating, false)) {
					continue
				}
				// All addresses of an endpoint lead to the same server.
				for _, address := range e.Addresses[:min(1, len(e.Addresses))] {
					all.add(address, *port.Port, !ready)
				}
			}
		}
	}
	return all.list()
}

// servers have whether they are draining.
type servers map[ir.Endpoint]bool

// add adds a server. If it is there already, it is draining only if both are.
func (s servers) add(address string, port int32, draining bool) {
	server := ir.Endpoint{Address: address, Port: port}
	other, found := s[server]
	s[server] = draining && (!found || other)
}

func (s servers) list() []ir.Endpoint {
	list := make([]ir.Endpoint, 0, len(s))
	for server, draining := range s {
		server.Draining = draining
		list = append(list, server)
	}
	slices.SortFunc(list, func(a, b ir.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Address, b.Address), cmp.Compare(a.Port, b.Port))
	})
	return list
}
