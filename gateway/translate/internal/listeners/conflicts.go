package listeners

import (
	"fmt"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
)

// markConflicts marks the listeners of one Gateway or ListenerSet that conflict with other listeners on their port.
// preceding contains the listeners that have precedence: the Gateway's listeners and the listeners of older
// ListenerSets. Within one object, no listener has precedence, so all conflicting listeners are marked. It returns the
// preceding listeners for the next object.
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

// conflictWith returns the reason why l conflicts with any of the other listeners, if it does.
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

// canSharePort reports whether two listeners on one port can be told apart by hostname, either from the TLS handshake
// (SNI) or from the HTTP Host header.
func (l *Listener) canSharePort(other *Listener) bool {
	return l.hasTLS() && other.hasTLS() || l.Protocol == gatewayv1.HTTPProtocolType && other.Protocol == gatewayv1.HTTPProtocolType
}

// markOverlaps marks the HTTPS listeners whose hostname overlaps with the hostname of another TLS listener on the same
// port. Clients may reuse a connection to one of those listeners for requests to the other.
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

// describe returns the words with which the status of l refers to the other listener. It names that listener only if
// both listeners belong to the same object, because the readers of a ListenerSet may not be allowed to see the Gateway
// or other ListenerSets.
func (l *Listener) describe(other *Listener) string {
	if l.Parent == other.Parent {
		return fmt.Sprintf("Listener %q", other.Name)
	}
	return "A listener of the Gateway or of another ListenerSet"
}
