package admin

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/gateway/internal/redact"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// maxOthers is the maximum number of other listeners and routes for which an explanation says why they do not apply.
const maxOthers = 30

// explanation traces a request through one Gateway. The same routing table as in the proxy Pods decides the outcome,
// and the translation provides the names of the objects.
type explanation struct {
	adminapi.Explanation
	gateway *gateway
	request *request
	// name is the model name by which the proxy chooses servers. It is zero if the request is not forwarded, or if the
	// name does not affect the choice.
	name modelrenames.Name
	// unlikely collects the least interesting entries for Others: the listeners and routes for another port, host or
	// path.
	unlikely []adminapi.Other
	// compared is the set of routes for the request's host, with which the request was compared.
	compared map[*route]bool
}

// explain follows the request through each Gateway, because a URL does not say which Gateway has its address. It
// returns an explanation for each of the Gateways in which the request gets furthest.
func (s *Server) explain(q *query) (rows []row, _ error) {
	furthest := 0
	r, err := parseRequest(q)
	if err != nil {
		return nil, err
	}
	for _, g := range q.gateways {
		own := *r
		own.Request = r.Clone(q.Context())
		e := &explanation{Gateway: g.name, gateway: g, request: &own, compared: map[*route]bool{}}
		e.follow()
		if e.Status == 0 {
			s.addBacklogs(q.Context(), g, e.Backends, e.name)
		}
		e.addOtherRoutes()
		others := slices.Concat(e.Others, e.unlikely)
		e.Others, e.Omitted = others[:min(len(others), maxOthers)], max(0, len(others)-maxOthers)
		if e.progress() > furthest {
			rows, furthest = nil, e.progress()
		}
		if e.progress() == furthest {
			rows = append(rows, row{gateway: g, item: e.Explanation})
		}
	}
	return rows, nil
}

func (e *explanation) progress() int {
	switch {
	case e.Route != nil || len(e.Backends) > 0 || e.Status == http.StatusOK:
		return 3
	case e.Listener != nil:
		return 2
	case e.Status != 0:
		return 1
	default:
		return 0
	}
}

func (e *explanation) respond(status int, format string, args ...any) {
	e.Status, e.Result = status, fmt.Sprintf(format, args...)
}

func (e *explanation) follow() {
	g, r := e.gateway, e.request
	e.findListener()
	open := slices.IndexFunc(g.snapshot.Listeners, func(l ir.Listener) bool { return l.Port == r.port && !l.UDP })
	if open < 0 {
		e.Result = fmt.Sprintf("the connection fails: no listener serves port %d", r.port)
		return
	}
	table, err := g.table()
	if err != nil {
		e.Result = "unknown: the proxy Pods are using an earlier configuration instead of the current one: " + redact.Report(err.Error())
		return
	}
	var port *routing.Listener
	for _, l := range table.Listeners {
		if l.UDP == nil && strings.HasSuffix(l.Address, fmt.Sprintf(":%d", r.port)) {
			port = l
		}
	}
	if port == nil {
		e.Result = "unknown: the proxy Pods are waiting for " + enumerate(table.Missing)
		return
	}
	switch chain, ofHost := port.Chain(r.serverName), port.Chain(r.host); {
	case port.TLS && !r.tls:
		e.Result = fmt.Sprintf("the connection fails: port %d requires TLS; use https://", r.port)
	case chain == nil:
		e.Result = "the TLS handshake fails: no listener serves " + r.serverName
	case chain.Routes == nil:
		e.forwardConnection(g.snapshot.Listeners[open].Chains)
	case r.tls && !port.TLS:
		e.Result = fmt.Sprintf("the TLS handshake fails: port %d does not use TLS; use http://", r.port)
	case ofHost != nil && ofHost != chain:
		e.respond(http.StatusMisdirectedRequest, "the Host header and the host in the URL match different listeners")
	default:
		e.match(chain.Routes)
	}
}

