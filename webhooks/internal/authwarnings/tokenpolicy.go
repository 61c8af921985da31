package authwarnings

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

var (
	warnPriceOfNoModel = validating.Rule{
		ID: "price-model", Effect: validating.Warns, Field: "spec.prices[].model (TokenPolicy)",
		Requirement: "a price that does not match any model is never applied",
		Example:     "model: Qwen/Qwen3-8B for a ModelServing named qwen3-8b",
		Fix:         "use the name of the ModelServing, VLLMService or AIService",
	}
	warnUnknownClient = validating.Rule{
		ID: "client-unknown", Effect: validating.Warns, Field: "spec.clients[].name, spec.allowedClients[] (TokenPolicy)",
		Requirement: "the name does not match any client, so it has no effect",
		Example:     "allowedClients: [/staff], a claim value instead of a client name",
		Fix:         "use the name of a client that has an API key or claimValues",
	}
	warnNoClientAllowed = validating.Rule{
		ID: "allowed-clients-keys", Effect: validating.Warns, Field: "spec.allowedClients (TokenPolicy)",
		Requirement: "allowedClients blocks all requests unless a policy requires an API key or token",
		Example:     "allowedClients on a Gateway without another TokenPolicy",
		Fix:         tokenpolicycheck.AddAuthenticator,
	}
	warnNoCommonCredential = validating.Rule{
		ID: "common-credential", Effect: validating.Warns, Field: "spec.apiKeys, spec.jwt (TokenPolicy)",
		Requirement: "a request must satisfy every policy that applies to its route",
		Example:     "apiKeys on a route and only jwt on its Gateway",
		Fix:         tokenpolicycheck.UseClientsAbove,
	}
	warnNotPrivate = validating.Rule{
		ID: "clients-not-private", Effect: validating.Warns, Field: "spec.clients[].models (TokenPolicy)",
		Requirement: "the list restricts only this client, so other clients can still use the model",
		Example:     "clients: [{name: support, models: [support-8b]}] on that model's HTTPRoute",
		Fix:         "to make the model private, list its clients in allowedClients",
	}
)

// Warnings returns the warnings about the TokenPolicy's prices, clients and per-user limits.
func (pc PolicyContext) Warnings() []validating.Warning {
	if pc.losesConflict() {
		return nil // The policy-conflict rule already warns that the policy has no effect.
	}
	return slices.Concat(pc.priceWarnings(), pc.clientWarnings(), pc.notPrivateWarnings(), pc.userScopeWarnings())
}

func warnOf(rule validating.Rule, mistakes []tokenpolicycheck.Mistake) (warnings []validating.Warning) {
	for _, m := range mistakes {
		warnings = append(warnings, warn(rule, m.Field, "%s: %s", m.Problem, m.Fix))
	}
	return warnings
}

// priceWarnings warns about prices that do not match any model. It returns nothing while the policy has no backends,
// because a new Gateway should get its API keys before its models.
func (pc PolicyContext) priceWarnings() []validating.Warning {
	backends, isComplete := pc.backends()
	if !isComplete || len(backends) == 0 {
		return nil
	}
	matching := sets.New[string]()
	for _, b := range backends {
		matching.Insert(slices.Collect(spending.PriceNames(b.ID))...)
	}
	return warnOf(warnPriceOfNoModel, tokenpolicycheck.UnmatchedPrices(&pc.Policy.Spec, matching.Has, func() []tokenpolicycheck.Model { return pc.modelsAmong(backends) }))
}

// modelsAmong returns the backends that are models, and adds the model names that their engines serve. Like the
// policy's status, the result includes models that other namespaces have attached to the policy's Gateway.
func (pc PolicyContext) modelsAmong(backends []backend) (models []tokenpolicycheck.Model) {
	ids := sets.New[string]()
	for _, b := range backends {
		if b.isModel {
			models = append(models, b.Model)
			ids.Insert(b.ID)
		}
	}
	for _, o := range pc.Objects {
		id := client.ObjectKeyFromObject(o).String()
		if in, isModel := route.For(o); isModel && ids.Has(id) {
			models = append(models, tokenpolicycheck.Model{ID: id, Kind: in.Owner.Kind, Names: tokenpolicycheck.ServedNames(o)})
		}
	}
	return models
}

func (pc PolicyContext) clientWarnings() []validating.Warning {
	chains, isComplete := pc.authenticatorChains()
	own, nearest := tokenpolicycheck.NewAuthenticator(pc.Policy, nil), tokenpolicycheck.NearestAuthenticators(chains)
	switch {
	case own != nil:
		return append(warnOf(warnUnknownClient, tokenpolicycheck.UnknownClients(pc.Policy, own)), warnOf(warnNoCommonCredential, tokenpolicycheck.NoCommonCredential(own, chains))...)
	case len(pc.Policy.Spec.AllowedClients) > 0 && len(nearest) < len(chains):
		return []validating.Warning{warn(warnNoClientAllowed, "spec.allowedClients", "%s", warnNoClientAllowed.Fix)}
	case isComplete:
		return warnOf(warnUnknownClient, tokenpolicycheck.UnknownClients(pc.Policy, nearest...))
	}
	return nil
}

// notPrivateWarnings warns if clients[].models appears to be meant to make a model private, which it does not do. That
// is the case if every such list contains all model names of the policy's targets, and so restricts nothing. Other
// entries in clients do have an effect, so they only get a note in the policy's status.
func (pc PolicyContext) notPrivateWarnings() []validating.Warning {
	spec := &pc.Policy.Spec
	if len(spec.AllowedClients) > 0 || policies.Authenticates(spec) {
		return nil
	}
	var names []string
	for _, t := range policies.TargetsOf(pc.Policy) {
		in, _ := route.For(pc.objectOf(t))
		if len(in.Models) == 0 {
			return nil
		}
		names = append(names, in.Models...)
	}
	listsModels := func(c gangwayv1alpha1.TokenPolicyClient) bool { return c.Models != nil }
	isRestricted := func(c gangwayv1alpha1.TokenPolicyClient) bool {
		return listsModels(c) && !sets.New(*c.Models...).HasAll(names...)
	}
	first := slices.IndexFunc(spec.Clients, listsModels)
	if first < 0 || slices.ContainsFunc(spec.Clients, isRestricted) {
		return nil
	}
	return []validating.Warning{warn(warnNotPrivate, fmt.Sprintf("spec.clients[%d].models", first), "%s", warnNotPrivate.Fix)}
}
