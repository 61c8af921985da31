package attachment

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/plan/route"
)

// reducedRequest is what is left of a parentRequest after the older routes of its Gateway have had their turn.
type reducedRequest struct {
	route objectindex.Ref
	// position is that of the claim in its claimant.
	position int
	left     parentRequest
}

// findReducedRequests returns each route's reduced requests. Most routes have none, so a new route concerns only
// those that it displaces.
func findReducedRequests(claimants *memo.Table[objectindex.Ref, *routeCandidate], finder *backendservers.Finder, limits Limits) *memo.Table[objectindex.Ref, []reducedRequest] {
	byGateway := memo.Group(claimants, func(a, b *routeCandidate) int { return routes.CompareAge(a.route, b.route) },
		func(_ objectindex.Ref, c *routeCandidate, put func(types.NamespacedName, *routeCandidate)) {
			for gateway := range c.gateways {
				put(gateway, c)
			}
		})
	crowded := findCrowding(claimants, finder, limits.Endpoints)
	contests := memo.Each(byGateway, func(gateway types.NamespacedName, oldestFirst []*routeCandidate) *[]reducedRequest {
		relevant := limits
		if crowded.Get(gateway) == nil {
			relevant.Endpoints = 0
		}
		return new(allocateGateway(gateway, oldestFirst, relevant, func(b *backends.Backend) int { return finder.Of(b.ID).Count }))
	})
	return memo.Group(contests, func(a, b reducedRequest) int { return cmp.Compare(a.position, b.position) },
		func(_ types.NamespacedName, all *[]reducedRequest, put func(objectindex.Ref, reducedRequest)) {
			for _, s := range *all {
				put(s.route, s)
			}
		})
}

// findCrowding has an entry for each Gateway whose claimants have more endpoints together than the limit. Only there does the
// contest depend on endpoints, which change all the time.
func findCrowding(claimants *memo.Table[objectindex.Ref, *routeCandidate], finder *backendservers.Finder, limit report.Limit) *memo.Table[types.NamespacedName, *struct{}] {
	wanted := memo.Count(claimants, func(c *routeCandidate, put func(BackendUse)) {
		if limit == 0 {
			return
		}
		for gateway := range c.gateways {
			for _, b := range c.route.Backends {
				put(BackendUse{Gateway: gateway, Backend: b.ID})
			}
		}
	})
	counts := memo.Each(wanted, func(use BackendUse, _ []struct{}) *int { return new(finder.Of(use.Backend).Count) })
	byGateway := memo.Group(counts, cmp.Compare[int], func(use BackendUse, count *int, put func(types.NamespacedName, int)) { put(use.Gateway, *count) })
	return memo.Each(byGateway, func(_ types.NamespacedName, counts []int) *struct{} {
		sum := 0
		for _, count := range counts {
			sum += count
		}
		if !limit.IsExceededBy(sum) {
			return nil
		}
		return &struct{}{}
	})
}

// gatewayAllocation has what the routes of one Gateway have got so far.
type gatewayAllocation struct {
	limits    Limits
	routes    int
	listeners map[string]*listenerAllocation
	// last is the youngest route that the Gateway has accepted.
	last *routes.Route
	// hasGRPC: without a GRPCRoute, no HTTPRoute has a rival.
	hasGRPC bool

	countServers func(*backends.Backend) int
	backends     sets.Set[string]
	endpoints    int
	// isFull: a route was not accepted because of its endpoints. No younger one is accepted in its place.
	isFull bool
}

// listenerAllocation is the part of a gatewayAllocation for one listener.
type listenerAllocation struct {
	routes int
	last   *routes.Route
	// domains have the kind of their routes as the key.
	domains map[string]sets.Set[string]
}

func allocateGateway(gateway types.NamespacedName, oldestFirst []*routeCandidate, limits Limits, countServers func(*backends.Backend) int) (setbacks []reducedRequest) {
	c := &gatewayAllocation{limits: limits, listeners: map[string]*listenerAllocation{}, countServers: countServers, backends: sets.New[string]()}
	c.hasGRPC = slices.ContainsFunc(oldestFirst, func(c *routeCandidate) bool { return c.route.Kind == objectindex.GRPCRoute })
	for _, claimant := range oldestFirst {
		for i := range claimant.claims {
			if claimant.claims[i].gateway != gateway {
				continue
			}
			if left := c.admit(claimant.route, &claimant.claims[i]); left != nil {
				setbacks = append(setbacks, reducedRequest{claimant.route.Ref, i, *left})
			}
		}
	}
	return setbacks
}

