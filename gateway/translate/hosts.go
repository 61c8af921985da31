package translate

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/spec/hostpattern"
	"github.com/gangway-serving/gangway/plan/route"
)

// port has the accepted listeners of a port, which have different host names.
//
// The most specific listener handles a request, even if no route of it matches and one of another listener would.
type port []*listener

// tables returns one table for HTTP, and otherwise one for each listener that can be served.
func (p port) tables() []*table {
	if !slices.ContainsFunc(p, func(l *listener) bool { return !l.lacksCertificate() }) {
		return nil
	}
	slices.SortFunc(p, func(a, b *listener) int { return cmp.Compare(a.id(), b.id()) })
	name := strconv.Itoa(int(p[0].Port))
	if p[0].Protocol == gatewayv1.HTTPProtocolType {
		return []*table{p.newTable(ir.Chain{Table: name}, p...)}
	}
	var tables []*table
	for _, l := range p {
		if l.lacksCertificate() {
			// No less specific listener gets its connections.
			closed := ir.RouteTable{Hosts: []ir.Host{{Domain: cmp.Or(l.hostname, "*")}}}
			tables = append(tables, &table{RouteTable: closed, chain: ir.Chain{Passthrough: true}})
			continue
		}
		chain := ir.Chain{Passthrough: l.passthrough, ClientValidation: l.validation}
		if l.isHTTP() {
			chain.Table = name + "/" + l.id()
			chain.ServerNames = serverNames(l.hostname)
		}
		for _, c := range l.certificates {
			chain.Secrets = append(chain.Secrets, c.Name)
		}
		tables = append(tables, p.newTable(chain, l))
	}
	return tables
}

func serverNames(hostname string) []string {
	if hostname == "" {
		return nil
	}
	return []string{hostname}
}

// misdirected is the response to requests for another listener. Clients send them if they use a connection again for
// another host name of its certificate. They repeat them on a new connection.
var misdirected = &ir.Route{
	Name:   "misdirected",
	Match:  ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}},
	Status: http.StatusMisdirectedRequest,
}

// maxMisdirected is the number of listeners of a port up to which each has a host for each other one.
const maxMisdirected = 32

// sharesMisdirected reports whether, in the tables of listeners with a host name, one host is for all others. This is so if
// a listener serves all other host names, and if the tables would become too large. Then requests for host names that no
// listener has get status 421 instead of 404.
func (p port) sharesMisdirected() bool {
	return len(p) > maxMisdirected || slices.ContainsFunc(p, func(l *listener) bool { return l.hostname == "" })
}

// table is a RouteTable to which routes are added, and from which they are removed. For connections without HTTP, it is not
// part of the Snapshot: each host becomes a Chain.
type table struct {
	ir.RouteTable
	chain    ir.Chain
	listener *listener
	hosts    map[string]*host
	// changed are the domains of the hosts that differ from the RouteTable.
	changed sets.Set[string]
	// kinds are those of all routes that were added.
	kinds sets.Set[string]
	// wildcards has the routes of models on the domains with a wildcard, by their precedence.
	wildcards map[string][]rankedRoute
	// shadows has the results of findShadows that are not empty, by domain.
	shadows map[string]map[RouteName]string
}

// host has the routes of a host name.
type host struct {
	routes []rankedRoute
	// objects are the HTTPRoutes or other objects, and kind is their kind. Without one, it is empty.
	objects []*routeObject
	kind    string
	// listener serves the objects.
	listener *listener
	// permanent: a listener has this host name.
	permanent bool
}

// newTable returns a table without routes for some of the listeners of the port.
func (p port) newTable(chain ir.Chain, listeners ...*listener) *table {
	t := &table{RouteTable: ir.RouteTable{Name: chain.Table, Hosts: []ir.Host{}}, chain: chain, listener: listeners[0], hosts: map[string]*host{}, changed: sets.New[string](), kinds: sets.New[string]()}
	t.wildcards, t.shadows = map[string][]rankedRoute{}, map[string]map[RouteName]string{}
	others := p
	if own := listeners[0]; chain.Table != "" && own.hasTLS() && own.hostname != "" && p.sharesMisdirected() {
		t.hosts["*"] = &host{permanent: true, routes: []rankedRoute{{Route: misdirected}}}
		t.changed.Insert("*")
		if others = listeners; strings.HasPrefix(own.hostname, "*") {
			others = slices.DeleteFunc(slices.Clone(p), func(l *listener) bool { return !route.HostCovers(own.hostname, l.hostname) })
		}
	}
	for _, l := range others {
		domain, own := cmp.Or(l.hostname, "*"), &host{permanent: true}
		if slices.Contains(listeners, l) {
			l.port, l.table = p, t
		} else {
			own.routes = []rankedRoute{{Route: misdirected}}
		}
		// It is present also without a route, so that no less specific one applies.
		if chain.Table == "" && l.table == t || chain.Table != "" && len(p) > 1 && (l.hostname != "" || l.table != t) {
			t.hosts[domain] = own
			t.changed.Insert(domain)
		}
	}
	return t
}

// domains returns the domains of the table on which a listener serves a route.
func (l *listener) domains(r *routeObject) []string {
	var domains []string
	if l.table != nil {
		for _, name := range l.hosts(r) {
			if l.port.mostSpecific(name) == l {
				domains = append(domains, cmp.Or(name, "*"))
			}
		}
	}
	return domains
}

