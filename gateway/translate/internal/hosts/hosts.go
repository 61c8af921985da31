// Package hosts is the step of the translator that gives each host name its routes, with their policies and in the order of
// their precedence.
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

// Hosts are the results of the step.
type Hosts struct {
	// OfTable has the hosts of each listeners.Table by its ID, sorted by domain.
	OfTable *memo.Table[string, []ir.Host]

	cluster  *objectindex.Cluster
	findings *memo.Table[objectindex.Ref, []finding]
}

// hostName identifies a host.
type hostName struct {
	table, domain string
}

// entry is a rule on a host. One without a rule only makes the host exist.
type entry struct {
	*routes.Rule
	// source is nil for what a listener has without a route.
	source *routes.Route
	// listener is the ID of the one that serves the source.
	listener string
	// served is the rule as data planes get it. They are sent only those that are another pointer than before.
	served *ir.Route
}

func (e entry) isOfModel() bool { return e.source != nil && e.source.IsOfModel }

type host struct {
	ir.Host
	findings []finding
}

// finding is a condition that a route gets because of the other routes of a host.
type finding struct {
	route objectindex.Ref
	// listener is the ID of the one that serves the route.
	listener string
	// domain makes the findings of different hosts differ, as memo.Group needs.
	domain    string
	condition metav1.Condition
	// needsNameFromBody: the finding does not hold on Envoy, which does not route by the model in the body.
	needsNameFromBody bool
}

func (e entry) finding(c metav1.Condition) finding {
	return finding{route: e.source.Ref, listener: e.listener, condition: c}
}

func compareFindings(a, b finding) int {
	return cmp.Or(cmp.Compare(a.condition.Type, b.condition.Type), cmp.Compare(a.condition.Status, b.condition.Status),
		cmp.Compare(a.listener, b.listener), cmp.Compare(a.domain, b.domain))
}

// New adds the step.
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

// Conditions returns Shadowed and FallbackResolved, where they apply, for an entry of a route's status. A condition that the
// entry has already is left out.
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
	h := &host{Host: ir.Host{Domain: name.domain, Routes: make([]*ir.Route, len(all))}}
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

// inherited returns the rules of the models on wider hosts of the same listener. Data planes look only at the narrowest host,
// so without them any HTTPRoute on it would cut these models off.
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
