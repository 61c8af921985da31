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
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/plan/route"
)

// routeKinds maps each supported listener protocol to the kinds of routes that can attach to it.
var routeKinds = map[gatewayv1.ProtocolType][]string{
	gatewayv1.HTTPProtocolType:  {objectindex.HTTPRoute, objectindex.GRPCRoute},
	gatewayv1.HTTPSProtocolType: {objectindex.HTTPRoute, objectindex.GRPCRoute},
	gatewayv1.TLSProtocolType:   {objectindex.TLSRoute},
	gatewayv1.TCPProtocolType:   {objectindex.TCPRoute},
	gatewayv1.UDPProtocolType:   {objectindex.UDPRoute},
}

// AttachPoint is the part of a listener that an attached route refers to. It omits the certificates and the status, so
// that changes to those do not cause the route to be translated again.
type AttachPoint struct {
	// ID is unique among the listeners of all Gateways.
	ID       string
	Gateway  types.NamespacedName
	Parent   objectindex.Ref
	Name     string
	Port     int32
	Protocol gatewayv1.ProtocolType
	// Passthrough is true if the listener forwards TLS connections for the backends to terminate.
	Passthrough bool
	// Table is the ID of the Table that contains the listener's hosts. It is empty if the listener is not accepted or
	// lacks a certificate.
	Table string
}

// IsHTTP reports whether the protocol is HTTP or HTTPS, so that the listener selects a route for each request instead
// of for each connection.
func (p *AttachPoint) IsHTTP() bool {
	return p.Protocol == gatewayv1.HTTPProtocolType || p.Protocol == gatewayv1.HTTPSProtocolType
}

// hasTLS reports whether the protocol is HTTPS or TLS, so that clients send a server name (SNI).
func (p *AttachPoint) hasTLS() bool {
	return p.Protocol == gatewayv1.HTTPSProtocolType || p.Protocol == gatewayv1.TLSProtocolType
}

// Listener is a translated listener of a Gateway or ListenerSet.
type Listener struct {
	*AttachPoint
	// Hostname is the hostname that the listener matches. It is empty if the listener matches all hostnames.
	Hostname string

	spec  *gatewayv1.Listener
	kinds []gatewayv1.RouteGroupKind
	// narrower contains the more specific hostnames of other listeners on the same port.
	narrower     []string
	certificates []ir.Secret
	// validation specifies how client certificates are validated, and authorities contains the CA certificates for
	// that.
	validation  *ir.ClientValidation
	authorities []ir.Secret
	// These fields record the problems in the listener's spec. Only unsupported and conflict prevent the listener from
	// being accepted.
	unsupported, conflict, unresolved, overlap report.Problem
	// isUnprotected is true if the listener is unsupported because it asks for a protection that cannot be enforced.
	isUnprotected bool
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
	if spec.Filters != nil && len(spec.Filters.Requests) > 0 {
		l.refuseUnprotected(report.Newf(gatewayv1.ListenerReasonUnsupportedValue,
			"filters: %q is not supported, so the listener is not served; remove all filters, and use a TokenPolicy to authenticate clients",
			spec.Filters.Requests[0].Type))
	}
	return l
}

// refuseUnprotected rejects a listener that would otherwise serve clients without a protection that it asks for.
func (l *Listener) refuseUnprotected(why report.Problem) { l.unsupported, l.isUnprotected = why, true }

// allowedKinds returns the supported route kinds in a listener's allowedRoutes, and a problem that names any
// unsupported kinds.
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

// ownsHostname reports whether the listener gets the requests for its hostname on its port. An unprotected listener
// does, so that a less specific listener does not serve those requests without the protection.
func (l *Listener) ownsHostname() bool {
	return l.isAccepted() || l.isUnprotected && !l.conflict.Found()
}

// lacksCertificate reports whether the listener terminates TLS but has no valid certificate, so that it cannot be
// served.
func (l *Listener) lacksCertificate() bool {
	return l.hasTLS() && !l.Passthrough && len(l.certificates) == 0
}

func (l *Listener) isServed() bool { return l.isAccepted() && !l.lacksCertificate() }

// Refusal returns why the listener's allowedRoutes rejects a route, or "" if the route is allowed. namespaceLabels are
// the labels of the route's namespace.
func (l *Listener) Refusal(of objectindex.Ref, namespaceLabels map[string]string) string {
	if !hasKind(l.kinds, of.Kind) {
		return "the kind " + of.Kind + " is not allowed or not supported"
	}
	return route.NamespaceNotAllowed(l.spec, l.Parent.Namespace, of.Namespace, namespaceLabels)
}

// Domains returns the domains in the listener's Table on which it would serve a route with the given hostnames, and
// whether any of the hostnames matches the listener at all. Domains that a more specific listener on the port covers
// are omitted, because that listener handles their requests even if it has no matching route.
func (l *Listener) Domains(hostnames []gatewayv1.Hostname) (domains []string, matches bool) {
	if len(hostnames) == 0 {
		hostnames = []gatewayv1.Hostname{""}
	}
	for _, name := range hostnames {
		host := string(name)
		if !hostpattern.Overlap(l.Hostname, host) {
			continue
		}
		matches = true
		if !hostpattern.Covers(l.Hostname, host) {
			host = l.Hostname // The more specific of the two hostnames applies.
		}
		isForAnother := slices.ContainsFunc(l.narrower, func(other string) bool { return hostpattern.Covers(other, host) })
		if l.Table != "" && !isForAnother && !slices.Contains(domains, domainOf(host)) {
			domains = append(domains, domainOf(host))
		}
	}
	return domains, matches
}
