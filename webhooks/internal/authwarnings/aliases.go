package authwarnings

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/aliaspolicydiff"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

var warnAliasGuards = validating.Rule{
	ID: "alias-guards", Effect: validating.Warns, Field: "spec.gatewayRef.aliases, spec.gatewayRef.paths, spec.gatewayRef.cors, spec.targetRefs (TokenPolicy)",
	Requirement: "models that share an alias should have the same access policies",
	Example:     "a canary's HTTPRoute is missing from a policy with allowedClients",
	Fix:         "give both models the same TokenPolicy, paths and cors",
}

// Aliases has the models of one namespace that can share an alias, as they are stored before an object is applied.
type Aliases struct {
	Models []*aliaspolicydiff.Model
	// Policies has each policy in that namespace or on a Gateway of the Models.
	Policies []gangwayv1alpha1.TokenPolicy
}

// AliasMemberOf returns nil unless an object is a model with a weight. It goes by the HTTPRoute that the model will get.
func AliasMemberOf(o metav1.Object) *aliaspolicydiff.Model {
	in, isModel := route.For(o)
	if !isModel || in.Ref == nil || o.GetDeletionTimestamp() != nil {
		return nil
	}
	desired := route.HTTPRoute(in)
	desired.CreationTimestamp = o.GetCreationTimestamp()
	return aliaspolicydiff.Read(desired)
}

// Warnings returns those for a model or a TokenPolicy that is applied.
func (a Aliases) Warnings(applied metav1.Object) (warnings []validating.Warning) {
	if policy, isPolicy := applied.(*gangwayv1alpha1.TokenPolicy); isPolicy {
		return a.policyWarnings(policy)
	}
	model := AliasMemberOf(applied)
	if model == nil {
		return nil
	}
	for _, other := range a.Models {
		for _, d := range aliaspolicydiff.Compare(model, other, a.Policies) {
			warnings = append(warnings, warn(warnAliasGuards, d.Field, "%s", d.Message))
		}
	}
	return warnings
}

// policyWarnings has the differences of the routes that a policy names, and those that its edit causes on other routes: when it
// drops a route from its targets, or takes the keys from a Gateway.
func (a Aliases) policyWarnings(policy *gangwayv1alpha1.TokenPolicy) (warnings []validating.Warning) {
	after := withApplied(slices.Clone(a.Policies), policy)
	for i, model := range a.Models {
		for _, other := range a.Models[:i] {
			for _, d := range aliaspolicydiff.Compare(model, other, after) {
				isNamed := policies.NamesPartOf(policy, model.Route) || policies.NamesPartOf(policy, other.Route)
				isNew := !slices.Contains(aliaspolicydiff.Compare(model, other, a.Policies), d)
				if d.Field == aliaspolicydiff.ClientsField && (isNamed || isNew) {
					warnings = append(warnings, warn(warnAliasGuards, "spec.targetRefs", "%s", d.Message))
				}
			}
		}
	}
	return warnings
}
