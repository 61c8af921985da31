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
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/words"
)

// reducedRequest is what remains of a parentRequest after its Gateway's older routes have been allocated their
// listeners and hostnames.
type reducedRequest struct {
	route objectindex.Ref
	// position is the index of the request in routeCandidate.requests.
	position  int
	remaining parentRequest
}

// findReducedRequests returns, for each route, the parentRequests that were not granted in full. Most routes have none,
// so adding a route invalidates only the routes that it displaces.
func findReducedRequests(candidates *memo.Table[objectindex.Ref, *routeCandidate], finder *backendservers.Finder, limits Limits) *memo.Table[objectindex.Ref, []reducedRequest] {
	byGateway := memo.Group(candidates, func(a, b *routeCandidate) int { return routes.CompareAge(a.route, b.route) },
		func(_ objectindex.Ref, c *routeCandidate, put func(types.NamespacedName, *routeCandidate)) {
			for gateway := range c.gateways {
				put(gateway, c)
			}
		})
	overLimit := findOverEndpointLimit(candidates, finder, limits.Endpoints)
	allocations := memo.Each(byGateway, func(gateway types.NamespacedName, oldestFirst []*routeCandidate) *[]reducedRequest {
		relevant := limits
		if overLimit.Get(gateway) == nil {
			relevant.Endpoints = 0
		}
		return new(allocateGateway(gateway, oldestFirst, relevant, func(b *backends.Backend) int { return finder.Of(b.ID).Count }))
	})
	return memo.Group(allocations, func(a, b reducedRequest) int { return cmp.Compare(a.position, b.position) },
		func(_ types.NamespacedName, all *[]reducedRequest, put func(objectindex.Ref, reducedRequest)) {
			for _, s := range *all {
				put(s.route, s)
			}
		})
}

