package advicetest

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/webhooks/internal/authwarnings"
)

const (
	// onRoute follows tokenPolicy.
	onRoute     = `policy.spec.targetRefs.0: {group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat}`
	keysAbove   = `otherPolicy: ` + aKeyPolicy
	limitsAbove = keysAbove + `, otherPolicy.spec.tokensPerMinute: 10000`
	signInAbove = keysAbove + `, otherPolicy.spec.apiKeys: null, otherPolicy.spec.clients: [{name: staff, claimValues: [/staff]}],
		otherPolicy.spec.jwt: [{issuer: "https://login.example.com", audiences: [llm]}]`
)

var surroundingsEntries = []entry{
	{
		rule: "price-model", given: given(modelServing, tokenPolicy, `policy.spec.prices: [{model: qwen, input: "1"}]`), harm: chatIsFree, because: "costs nothing",
		advice: ways{`write "chat"`: `policy.spec.prices.0.model: chat`},
	},
	{
		rule: "client-unknown", given: given(vllmService, tokenPolicy, onRoute, signInAbove, `policy.spec.allowedClients: [/staff]`), harm: admitsOthersThan("staff"), because: "admits []",
		advice: ways{`write "staff"`: `policy.spec.allowedClients: [staff]`},
	},
	{
		rule: "client-unknown", given: given(vllmService, tokenPolicy, onRoute, signInAbove, `policy.spec.allowedClients: [ada]`), harm: admitsOthersThan("ada"), because: "admits []",
		advice: ways{`give the client claimValues in TokenPolicy keys`: `otherPolicy.spec.clients.+: {name: ada, claimValues: [ada]}`},
	},
	{
		rule: "allowed-clients-keys", given: given(vllmService, tokenPolicy, onRoute, `policy.spec.allowedClients: [alice]`), harm: admitsOthersThan("alice"), because: "admits []",
		advice: ways{`add apiKeys or jwt to this policy`: `policy.spec.apiKeys.secret: api-keys`, `to a policy above it`: keysAbove},
	},
	{
		rule: "common-credential", given: given(vllmService, tokenPolicy, onRoute, signInAbove, `policy.spec.apiKeys.secret: api-keys`), harm: admitsOthersThan("staff"), because: "admits []",
		advice: ways{`remove apiKeys and jwt from this policy, and list clients of the policy above it in allowedClients`: `policy.spec.apiKeys: null, policy.spec.allowedClients: [staff]`},
	},
	{
		rule: "clients-not-private", harm: admitsOthersThan("staff"), because: "admits [alice staff]",
		given:  given(vllmService, tokenPolicy, onRoute, signInAbove, `otherPolicy.spec.apiKeys.secret: api-keys, ref.models: [qwen], policy.spec.clients: [{name: staff, models: [qwen]}]`),
		advice: ways{`list its clients in allowedClients`: `policy.spec.allowedClients: [staff]`},
	},
	{
		rule: "user-scope-only", given: given(vllmService, tokenPolicy, `policy.spec.scope: user`), harm: lacksAScope, because: "only [user]",
		advice: ways{
			`a listener (sectionName)`: limitsAbove + `, policy.spec.targetRefs.0.sectionName: http`,
			`an HTTPRoute`:             limitsAbove + `, ` + onRoute,
		},
	},
	{
		rule: "policy-conflict", given: given(vllmService, tokenPolicy, limitsAbove, `policy.spec.scope: user`), harm: lacksAScope, because: "only [apiKey]",
		advice: ways{`attach "limits" to a narrower target, such as a listener (sectionName)`: `policy.spec.targetRefs.0.sectionName: http`, `an HTTPRoute`: onRoute},
	},
}

func (w *world) surroundings(p *gangwayv1alpha1.TokenPolicy) authwarnings.PolicyContext {
	s := authwarnings.PolicyContext{Policy: p, Gateways: appendSet(nil, get[*gatewayv1.Gateway](w, "gateway")), Policies: []gangwayv1alpha1.TokenPolicy{*p}}
	if other := get[*gangwayv1alpha1.TokenPolicy](w, "otherPolicy"); other != nil {
		s.Policies = append(s.Policies, *other)
	}
	for _, key := range []string{"model", "other", "route"} {
		if o := w.object(key); o != nil {
			s.Objects = append(s.Objects, o)
		}
	}
	return s
}

// lacksAScope checks that the data planes get limits for both clients and users.
func lacksAScope(w *world) error {
	_, snapshot := w.translate()
	var scopes []string
	for _, f := range snapshot.Filters {
		var config tokenpolicy.Config
		if f.Name == tokenpolicy.Filter && json.Unmarshal(f.Config, &config) == nil && config.Limits() {
			scopes = append(scopes, config.Scope)
		}
	}
	if !slices.Contains(scopes, tokenpolicy.ScopeAPIKey) || !slices.Contains(scopes, tokenpolicy.ScopeUser) {
		return fmt.Errorf("the limits have only %v as their scope", scopes)
	}
	return nil
}

func chatIsFree(w *world) error {
	config, err := filterConfig[tokenpolicy.Config](w)
	if err == nil && !config.Spending.HasPrice(namespace+"/chat") {
		return errors.New("a request to the model costs nothing")
	}
	return err
}

// admitsOthersThan compares one client with those that pass all policies which a data plane gets.
func admitsOthersThan(client string) harm {
	return func(w *world) error {
		_, snapshot := w.translate()
		var found []string
		var lists [][]string
		for _, f := range snapshot.Filters {
			if f.Name != tokenpolicy.Filter {
				continue
			}
			var config tokenpolicy.Config
			if err := json.Unmarshal(f.Config, &config); err != nil {
				return err
			}
			if config.AllowedClients != nil {
				lists = append(lists, config.AllowedClients)
			}
			if !config.APIKeys {
				continue
			}
			keys, err := tokenpolicy.ParseKeys(f.Secret)
			if err != nil {
				return err
			}
			found = slices.Sorted(maps.Values(keys))
			for _, issuer := range config.Issuers {
				for _, listed := range issuer.Clients {
					found = append(found, listed.Name)
				}
			}
			lists = append(lists, slices.Clone(found))
		}
		for _, list := range lists {
			found = slices.DeleteFunc(found, func(name string) bool { return !slices.Contains(list, name) })
		}
		if !slices.Equal(found, []string{client}) {
			return fmt.Errorf("the model admits %v", found)
		}
		return nil
	}
}
