// Package hosts is the step of the translator that gives each host name its routes, with their policies and in the order of
// their precedence.
package hosts

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/cluster"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/spec/hostpattern"
)

// Hosts are the results of the step.
type Hosts struct {
	// OfTable has the hosts of each listeners.Table by its ID, sorted by domain.
	OfTable *memo.Table[string, []ir.Host]

	shadows *memo.Table[cluster.Ref, []shadow]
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
	shadows []shadow
}

// New adds the step.
func New(c *cluster.Cluster, gateways *listeners.Gateways, attachments *attachment.Attachments, policies *targets.Policies) *Hosts {
	served := memo.Each(attachments.Routes, func(_ cluster.Ref, a *attachment.Attachment) *[]placement { return new(serve(a, policies)) })
	entries := memo.Merge(c.Graph, compareEntries, memo.From(gateways.All, entriesOfListeners), memo.From(served, entriesOfRoute))
	modelsOn := memo.Func(c.Graph, func(name hostName) []entry {
		return slices.DeleteFunc(slices.Clone(byPrecedence(entries.Get(name))), func(e entry) bool { return !e.isOfModel() })
	})
	all := memo.Each(entries, func(name hostName, own []entry) *host { return newHost(name, own, modelsOn) })

	return &Hosts{
		OfTable: memo.Group(all, func(a, b ir.Host) int { return strings.Compare(a.Domain, b.Domain) },
			func(name hostName, h *host, put func(string, ir.Host)) { put(name.table, h.Host) }),
		shadows: memo.Group(all, func(a, b shadow) int {
			return cmp.Or(cmp.Compare(a.host.table, b.host.table), cmp.Compare(a.host.domain, b.host.domain))
		},
			func(_ hostName, h *host, put func(cluster.Ref, shadow)) {
				for _, s := range h.shadows {
					put(s.route, s)
				}
			}),
	}
}

// ModelConditions returns the condition Shadowed for the route of a model whose requests another route gets, or none.
func (h *Hosts) ModelConditions(r *routes.Route) []metav1.Condition {
	all := h.shadows.Get(r.Ref)
	if len(all) == 0 {
		return nil
	}
	return []metav1.Condition{report.True(conditions.Shadowed, report.New(reasonOtherRoute, all[len(all)-1].message), r.Generation)}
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

func entriesOfRoute(_ cluster.Ref, placements *[]placement, put func(hostName, entry)) {
	for _, p := range *placements {
		for _, domain := range p.domains {
			for _, e := range p.entries {
				put(hostName{p.table, domain}, e)
			}
		}
	}
}

func newHost(name hostName, own []entry, modelsOn func(hostName) []entry) *host {
	rules := byPrecedence(own)
	all := append(slices.Clip(rules), inherited(name, own, modelsOn)...)
	h := &host{Host: ir.Host{Domain: name.domain, Routes: make([]*ir.Route, len(all))}, shadows: findShadows(name, all, len(rules))}
	for i, e := range all {
		h.Routes[i] = e.served
	}
	return h
}

// inherited returns the rules of the models on wider hosts of the same listener. Data planes look only at the narrowest host,
// so without them any HTTPRoute on it would cut these models off.
func inherited(name hostName, own []entry, modelsOn func(hostName) []entry) (rules []entry) {
	i := slices.IndexFunc(own, func(e entry) bool { return e.source != nil })
	if i < 0 || own[i].source.Kind != cluster.HTTPRoute {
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