// findOverEndpointLimit returns a table with an entry for each Gateway whose candidate routes together have more
// endpoints than the limit. Only for those Gateways does the allocation depend on endpoints, which change constantly.
func findOverEndpointLimit(candidates *memo.Table[objectindex.Ref, *routeCandidate], finder *backendservers.Finder, limit report.Limit) *memo.Table[types.NamespacedName, *struct{}] {
	wanted := memo.Count(candidates, func(c *routeCandidate, put func(BackendUse)) {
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

// gatewayAllocation tracks what has been allocated so far to the routes of one Gateway, which are admitted oldest
// first.
type gatewayAllocation struct {
	limits    Limits
	routes    int
	listeners map[string]*listenerAllocation
	// last is the newest route that the Gateway has accepted so far.
	last *routes.Route
	// hasGRPC is true if any candidate is a GRPCRoute. Otherwise, HTTPRoutes cannot have a hostname conflict.
	hasGRPC bool

	countServers func(*backends.Backend) int
	backends     sets.Set[string]
	endpoints    int
	// isFull is true once a route has exceeded the endpoint limit. Newer routes that add endpoints are then rejected
	// too, even if they would fit.
	isFull bool
}

// listenerAllocation tracks the routes and domains that have been allocated on one listener.
type listenerAllocation struct {
	routes int
	last   *routes.Route
	// domains contains the domains in use, by route kind.
	domains map[string]sets.Set[string]
}

func allocateGateway(gateway types.NamespacedName, oldestFirst []*routeCandidate, limits Limits, countServers func(*backends.Backend) int) (reduced []reducedRequest) {
	c := &gatewayAllocation{limits: limits, listeners: map[string]*listenerAllocation{}, countServers: countServers, backends: sets.New[string]()}
	c.hasGRPC = slices.ContainsFunc(oldestFirst, func(c *routeCandidate) bool { return c.route.Kind == objectindex.GRPCRoute })
	for _, candidate := range oldestFirst {
		for i := range candidate.requests {
			if candidate.requests[i].gateway != gateway {
				continue
			}
			if left := c.admit(candidate.route, &candidate.requests[i]); left != nil {
				reduced = append(reduced, reducedRequest{candidate.route.Ref, i, *left})
			}
		}
	}
	return reduced
}

// admit grants a route the part of a parentRequest that older routes have left available. It returns the reduced or
// rejected request, or nil if the request is unchanged.
func (a *gatewayAllocation) admit(r *routes.Route, wanted *parentRequest) *parentRequest {
	isNew := a.last != r
	if isNew && a.limits.Routes.IsExceededBy(a.routes+1) {
		return new(wanted.rejectedEarly(report.Newf(ReasonLimitExceeded, "The Gateway has %d older routes, which is the limit; use another Gateway", a.limits.Routes)))
	}
	if wanted.rejection.Found() {
		return nil
	}
	bindings := a.withoutConflicts(r, wanted.bindings)
	if problem := a.checkBindings(r, bindings); problem.Found() {
		return new(wanted.rejected(problem))
	}
	if isNew {
		if problem := a.reserveEndpoints(r); problem.Found() {
			return new(wanted.rejected(problem))
		}
		a.routes, a.last = a.routes+1, r
	}
	bindings, shared := a.occupy(r, bindings)
	if len(bindings) == len(wanted.bindings) && shared == nil {
		return nil
	}
	left := *wanted
	left.bindings, left.shared = bindings, shared
	return &left
}

func (a *gatewayAllocation) allocationOf(p ListenerBinding) *listenerAllocation {
	h := a.listeners[p.ID]
	if h == nil {
		h = &listenerAllocation{domains: map[string]sets.Set[string]{}}
		a.listeners[p.ID] = h
	}
	return h
}

// conflictingKind maps HTTPRoute and GRPCRoute to each other, because the specification allows only one of the two
// kinds on a hostname.
var conflictingKind = map[string]string{objectindex.HTTPRoute: objectindex.GRPCRoute, objectindex.GRPCRoute: objectindex.HTTPRoute}

// withoutConflicts returns the bindings without the listeners on which an older route of the conflicting kind
// (HTTPRoute or GRPCRoute) uses one of the route's hostnames.
func (a *gatewayAllocation) withoutConflicts(r *routes.Route, bindings []ListenerBinding) []ListenerBinding {
	if !a.hasGRPC {
		return bindings
	}
	hasConflict := func(p ListenerBinding) bool {
		taken := a.allocationOf(p).domains[conflictingKind[r.Kind]]
		return len(taken) > 0 && slices.ContainsFunc(p.Domains, func(domain string) bool { return intersectsAny(domain, taken) })
	}
	if !slices.ContainsFunc(bindings, hasConflict) {
		return bindings
	}
	return slices.DeleteFunc(slices.Clone(bindings), hasConflict)
}

func intersectsAny(domain string, others sets.Set[string]) bool {
	if !strings.HasPrefix(domain, "*") {
		return others.HasAny(listeners.DomainsCovering(domain)...)
	}
	for other := range others {
		if hostpattern.Overlap(listeners.HostnameOf(domain), listeners.HostnameOf(other)) {
			return true
		}
	}
	return false
}

// checkBindings returns the problem that prevents a route from using the bindings that remain after hostname conflicts:
// either none remain, or a listener has reached its route limit.
func (a *gatewayAllocation) checkBindings(r *routes.Route, bindings []ListenerBinding) report.Problem {
	if len(bindings) == 0 {
		return report.New(ReasonHostnameConflict, "An older route of another kind has the same hostname on the listener; use another hostname")
	}
	for _, p := range bindings {
		if h := a.allocationOf(p); h.last != r && a.limits.RoutesPerListener.IsExceededBy(h.routes+1) {
			return report.Newf(ReasonLimitExceeded, "Listener %q has %d older routes, which is the limit; use another listener", p.Name, a.limits.RoutesPerListener)
		}
	}
	return report.Problem{}
}

// reserveEndpoints adds the addresses of the route's backends to the Gateway's total, except for backends that an older
// route already uses. It returns a problem instead if the addresses do not fit within the limit.
func (a *gatewayAllocation) reserveEndpoints(r *routes.Route) report.Problem {
	if a.limits.Endpoints == 0 {
		return report.Problem{}
	}
	var added []string
	count := 0
	for _, b := range r.Backends {
		if !a.backends.Has(b.Name) {
			added, count = append(added, b.Name), count+a.countServers(b)
		}
	}
	a.isFull = a.isFull || a.limits.Endpoints.IsExceededBy(a.endpoints+count)
	if a.isFull && count > 0 {
		return report.Newf(ReasonLimitExceeded, "The backends have %d %s, and the backends of the Gateway's older routes have %d; the limit is %d; use another Gateway",
			count, words.Plural(count, "address", "addresses"), a.endpoints, a.limits.Endpoints)
	}
	a.endpoints += count
	a.backends.Insert(added...)
	return report.Problem{}
}

// occupy records that a route uses the given bindings. On a listener that does not serve HTTP, all connections for a
// domain go to a single route. For such listeners, occupy therefore removes the domains that older routes use. It
// returns the remaining bindings, and the quoted names of the affected listeners.
func (a *gatewayAllocation) occupy(r *routes.Route, bindings []ListenerBinding) (left []ListenerBinding, shared []string) {
	left = bindings
	for i, p := range bindings {
		h := a.allocationOf(p)
		if h.last == r {
			continue // An earlier parentRef of this route has already selected the listener.
		}
		h.routes, h.last = h.routes+1, r
		if p.IsHTTP() && !a.hasGRPC {
			continue
		}
		if h.domains[r.Kind] == nil {
			h.domains[r.Kind] = sets.New[string]()
		}
		taken := h.domains[r.Kind]
		if !p.IsHTTP() && taken.HasAny(p.Domains...) {
			left, shared = slices.Clone(left), append(shared, strconv.Quote(p.Name))
			left[i].Domains = slices.DeleteFunc(slices.Clone(p.Domains), taken.Has)
		}
		taken.Insert(p.Domains...)
	}
	return left, shared
}
