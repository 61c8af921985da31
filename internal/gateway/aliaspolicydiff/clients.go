package aliaspolicydiff

import (
	"fmt"
	"reflect"
	"slices"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/words"
)

// maxTargets is the limit of a TokenPolicy's targetRefs.
const maxTargets = 16

// checkClients blames the policy of the strict model's route, because both models have the same levels above their routes.
func (p pair) checkClients() string {
	listener := p.open.Scope.Listener
	above := policies.TokenPoliciesOn(p.policies, policies.Levels(listener.NamespacedName, listener)...)
	ofOpen, ofStrict := p.open.ownPolicy(p.policies), p.strict.ownPolicy(p.policies)
	if ofStrict == nil || ofStrict == ofOpen || !admitsMore(newChain(above, ofOpen), newChain(above, ofStrict), p.alias) {
		return ""
	}
	return fmt.Sprintf("%s serves clients that TokenPolicy %q blocks from %s: %s", p.open, ofStrict.Name, p.strict, howToGuard(p.open, ofOpen, ofStrict))
}

// ownPolicy returns the policy that is meant to guard the route of a model, or nil. That is the policy in force, unless another
// policy closes the route because it has lost a conflict or names a missing rule. The other models of the alias then get all
// requests, so they need that guard all the more.
func (m *Model) ownPolicy(all []gangwayv1alpha1.TokenPolicy) (own *gangwayv1alpha1.TokenPolicy) {
	if inForce := policies.TokenPoliciesOn(all, m.Route); len(inForce) > 0 {
		own = inForce[0]
	}
	knowsClient := own != nil && policies.Authenticates(&own.Spec)
	for i := range all {
		p := &all[i]
		closesRoute := p.Spec.AllowedClients != nil || policies.Authenticates(&p.Spec) && !knowsClient
		if p != own && closesRoute && policies.NamesPartOf(p, m.Route) {
			return p
		}
	}
	return own
}

// howToGuard never advises a second policy for a route, which would be a conflict.
func howToGuard(m *Model, own, wanted *gangwayv1alpha1.TokenPolicy) string {
	target := fmt.Sprintf("{group: %s, kind: HTTPRoute, name: %s}", gatewayv1.GroupName, m.Route.Name)
	switch {
	case own != nil:
		return fmt.Sprintf("give TokenPolicy %q the same %s as %q", own.Name, words.Join(differingFields(&own.Spec, &wanted.Spec)), wanted.Name)
	case len(wanted.Spec.TargetRefs) >= maxTargets:
		return "that policy cannot have more targets, so create a copy whose targetRefs contains only " + target
	}
	return fmt.Sprintf("add %s to the targetRefs of that policy", target)
}

// differingFields leaves out limits, prices and priorities, which keep no client out.
func differingFields(a, b *gangwayv1alpha1.TokenPolicySpec) (fields []string) {
	compare := func(field string, inA, inB any) {
		if !reflect.DeepEqual(inA, inB) {
			fields = append(fields, field)
		}
	}
	valuesOfA, modelsOfA := listsOfClients(a)
	valuesOfB, modelsOfB := listsOfClients(b)
	compare("apiKeys", a.APIKeys, b.APIKeys)
	compare("jwt", a.JWT, b.JWT)
	compare("allowedClients", slices.Sorted(slices.Values(a.AllowedClients)), slices.Sorted(slices.Values(b.AllowedClients)))
	compare("clients[].claimValues", valuesOfA, valuesOfB)
	compare("clients[].models", modelsOfA, modelsOfB)
	if len(fields) == 0 {
		return []string{"levels in targetRefs"} // One policy also names the Gateway, and so has the clients of another level.
	}
	return fields
}

// listsOfClients returns the clients with only their claimValues, and with only their models.
func listsOfClients(spec *gangwayv1alpha1.TokenPolicySpec) (claimValues, models []gangwayv1alpha1.TokenPolicyClient) {
	for _, c := range spec.Clients {
		if c.ClaimValues != nil {
			claimValues = append(claimValues, gangwayv1alpha1.TokenPolicyClient{Name: c.Name, ClaimValues: c.ClaimValues})
		}
		if c.Models != nil {
			models = append(models, gangwayv1alpha1.TokenPolicyClient{Name: c.Name, Models: c.Models})
		}
	}
	return claimValues, models
}
