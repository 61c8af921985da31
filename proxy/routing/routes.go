package routing

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
)

// Routes is a compiled RouteConfiguration. It selects the Route for a request.
type Routes struct {
	source *routev3.RouteConfiguration
	// virtualHosts are the virtual hosts that arrive as separate xDS resources (VHDS).
	virtualHosts []*routev3.VirtualHost

	// exact holds the hosts by their exact domain. suffixes holds the hosts with a wildcard domain, keyed by a suffix
	// such as .example.com, or by "" for *.
	exact, suffixes map[string]*host
	// anyPort holds the hosts whose domain matches any port, such as example.com:*.
	anyPort map[string]*host
	options
}

// options are the settings of a RouteConfiguration that apply to all of its hosts.
type options struct {
	// ignorePort is true if the port is removed from a request's host before it is compared with the domains.
	ignorePort bool
	// mostSpecificWins is true if a Destination's header changes are applied after its Route's changes.
	mostSpecificWins bool
}

// compileAllRoutes compiles all RouteConfigurations and returns them by name. It reuses the unchanged parts of last.
func compileAllRoutes(r *Resources, last map[string]*Routes) (map[string]*Routes, error) {
	virtualHosts := map[string][]*routev3.VirtualHost{}
	for _, v := range r.VirtualHosts {
		table := v.GetName()[:max(0, strings.LastIndexByte(v.GetName(), '/'))]
		virtualHosts[table] = append(virtualHosts[table], v)
	}
	all := make(map[string]*Routes, len(r.Routes))
	var errs []error
	for _, source := range r.Routes {
		name := source.GetName()
		if all[name] != nil {
			errs = append(errs, fmt.Errorf("RouteConfiguration %q exists twice; use different names", name))
			continue
		}
		t := &Routes{source: source}
		if source.GetVhds() != nil {
			t.virtualHosts = virtualHosts[name]
		}
		if before := last[name]; before != nil && before.source == source && slices.Equal(before.virtualHosts, t.virtualHosts) {
			t = before
		} else if err := t.compile(before); err != nil {
			errs = append(errs, fmt.Errorf("RouteConfiguration %q: %w", name, err))
		}
		all[name] = t
	}
	return all, errors.Join(errs...)
}

func (t *Routes) compile(last *Routes) error {
	added := slices.Concat(t.source.GetVirtualHosts(), t.virtualHosts)
	if last != nil && last.source == t.source {
		// Update incrementally, because usually only one of thousands of hosts has changed.
		var removed []*routev3.VirtualHost
		removed, added = difference(last.virtualHosts, t.virtualHosts)
		t.exact, t.suffixes, t.anyPort, t.options = maps.Clone(last.exact), maps.Clone(last.suffixes), maps.Clone(last.anyPort), last.options
		for _, v := range removed {
			for _, domain := range v.GetDomains() {
				hosts, key := t.find(domain)
				delete(hosts, key)
			}
		}
	} else {
		if err := checkWithout(t.source, "virtual_hosts"); err != nil {
			return err
		}
		t.exact, t.suffixes, t.anyPort = map[string]*host{}, map[string]*host{}, map[string]*host{}
		t.options = options{ignorePort: t.source.GetIgnorePortInHostMatching(), mostSpecificWins: t.source.GetMostSpecificHeaderMutationsWins()}
	}
	if last == nil || last.options != t.options {
		last = &Routes{}
	}
	for _, v := range added {
		if err := t.add(v, last); err != nil {
			return fmt.Errorf("VirtualHost %q: %w", v.GetName(), err)
		}
	}
	return nil
}

// difference returns a and b without their common prefix and common suffix.
func difference[T comparable](a, b []T) (onlyA, onlyB []T) {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return a, b
}

func (t *Routes) add(v *routev3.VirtualHost, last *Routes) error {
	var before *host
	if len(v.GetDomains()) > 0 {
		hosts, key := last.find(v.GetDomains()[0])
		before = hosts[key]
	}
	h, err := compileHost(v, t.options, before)
	if err != nil {
		return err
	}
	for _, domain := range v.GetDomains() {
		hosts, key := t.find(domain)
		switch {
		case strings.Contains(key, "*"):
			return fmt.Errorf("domain %q has a wildcard that this proxy does not support; use HOST, HOST:*, *.DOMAIN or *", domain)
		case hosts[key] != nil:
			return fmt.Errorf("domain %q exists twice; use it in one VirtualHost", domain)
		}
		hosts[key] = h
	}
	return nil
}

