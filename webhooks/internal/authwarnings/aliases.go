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

var warnAliasPolicies = validating.Rule{
	ID: "alias-guards", Effect: validating.Warns, Field: "spec.gatewayRef.aliases, spec.gatewayRef.paths, spec.gatewayRef.cors, spec.targetRefs (TokenPolicy)",
	Requirement: "models that share an alias should have the same access policies",
	Example:     "a canary's HTTPRoute is missing from a policy with allowedClients",
	Fix:         "give both models the same TokenPolicy, paths and cors",
}

// Aliases holds the models in one namespace that can share an alias, and their TokenPolicies. It reflects the stored
// objects, before the object under admission is applied.
type Aliases struct {
	Models []*aliaspolicydiff.Model
	// Policies contains the TokenPolicies in the models' namespace, and the TokenPolicies that target the models'
	// Gateways.
	Policies []gangwayv1alpha1.TokenPolicy
}

// AliasMemberOf describes a model for comparison with the other models behind its aliases, based on the HTTPRoute that
// the model will get. It returns nil unless o is a model that has a traffic weight and is not being deleted.
func AliasMemberOf(o metav1.Object) *aliaspolicydiff.Model {
	in, isModel := route.For(o)
	if !isModel || in.Ref == nil || o.GetDeletionTimestamp() != nil {
		return nil
	}
	desired := route.HTTPRoute(in)
	desired.CreationTimestamp = o.GetCreationTimestamp()
	return aliaspolicydiff.Read(desired)
}

// Warnings returns a warning for each difference in access policies between models that share an alias, when a model or
// a TokenPolicy is applied.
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
			warnings = append(warnings, warn(warnAliasPolicies, d.Field, "%s", d.Message))
		}
	}
	return warnings
}

// policyWarnings warns if models that share an alias would admit different clients once the policy is applied. It
// reports differences on the routes that the policy targets, and new differences that the edit causes on other routes,
// such as when it drops a route from its targets or removes a Gateway's API keys.
func (a Aliases) policyWarnings(policy *gangwayv1alpha1.TokenPolicy) (warnings []validating.Warning) {
	after := withApplied(slices.Clone(a.Policies), policy)
	for i, model := range a.Models {
		for _, other := range a.Models[:i] {
			for _, d := range aliaspolicydiff.Compare(model, other, after) {
				isNamed := policies.NamesPartOf(policy, model.Route) || policies.NamesPartOf(policy, other.Route)
				isNew := !slices.Contains(aliaspolicydiff.Compare(model, other, a.Policies), d)
				if d.Field == aliaspolicydiff.ClientsField && (isNamed || isNew) {
					warnings = append(warnings, warn(warnAliasPolicies, "spec.targetRefs", "%s", d.Message))
				}
			}
		}
	}
	return warnings
}
