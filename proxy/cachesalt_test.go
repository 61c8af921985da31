package proxy

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	onGateway = "Gateway, name: llm"
	teamKeys  = "apiKeys: {secret: teams}"
	bigChat   = `{"model":"big","messages":[{"role":"user","content":"hi"}]}`
)

// newSaltedHost has a key for cache salts, and the Secret teams with the keys sk-red and sk-blue.
func newSaltedHost(t *testing.T) *host {
	h := newHost(t)
	h.CacheKey = bytes.Repeat([]byte("k"), 32)
	h.Secrets = []*corev1.Secret{{
		Namespace: "ai", Name: "teams", Data: map[string][]byte{"red": []byte("sk-red"), "blue": []byte("sk-blue")},
	}}
	return h
}

func (h *host) tokenPolicyOn(target, spec string) *host {
	h.Policies = append(h.Policies, parse[gangwayv1alpha1.TokenPolicy](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: p%d}, spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: %s}], %s}}`, len(h.Policies), target, spec)))
	return h
}

var gatewaySalt = regexp.MustCompile(`"cache_salt":"([0-9a-f]{64})"`)

// saltOf sends a chat with an API key, and returns the salt in the body that the server has echoed.
func (b *bed) saltOf(t *testing.T, chat, key string, headers ...string) string {
	t.Helper()
	got := b.answer(t, "POST /v1/chat/completions "+chat, append(headers, "Authorization: Bearer "+key)...)
	salt := gatewaySalt.FindStringSubmatch(got)
	if !strings.HasPrefix(got, "200 ") || salt == nil {
		t.Fatalf("want status 200 and a salt, got %.300s", got)
	}
	return salt[1]
}

func echoBody(w http.ResponseWriter, r *http.Request) {
	content, _ := io.ReadAll(r.Body)
	_, _ = w.Write(content)
}

func TestASaltDependsOnTheClientAndTheSecretKeyButNotOnThePodOrTheAPIKey(t *testing.T) {
	h := newSaltedHost(t).model("a", "models: [big]").tokenPolicyOn(onGateway, teamKeys+", cacheIsolation: Client")
	first := newBed(t, h.snapshot())
	red := first.saltOf(t, bigChat, "sk-red")
	if first.saltOf(t, bigChat, "sk-blue") == red {
		t.Error("two clients have the same salt")
	}
	h.Secrets[0].Data["red"] = []byte("sk-rotated")
	other := newBed(t, h.snapshot())
	if other.saltOf(t, bigChat, "sk-rotated") != red {
		t.Error("the client has another salt on another proxy Pod and with a new API key")
	}
	h.CacheKey = bytes.Repeat([]byte("n"), 32)
	other.apply(t, h.snapshot())
	if other.saltOf(t, bigChat, "sk-rotated") == red {
		t.Error("the salt does not depend on the secret key")
	}
}

func TestARoutesPolicyCannotWeakenTheGatewaysIsolation(t *testing.T) {
	// With the route's own keys, both teams are the same client.
	for _, ofRoute := range []string{"cacheIsolation: None", "cacheIsolation: Client, apiKeys: {secret: common}"} {
		h := newSaltedHost(t).model("a", "models: [big]").tokenPolicyOn(onGateway, teamKeys+", cacheIsolation: Client").tokenPolicyOn("HTTPRoute, name: a", ofRoute)
		h.Secrets = append(h.Secrets, &corev1.Secret{
			Namespace: "ai", Name: "common", Data: map[string][]byte{"everyone": []byte("sk-red\nsk-blue")},
		})
		if b := newBed(t, h.snapshot()); b.saltOf(t, bigChat, "sk-red") == b.saltOf(t, bigChat, "sk-blue") {
			t.Errorf("with %s on the route, two clients have the same salt", ofRoute)
		}
	}
}

func TestAFallbackModelGetsTheSameSalt(t *testing.T) {
	for name, h := range map[string]*host{
		"the Gateway isolates": newSaltedHost(t).tokenPolicyOn(onGateway, teamKeys+", cacheIsolation: Client"),
		"only the first route isolates": newSaltedHost(t).tokenPolicyOn(onGateway, teamKeys).
			tokenPolicyOn("HTTPRoute, name: a", "cacheIsolation: Client"),
	} {
		t.Run(name, func(t *testing.T) {
			h.fallingBack("", "")
			b := newBed(t, h.served(echoBody, nil))
			want := b.saltOf(t, bigChat, "sk-red")
			for _, first := range []http.HandlerFunc{failsWith(http.StatusInternalServerError), nil} {
				b.apply(t, h.served(first, echoBody))
				if got := b.saltOf(t, bigChat, "sk-red"); got != want {
					t.Errorf("the fallback got the salt %s, want %s", got, want)
				}
			}
		})
	}
}

func TestARouteWithoutIsolationKeepsTheCallersSalt(t *testing.T) {
	h := newSaltedHost(t).fallingBack("", "").tokenPolicyOn("HTTPRoute, name: a", "cacheIsolation: Client")
	const chat = `{"model":"small","cache_salt":"mine"}`
	if got := newBed(t, h.served(echoBody, echoBody)).answer(t, "POST /v1/chat/completions "+chat); got != "200 "+chat {
		t.Errorf("got %s", got)
	}
}

func TestACompressedBodyIsSaltedAndAnOversizedBodyIsRejected(t *testing.T) {
	h := newSaltedHost(t).route("", "{backendRefs: [{name: engine, port: 80}]}").tokenPolicyOn(onGateway, "cacheIsolation: Client")
	b := newBed(t, h.snapshot(), func(o *Options) { o.MaxBufferedBodySize = 1 << 10 })
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, _ = io.WriteString(w, bigChat)
	_ = w.Close()
	if b.saltOf(t, compressed.String(), "any", "Content-Encoding: gzip") != b.saltOf(t, bigChat, "other") {
		t.Error("requests without an authenticated client have different salts")
	}
	if got := b.answer(t, "POST /v1/chat/completions "+strings.Replace(bigChat, "hi", strings.Repeat("x", 2<<10), 1)); !strings.HasPrefix(got, "413 ") {
		t.Errorf("got %.200s, want status 413", got)
	}
}

// addCacheIsolation adds the filter to the first route.
func addCacheIsolation(s *ir.Snapshot, by string) *ir.Snapshot {
	f := ir.Filter{Name: tokenpolicy.CacheIsolationFilter, Policy: "TokenPolicy/ai/caches", Config: fmt.Appendf(nil, `{"by":%q}`, by), Secret: []byte("key")}
	route := s.Tables[0].Hosts[0].Routes[0]
	s.Filters, route.Filters = append(s.Filters, f), append(route.Filters, ir.FilterRef{Name: f.Name, Policy: f.Policy})
	return s
}

func TestTokenHoldersHaveTheirOwnSaltsWithoutAUserClaim(t *testing.T) {
	b := newBed(t, addCacheIsolation(addTokenPolicy(snapshot(backend(t, http.HandlerFunc(echoBody))), withSignIn(tokenpolicy.Config{}, false)), tokenpolicy.IsolateUsers))
	ada := b.saltOf(t, bigChat, staffToken("ada", nil))
	if b.saltOf(t, bigChat, staffToken("bob", nil)) == ada || b.saltOf(t, bigChat, staffToken("ada", map[string]any{"jti": "renewed"})) != ada {
		t.Error("the salt does not follow the subject of the token")
	}
}

func TestAProviderGetsTheOriginalRequestAndAMirrorGetsTheSalt(t *testing.T) {
	const question = `{"model":"chat","cache_salt":"mine","messages":[]}`
	for name, s := range map[string]*ir.Snapshot{
		"as the backend":  onlyProvider(t, echo),
		"as the fallback": addProvider(t, snapshot(ownModel(t, http.StatusInternalServerError)), echo),
	} {
		t.Run(name, func(t *testing.T) {
			b := newProviderBed(t, addCacheIsolation(s, tokenpolicy.IsolateClients))
			wantAnswer(t, b.startChat(t, question), "200 OK", strings.Replace(question, "chat", "theirs", 1))

			copies := make(chan []byte, 1)
			shadow := backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				content, _ := io.ReadAll(r.Body)
				copies <- content
			}))
			s.Backends = append(s.Backends, ir.Backend{Name: "shadow", Protocol: ir.HTTP1})
			s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "shadow", Addresses: []ir.Endpoint{shadow}})
			s.Tables[0].Hosts[0].Routes[0].Mirrors = []ir.Mirror{{Backend: "shadow", Numerator: 1, Denominator: 1}}
			b.apply(t, s)
			wantAnswer(t, b.startChat(t, question), "200 OK", strings.Replace(question, "chat", "theirs", 1))
			if copied := <-copies; !gatewaySalt.Match(copied) || !gjson.ValidBytes(copied) {
				t.Errorf("the mirror got %s", copied)
			}
		})
	}
}