// admit gives a route what older ones have left of a claim. It returns that, or nil if it is all.
func (c *gatewayAllocation) admit(r *routes.Route, wanted *parentRequest) *parentRequest {
	isNew := c.last != r
	if isNew && c.limits.Routes.IsExceededBy(c.routes+1) {
		return new(wanted.unread(report.Newf(ReasonLimitExceeded, "The Gateway has %d older routes, which is the limit; use another Gateway", c.limits.Routes)))
	}
	if wanted.refusal.Found() {
		return nil
	}
	places := c.withoutRivals(r, wanted.places)
	if problem := c.refusal(r, places); problem.Found() {
		return new(wanted.refused(problem))
	}
	if isNew {
		if problem := c.reserveEndpoints(r); problem.Found() {
			return new(wanted.refused(problem))
		}
		c.routes, c.last = c.routes+1, r
	}
	places, shared := c.occupy(r, places)
	if len(places) == len(wanted.places) && shared == nil {
		return nil
	}
	left := *wanted
	left.places, left.shared = places, shared
	return &left
}

func (c *gatewayAllocation) allocationOf(p ListenerBinding) *listenerAllocation {
	h := c.listeners[p.ID]
	if h == nil {
		h = &listenerAllocation{domains: map[string]sets.Set[string]{}}
		c.listeners[p.ID] = h
	}
	return h
}

// rivals have the other kind, because the specification allows either HTTPRoutes or GRPCRoutes on a host name.
var rivals = map[string]string{objectindex.HTTPRoute: objectindex.GRPCRoute, objectindex.GRPCRoute: objectindex.HTTPRoute}

// withoutRivals leaves out the listeners on which an older route of the other kind has one of the host names.
func (c *gatewayAllocation) withoutRivals(r *routes.Route, places []ListenerBinding) []ListenerBinding {
	if !c.hasGRPC {
		return places
	}
	hasRival := func(p ListenerBinding) bool {
		held := c.allocationOf(p).domains[rivals[r.Kind]]
		return len(held) > 0 && slices.ContainsFunc(p.Domains, func(domain string) bool { return intersectsAny(domain, held) })
	}
	if !slices.ContainsFunc(places, hasRival) {
		return places
	}
	return slices.DeleteFunc(slices.Clone(places), hasRival)
}

func intersectsAny(domain string, others sets.Set[string]) bool {
	if !strings.HasPrefix(domain, "*") {
		return others.HasAny(listeners.DomainsCovering(domain)...)
	}
	for other := range others {
		if route.HostsIntersect(listeners.HostnameOf(domain), listeners.HostnameOf(other)) {
			return true
		}
	}
	return false
}

// refusal returns why a route cannot have the places that its rivals have left.
func (c *gatewayAllocation) refusal(r *routes.Route, places []ListenerBinding) report.Problem {
	if len(places) == 0 {
		return report.New(ReasonHostnameConflict, "An older route of another kind has the same hostname on the listener; use another hostname")
	}
	for _, p := range places {
		if h := c.allocationOf(p); h.last != r && c.limits.RoutesPerListener.IsExceededBy(h.routes+1) {
			return report.Newf(ReasonLimitExceeded, "Listener %q has %d older routes, which is the limit; use another listener", p.Name, c.limits.RoutesPerListener)
		}
	}
	return report.Problem{}
}

// reserveEndpoints counts the addresses of the backends that no older route has, unless they are too many.
func (c *gatewayAllocation) reserveEndpoints(r *routes.Route) report.Problem {
	if c.limits.Endpoints == 0 {
		return report.Problem{}
	}
	var added []string
	count := 0
	for _, b := range r.Backends {
		if !c.backends.Has(b.Name) {
			added, count = append(added, b.Name), count+c.countServers(b)
		}
	}
	c.isFull = c.isFull || c.limits.Endpoints.IsExceededBy(c.endpoints+count)
	if c.isFull && count > 0 {
		return report.Newf(ReasonLimitExceeded, "The backends have %d addresses, and the backends of the Gateway's older routes have %d; the limit is %d; use another Gateway",
			count, c.endpoints, c.limits.Endpoints)
	}
	c.endpoints += count
	c.backends.Insert(added...)
	return report.Problem{}
}

// occupy notes that a route has some places. All connections for a domain go to one route, so it returns the places without the
// domains that older ones have, and the names of those listeners.
func (c *gatewayAllocation) occupy(r *routes.Route, places []ListenerBinding) (left []ListenerBinding, shared []string) {
	left = places
	for i, p := range places {
		h := c.allocationOf(p)
		if h.last == r {
			continue // An earlier parentRef has selected the listener too.
		}
		h.routes, h.last = h.routes+1, r
		if p.IsHTTP() && !c.hasGRPC {
			continue
		}
		if h.domains[r.Kind] == nil {
			h.domains[r.Kind] = sets.New[string]()
		}
		held := h.domains[r.Kind]
		if !p.IsHTTP() && held.HasAny(p.Domains...) {
			left, shared = slices.Clone(left), append(shared, strconv.Quote(p.Name))
			left[i].Domains = slices.DeleteFunc(slices.Clone(p.Domains), held.Has)
		}
		held.Insert(p.Domains...)
	}
	return left, shared
}
