package proxy

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const staffIssuer = "https://login.example.com/realms/staff"

var staffKey = oidctest.NewKey("staff", "EdDSA")

// withSignIn lets a policy accept the tokens of the staff, whose group /research is the client research.
func withSignIn(c tokenpolicy.Config, allowUnlisted bool) tokenpolicy.Config {
	c.APIKeys, c.Issuers = true, []tokenpolicy.Issuer{{
		URL: staffIssuer, Audiences: []string{"llm"}, ClientClaim: "groups", AllowUnlisted: allowUnlisted,
		Clients: []tokenpolicy.ListedClient{{Name: "research", Values: []string{"/research"}}}, KeySetID: "staff", KeySet: oidctest.KeySet(staffKey.Public()),
	}}
	return c
}

func staffToken(subject string, changes oidctest.Object) string {
	return staffKey.Sign(nil, oidctest.Claims(staffIssuer, "llm", subject).With(oidctest.Object{"groups": []string{"/research"}}).With(changes))
}

func asUser(subject string, groups ...string) string {
	return "Authorization: Bearer " + staffToken(subject, oidctest.Object{"groups": groups})
}

// twoTeamsWithSignIn is twoTeams, where the model of the namespace ai also accepts tokens.
func twoTeamsWithSignIn(t *testing.T, otherNamespace string) (*ir.Snapshot, chan string) {
	s, _, received := twoTeams(t, otherNamespace, otherNamespace)
	s.Filters[0].Config, _ = json.Marshal(withSignIn(tokenpolicy.Config{}, false))
	return s, received
}

func TestATokenIsAcceptedLikeAKeyAndReachesNoServer(t *testing.T) {
	s, received := twoTeamsWithSignIn(t, "b")
	c := newBed(t, s).client(t)
	groups := []string{"/research"}
	for i := range 600 {
		groups = append(groups, fmt.Sprintf("%08x-0000-cccc-1111-dddd2222eeee", i))
	}
	token, expired := staffToken("ada", nil), staffToken("ada", oidctest.Object{"exp": 1})
	ofApplication := staffKey.Sign(nil, oidctest.Claims("https://other.example.com", "llm", "ada"))
	for name, tc := range map[string]struct{ query, headers, kept string }{
		"OpenAI's SDK":       {headers: "Authorization: Bearer " + token},
		"Anthropic's SDK":    {headers: "X-Api-Key: " + token},
		"Azure's SDK":        {headers: "Api-Key: " + token},
		"a browser":          {headers: "Sec-WebSocket-Protocol: realtime, openai-insecure-api-key." + token, kept: "Protocol: realtime\r\n"},
		"hundreds of groups": {headers: asUser("ada", groups...)},
		"beside a dummy key": {headers: "X-Api-Key: " + token + "\nAuthorization: Bearer none", kept: "Bearer none"},
		"beside a valid key": {headers: "X-Api-Key: " + token + "\n" + asAlice},
		"with copies":        {query: "&access_token=" + token, headers: "X-Api-Key: " + token + "\nCookie: auth=" + expired + "; theme=dark", kept: "Cookie: theme=dark\r\n"},
		"beside another's":   {headers: "X-Api-Key: " + token + "\nAuthorization: Bearer " + ofApplication, kept: ofApplication},
	} {
		// The second name is misspelled, and leads to another team.
		for _, model := range []string{"qwen", "qwen3"} {
			if r, text := do(t, c, "GET http://llm.example.com/v1/realtime?model="+model+tc.query, strings.Split(tc.headers, "\n")...); r.StatusCode != http.StatusOK {
				t.Fatalf("%s, %s: %s", name, model, text)
			}
			if got := <-received; !strings.Contains(got, tc.kept) || strings.Contains(strings.ReplaceAll(got, ofApplication, ""), "eyJ") {
				t.Errorf("%s, %s: the server got\n%.2000s", name, model, got)
			}
		}
	}
}

