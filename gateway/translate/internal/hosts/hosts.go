// Package hosts is the translation step that builds the list of routes for each hostname, with their policies applied
// and in order of precedence.
package hosts

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// Hosts contains the ordered routes of every hostname, and the conditions that result from routes sharing a hostname.
type Hosts struct {
	// OfTable maps the ID of each listeners.Table to its hosts, sorted by domain.
	OfTable *memo.Table[string, []ir.Host]

	cluster  *objectindex.Cluster
	findings *memo.Table[objectindex.Ref, []finding]
}

type hostName struct {
	table, domain string
}

// entry is a route rule on a host. An entry without a rule only ensures that the host exists.
type entry struct {
	*routes.Rule
	// source is the route that the rule belongs to. It is nil for entries that a listener creates without a route.
	source *routes.Route
	// listener is the ID of the listener that serves the source route.
	listener string
	// served is the rule as proxy Pods receive it. A rule is sent again only if this pointer has changed.
	served *ir.Route
}

func (e entry) isOfModel() bool { return e.source != nil && e.source.IsOfModel }

type host struct {
	ir.Host
	findings []finding
}

// finding is a condition that a route gets because of other routes on the same host.
type finding struct {
	route objectindex.Ref
	// listener is the ID of the listener that serves the route.
	listener string
	// domain distinguishes the findings of different hosts, as memo.Group requires.
	domain    string
	condition metav1.Condition
	// needsNameFromBody is true if the finding depends on routing by the model name in the request body. Such a finding
	// does not apply to Envoy, which cannot do that.
	needsNameFromBody bool
}

func (e entry) finding(c metav1.Condition) finding {
	return finding{route: e.source.Ref, listener: e.listener, condition: c}
}

func compareFindings(a, b finding) int {
	return cmp.Or(cmp.Compare(a.condition.Type, b.condition.Type), cmp.Compare(a.condition.Status, b.condition.Status),
		cmp.Compare(a.listener, b.listener), cmp.Compare(a.domain, b.domain))
}

// New adds the translation step that orders each hostname's routes.
func New(c *objectindex.Cluster, gateways *listeners.Gateways, attachments *attachment.Attachments, policies *targets.Policies) *Hosts {
	served := memo.Each(attachments.Routes, func(_ objectindex.Ref, a *attachment.Attachment) *[]placement { return new(serve(a, policies)) })
	entries := memo.Merge(c.Graph, compareEntries, memo.From(gateways.All, entriesOfListeners), memo.From(served, entriesOfRoute))
	modelsOn := memo.Func(c.Graph, func(name hostName) []entry {
		return slices.DeleteFunc(slices.Clone(byPrecedence(entries.Get(name))), func(e entry) bool { return !e.isOfModel() })
	})
	usersOn := memo.Func(c.Graph, func(name hostName) []entry {
		return slices.DeleteFunc(slices.Clone(entries.Get(name)), func(e entry) bool { return !e.isUsersRuleForModels() })
	})
	all := memo.Each(entries, func(name hostName, own []entry) *host { return newHost(name, own, modelsOn, usersOn) })

	return &Hosts{
		cluster: c,
		OfTable: memo.Group(all, func(a, b ir.Host) int { return strings.Compare(a.Domain, b.Domain) },
			func(name hostName, h *host, put func(string, ir.Host)) { put(name.table, h.Host) }),
		findings: memo.Group(all, compareFindings, func(name hostName, h *host, put func(objectindex.Ref, finding)) {
			for _, f := range h.findings {
				f.domain = name.domain
				put(f.route, f)
			}
		}),
	}
}

// Conditions returns the Shadowed and FallbackResolved conditions that apply to the route's status entry at index
// parent. It omits condition types that the entry already has.
func (h *Hosts) Conditions(a *attachment.Attachment, parent int) (list []metav1.Condition) {
	for _, f := range h.findings.Get(a.Route.Ref) {
		isNew := meta.FindStatusCondition(list, f.condition.Type) == nil && meta.FindStatusCondition(a.Status[parent].Conditions, f.condition.Type) == nil
		gateway, isAccepted := a.AcceptedOn(parent, f.listener)
		if isNew && isAccepted && (!f.needsNameFromBody || !h.cluster.RunsEnvoy(gateway)) {
			list = append(list, f.condition)
		}
	}
	return list
}

var misdirected = &routes.Rule{Route: &ir.Route{Name: "misdirected", Match: ir.Match{Path: routes.AllPaths}, Status: http.StatusMisdirectedRequest}}

func entriesOfListeners(_ types.NamespacedName, g *listeners.Gateway, put func(hostName, entry)) {
	for _, port := range g.Ports {
		for _, t := range port.Tables {
			for _, domain := range t.Reserved {
				put(hostName{t.ID, domain}, entry{})
			}
			for _, domain := range t.Misdirected {
				put(hostName{t.ID, domain}, entry{Rule: misdirected, served: misdirected.Route})
			}
		}
	}
}

func entriesOfRoute(_ objectindex.Ref, placements *[]placement, put func(hostName, entry)) {
	for _, p := range *placements {
		for _, domain := range p.domains {
			for _, e := range p.entries {
				put(hostName{p.table, domain}, e)
			}
		}
	}
}

func newHost(name hostName, own []entry, modelsOn, usersOn func(hostName) []entry) *host {
	rules := byPrecedence(own)
	all := append(slices.Clip(rules), inherited(name, own, modelsOn)...)
	h := &host{Domain: name.domain, Routes: make([]*ir.Route, len(all))}
	for i, e := range heaviestFirst(all) {
		h.Routes[i] = e.served
	}
	if !slices.ContainsFunc(all, entry.isOfModel) {
		return h
	}
	var widerUsers []entry
	for _, wider := range append(hostpattern.Wildcards(name.domain), "*") {
		widerUsers = append(widerUsers, usersOn(hostName{name.table, wider})...)
	}
	known := newComparisons()
	h.findings = slices.Concat(findShadowedModels(all, len(rules), known), findShadowedUsers(name.domain, rules, widerUsers, known),
		resolveFallbacks(all, len(rules), known))
	return h
}

// inherited returns the rules of models on wildcard hosts that cover this host on the same listener. Proxy Pods consult
// only the most specific host, so without these rules, any HTTPRoute on that host would make those models unreachable
// there.
func inherited(name hostName, own []entry, modelsOn func(hostName) []entry) (rules []entry) {
	i := slices.IndexFunc(own, func(e entry) bool { return e.source != nil })
	if i < 0 || own[i].source.Kind != objectindex.HTTPRoute {
		return nil
	}
	takesAll := func(e entry) bool {
		return e.Rule != nil && e.isOfModel() && e.Match.Path == routes.AllPaths && len(e.Match.Headers) == 0
	}
	for _, wider := range hostpattern.Wildcards(name.domain) {
		models := modelsOn(hostName{name.table, wider})
		if len(models) == 0 || models[0].listener != own[i].listener {
			continue
		}
		if slices.ContainsFunc(own, takesAll) || slices.ContainsFunc(rules, takesAll) {
			break
		}
		rules = append(rules, models...)
	}
	return rules
}
