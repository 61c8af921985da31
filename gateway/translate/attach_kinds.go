package translate

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/spec/hostpattern"
	"github.com/gangway-serving/gangway/plan/route"
)

// rivals returns the hosts of the listener that a route cannot share with the routes that they have. The specification allows
// either HTTPRoutes or GRPCRoutes on a host name, and one route for connections.
func (l *listener) rivals(r *routeObject) []*host {
	if l.table == nil || l.table.kinds.Len() == 0 || l.isHTTP() && l.table.kinds.Len() == 1 && l.table.kinds.Has(r.kind) {
		return nil
	}
	var hosts []*host
	add := func(domain string) {
		if h := l.table.hosts[domain]; h != nil && h.kind != "" && h.listener == l && (h.kind != r.kind || !l.isHTTP()) {
			hosts = append(hosts, h)
		}
	}
	for _, domain := range l.domains(r) {
		switch {
		case !l.isHTTP():
			add(domain)
		case strings.HasPrefix(domain, "*"):
			for name := range l.table.hosts {
				if route.HostsIntersect(hostnameOf(domain), hostnameOf(name)) {
					add(name)
				}
			}
		default:
			for _, name := range domainsOf(domain) {
				add(name)
			}
		}
	}
	return hosts
}

// displace takes the younger rivals of a route off their listeners, to be attached after it. It reports whether older ones
// remain.
func (x *translation) displace(l *listener, r *routeObject) (older bool) {
	var younger []*routeObject
	for _, h := range l.rivals(r) {
		for _, other := range h.objects {
			if compareRoutes(r, other) < 0 {
				younger = append(younger, other)
			} else {
				older = true
			}
		}
	}
	for _, other := range younger {
		if x.detach(other.name()) {
			i, _ := slices.BinarySearchFunc(x.pending, other, compareRoutes)
			x.pending = slices.Insert(x.pending, i, other)
		}
	}
	return older
}

// hostnameOf returns the host name of an ir.Host, which is empty for all.
func hostnameOf(domain string) string {
	if domain == "*" {
		return ""
	}
	return domain
}

// domainsOf returns the domains that match a host name: itself, *.example.com, *.com and *.
func domainsOf(host string) []string {
	return append([]string{host, "*"}, hostpattern.Wildcards(host)...)
}
