package attachment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// routeCandidate is a route that is waiting for allocation, with one parentRequest for each entry in its status.
type routeCandidate struct {
	route    *routes.Route
	requests []parentRequest
}

// gateways yields each Gateway that the route requests, without duplicates.
func (c *routeCandidate) gateways(yield func(types.NamespacedName) bool) {
	for i := range c.requests {
		gateway := c.requests[i].gateway
		isFirst := !slices.ContainsFunc(c.requests[:i], func(other parentRequest) bool { return other.gateway == gateway })
		if isFirst && gateway.Name != "" && !yield(gateway) {
			return
		}
	}
}

// parentRequest describes the listeners that one parentRef of a route asks to attach to, or why it is rejected.
type parentRequest struct {
	ref *gatewayv1.ParentReference
	// gateway is the requested Gateway. It is empty if the request was rejected early, and so does not take part in any
	// Gateway's allocation.
	gateway types.NamespacedName
	// envoy is true if the Gateway runs Envoy and the route uses a feature that behaves differently on Envoy.
	envoy bool
	// A request has either bindings or a rejection. isRejectedEarly is true if the route is rejected as a whole, for
	// example because it is too large. The status then has only the Accepted condition, and does not report on the
	// route's rules.
	bindings        []ListenerBinding
	rejection       report.Problem
	isRejectedEarly bool
	// shared contains the quoted names of the listeners on which older routes receive some of this route's connections.
	shared []string
}

// rejectedEarly returns a copy of the request that is rejected as a whole, without any conditions about the route's
// rules.
func (pr parentRequest) rejectedEarly(why report.Problem) parentRequest {
	return parentRequest{ref: pr.ref, rejection: why, isRejectedEarly: true}
}

func (pr parentRequest) rejected(why report.Problem) parentRequest {
	pr.bindings, pr.rejection = nil, why
	return pr
}

func routeCandidateOf(c *objectindex.Cluster, gateways *listeners.Gateways, r *routes.Route) *routeCandidate {
	result := &routeCandidate{route: r}
	for i := range r.ParentRefs {
		ref := &r.ParentRefs[i]
		if parent := gateways.Parent(listeners.ParentOf(ref, r.Namespace)); parent != nil {
			result.requests = append(result.requests, parentRequestFor(c, parent, r, ref))
		}
	}
	if r.UsesDefaultGateways {
		result.requests = append(result.requests, rejectedDefaults(gateways.Defaults(), r)...)
	}
	return result
}

func parentRequestFor(c *objectindex.Cluster, parent *listeners.Parent, r *routes.Route, ref *gatewayv1.ParentReference) parentRequest {
	result := parentRequest{ref: ref, gateway: parent.Gateway}
	if r.TooLarge != "" {
		return result.rejectedEarly(report.New(ReasonLimitExceeded, r.TooLarge))
	}
	result.envoy = r.Envoy != routes.OnEnvoy{} && c.RunsEnvoy(parent.Gateway)
	if result.envoy && r.Envoy.Refusal != "" {
		return result.rejected(report.New(gatewayv1.RouteReasonUnsupportedValue, r.Envoy.Refusal))
	}
	result.bindings, result.rejection = selectListeners(parent, r, ref, c.NamespaceLabels(r.Namespace))
	return result
}

// selectListeners returns the listeners that ref selects and that allow the route, or the reason why there are none. As
// the specification requires, it does not matter whether a listener is accepted.
func selectListeners(p *listeners.Parent, r *routes.Route, ref *gatewayv1.ParentReference, namespaceLabels map[string]string) ([]ListenerBinding, report.Problem) {
	var bindings []ListenerBinding
	// These record how close the listeners came to a match, which determines the reason for a rejection.
	var isAllowed bool
	var notAllowed string
	for _, l := range p.Listeners {
		if ref.SectionName != nil && string(*ref.SectionName) != l.Name || ref.Port != nil && *ref.Port != l.Port {
			continue
		}
		if why := l.Refusal(r.Ref, namespaceLabels); why != "" {
			notAllowed = cmp.Or(notAllowed, fmt.Sprintf("Listener %q does not allow the %s: %s", l.Name, r.Kind, why))
			continue
		}
		isAllowed = true
		if domains, matches := l.Domains(r.Hostnames); matches {
			bindings = append(bindings, ListenerBinding{l.AttachPoint, domains})
		}
	}
	switch {
	case len(bindings) > 0:
		return bindings, report.Problem{}
	case len(p.Listeners) == 0:
		return nil, report.New(gatewayv1.RouteReasonNoMatchingParent, "The "+p.Kind+" is not accepted; see its conditions")
	case isAllowed:
		return nil, report.New(gatewayv1.RouteReasonNoMatchingListenerHostname, "No hostname matches a listener; the listeners are "+describeListeners(p))
	case notAllowed != "":
		return nil, report.New(gatewayv1.RouteReasonNotAllowedByListeners, notAllowed)
	default:
		return nil, report.New(gatewayv1.RouteReasonNoMatchingParent, "No listener has this sectionName and port; the "+p.Kind+" has "+describeListeners(p))
	}
}

func describeListeners(p *listeners.Parent) string {
	list := make([]string, 0, len(p.Listeners))
	for _, l := range p.Listeners {
		list = append(list, fmt.Sprintf("%q (port %d, hostname %q)", l.Name, l.Port, l.Hostname))
	}
	return strings.Join(list, ", ")
}

// rejectedDefaults returns a rejected request for each of this controller's default Gateways that the route does not
// name in parentRefs. Otherwise, a route without parentRefs would have no status.
func rejectedDefaults(defaults []types.NamespacedName, r *routes.Route) (requests []parentRequest) {
	for _, name := range defaults {
		isNamed := slices.ContainsFunc(r.ParentRefs, func(ref gatewayv1.ParentReference) bool {
			return listeners.ParentOf(&ref, r.Namespace) == objectindex.Ref{Kind: objectindex.Gateway, NamespacedName: name}
		})
		if !isNamed {
			requests = append(requests, parentRequest{ref: new(report.Gateway(name))}.rejectedEarly(report.New(gatewayv1.RouteReasonUnsupportedValue, routes.NoDefaultGateways)))
		}
	}
	return requests
}