// find returns the map and the key under which a domain's host is stored.
func (t *Routes) find(domain string) (hosts map[string]*host, key string) {
	key = strings.ToLower(domain)
	if suffix, ok := strings.CutPrefix(key, "*"); ok && (suffix == "" || suffix[0] == '.') {
		return t.suffixes, suffix
	}
	if name, ok := strings.CutSuffix(key, ":*"); ok {
		return t.anyPort, name
	}
	return t.exact, key
}

// Match returns the Route that matches a request, or nil. path is the request's canonical path.
func (t *Routes) Match(r *http.Request, path string) *Route {
	if h := t.host(r.Host); h != nil {
		return h.match(&request{Request: r, path: path})
	}
	return nil
}

// host returns the virtual host with the most specific domain that matches name, or nil.
func (t *Routes) host(name string) *host {
	name = strings.ToLower(name)
	withoutPort := Hostname(name)
	if t.ignorePort {
		name = withoutPort
	}
	if h := t.exact[name]; h != nil {
		return h
	}
	if h := wildcard(t.suffixes, name); h != nil {
		return h
	}
	if h := t.anyPort[withoutPort]; h != nil && withoutPort != name {
		return h
	}
	return t.suffixes[""]
}

// wildcard returns the value for the longest suffix of a host name, such as .example.com, that is in suffixes. It
// returns nil if there is none.
func wildcard[T any](suffixes map[string]*T, name string) *T {
	for i := 1; i < len(name); i++ {
		if name[i] == '.' {
			if v := suffixes[name[i:]]; v != nil {
				return v
			}
		}
	}
	return nil
}

// Hostname returns host without its port.
func Hostname(host string) string {
	if i := strings.LastIndexByte(host, ':'); i >= 0 && !strings.HasSuffix(host, "]") {
		return host[:i]
	}
	return host
}

// host holds the compiled routes of a VirtualHost. The first route that matches a request applies. Indexes by path
// avoid comparing the request with every route.
type host struct {
	source *routev3.VirtualHost
	// routes are the compiled routes of source, in the same order.
	routes []*Route
	// exact maps a path to the positions of the routes that match it exactly. prefixes does the same for routes that
	// match a prefix of whole path segments. Its keys have no trailing slash.
	exact, prefixes map[string][]int
	// others are the positions of the routes that are not indexed by path.
	others []int
	// models are the routes that match on a request's model name.
	models []*Model
}

// compileHost compiles a VirtualHost. It reuses the unchanged routes of last, which can be nil.
func compileHost(v *routev3.VirtualHost, o options, last *host) (*host, error) {
	known := map[*routev3.Route]*Route{}
	if last != nil {
		if last.source == v {
			return last, nil
		}
		for i, source := range last.source.GetRoutes() {
			known[source] = last.routes[i]
		}
	}
	if err := checkWithout(v, "routes"); err != nil {
		return nil, err
	}
	h := &host{source: v, exact: map[string][]int{}, prefixes: map[string][]int{}}
	for i, source := range v.GetRoutes() {
		r := known[source]
		if r == nil {
			var err error
			r, err = compileRoute(source, o)
			if err != nil {
				return nil, fmt.Errorf("routes[%d] %q: %w", i, source.GetName(), err)
			}
		}
		h.routes = append(h.routes, r)
		h.addModel(source)
		switch p := source.GetMatch().GetPathSpecifier().(type) {
		case *routev3.RouteMatch_Path:
			h.exact[p.Path] = append(h.exact[p.Path], i)
		case *routev3.RouteMatch_PathSeparatedPrefix:
			h.prefixes[p.PathSeparatedPrefix] = append(h.prefixes[p.PathSeparatedPrefix], i)
		default:
			h.others = append(h.others, i)
		}
	}
	return h, nil
}

func (h *host) match(r *request) *Route {
	if i := h.position(r); i < len(h.routes) {
		return h.routes[i]
	}
	return nil
}

// position returns the index of the first route that matches r, or the number of routes if none matches.
func (h *host) position(r *request) int {
	first := h.first(h.exact[r.path], len(h.routes), r)
	if len(h.prefixes) > 0 {
		for prefix := r.path; prefix != ""; prefix = prefix[:max(0, strings.LastIndexByte(prefix, '/'))] {
			first = h.first(h.prefixes[prefix], first, r)
		}
	}
	return h.first(h.others, first, r)
}

// first returns the first of the given positions whose route matches r. It returns limit if no route before limit
// matches.
func (h *host) first(positions []int, limit int, r *request) int {
	for _, i := range positions {
		if i >= limit {
			break
		}
		if h.routes[i].matches(r) {
			return i
		}
	}
	return limit
}
