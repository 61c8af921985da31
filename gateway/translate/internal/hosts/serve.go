package hosts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// placement contains a route's rules as one listener serves them, and the domains on which they are served.
type placement struct {
	table   string
	domains []string
	entries []entry
}

func serve(a *attachment.Attachment, policies *targets.Policies) (placements []placement) {
	r := a.Route
	for _, binding := range a.Bindings {
		if len(binding.Domains) == 0 {
			continue
		}
		entries := make([]entry, max(1, len(r.Rules)))
		entries[0] = entry{source: r, listener: binding.ID} // A route without rules still creates its hosts.
		var applying targets.OnRule
		for i := range r.Rules {
			rule := &r.Rules[i]
			if i == 0 || rule.Section != r.Rules[i-1].Section {
				applying = policies.ForRule(binding.AttachPoint, r.Ref, rule.Section)
			}
			served := withRedirectPort(withPolicies(withEncryption(rule.Route, r, binding), applying), binding.AttachPoint)
			entries[i] = entry{rule, r, binding.ID, served}
		}
		placements = append(placements, placement{binding.Table, binding.Domains, entries})
	}
	return placements
}

// The following functions return a copy if they change anything, because other listeners share the same rule.

func withPolicies(rule *ir.Route, applying targets.OnRule) *ir.Route {
	if len(applying.Filters) == 0 && applying.Failure == nil {
		return rule
	}
	served := *rule
	served.Filters = slices.Concat(applying.Filters, rule.Filters)
	if f := applying.Failure; f != nil {
		served.Closed = fmt.Sprintf("%s %s cannot be enforced; see its status", f.Policy.Kind, f.Policy.NamespacedName)
	}
	return &served
}

func withEncryption(rule *ir.Route, source *routes.Route, binding attachment.ListenerBinding) *ir.Route {
	if !slices.ContainsFunc(source.Backends, binding.Encrypts) {
		return rule
	}
	served := *rule
	served.Backends = slices.Clone(rule.Backends)
	for i, weighted := range served.Backends {
		if b := source.Backend(weighted.Backend); b != nil && binding.Encrypts(b) {
			served.Backends[i].Backend = b.NameWithTLS()
		}
	}
	return &served
}

func withRedirectPort(rule *ir.Route, l *listeners.AttachPoint) *ir.Route {
	if rule.Redirect == nil {
		return rule
	}
	served, redirect := *rule, *rule.Redirect
	redirect.Port = redirectPort(rule.Redirect, l)
	served.Redirect = &redirect
	return &served
}

// redirectPort returns the port for a redirect: the port that the HTTPRoute specifies, or else the default port of its
// scheme, or else the listener's port. It returns 0 if the new URL needs no explicit port and the proxy would not carry
// over a port from the request.
func redirectPort(r *ir.Redirect, l *listeners.AttachPoint) int32 {
	defaults := map[string]int32{"http": 80, "https": 443}
	scheme := strings.ToLower(string(l.Protocol))
	port := cmp.Or(r.Port, defaults[r.Scheme], l.Port)
	if port == defaults[cmp.Or(r.Scheme, scheme)] && (r.Host != "" || l.Port == defaults[scheme]) {
		return 0
	}
	return port
}
