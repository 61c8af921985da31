package translate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Reasons of the condition ResolvedRefs of a TokenPolicy.
const (
	reasonKeysNotFound  = "SecretNotFound"
	reasonInvalidKeys   = "InvalidKeys"
	reasonUnknownClient = "UnknownClient"
)

func (b *builder) tokenPolicy(p *gangwayv1alpha1.TokenPolicy, gateway types.NamespacedName) policyResult {
	config := tokenConfig(&p.Spec)
	refuses := config.OnLimit != tokenpolicy.Warn && (config.LimitsAnyClient() || config.LimitsOpenRequests())
	result := policyResult{guard: config.APIKeys || refuses, authenticates: config.APIKeys}
	var hashes []byte
	if config.APIKeys {
		var keys tokenpolicy.Keys
		if keys, result.unresolved = b.apiKeys(p); keys == nil {
			result.invalid = policyProblem{gatewayv1.PolicyReasonInvalid, result.unresolved.message}
			return result
		}
		if !result.unresolved.found() {
			result.unresolved = unknownClient(p, keys)
		}
		hashes, _ = json.Marshal(keys) // They are strings.
	}
	result.filters = []ir.Filter{newFilter(tokenpolicy.Filter, config, hashes)}
	result.note = b.describeCounters(&config, gateway)
	var ignored ignoredFields
	if config.Scope == tokenpolicy.ScopeModel && len(policies.ClientRates(&p.Spec)) > 0 {
		ignored.add("spec.clients: their limits have no effect with scope: model, where all clients share a counter; use another scope")
	}
	result.conditions = ignored.conditions(p.Generation)
	return result
}

func tokenConfig(s *gangwayv1alpha1.TokenPolicySpec) tokenpolicy.Config {
	c := tokenpolicy.Config{
		APIKeys: s.APIKeys != nil, TokensPerMinute: s.TokensPerMinute, TokensPerHour: s.TokensPerHour, RequestsPerMinute: s.RequestsPerMinute,
		Burst: s.Burst, Scope: cmp.Or(s.Scope, tokenpolicy.ScopeAPIKey), OnLimit: cmp.Or(s.OnLimit, tokenpolicy.Reject),
		Terms: tokenpolicy.Terms{Priority: s.Priority, MaxOpenRequests: s.MaxOpenRequests}, Clients: map[string]tokenpolicy.Terms{},
	}
	for _, client := range s.Clients {
		c.Clients[client.Name] = tokenpolicy.Terms{Priority: client.Priority, MaxOpenRequests: client.MaxOpenRequests}
	}
	if c.Scope != tokenpolicy.ScopeModel {
		c.ClientRates = policies.ClientRates(s)
	}
	if c.LimitsTokens() || len(c.ClientRates) > 0 {
		c.ReservedOutputTokens = cmp.Or(s.ReservedOutputTokens, 4096)
	}
	if c.OnLimit == tokenpolicy.Queue {
		queue := ptr.Deref(s.Queue, gangwayv1alpha1.TokenPolicyQueue{})
		c.QueueLength, c.QueueSeconds = cmp.Or(queue.MaxRequests, 100), cmp.Or(queue.TimeoutSeconds, 60)
	}
	return c
}

// apiKeys returns nil if the Secret does not exist. An empty one is valid: the last key can be withdrawn.
func (b *builder) apiKeys(p *gangwayv1alpha1.TokenPolicy) (tokenpolicy.Keys, policyProblem) {
	name := types.NamespacedName{Namespace: p.Namespace, Name: p.Spec.APIKeys.Secret}
	subject := fmt.Sprintf("spec.apiKeys.secret: the Secret %s", name)
	secret := b.secret(name)
	if secret == nil {
		return nil, policyProblem{reasonKeysNotFound, subject + " does not exist; create it with an entry CLIENT=KEY for each client"}
	}
	keys, problems := tokenpolicy.ReadKeys(secret.Data)
	switch {
	case len(problems) > 0:
		return keys, policyProblem{reasonInvalidKeys, fmt.Sprintf("%s has keys that get status 401 (1 of %d): %s", subject, len(problems), problems[0])}
	case len(keys) == 0:
		return keys, policyProblem{reasonInvalidKeys, subject + " is empty, so all requests get status 401; add an entry CLIENT=KEY"}
	}
	return keys, policyProblem{}
}

// unknownClient finds a misspelled name, whose client would silently get the terms of the rest.
func unknownClient(p *gangwayv1alpha1.TokenPolicy, keys tokenpolicy.Keys) policyProblem {
	known := sets.New(slices.Collect(maps.Values(keys))...)
	for i, client := range p.Spec.Clients {
		if !known.Has(client.Name) {
			return policyProblem{reasonUnknownClient, fmt.Sprintf("spec.clients[%d].name: the Secret %s/%s has no entry %q; add it there, or correct the name",
				i, p.Namespace, p.Spec.APIKeys.Secret, client.Name)}
		}
	}
	return policyProblem{}
}

func (b *builder) describeCounters(c *tokenpolicy.Config, gateway types.NamespacedName) string {
	var notes []string
	switch {
	case !c.LimitsAnyClient():
	case b.parameter(gateway, "rateLimitStore") != "":
		notes = append(notes, conditions.SharedLimitsNote)
	default:
		notes = append(notes, "Limits hold for each data plane; set the Gateway's parameter rateLimitStore to share them.")
	}
	if c.LimitsOpenRequests() {
		notes = append(notes, "maxOpenRequests holds for each data plane.")
	}
	if len(notes) > 0 && !c.APIKeys && c.Scope == tokenpolicy.ScopeAPIKey {
		notes = append(notes, "All requests share one counter, unless a TokenPolicy above this one has apiKeys.")
	}
	return strings.Join(notes, " ")
}