func (t *table) add(domain string, l *listener, r *translatedRoute) {
	h := t.hosts[domain]
	if h == nil {
		h = &host{}
		t.hosts[domain] = h
	}
	h.objects = append(h.objects, r.routeObject)
	h.kind, h.listener = r.kind, l
	t.kinds.Insert(r.kind)
	h.routes = append(h.routes, l.routesOf(r)...)
	t.changed.Insert(domain)
}

// remove returns false if the route does not have the host, because an older one got it.
func (t *table) remove(domain string, r *translatedRoute) bool {
	h := t.hosts[domain]
	if h == nil || !slices.Contains(h.objects, r.routeObject) {
		return false
	}
	if h.objects = slices.DeleteFunc(h.objects, func(other *routeObject) bool { return other == r.routeObject }); len(h.objects) == 0 {
		h.kind = ""
		if !h.permanent {
			delete(t.hosts, domain)
		}
	}
	name := nameOf(r).String()
	h.routes = slices.DeleteFunc(h.routes, func(other rankedRoute) bool { return other.object == name })
	t.changed.Insert(domain)
	return true
}

// update sets the hosts of the RouteTable. Copies of the last one do not change.
func (t *table) update() (changed bool) {
	if len(t.changed) == 0 {
		return false
	}
	t.updateWildcards()
	hosts := make([]ir.Host, 0, len(t.Hosts)+len(t.changed))
	for _, h := range t.Hosts {
		if !t.changed.Has(h.Domain) {
			hosts = append(hosts, h)
		}
	}
	for domain := range t.changed {
		delete(t.shadows, domain)
		h := t.hosts[domain]
		if h == nil {
			continue
		}
		sortRoutes(h.routes)
		routes := append(slices.Clip(h.routes), t.inherited(domain)...)
		if shadows := findShadows(routes, len(h.routes)); shadows != nil {
			t.shadows[domain] = shadows
		}
		hosts = append(hosts, ir.Host{Domain: domain, Routes: setRedirectPorts(h.withPolicies(routes), t.listener.Listener)})
	}
	slices.SortFunc(hosts, func(a, b ir.Host) int { return cmp.Compare(a.Domain, b.Domain) })
	t.Hosts = hosts
	t.changed.Clear()
	return true
}

// updateWildcards notes the models of the wildcards that have changed, and marks the hosts that inherit them.
func (t *table) updateWildcards() {
	for _, domain := range t.changed.UnsortedList() {
		if !strings.HasPrefix(domain, "*.") {
			continue
		}
		hadModels := len(t.wildcards[domain]) > 0
		delete(t.wildcards, domain)
		if h := t.hosts[domain]; h != nil {
			sortRoutes(h.routes)
			t.wildcards[domain] = slices.DeleteFunc(slices.Clone(h.routes), func(r rankedRoute) bool { return !r.ofModel })
		}
		if !hadModels && len(t.wildcards[domain]) == 0 {
			continue
		}
		for other := range t.hosts {
			if route.HostCovers(domain, other) {
				t.changed.Insert(other)
			}
		}
	}
}

// inherited returns the routes of the models on wider hosts of the same listener. Data planes look only at the narrowest host,
// so without them any route on it would cut these models off.
func (t *table) inherited(domain string) (routes []rankedRoute) {
	h := t.hosts[domain]
	if len(t.wildcards) == 0 || h.kind != kindHTTPRoute {
		return nil
	}
	takesAll := func(r rankedRoute) bool { return r.ofModel && r.Match.Path == allPaths && len(r.Match.Headers) == 0 }
	for _, wider := range hostpattern.Wildcards(domain) {
		isReached := !slices.ContainsFunc(h.routes, takesAll) && !slices.ContainsFunc(routes, takesAll)
		if models := t.wildcards[wider]; isReached && len(models) > 0 && t.hosts[wider].listener == h.listener {
			routes = append(routes, models...)
		}
	}
	return routes
}

// withPolicies returns the routes as the listener of the host serves them.
func (h *host) withPolicies(ranked []rankedRoute) []*ir.Route {
	routes := make([]*ir.Route, len(ranked))
	for i := range ranked {
		if routes[i] = ranked[i].Route; ranked[i].source != nil {
			routes[i] = h.listener.withPolicies(&ranked[i])
		}
	}
	return routes
}

// mostSpecific returns the listener that handles the requests for a host name.
func (p port) mostSpecific(host string) *listener {
	var result *listener
	for _, l := range p {
		if route.HostCovers(l.hostname, host) && (result == nil || route.HostCovers(result.hostname, l.hostname)) {
			result = l
		}
	}
	return result
}

// hosts returns the host names that match both the listener and the route: of each two, the more specific one.
func (l *listener) hosts(r *routeObject) []string {
	if len(r.hostnames) == 0 {
		return []string{l.hostname}
	}
	var hosts []string
	for _, h := range r.hostnames {
		host := string(h)
		if !route.HostsIntersect(l.hostname, host) {
			continue
		}
		if !route.HostCovers(l.hostname, host) {
			host = l.hostname
		}
		if !slices.Contains(hosts, host) {
			hosts = append(hosts, host)
		}
	}
	return hosts
}
