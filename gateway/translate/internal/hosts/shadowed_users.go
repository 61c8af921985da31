package hosts

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// reasonModelRoute is the reason in the Shadowed condition of a user-written route that loses requests to a model's
// route.
const reasonModelRoute = "ModelRoute"

// findShadowedUsers returns a finding for each user-written route that loses requests to a model's route. The own
// argument contains the host's rules in order of precedence. The wider argument contains user-written rules on wildcard
// hosts that cover this host. Proxy Pods do not consult those rules for this host.
func findShadowedUsers(domain string, own, wider []entry, known *comparisons) (findings []finding) {
	var models []entry
	present, found := sets.New[objectindex.Ref](), sets.New[objectindex.Ref]()
	check := func(user entry, loses func(model entry) bool) {
		if found.Has(user.source.Ref) {
			return
		}
		if at := slices.IndexFunc(models, loses); at >= 0 {
			found.Insert(user.source.Ref)
			f := user.shadowed(reasonModelRoute, describeLoss(domain, user, models[at]))
			f.needsNameFromBody = present.Has(user.source.Ref) && routes.ModelOf(user.Route) == "" && models[at].exactName() != ""
			findings = append(findings, f)
		}
	}
	for _, e := range own {
		switch {
		case e.source == nil || e.IsUnlisted:
		case e.source.IsOfModel:
			models = append(models, e)
		default:
			present.Insert(e.source.Ref)
			check(e, func(model entry) bool { return e.losesOnSameHost(model, known) })
		}
	}
	for _, e := range wider {
		if !present.Has(e.source.Ref) {
			check(e, func(model entry) bool { return e.losesOnNarrowerHost(model, known) })
		}
	}
	return findings
}

// losesOnSameHost reports whether e loses requests to a model's rule that has precedence over it. That is the case if
// the rule takes all of e's requests, or some of the requests that e is intended for. A web application or a default
// route next to the models is intended only for the requests that the models do not match.
func (e entry) losesOnSameHost(model entry, known *comparisons) bool {
	name := model.exactName()
	hasSameName := name == e.exactName()
	if hasSameName && e.Match.Path == model.Match.Path {
		return !e.sharesAliasWith(model)
	}
	isSecondDefault := hasSameName && name == "" && e.hasModelBackend() && !e.reaches(model)
	return (isSecondDefault || e.isMeantFor(model)) && e.competesWith(model, known)
}

// losesOnNarrowerHost reports whether the given model, on a more specific host, takes requests that the entry e is
// meant to serve. It ignores a model in another namespace unless e routes to it, because other teams may well use the
// same model names on their own hosts.
func (e entry) losesOnNarrowerHost(model entry, known *comparisons) bool {
	isRelated := e.source.Namespace == model.source.Namespace || e.reaches(model)
	return isRelated && e.isMeantFor(model) && e.competesWith(model, known)
}

// isMeantFor reports whether the user-written rule e is intended for a model's requests. That is the case if e matches
// the model's name exactly. A rule without an exact name is intended for them if it routes to the model and does more
// than make the model a default: it has further backends, a mirror, or a header or query match.
func (e entry) isMeantFor(model entry) bool {
	if name := e.exactName(); name != "" {
		return name == model.exactName()
	}
	isPlainDefault := len(e.Backends) == 1 && len(e.Mirrors)+len(e.Match.Headers)+len(e.Match.Query) == 0
	return !isPlainDefault && e.reaches(model)
}

func (e entry) hasModelBackend() bool {
	return slices.ContainsFunc(e.Backends, func(b ir.WeightedBackend) bool { return b.Backend != "" && e.source.Backend(b.Backend).Model })
}

// isUsersRuleForModels reports whether e is a user-written HTTPRoute rule that matches a model name or has a model
// backend. Only such rules can be shadowed by a model on a more specific host.
func (e entry) isUsersRuleForModels() bool {
	return e.Rule != nil && e.source != nil && e.source.Kind == objectindex.HTTPRoute && !e.source.IsOfModel && !e.IsUnlisted &&
		(routes.ModelOf(e.Route) != "" || e.hasModelBackend())
}

// describeLoss returns the Shadowed message for a user-written rule that loses requests to a model. It reveals the
// model's route, name and host only if the rule and the model are in the same namespace, because users who can read
// that namespace are allowed to know these details.
func describeLoss(domain string, user, model entry) string {
	rule := "spec.rules[" + strings.Split(user.Name, "/")[2] + "]" // The name is NAMESPACE/NAME/RULE/MATCH.
	if user.source.Namespace != model.source.Namespace {
		return "the route of a model in another namespace takes precedence over " + rule + " and receives its requests; use another model name or another host"
	}
	requests := "the requests"
	if name := model.exactName(); name != "" {
		requests += fmt.Sprintf(" for %.256q", name)
	}
	return fmt.Sprintf("the route of the model %q takes precedence over %s and receives %s on %s; to split traffic, give the models the same alias and a "+
		"gatewayRef.weight; for a fallback, set gatewayRef.fallback; or use another model name or another host in this route", model.source.Name, rule, requests, domain)
}
