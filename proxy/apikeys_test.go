package proxy

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func TestAPIKeys(t *testing.T) {
	server := backend(t, http.HandlerFunc(echo))
	b := newBed(t, addTokenPolicy(snapshot(server), tokenpolicy.Config{}, "alice", "bob"))
	for _, header := range []string{asAlice, "authorization: bearer  sk-bob", "X-Api-Key: sk-alice", "Api-Key: sk-bob\r\n" + asAlice} {
		if _, got := b.expectChat(t, http.StatusOK, "any", header); strings.Contains(got, "sk-") {
			t.Errorf("the backend got the key:\n%s", got)
		}
	}
	for header, code := range map[string]string{
		"Accept: */*": "missing_api_key", "X-Api-Key: ": "missing_api_key", "Authorization: Bearer ": "invalid_api_key",
		asAlice + "x": "invalid_api_key", "X-Api-Key: alice": "invalid_api_key", "X-Api-Key: " + tokenpolicy.Hash("sk-alice"): "invalid_api_key",
	} {
		if h, got := b.expectChat(t, http.StatusUnauthorized, "any", header); !strings.HasPrefix(got, `{"error":{"code":"`+code) || h.Get("WWW-Authenticate") != "Bearer" {
			t.Errorf("%s: got %v %s", header, h, got)
		}
	}
	// Keys alone limit no body.
	b.expectChat(t, http.StatusOK, strings.Repeat("x", 2*maxBuffered), asBob)

	b.apply(t, addTokenPolicy(snapshot(server), tokenpolicy.Config{}, "alice"))
	b.expectChat(t, http.StatusUnauthorized, "any", asBob)
	b.expectChat(t, http.StatusOK, "any", asAlice)

	broken := addTokenPolicy(snapshot(server), tokenpolicy.Config{}, "alice")
	broken.Filters[0].Secret = []byte("[]")
	b.apply(t, broken)
	b.expectChat(t, http.StatusServiceUnavailable, "any", asAlice)
}

func TestARouteCannotLoosenItsGateway(t *testing.T) {
	s := addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{}, "alice", "carol")
	b := newBed(t, addTokenPolicy(s, tokenpolicy.Config{}, "alice", "bob"))
	b.expectChat(t, http.StatusOK, "{}", asAlice)
	b.expectChat(t, http.StatusUnauthorized, "{}", asBob)
	b.expectChat(t, http.StatusUnauthorized, "{}", "X-Api-Key: sk-carol")

	s = addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{TokensPerHour: 5})
	b.apply(t, addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e9}, "alice", "bob"))
	b.expectChat(t, http.StatusOK, "{}", asAlice)
	b.expectChat(t, http.StatusTooManyRequests, "{}", asBob)
}

func TestKeysOnAHostOfModels(t *testing.T) {
	s := addTokenPolicy(hostOfModels(t, "a", "b"), tokenpolicy.Config{}, "alice")
	slices.Reverse(s.Tables[0].Hosts[0].Routes)
	c := newBed(t, addTokenPolicy(s, tokenpolicy.Config{}, "alice", "bob")).client(t)
	for _, tc := range [][4]string{
		{"GET /v1/models", "", asAlice, "[{a} {b}]"},
		{"GET /v1/models", "", asBob, "[{b}]"},
		{"GET /v1/models", "", "", "401 missing_api_key"},
		{"GET /health", "", "", "401 missing_api_key"},
		{"POST /v1/completions", `{"model":"b"}`, asBob, "b got b"},
		{"POST /v1/completions", `{"model":"a"}`, asBob, "401 invalid_api_key"},
		{"POST /v1/completions", `{"model":"c"}`, asBob, "404 model_not_found"},
		{"POST /v1/completions", `{"model":"c"}`, "", "401 missing_api_key"},
	} {
		if got := outcome(t, c, tc[0], strings.NewReader(tc[1]), tc[2]); got != tc[3] {
			t.Errorf("%q: got %s", tc, got)
		}
	}
}

func TestAHashOfTheKeyKeepsAClientOnItsServer(t *testing.T) {
	s := addTokenPolicy(snapshot(indexedServers(t, 3)...), tokenpolicy.Config{}, "alice")
	b := newBed(t, s)
	for header, want := range map[string]int{"authorization": 1, "x-user": 3} {
		s.Backends[0].Balancing = &balancing.Settings{Type: balancing.ConsistentHash, HashKey: balancing.KeyHeader, HashHeader: header}
		b.apply(t, s)
		if got := answeringServers(t, b.client(t), asAlice); len(got) != want {
			t.Errorf("with a hash of %s, the servers %v answer, want %d", header, got, want)
		}
	}
}

func TestWithdrawnClientsLeaveNoSeries(t *testing.T) {
	with := func(clients ...string) *ir.Snapshot {
		return addTokenPolicy(addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{}, clients...), tokenpolicy.Config{TokensPerHour: 1e9})
	}
	b := newBed(t, with("alice", "bob"))
	b.expectChat(t, http.StatusOK, "{}", asAlice)
	b.expectChat(t, http.StatusOK, "{}", asBob)
	b.apply(t, with("alice"))
	for client, want := range map[string]int{"alice": 2 * len(tokenTypes), "bob": 0} {
		if got := b.policies.Metrics.Tokens.DeletePartialMatch(map[string]string{"client": client}); got != want {
			t.Errorf("%s has %d series, want %d", client, got, want)
		}
	}
}

func TestAHostWithManyModelsSaysThatAKeyHasExpired(t *testing.T) {
	for _, knowing := range []int{0, 1} {
		h := newHost(t).model("a", "models: [one]").model("b", "models: [two]")
		for i, model := range []string{"a", "b"} {
			h.requireKey(model)
			h.Secrets[i].Name, h.Policies[i].(*gangwayv1alpha1.TokenPolicy).Spec.APIKeys.Secret = model, model
			h.Policies[i].SetName(model)
		}
		h.Secrets[knowing].Data["bob"] = []byte(tokenpolicy.Key{Hash: tokenpolicy.Hash("sk-bob"), Expires: time.Unix(0, 0)}.Line())
		const expired = `^401 .*"expired_api_key".*expired at 1970-01-01T00:00:00Z`
		newBed(t, h.snapshot()).expectAnswers(t, map[string]string{chatOf("one"): expired, "GET /v1/models": expired}, asBob)
	}
}
