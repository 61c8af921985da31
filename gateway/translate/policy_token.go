package translate

import (
	"cmp"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Reasons of the condition ResolvedRefs of a TokenPolicy.
const (
	reasonKeysNotFound = "SecretNotFound"
	reasonInvalidKeys  = "InvalidKeys"
)

func (b *builder) tokenPolicy(p *gangwayv1alpha1.TokenPolicy, gateway types.NamespacedName) policyResult {
	config := tokenConfig(&p.Spec)
	result := policyResult{guard: config.APIKeys || config.OnLimit != tokenpolicy.Warn, authenticates: config.APIKeys}
	var hashes []byte
	if config.APIKeys {
		var keys tokenpolicy.Keys
		if keys, result.unresolved = b.apiKeys(p); keys == nil {
			result.invalid = policyProblem{gatewayv1.PolicyReasonInvalid, result.unresolved.message}
			return result
		}
		hashes, _ = json.Marshal(keys) // They are strings.
	}
	result.filters = []ir.Filter{newFilter(tokenpolicy.Filter, config, hashes)}
	if config.Limits() {
		result.note = b.describeCounters(&config, gateway)
	}
	return result
}

func tokenConfig(s *gangwayv1alpha1.TokenPolicySpec) tokenpolicy.Config {
	c := tokenpolicy.Config{
		APIKeys: s.APIKeys != nil, TokensPerMinute: s.TokensPerMinute, TokensPerHour: s.TokensPerHour, RequestsPerMinute: s.RequestsPerMinute,
		Burst: s.Burst, Scope: cmp.Or(s.Scope, tokenpolicy.ScopeAPIKey), OnLimit: cmp.Or(s.OnLimit, tokenpolicy.Reject),
	}
	if c.LimitsTokens() {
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

func (b *builder) describeCounters(c *tokenpolicy.Config, gateway types.NamespacedName) string {
	text := "Limits hold for each data plane; set the Gateway's parameter rateLimitStore to share them."
	if b.parameter(gateway, "rateLimitStore") != "" {
		text = "Limits hold for all data planes together while the rateLimitStore is available."
	}
	if !c.APIKeys && c.Scope == tokenpolicy.ScopeAPIKey {
		text += " All requests share one counter, unless a TokenPolicy above this one has apiKeys."
	}
	return text
}
