package auth

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// policyWithKey returns a TokenPolicy whose only client is named search.
func policyWithKey(namespace, key string) *routing.Filter {
	return &routing.Filter{
		Name:   knownfilters.TokenPolicy,
		Policy: "TokenPolicy/" + namespace + "/keys",
		Config: []byte(`{"apiKeys":true}`),
		Secret: fmt.Appendf(nil, `{%q:"search"}`, tokenpolicy.Hash(key)),
	}
}

func send(bed *middlewaretest.Bed, header http.Header) middlewaretest.Result {
	policies := account.NewPolicies(nil)
	policies.Configure(bed.Table)
	r := middlewaretest.Chat()
	r.Header = header
	return bed.Send(New(policies), r)
}

func TestAKeyNamesItsClientAndIsRemoved(t *testing.T) {
	for name, value := range map[string]string{
		"Authorization":          "Bearer sk-team",
		"X-Api-Key":              "sk-team",
		"Api-Key":                "sk-team",
		"Sec-Websocket-Protocol": "openai-insecure-api-key.sk-team",
	} {
		t.Run(name, func(t *testing.T) {
			bed := middlewaretest.New(t)
			bed.AddFilter(policyWithKey("team", "sk-team"))
			got := send(bed, http.Header{name: {value}})
			if sent := got.Forwarded(t); len(sent.Header) != 0 {
				t.Errorf("the server gets %v", sent.Header)
			}
			if client := got.Request.Client.Name(); client != "team/keys:search" {
				t.Errorf("the client is %q", client)
			}
		})
	}
}

func TestEachPolicyMustKnowAKey(t *testing.T) {
	bed := middlewaretest.New(t)
	bed.AddFilter(policyWithKey("gateway", "sk-gateway"))
	bed.AddFilter(policyWithKey("team", "sk-team"))
	send(bed, http.Header{}).WantRefusal(t, http.StatusUnauthorized, "missing_api_key")
	for _, key := range []string{"sk-wrong", "sk-gateway", "sk-team"} {
		send(bed, http.Header{"Api-Key": {key}}).WantRefusal(t, http.StatusUnauthorized, "invalid_api_key")
	}
	send(bed, http.Header{"Api-Key": {"sk-gateway"}, "X-Api-Key": {"sk-team"}}).Forwarded(t)
}

func TestAnUnreadablePolicyClosesItsRoute(t *testing.T) {
	bed, policy := middlewaretest.New(t), policyWithKey("team", "sk-team")
	policy.Config = []byte("{")
	bed.AddFilter(policy)
	send(bed, http.Header{"Api-Key": {"sk-team"}}).WantRefusal(t, http.StatusServiceUnavailable, "policy_not_enforced")
}

func TestAnOpenRouteDoesNotGetTheKeysOfOtherTeams(t *testing.T) {
	bed := middlewaretest.New(t)
	bed.Table.Filters["of another route"] = policyWithKey("other", "sk-other")
	sent := send(bed, http.Header{"Api-Key": {"sk-other"}, "X-Api-Key": {"sk-engine"}}).Forwarded(t)
	if sent.Header.Get("Api-Key") != "" || sent.Header.Get("X-Api-Key") != "sk-engine" {
		t.Errorf("the server gets %v, want only sk-engine", sent.Header)
	}
}

func TestAKeyExpiresWithoutANewConfiguration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		keys := tokenpolicy.Keys{}
		keys.Add("search", tokenpolicy.Key{Hash: tokenpolicy.Hash("sk-old"), Expires: time.Now().Add(time.Hour)})
		keys.Add("search", tokenpolicy.NewKey("sk-new"))
		bed, policy := middlewaretest.New(t), policyWithKey("team", "")
		policy.Secret, _ = json.Marshal(keys)
		bed.AddFilter(policy)
		policies := account.NewPolicies(nil)
		policies.Configure(bed.Table)
		sendKeys := func(header http.Header) middlewaretest.Result {
			r := middlewaretest.Chat()
			r.Header = header
			return bed.Send(New(policies), r)
		}

		time.Sleep(time.Hour - time.Nanosecond)
		sendKeys(http.Header{"Api-Key": {"sk-old"}}).Forwarded(t)
		time.Sleep(time.Nanosecond)
		sendKeys(http.Header{"Api-Key": {"sk-old"}}).WantRefusal(t, http.StatusUnauthorized, "expired_api_key")
		if sent := sendKeys(http.Header{"Authorization": {"Bearer sk-old"}, "Api-Key": {"sk-new"}}).Forwarded(t); len(sent.Header) != 0 {
			t.Errorf("the server gets %v", sent.Header)
		}
	})
}
