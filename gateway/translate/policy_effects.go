package translate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// policyEffects are what the policies do on one Gateway.
type policyEffects struct {
	routes   map[policyTarget]routeEffect
	backends map[policyTarget][]backendEffect
	filters  []ir.Filter
	// detached describes the guards whose listener does not exist, the oldest first.
	detached []string
	// failures have the policy that makes all requests fail, for each target that has one.
	failures map[policyTarget]policyFailure
}

// routeEffect is what happens to the routes of a target.
type routeEffect struct {
	filters []ir.FilterRef
	// closed is why they respond with status 503, or empty.
	closed string
}

func (e routeEffect) equal(other routeEffect) bool {
	return e.closed == other.closed && slices.Equal(e.filters, other.filters)
}

type backendEffect struct {
	kind string
	*policyResult
}

func (e *policyEffects) addToRoutes(t policyTarget, result *policyResult) {
	effect := e.routes[t]
	for _, f := range result.filters {
		effect.filters = append(effect.filters, ir.FilterRef{Name: f.Name, Policy: f.Policy, Optional: !result.guard})
	}
	e.routes[t], e.filters = effect, append(e.filters, result.filters...)
}

func (e *policyEffects) addToBackend(t policyTarget, p *policy, result *policyResult) {
	e.backends[t] = append(e.backends[t], backendEffect{p.name.Kind, result})
	if result.removesServers {
		e.addFailure(t, p, cmp.Or(result.unresolved, result.invalid))
	}
	e.filters = append(e.filters, result.filters...)
}

// close closes the routes of a target, and returns the problem with that consequence.
func (e *policyEffects) close(t policyTarget, p *policy, problem policyProblem) policyProblem {
	effect := e.routes[t]
	effect.closed = cmp.Or(effect.closed, fmt.Sprintf("%s %s cannot be enforced; see its status", p.name.Kind, nameOf(p)))
	e.routes[t] = effect
	e.addFailure(t, p, problem)
	problem.message += ". Until then, its routes respond with status 503"
	return problem
}

func compareFilters(a, b ir.Filter) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Policy, b.Policy))
}

// withFilter adds a Filter of the Gateway itself to a sorted list.
func (g *gateway) withFilter(filters []ir.Filter, f ir.Filter) []ir.Filter {
	f.Policy = kindGateway + "/" + g.name.String()
	i, _ := slices.BinarySearchFunc(filters, f, compareFilters)
	return slices.Insert(slices.Clip(filters), i, f)
}

// setEffects replaces those of a Gateway. Only the hosts of targets whose effect differs are built again.
func (x *translation) setEffects(g *gateway, next *policyEffects) {
	slices.SortFunc(next.filters, compareFilters)
	next.filters = slices.CompactFunc(next.filters, func(a, b ir.Filter) bool { return compareFilters(a, b) == 0 })
	last := g.effects
	g.effects = *next
	for _, routes := range []map[policyTarget]routeEffect{last.routes, next.routes} {
		for t := range routes {
			if !last.routes[t].equal(next.routes[t]) {
				x.invalidateHosts(t)
			}
		}
	}
}

func (x *translation) invalidateHosts(t policyTarget) {
	if r := x.routeOf(t); r != nil {
		for _, l := range r.listeners {
			for _, domain := range l.domains(r.routeObject) {
				l.table.changed.Insert(domain)
			}
		}
	} else if p := x.parentNamed(t.kind, t.name); p != nil {
		for _, table := range p.gateway.tables {
			for domain := range table.hosts {
				table.changed.Insert(domain)
			}
		}
	}
}

// routeOnListener identifies a Route with its policies.
type routeOnListener struct {
	route    *ir.Route
	listener policyTarget
}

func (l *listener) policyTarget() policyTarget {
	return policyTarget{l.parent.kind, l.parent.name, string(l.Name)}
}

// policyLevels returns the targets whose policies a request for a Route passes, the Gateway first.
func (l *listener) policyLevels(r *rankedRoute) [5]policyTarget {
	own := l.policyTarget()
	rule := policyTarget{r.source.kind, nameOf(r.source), r.source.ruleName(r.rule)}
	return [...]policyTarget{{kind: kindGateway, name: l.parent.gateway.name}, own.withSection(""), own, rule.withSection(""), rule}
}

// withPolicies returns a Route as the listener serves it. The policies of all levels apply, so that a route cannot loosen
// those of its Gateway.
func (l *listener) withPolicies(r *rankedRoute) *ir.Route {
	g := l.parent.gateway
	if len(g.effects.routes) == 0 || !l.isHTTP() {
		return r.Route
	}
	var all routeEffect
	for _, t := range l.policyLevels(r) {
		effect := g.effects.routes[t]
		all.closed = cmp.Or(all.closed, effect.closed)
		for _, f := range effect.filters {
			if !slices.Contains(all.filters, f) {
				all.filters = append(all.filters, f)
			}
		}
	}
	if all.equal(routeEffect{}) {
		return r.Route
	}
	all.filters = append(all.filters, r.Filters...)
	key := routeOnListener{r.Route, l.policyTarget()}
	result := r.source.served[key]
	if result == nil || !all.equal(routeEffect{result.Filters, result.Closed}) {
		result = new(*r.Route)
		result.Filters, result.Closed = all.filters, all.closed
		if r.source.served == nil {
			r.source.served = map[routeOnListener]*ir.Route{}
		}
		r.source.served[key] = result
	}
	return result
}

// policyTargets returns the targets whose policies apply to a backend, the most specific first.
func (of *backend) policyTargets() [3]policyTarget {
	kind, rest, _ := strings.Cut(of.Name, "/")
	namespace, rest, _ := strings.Cut(rest, "/")
	name, _, _ := strings.Cut(rest, "/")
	if kind == kindEndpointPicker {
		kind = kindService
	}
	t := policyTarget{kind: kind, name: types.NamespacedName{Namespace: namespace, Name: name}}
	return [...]policyTarget{t.withSection(of.port), t, cmp.Or(of.owner, t)}
}

// applyTo changes the last Backend of a Snapshot. Of each kind of policy, the most specific one applies.
func (e *policyEffects) applyTo(s *ir.Snapshot, of *backend) {
	if len(e.backends) == 0 {
		return
	}
	target, endpoints := &s.Backends[len(s.Backends)-1], &s.Endpoints[len(s.Endpoints)-1]
	var applied []string
	for _, t := range of.policyTargets() {
		for _, effect := range e.backends[t] {
			if slices.Contains(applied, effect.kind) {
				continue
			}
			applied = append(applied, effect.kind)
			if len(effect.filters) > 0 {
				target.Filter = effect.filters[0].ID()
			}
			if effect.backend != nil {
				effect.backend(target, endpoints)
			}
			for _, secret := range effect.secrets {
				if target.TLS != nil && target.TLS.Authorities == secret.Name {
					s.Secrets = addSecret(s.Secrets, secret)
				}
			}
		}
	}
}
