package listeners

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/plan/route"
)

// routeKinds are the kinds of routes for each protocol of listeners. Other protocols are not supported.
var routeKinds = map[gatewayv1.ProtocolType][]string{
	gatewayv1.HTTPProtocolType:  {objectindex.HTTPRoute, objectindex.GRPCRoute},
	gatewayv1.HTTPSProtocolType: {objectindex.HTTPRoute, objectindex.GRPCRoute},
	gatewayv1.TLSProtocolType:   {objectindex.TLSRoute},
	gatewayv1.TCPProtocolType:   {objectindex.TCPRoute},
	gatewayv1.UDPProtocolType:   {objectindex.UDPRoute},
}

// AttachPoint is what a route keeps of a listener that it is attached to. It leaves out the certificates and the status, so that
// their changes do not concern the route.
type AttachPoint struct {
	// ID is unique among the listeners of all Gateways.
	ID       string
	Gateway  types.NamespacedName
	Parent   objectindex.Ref
	Name     string
	Port     int32
	Protocol gatewayv1.ProtocolType
	// Passthrough: the backends terminate TLS.
	Passthrough bool
	// Table is the ID of the Table with its hosts. It is empty if the listener is not accepted or has no certificate.
	Table string
}

// IsHTTP reports whether the listener selects a route for each request, not for each connection.
func (p *AttachPoint) IsHTTP() bool {
	return p.Protocol == gatewayv1.HTTPProtocolType || p.Protocol == gatewayv1.HTTPSProtocolType
}

// hasTLS reports whether clients send a server name.
func (p *AttachPoint) hasTLS() bool {
	return p.Protocol == gatewayv1.HTTPSProtocolType || p.Protocol == gatewayv1.TLSProtocolType
}

// Listener is a listener of a Gateway or ListenerSet.
type Listener struct {
	*AttachPoint
	// Hostname is empty for all host names.
	Hostname string

	spec  *gatewayv1.Listener
	kinds []gatewayv1.RouteGroupKind
	// narrower are the more specific host names that other listeners on its port have.
	narrower     []string
	certificates []ir.Secret
	// validation and authorities are for the certificates of clients.
	validation  *ir.ClientValidation
	authorities []ir.Secret
	// These are the problems of the spec. Only the first two prevent that the listener is accepted.
	unsupported, conflict, unresolved, overlap report.Problem
}

func (r reader) listener(p *Parent, spec *gatewayv1.Listener) *Listener {
	l := &Listener{spec: spec, AttachPoint: &AttachPoint{
		ID:      p.Kind + "/" + p.String() + "/" + string(spec.Name),
		Gateway: p.Gateway, Parent: p.Ref, Name: string(spec.Name), Port: spec.Port, Protocol: spec.Protocol,
	}}
	if routeKinds[l.Protocol] == nil {
		l.unsupported = report.Newf(gatewayv1.ListenerReasonUnsupportedProtocol, "The protocol %q is not supported; use HTTP, HTTPS, TLS, TCP or UDP", l.Protocol)
		return l
	}
	if l.IsHTTP() || l.hasTLS() {
		l.Hostname = string(ptr.Deref(spec.Hostname, ""))
	}
	if l.Port == ir.AdminPort {
		l.unsupported = report.Newf(gatewayv1.ListenerReasonPortUnavailable, "Proxy Pods use port %d for their probes and metrics; use another port", l.Port)
		return l
	}
	l.kinds, l.unresolved = allowedKinds(spec)
	if l.hasTLS() {
		r.addTLS(l)
	}
	return l
}

// allowedKinds returns the supported kinds of allowedRoutes, and names the others.
func allowedKinds(l *gatewayv1.Listener) (kinds []gatewayv1.RouteGroupKind, unresolved report.Problem) {
	group, supported := gatewayv1.Group(gatewayv1.GroupName), routeKinds[l.Protocol]
	if l.AllowedRoutes == nil || len(l.AllowedRoutes.Kinds) == 0 {
		for _, kind := range supported {
			kinds = append(kinds, gatewayv1.RouteGroupKind{Group: &group, Kind: gatewayv1.Kind(kind)})
		}
		return kinds, report.Problem{}
	}
	var invalid []string
	for _, k := range l.AllowedRoutes.Kinds {
		switch {
		case ptr.Deref(k.Group, group) != group || !slices.Contains(supported, string(k.Kind)):
			invalid = append(invalid, fmt.Sprintf("%s.%s", k.Kind, ptr.Deref(k.Group, group)))
		case !hasKind(kinds, string(k.Kind)):
			kinds = append(kinds, gatewayv1.RouteGroupKind{Group: &group, Kind: k.Kind})
		}
	}
	if len(invalid) > 0 {
		unresolved = report.Newf(gatewayv1.ListenerReasonInvalidRouteKinds, "allowedRoutes.kinds: %s is not supported with the protocol %s; use %s",
			strings.Join(invalid, ", "), l.Protocol, strings.Join(supported, " or "))
	}
	return kinds, unresolved
}

func hasKind(kinds []gatewayv1.RouteGroupKind, kind string) bool {
	return slices.ContainsFunc(kinds, func(k gatewayv1.RouteGroupKind) bool { return string(k.Kind) == kind })
}

func (l *Listener) isAccepted() bool { return !l.unsupported.Found() && !l.conflict.Found() }

// lacksCertificate reports whether the listener cannot be served for this reason.
func (l *Listener) lacksCertificate() bool {
	return l.hasTLS() && !l.Passthrough && len(l.certificates) == 0
}

func (l *Listener) isServed() bool { return l.isAccepted() && !l.lacksCertificate() }

// Refusal returns why allowedRoutes does not allow a route whose namespace has some labels, or "".
func (l *Listener) Refusal(of objectindex.Ref, namespaceLabels map[string]string) string {
	if !hasKind(l.kinds, of.Kind) {
		return "the kind " + of.Kind + " is not allowed or not supported"
	}
	return route.NamespaceNotAllowed(l.spec, l.Parent.Namespace, of.Namespace, namespaceLabels)
}

// Domains returns the domains of its Table on which the listener would serve a route, and whether any host name of the route
// matches it at all. The most specific listener of a port handles a request, even if only a route of another one matches.
func (l *Listener) Domains(hostnames []gatewayv1.Hostname) (domains []string, matches bool) {
	if len(hostnames) == 0 {
		hostnames = []gatewayv1.Hostname{""}
	}
	for _, name := range hostnames {
		host := string(name)
		if !route.HostsIntersect(l.Hostname, host) {
			continue
		}
		matches = true
		if !route.HostCovers(l.Hostname, host) {
			host = l.Hostname // Of the two, the more specific one applies.
		}
		isForAnother := slices.ContainsFunc(l.narrower, func(other string) bool { return route.HostCovers(other, host) })
		if l.Table != "" && !isForAnother && !slices.Contains(domains, domainOf(host)) {
			domains = append(domains, domainOf(host))
		}
	}
	return domains, matches
}
