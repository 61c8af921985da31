// Package attachment is the translation step that decides on which listeners and hostnames each route is served. It has
// three parts:
//
//  1. parent_requests.go finds what each parentRef requests and its listeners allow, regardless of other routes.
//  2. allocation.go finds which parts of a request are denied, because older routes already use them or have exhausted
//     a limit.
//  3. This file computes the remaining attachments and the status that reports them.
package attachment

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// Attachment describes on which Gateways and listeners a route is served, and contains the route's status.
type Attachment struct {
	Route *routes.Route
	// Gateways and Bindings list the Gateways and listeners that the route is attached to, without duplicates.
	Gateways []types.NamespacedName
	Bindings []ListenerBinding
	// Status has an entry for each parentRef that refers to one of this controller's Gateways.
	Status []gatewayv1.RouteParentStatus
	// requests contains the original parentRequest for each entry in Status.
	requests []parentRequest
}

// AcceptedOn reports whether the Status entry at index parent is accepted and selects the listener with the given ID.
// It also returns that entry's Gateway.
func (a *Attachment) AcceptedOn(parent int, listener string) (gateway types.NamespacedName, ok bool) {
	c := a.requests[parent]
	isAccepted := meta.IsStatusConditionTrue(a.Status[parent].Conditions, string(gatewayv1.RouteConditionAccepted))
	return c.gateway, isAccepted && slices.ContainsFunc(c.bindings, func(p ListenerBinding) bool { return p.ID == listener })
}

// ListenerBinding is a listener together with the domains on which it serves a route. The list of domains can be empty.
type ListenerBinding struct {
	*listeners.AttachPoint
	Domains []string
}

// Encrypts reports whether connections to the backend are encrypted again after this TLS listener has terminated TLS.
func (l ListenerBinding) Encrypts(b *backends.Backend) bool {
	return l.Protocol == gatewayv1.TLSProtocolType && !l.Passthrough && b.HasTLSPolicy
}

// BackendUse records that a Gateway sends requests or connections to a backend.
type BackendUse struct {
	Gateway types.NamespacedName
	Backend backends.ID
	// Encrypted is true if a TLS listener terminates the connections and encrypts them again for the backend. See
	// ListenerBinding.Encrypts.
	Encrypted bool
}

// Attachments contains the results of the attachment step: where each route is served, and which backends each Gateway
// uses.
type Attachments struct {
	Routes *memo.Table[objectindex.Ref, *Attachment]
	Uses   *memo.Table[BackendUse, []struct{}]

	// accepted counts the attached routes that have valid rules, by listener ID.
	accepted *memo.Table[string, []struct{}]
	// referrers maps a backend object to the Gateways whose routes refer to it. A Gateway appears once for each
	// reference.
	referrers *memo.Table[objectindex.Ref, []types.NamespacedName]
}

// Limits protect the data plane from oversized configurations. When a limit is exceeded, the newest routes are not
// accepted.
type Limits struct {
	Routes, RoutesPerListener, Endpoints report.Limit
}

// Input contains the settings, and the results of earlier translation steps, that the attachment step reads.
type Input struct {
	Cluster    *objectindex.Cluster
	Gateways   *listeners.Gateways
	Servers    *backendservers.Finder
	Routes     *memo.Table[objectindex.Ref, *routes.Route]
	Controller gatewayv1.GatewayController
	Limits     Limits
}

// New adds the attachment step to the translator.
func New(in Input) *Attachments {
	candidates := memo.Each(in.Routes, func(_ objectindex.Ref, r *routes.Route) *routeCandidate {
		return routeCandidateOf(in.Cluster, in.Gateways, r)
	})
	reduced := findReducedRequests(candidates, in.Servers, in.Limits)

	a := &Attachments{}
	a.Routes = memo.Each(candidates, func(name objectindex.Ref, c *routeCandidate) *Attachment {
		return attach(c, reduced.Get(name), in.Controller)
	})
	a.Uses = memo.Count(a.Routes, (*Attachment).uses)
	a.accepted = memo.Count(a.Routes, (*Attachment).acceptingListeners)
	a.referrers = memo.Group(a.Routes, objectindex.CompareNames, referredObjects)
	return a
}

// AttachedRoutes returns the value of attachedRoutes for a listener's status.
func (a *Attachments) AttachedRoutes(l *listeners.AttachPoint) int { return len(a.accepted.Get(l.ID)) }

// GatewaysReferringTo returns the Gateways whose routes use the object as a backend, or use a backend that belongs to
// the object.
func (a *Attachments) GatewaysReferringTo(object objectindex.Ref) []types.NamespacedName {
	return slices.Compact(slices.Clone(a.referrers.Get(object)))
}

func attach(c *routeCandidate, reduced []reducedRequest, controller gatewayv1.GatewayController) *Attachment {
	a := &Attachment{Route: c.route, requests: c.requests}
	for i, request := range c.requests {
		if at := slices.IndexFunc(reduced, func(s reducedRequest) bool { return s.position == i }); at >= 0 {
			request = reduced[at].remaining
		}
		a.Status = append(a.Status, gatewayv1.RouteParentStatus{ParentRef: *request.ref, ControllerName: controller, Conditions: request.conditions(c.route)})
		if request.rejection.Found() {
			continue
		}
		if !slices.Contains(a.Gateways, request.gateway) {
			a.Gateways = append(a.Gateways, request.gateway)
		}
		for _, p := range request.bindings {
			if !slices.ContainsFunc(a.Bindings, func(other ListenerBinding) bool { return other.ID == p.ID }) {
				a.Bindings = append(a.Bindings, p)
			}
		}
	}
	return a
}

func (a *Attachment) uses(put func(BackendUse)) {
	for _, p := range a.Bindings {
		if len(p.Domains) == 0 {
			continue
		}
		for _, b := range a.Route.Backends {
			put(BackendUse{p.Gateway, b.ID, p.Encrypts(b)})
		}
	}
}

func (a *Attachment) acceptingListeners(put func(string)) {
	if a.Route.Invalid.Found() {
		return
	}
	for _, p := range a.Bindings {
		put(p.ID)
	}
}

func referredObjects(_ objectindex.Ref, a *Attachment, put func(objectindex.Ref, types.NamespacedName)) {
	for _, gateway := range a.Gateways {
		for _, b := range a.Route.Backends {
			put(b.Object(), gateway)
			if b.Owner.IsModel() {
				put(b.Owner, gateway)
			}
		}
	}
}
