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

// maxTargets is the maximum number of targetRefs in a TokenPolicy.
const maxTargets = 16

// checkClients returns a message if the model p.open serves clients that the model p.strict rejects, and "" otherwise.
// It attributes the difference to the policy on the route of p.strict, because both routes have the same Gateway and
// listener policies.
func (p pair) checkClients() string {
	listener := p.open.Scope.Listener
	above := policies.TokenPoliciesOn(p.policies, policies.Levels(listener.NamespacedName, listener)...)
	ofOpen, ofStrict := p.open.ownPolicy(p.policies), p.strict.ownPolicy(p.policies)
	if ofStrict == nil || ofStrict == ofOpen || !admitsMore(newChain(above, ofOpen), newChain(above, ofStrict), p.alias) {
		return ""
	}
	return fmt.Sprintf("%s serves clients that TokenPolicy %q blocks from %s: %s", p.open, ofStrict.Name, p.strict, howToProtect(p.open, ofOpen, ofStrict))
}

// ownPolicy returns the TokenPolicy that is intended to protect a model's route, or nil. Normally, that is the policy
// in force. However, another policy can close the route, because that policy has lost a conflict or targets a rule that
// does not exist. ownPolicy then returns that policy. The alias's other models receive all requests in that case, so it
// is even more important that they have the same protection.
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

// howToProtect returns advice on giving a model the same protection as the wanted policy. The own argument is the
// model's current policy, or nil. howToProtect never advises adding a second policy to a route, because the two would
// conflict.
func howToProtect(m *Model, own, wanted *gangwayv1alpha1.TokenPolicy) string {
	target := fmt.Sprintf("{group: %s, kind: HTTPRoute, name: %s}", gatewayv1.GroupName, m.Route.Name)
	switch {
	case own != nil:
		return fmt.Sprintf("give TokenPolicy %q the same %s as %q", own.Name, words.Join(differingFields(&own.Spec, &wanted.Spec)), wanted.Name)
	case len(wanted.Spec.TargetRefs) >= maxTargets:
		return "that policy cannot have more targets, so create a copy whose targetRefs contains only " + target
	}
	return fmt.Sprintf("add %s to the targetRefs of that policy", target)
}

// differingFields returns the names of the access control fields in which two TokenPolicies differ. It ignores limits,
// prices and priorities, because they do not exclude any client.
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
		return []string{"levels in targetRefs"} // One of the policies also targets the Gateway, so it applies to the clients of a different level.
	}
	return fields
}

// listsOfClients returns two reduced copies of a policy's clients, one with only their claimValues and one with only
// their models, so that each field can be compared separately.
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
