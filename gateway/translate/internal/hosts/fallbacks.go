package hosts

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// resolveFallbacks returns the FallbackResolved condition for each model that has a fallback. entries are a host's
// rules in order of precedence. entries[:own] are the host's own rules, and the remainder are inherited.
func resolveFallbacks(entries []entry, own int, known *comparisons) (findings []finding) {
	var models []objectindex.Ref
	rulesOf := map[objectindex.Ref][]entry{}
	for _, e := range entries[:own] {
		if e.isOfModel() && e.source.Choice.Fallback != "" && !e.IsUnlisted {
			if rulesOf[e.source.Ref] == nil {
				models = append(models, e.source.Ref)
			}
			rulesOf[e.source.Ref] = append(rulesOf[e.source.Ref], e)
		}
	}
	if len(models) == 0 {
		return nil
	}
	byName := map[teamName][]entry{}
	for _, e := range entries {
		if e.source != nil && e.source.Kind == objectindex.HTTPRoute && !e.IsUnlisted {
			byName[e.teamName()] = append(byName[e.teamName()], e)
		}
	}
	for _, model := range models {
		rules := rulesOf[model]
		named := byName[teamName{model.Namespace, rules[0].source.Choice.Fallback}]
		findings = append(findings, rules[0].finding(resolveFallback(rules, named, known)))
	}
	return findings
}

// resolveFallback returns the FallbackResolved condition for one model. The rules argument holds the model's rules, and
// the named argument holds the rules in its namespace that match the fallback's name. The result depends on the first
// of the named rules that forwards any of the model's paths. The fallback is resolved if that rule belongs to another
// route, or shares its alias with another route's rule.
func resolveFallback(rules, named []entry, known *comparisons) metav1.Condition {
	model := rules[0].source
	notFound := func(format string, args ...any) metav1.Condition {
		why := report.Newf(conditions.ReasonFallbackNotFound, "gatewayRef.fallback is %q, but "+format, append([]any{model.Choice.Fallback}, args...)...)
		return report.False(conditions.FallbackResolved, why, model.Generation)
	}
	if len(named) == 0 {
		return notFound("no model or HTTPRoute in this namespace has exactly that name on this host; use a name from gatewayRef.models or " +
			"gatewayRef.aliases of another model on this host, or add an HTTPRoute that matches the name in the X-Gateway-Model-Name header")
	}
	usable := slices.DeleteFunc(slices.Clone(named), func(e entry) bool {
		sharesPath := slices.ContainsFunc(rules, func(own entry) bool { return known.shareOperation(e.Match.Path, own.Match.Path) })
		return !e.forwards() || !e.canPost() || !sharesPath
	})
	for i, e := range usable {
		if e.source.Ref != model.Ref && (i == 0 || e.sharesAliasWith(usable[0])) {
			why := report.Newf(conditions.ReasonFallbackFound, "the fallback %q has a route on this host", model.Choice.Fallback)
			return report.True(conditions.FallbackResolved, why, model.Generation)
		}
	}
	for i, e := range named {
		if e.source.Ref != model.Ref && (i == 0 || e.sharesAliasWith(named[0])) {
			return notFound("HTTPRoute %q, which serves that name, does not forward any of this model's requests; check that route's status and paths", e.source.Name)
		}
	}
	return notFound("that name resolves only to this model itself; use the name of another model in this namespace on this host")
}
