package token

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func TestOnlyAPolicyThatRefusesIsAGuard(t *testing.T) {
	type outcome struct {
		isGuard, authenticates bool
		invalid, unresolved    string
	}
	for spec, want := range map[string]outcome{
		"requestsPerMinute: 1":                      {isGuard: true},
		"requestsPerMinute: 1, onLimit: warn":       {},
		"apiKeys: {secret: empty}":                  {true, true, "", reasonInvalidKeys},
		"apiKeys: {secret: missing}, onLimit: warn": {true, true, "Invalid", reasonKeysNotFound},
	} {
		c := objectindex.New()
		objects := translatetest.Parse(t, translatetest.Gangway("TokenPolicy", "a", spec), translatetest.Manifest("v1", "Secret", "empty", "data: {}"))
		c.Update(objects)
		r := Kind.Translate(c, objects.Policies[0], types.NamespacedName{})
		if got := (outcome{r.IsAccessPolicy, r.Authenticates, r.Invalid.Reason, r.Unresolved.Reason}); got != want {
			t.Errorf("%s: got %+v, want %+v", spec, got, want)
		}
	}
}

func TestWhichRestrictionsMakeAnAccessPolicy(t *testing.T) {
	for spec, want := range map[string]bool{
		"usage: {}, prices: [{model: a, input: '1'}]":                                  false,
		"budget: {tokens: 1, onLimit: warn}":                                           false,
		"budget: {tokens: 1}, onLimit: warn":                                           true,
		"clients: [{name: a, budget: {tokens: 1}}]":                                    true,
		"userBudget: {tokens: 1, onLimit: warn}":                                       false,
		"userBudget: {tokens: 1}":                                                      true,
		"clients: [{name: a, userBudget: {tokens: 1}}]":                                true,
		"clients: [{name: a, users: [{name: b, budget: {tokens: 1}}]}]":                true,
		"clients: [{name: a, users: [{name: b, budget: {tokens: 1, onLimit: warn}}]}]": false,
		"clients: [{name: a, models: [small]}]":                                        true,
		"clients: [{name: a, models: []}]":                                             true,
		"allowedClients: [a], onLimit: warn":                                           true,
		"jwt: [{issuer: 'https://a.example', audiences: [llm]}]":                       true,
	} {
		c := objectindex.New()
		objects := translatetest.Parse(t, translatetest.Gangway("TokenPolicy", "a", spec))
		c.Update(objects)
		r := Kind.Translate(c, objects.Policies[0], types.NamespacedName{})
		if r.IsAccessPolicy != want {
			t.Errorf("%s: IsAccessPolicy is %t", spec, r.IsAccessPolicy)
		}
		isMarked := slices.ContainsFunc(r.Filters, func(f ir.Filter) bool { return f.Name == tokenpolicy.AllowedClientsFilter })
		if isMarked != strings.Contains(spec, "allowedClients") {
			t.Errorf("%s: its routes are marked as private: %t", spec, isMarked)
		}
	}
}

func TestTheStatusOfAPolicyWithSignIn(t *testing.T) {
	const jwt = "jwt: [{issuer: 'https://a.example', audiences: [llm], allowUnlisted: true}], "
	for spec, want := range map[string]string{
		"clients: [{name: ada, claimValues: [ada], models: [small]}]": "",
		// Ada would be unlisted, and could use all models.
		"clients: [{name: ada, models: [small]}]": conditions.ReasonUnknownClient,
		// The last key has been revoked, and tokens still work.
		"apiKeys: {secret: empty}": "",
	} {
		c := objectindex.New()
		objects := translatetest.Parse(t, translatetest.Gangway("TokenPolicy", "a", jwt+spec), translatetest.Manifest("v1", "Secret", "empty", "data: {}"))
		id := policies.KeySetID("", &gangwayv1alpha1.TokenPolicyIssuer{Issuer: "https://a.example"})
		objects.KeySets = map[string]policies.KeySet{id: {Keys: "{}"}}
		c.Update(objects)
		if got := Kind.Translate(c, objects.Policies[0], types.NamespacedName{}).Unresolved; got.Reason != want {
			t.Errorf("%s: got %+v, want %q", spec, got, want)
		}
	}
}

func TestAnAuthorityNeedsTLS(t *testing.T) {
	for issuer, want := range map[string]string{
		"issuer: 'http://a.example'":                                                  "issuer uses http",
		"issuer: 'http://a.example', jwksURL: 'http://a.example/keys'":                "jwksURL uses http",
		"issuer: 'https://a.example', service: {name: login, port: 80, scheme: http}": "service.scheme uses http",
	} {
		c := objectindex.New()
		objects := translatetest.Parse(t, translatetest.Gangway("TokenPolicy", "a", "jwt: [{audiences: [llm], caConfigMap: ca, "+issuer+"}]"),
			translatetest.Manifest("v1", "Service", "login", "spec: {ports: [{port: 80}]}"))
		c.Update(objects)
		r := Kind.Translate(c, objects.Policies[0], types.NamespacedName{})
		if !strings.Contains(r.Unresolved.Message, "needs https, but "+want) || len(r.Issuers) > 0 {
			t.Errorf("%s: got %+v, and %d issuers to ask", issuer, r.Unresolved, len(r.Issuers))
		}
	}
}
