// Package attachment is the step of the translator that decides on which listeners and host names each route is served, in three
// parts:
//
//  1. parent_requests.go: what each parentRef asks for and its listeners allow, whatever other routes there are.
//  2. allocation.go: what a route does not get of that, because older ones have it or have used up a limit.
//  3. this file: what is left, and the status that says so.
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

// Attachment is where a route is served.
type Attachment struct {
	Route *routes.Route
	// Gateways and Bindings have each Gateway and each listener once.
	Gateways []types.NamespacedName
	Bindings []ListenerBinding
	// Status has an entry for each parentRef to one of our Gateways.
	Status []gatewayv1.RouteParentStatus
	// claims have what each entry of the Status has asked for.
	claims []parentRequest
}

// AcceptedOn reports whether an entry of the Status is accepted and selects the listener with an ID, and returns its Gateway.
func (a *Attachment) AcceptedOn(parent int, listener string) (gateway types.NamespacedName, ok bool) {
	c := a.claims[parent]
	isAccepted := meta.IsStatusConditionTrue(a.Status[parent].Conditions, string(gatewayv1.RouteConditionAccepted))
	return c.gateway, isAccepted && slices.ContainsFunc(c.places, func(p ListenerBinding) bool { return p.ID == listener })
}

// ListenerBinding is a listener, with the domains on which it serves a route. It can have none.
type ListenerBinding struct {
	*listeners.AttachPoint
	Domains []string
}

// Encrypts reports whether the connections to a backend get TLS again after the listener has terminated it.
func (p ListenerBinding) Encrypts(b *backends.Backend) bool {
	return p.Protocol == gatewayv1.TLSProtocolType && !p.Passthrough && b.HasTLSPolicy
}

// BackendUse is a backend to which a Gateway sends requests or connections.
type BackendUse struct {
	Gateway types.NamespacedName
	Backend backends.ID
	// Encrypted is the result of ListenerBinding.Encrypts.
	Encrypted bool
}

// Attachments are the results of the step.
type Attachments struct {
	Routes *memo.Table[objectindex.Ref, *Attachment]
	Uses   *memo.Table[BackendUse, []struct{}]

	// accepted counts the routes with valid rules, by the ID of their listener.
	accepted *memo.Table[string, []struct{}]
	// referrers have a Gateway once for each route that refers to an object.
	referrers *memo.Table[objectindex.Ref, []types.NamespacedName]
}

// Limits protect the data planes. Beyond one, the youngest routes are not accepted.
type Limits struct {
	Routes, RoutesPerListener, Endpoints report.Limit
}

// Input is what the step reads.
type Input struct {
	Cluster    *objectindex.Cluster
	Gateways   *listeners.Gateways
	Servers    *backendservers.Finder
	Routes     *memo.Table[objectindex.Ref, *routes.Route]
	Controller gatewayv1.GatewayController
	Limits     Limits
}

// New adds the step.
func New(in Input) *Attachments {
	claimants := memo.Each(in.Routes, func(_ objectindex.Ref, r *routes.Route) *routeCandidate {
		return routeCandidateOf(in.Cluster, in.Gateways, r)
	})
	setbacks := findReducedRequests(claimants, in.Servers, in.Limits)

	a := &Attachments{}
	a.Routes = memo.Each(claimants, func(name objectindex.Ref, c *routeCandidate) *Attachment {
		return attach(c, setbacks.Get(name), in.Controller)
	})
	a.Uses = memo.Count(a.Routes, (*Attachment).uses)
	a.accepted = memo.Count(a.Routes, (*Attachment).acceptingListeners)
	a.referrers = memo.Group(a.Routes, objectindex.CompareNames, referredObjects)
	return a
}

// AttachedRoutes returns that field of the status of a listener.
func (a *Attachments) AttachedRoutes(l *listeners.AttachPoint) int { return len(a.accepted.Get(l.ID)) }

// GatewaysReferringTo returns the Gateways whose routes have a backend that is an object, or belongs to it.
func (a *Attachments) GatewaysReferringTo(object objectindex.Ref) []types.NamespacedName {
	return slices.Compact(slices.Clone(a.referrers.Get(object)))
}

func attach(c *routeCandidate, setbacks []reducedRequest, controller gatewayv1.GatewayController) *Attachment {
	a := &Attachment{Route: c.route, claims: c.claims}
	for i, claim := range c.claims {
		if at := slices.IndexFunc(setbacks, func(s reducedRequest) bool { return s.position == i }); at >= 0 {
			claim = setbacks[at].left
		}
		a.Status = append(a.Status, gatewayv1.RouteParentStatus{ParentRef: *claim.ref, ControllerName: controller, Conditions: claim.conditions(c.route)})
		if claim.refusal.Found() {
			continue
		}
		if !slices.Contains(a.Gateways, claim.gateway) {
			a.Gateways = append(a.Gateways, claim.gateway)
		}
		for _, p := range claim.places {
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
