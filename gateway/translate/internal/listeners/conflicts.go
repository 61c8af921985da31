package listeners

import (
	"fmt"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
)

// markConflicts marks the listeners of a Gateway or ListenerSet that cannot be served because of others on their port.
// Those that precede them are the listeners of the Gateway and of older ListenerSets. Among the listeners of one object
// none has precedence: all that conflict are affected. It returns all listeners that precede those of the next object.
func markConflicts(preceding, listeners []*Listener) []*Listener {
	var rest []*Listener
	for _, l := range listeners {
		l.conflict = l.conflictWith(preceding)
		if !l.conflict.Found() {
			rest = append(rest, l)
		}
	}
	for _, l := range rest {
		l.conflict = l.conflictWith(rest)
	}
	return append(preceding, rest...)
}

// conflictWith returns why a listener cannot be served together with some of the others.
func (l *Listener) conflictWith(others []*Listener) report.Problem {
	var result report.Problem
	for _, other := range others {
		switch {
		case l == other || l.socket() != other.socket() || routeKinds[l.Protocol] == nil || routeKinds[other.Protocol] == nil:
		case !l.canSharePort(other):
			return report.Newf(gatewayv1.ListenerReasonProtocolConflict,
				"%s has the same port %d with the protocol %s; use another port", l.describe(other), l.Port, other.Protocol)
		case l.Hostname == other.Hostname:
			result = report.Newf(gatewayv1.ListenerReasonHostnameConflict,
				"%s has the same port %d and the same hostname %q; change one of them", l.describe(other), l.Port, l.Hostname)
		}
	}
	return result
}

// canSharePort reports whether a host name can tell two listeners apart: that of the TLS handshake, or that of HTTP.
func (l *Listener) canSharePort(other *Listener) bool {
	return l.hasTLS() && other.hasTLS() || l.Protocol == gatewayv1.HTTPProtocolType && other.Protocol == gatewayv1.HTTPProtocolType
}

// markOverlaps marks the listeners for HTTPS for which clients can use a connection for another listener.
func markOverlaps(listeners []*Listener) {
	type name struct {
		port   int32
		domain string
	}
	byName := map[name]*Listener{}
	for _, l := range listeners {
		if l.hasTLS() {
			byName[name{l.Port, domainOf(l.Hostname)}] = l
		}
	}
	mark := func(l, other *Listener) {
		if l.Protocol == gatewayv1.HTTPSProtocolType && !l.overlap.Found() {
			l.overlap = report.Newf(gatewayv1.ListenerReasonOverlappingHostnames,
				"%s has an overlapping hostname: requests on a connection for another listener fail with status 421", l.describe(other))
		}
	}
	for _, l := range listeners {
		for _, domain := range DomainsCovering(l.Hostname) {
			if other := byName[name{l.Port, domain}]; l.hasTLS() && other != nil && other != l {
				mark(l, other)
				mark(other, l)
			}
		}
	}
}

// describe returns the name of another listener for the status of l. The status of a ListenerSet must not show what its
// readers may not know: the content of the Gateway and of other ListenerSets.
func (l *Listener) describe(other *Listener) string {
	if l.Parent == other.Parent {
		return fmt.Sprintf("Listener %q", other.Name)
	}
	return "A listener of the Gateway or of another ListenerSet"
}
