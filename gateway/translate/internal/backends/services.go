package backends

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
)

type servicePort struct {
	service types.NamespacedName
	name    string
}

func portsWithTLS(o metav1.Object, put func(servicePort)) {
	p, isTLSPolicy := o.(*gatewayv1.BackendTLSPolicy)
	if !isTLSPolicy {
		return
	}
	for _, ref := range p.Spec.TargetRefs {
		if ref.Group == corev1.GroupName && ref.Kind == objectindex.Service {
			put(servicePort{types.NamespacedName{Namespace: p.Namespace, Name: string(ref.Name)}, string(ptr.Deref(ref.SectionName, ""))})
		}
	}
}

func (b *Backends) hasTLSPolicy(service types.NamespacedName, port string) bool {
	return len(b.tlsPolicies.Get(servicePort{service, port})) > 0 || len(b.tlsPolicies.Get(servicePort{service: service})) > 0
}

func (b *Backends) service(wanted ID) (*Backend, report.Problem) {
	service, port, problem := b.portOfService(wanted)
	if problem.Found() {
		return nil, problem
	}
	result := newBackend(wanted.on(port), modelbackends.IsModelService(service))
	result.Service, result.PortName, result.Owner = wanted.Ref, port.Name, ownerOf(service)
	if result.Protocol == ir.TCP {
		result.HasTLSPolicy = b.hasTLSPolicy(wanted.NamespacedName, port.Name)
	}
	if result.Protocol == ir.HTTP1 && needsTLS(port) && !b.hasTLSPolicy(wanted.NamespacedName, port.Name) {
		return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonUnsupportedProtocol,
			"has the appProtocol %q on port %d, which needs a BackendTLSPolicy; create one for the Service", *port.AppProtocol, port.Port)
	}
	if result.Model && result.Owner.IsModel() {
		result.ScaleToZero = b.scaleToZero(result.Owner)
		if service.Name == names.Service(result.Owner.Name) {
			result.OfModel = b.modelPort(result.Owner, result.ID, true)
		}
	}
	return result, report.Problem{}
}

// ResolveOwn resolves a backendRef in a model's own HTTPRoute. Unlike Resolve, it falls back to the current port of the
// model's Service. The manager changes the Service's port and the route's port in two separate writes, and requests
// must not fail in between.
func (b *Backends) ResolveOwn(from objectindex.Ref, ref *gatewayv1.BackendObjectReference) (*Backend, report.Problem) {
	result, problem := b.Resolve(from, ref)
	if !problem.Found() {
		return result, problem
	}
	service := b.cluster.Services.Get(types.NamespacedName{Namespace: from.Namespace, Name: string(ref.Name)})
	if service == nil || len(service.Spec.Ports) != 1 || !ownerOf(service).IsModel() || ref.Namespace != nil {
		return nil, problem
	}
	onPresentPort := *ref
	onPresentPort.Port = &service.Spec.Ports[0].Port
	return b.Resolve(from, &onPresentPort)
}

func (b *Backends) portOfService(wanted ID) (*corev1.Service, *corev1.ServicePort, report.Problem) {
	service := b.cluster.Services.Get(wanted.NamespacedName)
	if service == nil {
		return nil, nil, notFound(wanted.Ref)
	}
	if service.Spec.Type == corev1.ServiceTypeExternalName {
		// The specification advises against supporting ExternalName Services, because of CVE-2021-25740.
		return nil, nil, problemOf(wanted.Ref, gatewayv1.RouteReasonInvalidKind, "is of type ExternalName, which is not supported; use a Service with EndpointSlices")
	}
	port, problem := findPort(service.Spec.Ports, wanted)
	return service, port, problem
}

// findPort returns the Service port that a route asks for, or the reason why the route cannot use it.
func findPort(ports []corev1.ServicePort, wanted ID) (*corev1.ServicePort, report.Problem) {
	i := slices.IndexFunc(ports, func(p corev1.ServicePort) bool {
		return p.Port == wanted.Port && cmp.Or(p.Protocol, corev1.ProtocolTCP) == wanted.Transport()
	})
	if i < 0 {
		return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonBackendNotFound, "has no %s port %d; it has %s", wanted.Transport(), wanted.Port, describePorts(ports))
	}
	port := &ports[i]
	if wanted.on(port).Protocol == "" {
		return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonUnsupportedProtocol,
			"has the appProtocol %q on port %d; use http, https, kubernetes.io/ws, kubernetes.io/wss or kubernetes.io/h2c, or omit it", *port.AppProtocol, port.Port)
	}
	return port, report.Problem{}
}

// on returns a copy of the ID with the protocol that the port's appProtocol selects.
func (id ID) on(port *corev1.ServicePort) ID {
	id.Protocol = protocolOnPort(id.Protocol, ptr.Deref(port.AppProtocol, "http"))
	return id
}

func describePorts(ports []corev1.ServicePort) string {
	if len(ports) == 0 {
		return "no ports"
	}
	list := make([]string, 0, len(ports))
	for _, p := range ports {
		list = append(list, fmt.Sprintf("%d/%s", p.Port, cmp.Or(p.Protocol, corev1.ProtocolTCP)))
	}
	return strings.Join(list, ", ")
}

func ownerOf(service *corev1.Service) objectindex.Ref {
	model := modelinfo.ControllerOf(service)
	return objectindex.NewRef(model.APIKind(), model.Namespace, model.Name)
}

// serviceImport resolves a reference to a port of a ServiceImport from the Multi-Cluster Services API.
func (b *Backends) serviceImport(wanted ID) (*Backend, report.Problem) {
	imported := b.cluster.ServiceImports.Get(wanted.NamespacedName)
	if imported == nil {
		return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonBackendNotFound, "does not exist; export the Service with a ServiceExport in its cluster")
	}
	var ports []corev1.ServicePort
	for _, p := range imported.Spec.Ports {
		ports = append(ports, corev1.ServicePort{Name: p.Name, Protocol: p.Protocol, AppProtocol: p.AppProtocol, Port: p.Port})
	}
	// The route CRDs require a port only for Services.
	if wanted.Port == 0 {
		return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonBackendNotFound, "needs a port in the backendRef; it has %s", describePorts(ports))
	}
	port, problem := findPort(ports, wanted)
	if problem.Found() {
		return nil, problem
	}
	result := newBackend(wanted.on(port), false)
	result.Service, result.PortName = wanted.Ref, port.Name
	if result.Protocol == ir.HTTP1 && needsTLS(port) {
		return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonUnsupportedProtocol,
			"has the appProtocol %q on port %d, but a BackendTLSPolicy applies only to Services; use a port without TLS", *port.AppProtocol, port.Port)
	}
	if ips := imported.Spec.IPs; len(ips) > 0 && ips[0] != corev1.ClusterIPNone {
		// The API server enforces this rule for EndpointSlices, but does not validate a ServiceImport's addresses.
		ip, err := netip.ParseAddr(ips[0])
		if err != nil || !ip.IsGlobalUnicast() || ip.Zone() != "" {
			return nil, problemOf(wanted.Ref, gatewayv1.RouteReasonBackendNotFound,
				"has %.50q in spec.ips; it must be an IP address, neither loopback nor link-local", ips[0])
		}
		result.ClusterSet = ir.Endpoint{Address: ip.String(), Port: port.Port}
	}
	return result, report.Problem{}
}
