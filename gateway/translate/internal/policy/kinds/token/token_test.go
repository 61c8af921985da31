package token

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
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

func TestANewGuardHasAFilterThatEarlierDataPlanesLack(t *testing.T) {
	for spec, want := range map[string][]string{
		"usage: {}, prices: [{model: a, input: '1'}]":            nil,
		"budget: {tokens: 1, onLimit: warn}":                     nil,
		"budget: {tokens: 1}, onLimit: warn":                     {tokenpolicy.BudgetFilter},
		"clients: [{name: a, budget: {tokens: 1}}]":              {tokenpolicy.BudgetFilter},
		"userBudget: {tokens: 1, onLimit: warn}":                 nil,
		"userBudget: {tokens: 1}":                                {tokenpolicy.UserBudgetFilter},
		"clients: [{name: a, userBudget: {tokens: 1}}]":          {tokenpolicy.UserBudgetFilter},
		"clients: [{name: a, models: [small]}]":                  {tokenpolicy.ModelsFilter},
		"allowedClients: [a], onLimit: warn":                     {tokenpolicy.AllowedClientsFilter},
		"jwt: [{issuer: 'https://a.example', audiences: [llm]}]": {tokenpolicy.JWTFilter},
	} {
		c := objectindex.New()
		objects := translatetest.Parse(t, translatetest.Gangway("TokenPolicy", "a", spec))
		c.Update(objects)
		r := Kind.Translate(c, objects.Policies[0], types.NamespacedName{})
		var got []string
		for _, f := range r.Filters[1:] {
			got = append(got, f.Name)
		}
		if !slices.Equal(got, want) || r.IsAccessPolicy != (want != nil) {
			t.Errorf("%s: got the filters %q and IsGuard %t, want %q", spec, got, r.IsAccessPolicy, want)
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

func TestEarlierReleasesCannotReadAPrivatePolicy(t *testing.T) {
	for keys, count := range map[string]int{"": 0, "apiKeys: {secret: empty}": 0, "apiKeys: {secret: keys}": 1} {
		c := objectindex.New()
		objects := translatetest.Parse(t, translatetest.Gangway("TokenPolicy", "a", "allowedClients: [a], "+keys),
			translatetest.Manifest("v1", "Secret", "empty", "data: {}"), translatetest.Manifest("v1", "Secret", "keys", "data: {a: c2stYQ==}"))
		c.Update(objects)
		f := Kind.Translate(c, objects.Policies[0], types.NamespacedName{}).Filters[0]

		// This is how a data plane of 0.5.0 reads a policy. After an error, it closes the policy's routes.
		var config struct {
			APIKeys bool `json:"apiKeys"`
		}
		var known map[string]string
		err := json.Unmarshal(f.Config, &config)
		if err == nil && config.APIKeys {
			err = json.Unmarshal(f.Secret, &known)
		}
		if err == nil || count > 0 && known[tokenpolicy.Hash("sk-a")] != "a" {
			t.Errorf("with %q: got the error %v and the keys %v, want an error and all keys", keys, err, known)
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