// moreSpecific reports whether hostname matches host and is at least as specific as best, the best match so far. A
// hostname can be empty or a wildcard.
func moreSpecific(hostname, best, host string) bool {
	return hostpattern.Covers(hostname, host) && hostpattern.Covers(best, hostname)
}

// findListener determines which Gateway listener the request reaches, and why the other listeners do not apply. The
// routing table cannot tell, because proxy Pods know only ports.
func (e *explanation) findListener() {
	r, listeners, host, best := e.request, e.gateway.listeners, e.request.host, ""
	if r.tls {
		host = r.serverName
	}
	hasPort := func(l adminapi.Listener) bool { return l.Port == r.port && l.Protocol != "UDP" }
	for i, l := range listeners {
		if hasPort(l) && l.Accepted && moreSpecific(l.Hostname, best, host) {
			e.Listener, best = &listeners[i], l.Hostname
		}
	}
	unlikely := &e.unlikely
	if e.Listener == nil {
		unlikely = &e.Others
	}
	for i, l := range listeners {
		switch name := "Listener " + listenerName(l); {
		case e.Listener == &listeners[i]:
		case !hasPort(l):
			addOther(unlikely, name, fmt.Sprintf("it is for %s on port %d", l.Protocol, l.Port))
		case !hostpattern.Covers(l.Hostname, host):
			addOther(unlikely, name, "it is for "+l.Hostname)
		case !l.Accepted:
			addOther(&e.Others, name, "it is not accepted: "+strings.Join(l.Problems, "; "))
		default:
			addOther(&e.Others, name, "its hostname is less specific")
		}
	}
}

func addOther(list *[]adminapi.Other, name, reason string) {
	*list = append(*list, adminapi.Other{Name: name, Reason: reason})
}

func (e *explanation) forwardConnection(chains []ir.Chain) {
	var backends []ir.WeightedBackend
	best := ""
	for _, c := range chains {
		// A Chain has at most one server name.
		if name := strings.Join(c.ServerNames, ""); moreSpecific(name, best, e.request.serverName) {
			backends, best = c.Backends, name
		}
	}
	e.Result = "the connection is forwarded without inspecting the request"
	if served, _ := e.addBackends(backends, nil); served == 0 {
		e.Result = "the connection is closed: the listener has no certificate, no route for the host, or no server"
	}
}

func (e *explanation) match(routes *routing.Routes) {
	r := e.request
	e.respond(http.StatusNotFound, "no route matches the request")
	if e.explainOwnUsage(routes) || e.explainPreflight(routes) || e.readModel(routes) {
		return
	}
	if e.explainOwnUsage(routes) {
		return // Check again, because the model in the query may have selected another route.
	}
	chosen, compared := routes.Match(r.Request, r.path), e.compare(routes, r.Request)
	members := e.aliasMembers(routes, compared)
	if len(members) > 0 {
		chosen, e.AliasMembers = members[0].compiled, describeCandidates(members)
	}
	for _, c := range compared {
		object, m := e.gateway.origin(c.source, r.host)
		e.compared[object] = true
		if c.compiled == chosen {
			e.Route = m
			e.describeAction(c.compiled, c.source)
			e.addFallback(routes, c)
			e.addAllowedClients(c.source)
			e.addPolicies(object, c.source)
		}
		rules, _ := rulesOf(c.source)
		isMember := slices.ContainsFunc(members, func(s candidate) bool { return s.compiled == c.compiled })
		if c.compiled == chosen || isMember || m == nil || rules.Unlisted {
			continue
		}
		name := fmt.Sprintf("%s %s rules[%d].matches[%d]", m.Kind, m.Name, m.Rule, m.Match)
		refusal := cmp.Or(c.source.Closed, rules.Refusal(r.Method, r.path))
		switch {
		case c.failed == ":path":
			addOther(&e.unlikely, name, "it requires "+describeFailed(&c.source.Match, c.failed))
		case c.failed != "":
			addOther(&e.Others, name, "it requires "+describeFailed(&c.source.Match, c.failed))
		case rules.SharesAlias && len(members) > 0 && refusal != "":
			addOther(&e.Others, name, "it shares the alias, but "+refusal)
		default:
			addOther(&e.Others, name, "it also matches, but has lower precedence")
		}
	}
}