func TestAPolicyCannotTakeTheTokensOfAnApplication(t *testing.T) {
	s := addTokenPolicy(snapshot(backend(t, http.HandlerFunc(echo))), withSignIn(tokenpolicy.Config{}, false))
	s.Tables[0].Hosts[0].Routes[0].Filters = nil
	header := asUser("ada", "/research")
	if _, got := newBed(t, s).expectChat(t, http.StatusOK, `{}`, header); !strings.Contains(got, header) {
		t.Errorf("the application got\n%s", got)
	}
	s.Backends[0].Model = true
	if _, got := newBed(t, s).expectChat(t, http.StatusOK, `{}`, header); strings.Contains(got, "eyJ") {
		t.Errorf("the model of another team got\n%s", got)
	}
}

func TestARefusedTokenGetsTheReasonInItsDialect(t *testing.T) {
	s, _ := twoTeamsWithSignIn(t, "b")
	b := newBed(t, s)
	expired := staffToken("ada", oidctest.Object{"exp": 1})
	for header, want := range map[string]string{
		"X-None: 1":                        "no token and no API key",
		"Authorization: Bearer opaque":     "is not a JWT",
		"Authorization: Bearer " + expired: `the token has expired; get a new one`,
		asUser("eve", "/sales"):            `"code":"invalid_token"`,
	} {
		h, got := b.expectChat(t, http.StatusUnauthorized, `{"model":"qwen"}`, header)
		if !strings.Contains(got, want) || strings.Contains(got, "eyJ") || h.Get("Www-Authenticate") == "" {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	text := strings.Replace(chatText(`{"model":"qwen"}`, "X-Api-Key: "+expired, "Anthropic-Version: 2023-06-01"), "chat/completions", "messages", 1)
	got, _ := io.ReadAll(expectStatus(t, b.begin(t, "80", text), http.StatusUnauthorized).Body)
	if !strings.Contains(string(got), `"type":"authentication_error"`) || !strings.Contains(string(got), "has expired") {
		t.Errorf("Anthropic's client got %s", got)
	}
}

func TestTheUsersOfTokensHaveTheLimitsOfTheirScope(t *testing.T) {
	const ok, limited = http.StatusOK, http.StatusTooManyRequests
	for scope, want := range map[string][]int{tokenpolicy.ScopeAPIKey: {ok, limited, limited, limited, ok, ok}, tokenpolicy.ScopeUser: {ok, limited, ok, ok, ok, ok}} {
		// Only the first request of a counter has room within a test's time.
		s := addTokenPolicy(countingSnapshot(t), withSignIn(tokenpolicy.Config{Scope: scope, TokensPerHour: 1}, true), "research")
		b := newBed(t, s)
		for i, header := range []string{
			asUser("ada", "/research"), asUser("ada", "/research"), asUser("bob", "/research"),
			"Authorization: Bearer sk-research", asUser("eve", "research"), asUser("eve", "/sales"),
		} {
			b.expectChat(t, want[i], fmt.Sprintf(`{"user":"invented-%d","max_tokens":1}`, i), header)
		}
	}
}

func TestUnlistedUsersAddNoSeries(t *testing.T) {
	b := newBed(t, addTokenPolicy(countingSnapshot(t), withSignIn(tokenpolicy.Config{Scope: tokenpolicy.ScopeUser, TokensPerHour: 1}, true)), ownRegistry)
	for i := range 20 {
		name := fmt.Sprint("user-", i)
		for _, header := range []string{asUser(name, "/research"), asUser(name, name), asUser(name)} {
			b.expectChat(t, http.StatusOK, `{"max_tokens":1}`, header)
			b.expectChat(t, http.StatusTooManyRequests, `{"max_tokens":1}`, header)
		}
	}
	families, err := b.options.Registry.(prometheus.Gatherer).Gather()
	if err != nil {
		t.Fatal(err)
	}
	var clients []string
	for _, family := range families {
		for _, m := range family.GetMetric() {
			for _, label := range m.GetLabel() {
				if label.GetName() == "client" || strings.Contains(label.GetValue(), "user-") {
					clients = append(clients, label.GetValue())
				}
			}
		}
	}
	slices.Sort(clients)
	if got, want := slices.Compact(clients), []string{staffIssuer, "research"}; !slices.Equal(got, want) {
		t.Errorf("the metrics have the clients %q, want %q", got, want)
	}
}

func TestOnASharedHostThePolicyThatKnowsACredentialGivesTheReason(t *testing.T) {
	otherAudience, otherIssuer := withSignIn(tokenpolicy.Config{}, false), withSignIn(tokenpolicy.Config{}, false)
	otherAudience.Issuers[0].Audiences, otherIssuer.Issuers[0].URL = []string{"wiki"}, "https://other.example.com"
	keys := tokenpolicy.Keys{}
	keys.Add("alice", tokenpolicy.Key{Hash: tokenpolicy.Hash("sk-alice"), Expires: time.Unix(1, 0)})
	configs := []tokenpolicy.Config{{APIKeys: true}, withSignIn(tokenpolicy.Config{}, false), otherAudience, otherIssuer}
	// The order of the routes must not matter.
	for first := range configs {
		s, server := withRoutes(nil), backend(t, http.HandlerFunc(echo))
		for i := range configs {
			config, name := configs[(first+i)%len(configs)], fmt.Sprint("m", i)
			f := ir.Filter{Name: tokenpolicy.Filter, Policy: "TokenPolicy/ai/" + name, Secret: []byte("{}")}
			f.Config, _ = json.Marshal(config)
			if config.Issuers == nil {
				f.Secret, _ = json.Marshal(keys)
			}
			s.Filters = append(s.Filters, f)
			addModel(s, exactly(name), name, server).Filters = []ir.FilterRef{{Name: f.Name, Policy: f.Policy}}
		}
		b := newBed(t, s)
		for credential, want := range map[string]string{
			"sk-alice": "the API key expired",
			staffToken("ada", oidctest.Object{"exp": 1}):                   "the token has expired",
			staffToken("ada", oidctest.Object{"aud": "mail"}):              "the token's audience",
			staffToken("ada", oidctest.Object{"iss": "https://x.example"}): "the token's issuer",
		} {
			b.expectAnswers(t, map[string]string{chatOf("m0"): "^401 .*" + want, "GET /v1/models": "^401 .*" + want}, "Authorization: Bearer "+credential)
		}
	}
}

func TestAModelWithoutAPolicyGetsNoTokenOfItsNamespace(t *testing.T) {
	s, received := twoTeamsWithSignIn(t, "ai")
	for i := range s.Backends {
		s.Backends[i].Model = true
	}
	if r, text := do(t, newBed(t, s).client(t), "GET http://llm.example.com/v1/realtime?model=qwen3", asUser("ada", "/research")); r.StatusCode != http.StatusOK {
		t.Fatal(text)
	}
	if got := <-received; strings.Contains(got, "eyJ") {
		t.Errorf("the server got\n%s", got)
	}
}

func TestTheAccessLogHasTheSubjectOfAnAcceptedToken(t *testing.T) {
	s := addTokenPolicy(countingSnapshot(t), withSignIn(tokenpolicy.Config{}, false), "alice")
	b := newObserved(t, s)
	const subject = "ada#\"1\"\n"
	forged := oidctest.NewKey(staffKey.ID, "EdDSA").Sign(nil, oidctest.Claims(staffIssuer, "llm", "ada"))
	for _, tc := range []struct {
		header          string
		status          int
		issuer, subject string
	}{
		{asUser(subject, "/research"), http.StatusOK, staffIssuer, subject},
		{asAlice, http.StatusOK, "", ""},
		{"Authorization: Bearer " + forged, http.StatusUnauthorized, "", ""},
	} {
		b.expectChat(t, tc.status, `{"user":"invented"}`, tc.header)
		if r := <-b.records; r.Issuer != tc.issuer || r.Subject != tc.subject {
			t.Errorf("got %q of %q, want %q of %q", r.Subject, r.Issuer, tc.subject, tc.issuer)
		}
	}
}
