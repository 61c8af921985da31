package validating

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/plan/route"
)

// These rules cover gatewayRef.weight and gatewayRef.fallback, which control how the Gateway chooses among several
// models.
var (
	ruleFallbackName = newRule(Rule{
		ID: "fallback-name", Effect: Rejects, Field: "spec.gatewayRef.fallback",
		Requirement: "the fallback must be one exact name in printable ASCII without spaces",
		Example:     "fallback: small-*",
		Fix:         "use the name that clients send for the other model",
	})
	ruleFallbackToItself = newRule(Rule{
		ID: "fallback-to-itself", Effect: Rejects, Field: "spec.gatewayRef.fallback",
		Requirement: "the fallback must not be a name that only this model serves",
		Example:     "models: [qwen] with fallback: qwen",
		Fix:         "use the name of another model",
	})
	warnFallbackUnknown = newRule(Rule{
		ID: "fallback-unknown", Effect: Warns, Field: "spec.gatewayRef.fallback",
		Requirement: "the fallback has no effect unless another model or HTTPRoute in this namespace serves it on this host",
		Example:     "a misspelled name, or a model in another namespace",
		Fix:         "correct the name, or add it to a model or an HTTPRoute in this namespace",
	})
	warnWeightWithoutAliases = newRule(Rule{
		ID: "weight-without-aliases", Effect: Warns, Field: "spec.gatewayRef.weight",
		Requirement: "the traffic weight applies only to aliases, but the model has none",
		Example:     "weight: 10 without aliases",
		Fix:         "list the name to share in gatewayRef.aliases of each model",
	})
	warnAliasNotShared = newRule(Rule{
		ID: "alias-not-shared", Effect: Warns, Field: "spec.gatewayRef.aliases",
		Requirement: "two models list the same name without splitting its traffic, so the model with the larger weight receives all requests",
		Example:     "removing weight from one of two models that share an alias",
		Fix:         "give both models a weight, or remove the alias from one",
	})
	warnChoiceIgnored = newRule(Rule{
		ID: "gateway-ignores-weight-and-fallback", Effect: Warns, Field: "spec.gatewayRef",
		Requirement: "traffic splitting and fallback require Gangway's own data plane",
		Example:     "weight or fallback with Envoy or an Istio Gateway",
		Fix:         "use Gangway's own Gateway and data plane",
	})
)

func validateFallback(s routedNames, path *field.Path) field.ErrorList {
	switch name := s.fallback; {
	case name == "":
	case strings.Contains(name, "*") || !isPrintableName(name):
		return field.ErrorList{ruleFallbackName.invalid(path, name, "%s", ruleFallbackName.Fix)}
	case slices.Contains(ptr.Deref(s.models, nil), name):
		return field.ErrorList{ruleFallbackToItself.invalid(path, name, "it is in gatewayRef.models: %s", ruleFallbackToItself.Fix)}
	case slices.Contains(ptr.Deref(s.aliases, nil), name) && s.weight == nil:
		return field.ErrorList{ruleFallbackToItself.invalid(path, name,
			"it is in gatewayRef.aliases: %s, or set gatewayRef.weight to share the alias", ruleFallbackToItself.Fix)}
	}
	return nil
}

// choiceWarnings warns about a traffic weight, alias or fallback that does not work as intended. It considers only the
// models in the object's own namespace, so it reveals nothing about other namespaces.
func choiceWarnings(in route.Input, s routedNames, others []route.Claim, path *field.Path) (warnings []Warning) {
	if s.weight != nil && len(ptr.Deref(s.aliases, nil)) == 0 {
		warnings = append(warnings, warnWeightWithoutAliases.warn(path.Child("weight"), "%d has no effect: %s", *s.weight, warnWeightWithoutAliases.Fix))
	}
	team := slices.DeleteFunc(slices.Clone(others), func(c route.Claim) bool { return c.Owner.Namespace != in.Owner.Namespace })
	return slices.Concat(warnings, unsharedWarnings(in, s, team, path), unknownFallbackWarnings(in, s, team, path.Child("fallback")))
}

// unsharedWarnings warns if another model in the namespace lists a name that this model already owns, but the two do
// not split its traffic. claimWarnings covers the names that this model does not own yet.
func unsharedWarnings(in route.Input, s routedNames, team []route.Claim, path *field.Path) (warnings []Warning) {
	own, owned := in.Claim().Offer, s.ownedNames(in)
	for i, name := range s.names() {
		if !slices.Contains(owned, name) {
			continue
		}
		for _, competitor := range team {
			if advice := own.Advice(competitor.Offer, name); advice != "" {
				at, _ := s.field(i, path)
				warnings = append(warnings, warnAliasNotShared.warn(at, "%s %q also lists %q: remove it from one; %s",
					competitor.Owner.Kind, clip(competitor.Owner.Name), clip(name), advice))
				break
			}
		}
	}
	return warnings
}

// unknownFallbackWarnings warns if no model in the namespace serves the fallback's name on this host. It does not see
// user-written HTTPRoutes, so the webhook drops the warning if one of them serves the name.
func unknownFallbackWarnings(in route.Input, s routedNames, team []route.Claim, path *field.Path) []Warning {
	hasName := func(c route.Claim) bool {
		return slices.Contains(c.Models, s.fallback) && hostpattern.Covers(c.Ref.Host, in.Ref.Host)
	}
	if s.fallback == "" || len(validateFallback(s, path)) > 0 || slices.ContainsFunc(team, hasName) {
		return nil
	}
	return []Warning{warnFallbackUnknown.warn(path, "correct %q, or add that name to a model or an HTTPRoute in this namespace", clip(s.fallback))}
}

func ignoredChoiceWarnings(models routedNames, s ClusterState, path *field.Path) (warnings []Warning) {
	if s.Gateway == nil || !s.hasForeignDataPlane() {
		return nil
	}
	remedy := foreignDataPlaneRemedy(s)
	if models.weight != nil {
		warnings = append(warnings, warnChoiceIgnored.warn(path.Child("weight"), "%d has no effect, and only one model "+
			"serves each alias, because %s", *models.weight, remedy))
	}
	if models.fallback != "" {
		warnings = append(warnings, warnChoiceIgnored.warn(path.Child("fallback"), "%q has no effect, because %s", clip(models.fallback), remedy))
	}
	return warnings
}

// foreignDataPlaneRemedy says why the Gateway does not use Gangway's own proxy, and how to change that.
func foreignDataPlaneRemedy(s ClusterState) string {
	if runsEnvoy(s.Gateway) {
		return "the Gateway runs Envoy: set its proxy parameter to gangway"
	}
	return fmt.Sprintf("the Gateway uses the %q class: %s", clip(string(s.Gateway.Spec.GatewayClassName)), warnChoiceIgnored.Fix)
}