// comparison is the result of matching a request against one route rule. failed names the first condition that the
// request does not meet, or is "" if the rule matches.
type comparison struct {
	compiled *routing.Route
	source   *ir.Route
	failed   string
}

// compare matches a request against each rule of its host, and returns the results in order of precedence.
func (e *explanation) compare(routes *routing.Routes, r *http.Request) (all []comparison) {
	var traced []comparison
	sources := e.sourcesOf(routes.Trace(r, e.request.path, func(route *routing.Route, failed string) {
		traced = append(traced, comparison{compiled: route, failed: failed})
	}))
	for _, c := range traced {
		// Both lists have the same order, but the compiled routes omit any route whose match is invalid.
		if at := slices.IndexFunc(sources, func(s *ir.Route) bool { return s.Name == c.compiled.Name }); at >= 0 {
			c.source, sources = sources[at], sources[at+1:]
			all = append(all, c)
		}
	}
	return all
}

// sourcesOf returns the translated routes of the VirtualHost named TABLE/DOMAIN, and records the domain in the
// explanation.
func (e *explanation) sourcesOf(virtualHost string) []*ir.Route {
	for _, t := range e.gateway.snapshot.Tables {
		domain, found := strings.CutPrefix(virtualHost, t.Name+"/")
		if i := slices.IndexFunc(t.Hosts, func(h ir.Host) bool { return h.Domain == domain }); found && i >= 0 {
			e.Host = domain
			return t.Hosts[i].Routes
		}
	}
	return nil
}

// origin returns the route object and the match from which a translated Route was generated. It returns nil for a Route
// that the translation adds by itself.
func (g *gateway) origin(source *ir.Route, host string) (*route, *adminapi.Match) {
	parts := strings.Split(source.Name, "/")
	if len(parts) < 4 {
		return nil, nil
	}
	m := &adminapi.Match{Name: parts[0] + "/" + parts[1]}
	m.Rule, _ = strconv.Atoi(parts[2])
	m.Match, _ = strconv.Atoi(parts[3])
	for _, c := range conditionsOf(&source.Match) {
		m.Conditions = append(m.Conditions, c.text)
	}
	i, _ := slices.BinarySearchFunc(g.routes, m.Name, func(r *route, name string) int { return strings.Compare(r.Name, name) })
	var object *route
	// An HTTPRoute and a GRPCRoute can have the same name, but not the same host.
	for ; i < len(g.routes) && g.routes[i].Name == m.Name; i++ {
		if r := g.routes[i]; m.Rule < len(r.rules) && r.covers(host) && (object == nil || !object.Accepted) {
			object, m.Kind = r, r.Kind
		}
	}
	return object, m
}

// addOtherRoutes lists the Gateway's routes that the proxy does not compare with the request at all, each with the
// reason.
func (e *explanation) addOtherRoutes() {
	for _, r := range e.gateway.routes {
		switch name := r.Kind + " " + r.Name; {
		case e.compared[r]:
		case !r.covers(e.request.host):
			addOther(&e.unlikely, name, "it is for "+enumerate(r.Hostnames))
		case !r.Accepted:
			addOther(&e.Others, name, "it is not accepted: "+strings.Join(r.Problems, "; "))
		case len(r.rules) == 0 || e.Listener == nil || e.Host == "" && e.Status != http.StatusNotFound:
			// Omit the route: it forwards connections rather than requests, or the request ends before routes are
			// matched.
		case e.Host == "" || e.Host == "*" || slices.Contains(r.Hostnames, e.Host):
			addOther(&e.Others, name, "it is attached to another listener")
		default:
			addOther(&e.Others, name, "only the routes of this listener for "+e.Host+" apply")
		}
	}
}
