package proxy

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	asPage, asTeam = "Authorization: Bearer sk-page", "Authorization: Bearer sk-team"
	userHeader     = "X-OpenWebUI-User-Email"
)

// keysOfTeam are the keys of the client research.
var keysOfTeam = []tokenpolicy.Key{
	{Hash: tokenpolicy.Hash("sk-alice"), Ends: "lice", User: "alice"},
	{Hash: tokenpolicy.Hash("sk-rotated"), User: "alice"},
	{Hash: tokenpolicy.Hash("sk-bob"), User: "bob"},
	{Hash: tokenpolicy.Hash("sk-page"), Ends: "page", ForUsers: true},
	{Hash: tokenpolicy.Hash("sk-team")},
}

func forUser(name string) string { return userHeader + ": " + name }

// addTeam adds a policy with the client research.
func addTeam(s *ir.Snapshot, c tokenpolicy.Config) *ir.Snapshot {
	c.APIKeys, c.UserHeaders = true, map[string]string{"research": userHeader}
	keys := tokenpolicy.Keys{}
	for _, key := range keysOfTeam {
		keys.Add("research", key)
	}
	addTokenPolicy(s, c)
	s.Filters[len(s.Filters)-1].Secret, _ = json.Marshal(keys)
	return s
}

// expectUsers takes the number of requests of each user.
func (b *bed) expectUsers(t *testing.T, want map[string]int64) {
	t.Helper()
	gangwaytesting.Eventually(t, "the usage of users is complete", func(ctx context.Context) error {
		now, got := time.Now().UTC(), map[string]int64{}
		report, err := b.ledger.Read(ctx, spending.Query{
			Gateway: "ai/llm", From: now.AddDate(0, 0, -1).Format(time.DateOnly), To: now.Format(time.DateOnly), ByClient: true, ByUser: true,
		})
		if err != nil {
			return err
		}
		for _, r := range report.Rows {
			got[r.User] += r.Requests
		}
		return gangwaytesting.Equal(fmt.Sprint(want), fmt.Sprint(got))
	})
}

func TestOnlyTheKeyOfAnApplicationCanNameAUser(t *testing.T) {
	engine := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if got := r.Header.Values(userHeader); got != nil {
			t.Errorf("the engine has got the user %q", got)
		}
		countingServer(w, r)
	}))
	b, want := newObserved(t, addTeam(snapshot(engine), withSignIn(keeping(t, ""), false))), map[string]int64{}
	longest := strings.Repeat("é", spending.MaxUserName/2)
	for _, tc := range []struct{ credential, header, user, key string }{
		{asAlice, "bob", "alice", "lice"},
		{asAlice, longest + "x", "alice", "lice"},
		{"X-Api-Key: sk-rotated", "", "alice", ""},
		{asTeam, "bob", "", ""},
		{asUser("ada", "/research"), "bob", "", ""},
		{asPage, "alice", "alice", "page"},
		{asPage, "", "", "page"},
		{asPage, "=1+1\t\"x\", y", "=1+1\t\"x\", y", "page"},
		{asPage, "Jos\xe9", "José", "page"},
		{asPage, longest, longest, "page"},
	} {
		b.expectChat(t, http.StatusOK, `{"user":"bob"}`, tc.credential, forUser(tc.header))
		if r := <-b.records; r.User != tc.user || r.Key != tc.key {
			t.Errorf("%+v: the access log has the user %q and the key %q", tc, r.User, r.Key)
		}
		want[tc.user]++
	}
	b.expectChat(t, http.StatusBadRequest, `{}`, asPage, forUser(longest+"x"))
	if r := <-b.records; r.APIClient != "research" || r.Key != "page" || r.User != "" {
		t.Errorf("the access log of an invalid name has %+v", r)
	}
	b.expectUsers(t, want)
}

func TestTheUsersOfTokensAreStoredOnlyOnRequest(t *testing.T) {
	const budget = `"userBudgets":{"budget":{"per":"Month","tokens":1000}}`
	for name, tc := range map[string]struct {
		rules, below, claim string
		token               oidctest.Object
		want                string
	}{
		"as before":             {},
		"a budget":              {rules: budget, want: staffIssuer + "#42"},
		"a budget of the route": {below: budget, want: staffIssuer + "#42"},
		"a claim":               {claim: "email", token: oidctest.Object{"email": "a\nda"}, want: staffIssuer + "#a\nda"},
		"a missing claim":       {claim: "email", want: staffIssuer + "?sub=42"},
		"an unverified address": {claim: "email", token: oidctest.Object{"email": "bob", "email_verified": false}, want: staffIssuer + "?sub=42"},
	} {
		t.Run(name, func(t *testing.T) {
			policy := withSignIn(keeping(t, tc.rules), false)
			policy.Issuers[0].UserClaim = tc.claim
			b := newBed(t, addTokenPolicy(addTeam(countingSnapshot(t), policy), keeping(t, tc.below)))
			b.expectChat(t, http.StatusOK, `{}`, "Authorization: Bearer "+staffToken("42", tc.token), forUser("bob"))
			if tc.claim != "" {
				b.expectChat(t, http.StatusBadRequest, `{}`, "Authorization: Bearer "+staffToken("42", oidctest.Object{tc.claim: strings.Repeat("x", 257)}))
			}
			b.expectUsers(t, map[string]int64{tc.want: 1})
		})
	}
}

func TestBothBudgetsHoldAndARefusalSaysWhich(t *testing.T) {
	avoidMidnight()
	policy := keeping(t, `"budget":{"per":"Month","tokens":40},"userBudgets":{"budget":{"per":"Day","tokens":99},"clientBudgets":{"research":{"per":"Day","tokens":10}}}`)
	b := newBed(t, addTeam(countingSnapshot(t), policy))
	expectRefusal := func(budget string, headers ...string) {
		t.Helper()
		h, text := b.expectChat(t, http.StatusTooManyRequests, `{"user":"new"}`, headers...)
		if !strings.Contains(text, "the budget of "+budget+" is spent") || h.Get("X-Should-Retry") != "false" {
			t.Errorf("%q: got %v %s", headers, h, text)
		}
	}
	const ofAlice, ofTeam = `10 tokens per day for the user \"alice\"`, `40 tokens per month for the client \"research\"`
	b.expectChat(t, http.StatusOK, `{}`, asAlice)
	expectRefusal(ofAlice, asAlice, forUser("new"))
	expectRefusal(ofAlice, "X-Api-Key: sk-rotated")
	expectRefusal(ofAlice, asPage, forUser("alice"))
	for _, credential := range []string{asBob, asTeam, asTeam} {
		b.expectChat(t, http.StatusOK, `{}`, credential, forUser("alice"))
	}
	expectRefusal(ofTeam, asAlice)
	expectRefusal(ofTeam, asPage, forUser("new"))
	expectRefusal("40 tokens per month", asTeam)
}

func TestAKnownUserHasOneCounterWhateverTheBodiesSay(t *testing.T) {
	b := newBed(t, addTeam(countingSnapshot(t), tokenpolicy.Config{Scope: tokenpolicy.ScopeUser, RequestsPerMinute: 1}))
	b.expectChat(t, http.StatusOK, `{"user":"alice"}`, asTeam)
	b.expectChat(t, http.StatusOK, `{"user":"bob"}`, asAlice)
	b.expectChat(t, http.StatusTooManyRequests, `{"user":"new"}`, asAlice)
	b.expectChat(t, http.StatusTooManyRequests, `{}`, asPage, forUser("alice"))
	b.expectChat(t, http.StatusOK, `{}`, asBob)
}

// usersOfTeam are the fields of a policy with a budget for each user of the client research.
const usersOfTeam = "userBudget: {per: Day, tokens: 20}, clients: [{name: research, userHeader: " + userHeader + "}]"

// entryOfTeam returns keysOfTeam for withTerms.
func entryOfTeam() string {
	entry := "research="
	for _, key := range keysOfTeam {
		entry += key.Line() + "\n"
	}
	return entry
}

func smallAndBig(t *testing.T) *host {
	return newHost(t).model("a", "models: [small]").model("b", "models: [big]")
}

func hostOfTeam(t *testing.T) *ir.Snapshot {
	return smallAndBig(t).withTerms("llm", usersOfTeam, entryOfTeam()).snapshotWith(countingEngines)
}

func TestARefusalNamesTheClientsBudgetUnderAnyPolicy(t *testing.T) {
	avoidMidnight()
	h := smallAndBig(t).withTerms("llm", usersOfTeam, entryOfTeam()).withTerms("b", "budget: {per: Day, tokens: 20}")
	b := newBed(t, h.snapshotWith(countingEngines))
	for range 2 {
		b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asAlice)
	}
	b.expectAnswers(t, map[string]string{chatOf("big"): "^429 .*for the client", chatOf("small"): "^429 .*for the user"}, asAlice)
}

func TestAPrivateModelTellsOnlyItsClientsOfAnInvalidName(t *testing.T) {
	for allowed, want := range map[string]string{"research": "^400 .*invalid_user", "support": "^404 .*model_not_found"} {
		h := smallAndBig(t).withTerms("b", "allowedClients: ["+allowed+"], "+usersOfTeam, entryOfTeam(), "support=sk-support")
		b := newBed(t, h.snapshotWith(countingEngines))
		b.expectAnswers(t, map[string]string{chatOf("big"): want}, asPage, forUser("a"), forUser("b"))
		b.Close()
	}
}

func TestAUserWhomOnlyAModelKnowsSeesTheBudget(t *testing.T) {
	avoidMidnight()
	h := smallAndBig(t).withTerms("llm", "usage: {}", "research=sk-alice").withTerms("b", usersOfTeam, entryOfTeam())
	b := newBed(t, h.snapshotWith(countingEngines))
	b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asAlice)
	b.expectStatement(t, asAlice, "usage.requests,user.name,user.usage,user.budgets.#.spent.input", `1,"alice",null,[10]`)
}

func TestAFallbackIsOnTheBillOfAUserWhoHasSignedIn(t *testing.T) {
	h := newHost(t).fallingBack("", "").withTerms("llm", "usage: {}", entryOfTeam()).withTerms("a", "userBudget: {per: Day, tokens: 1000}")
	s := h.served(nil, countingServer)
	for i, f := range s.Filters {
		if f.Policy == "TokenPolicy/ai/llm" {
			s.Filters[i].Config, _ = json.Marshal(withSignIn(keeping(t, ""), false))
		}
	}
	b := newBed(t, s)
	b.expectAnswers(t, map[string]string{chatOf("big"): "^200 ", chatOf("small"): "^200 "}, asUser("ada", "/research"))
	b.expectUsers(t, map[string]int64{staffIssuer + "#ada": 1, "": 1})
}

func TestNoMetricNamesAUser(t *testing.T) {
	registry := prometheus.NewRegistry()
	b := newBed(t, hostOfTeam(t), func(o *Options) { o.Registry = registry })
	b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asAlice)
	b.expectUsers(t, map[string]int64{"alice": 1})
	families, err := registry.Gather()
	if text := fmt.Sprint(families); err != nil || !strings.Contains(text, "research") || strings.Contains(text, "alice") {
		t.Errorf("got %s, %v", text, err)
	}
}

func TestAnInvalidNameGets400OnASharedHost(t *testing.T) {
	h := smallAndBig(t).withTerms("llm", usersOfTeam, entryOfTeam(), "support=sk-support").withTerms("a", "allowedClients: [support]")
	b := newBed(t, h.snapshotWith(countingEngines))
	for want, headers := range map[string][]string{
		"is 257 bytes long, but at most 256": {asPage, forUser(strings.Repeat("x", 257))},
		"use another name":                   {asPage, forUser(spending.OtherUsers)},
		"2 times; send it once":              {asPage, forUser("a"), forUser("b")},
	} {
		for _, request := range []string{chatOf("big"), chatOf("small"), chatOf("unknown"), "GET /v1/models", getStatement} {
			b.expectAnswers(t, map[string]string{request: "^400 .*invalid_user.*" + userHeader + ".*" + want}, headers...)
		}
	}
}

func TestAStatementHasOnlyTheCallersOwnUser(t *testing.T) {
	avoidMidnight()
	for _, option := range []func(*Options){ownRegistry, withStore(redis.Start(t))} {
		b := newBed(t, hostOfTeam(t), option)
		b.expectAnswers(t, map[string]string{chatOf("big"): "^200 ", chatOf("small"): "^200 "}, asAlice)
		b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asPage, forUser("bob"))
		b.expectUsers(t, map[string]int64{"alice": 2, "bob": 1})
		const paths = "usage.requests,user.name,user.usage.requests,user.budgets.#.[spent.input,usedUp]"
		b.expectStatement(t, asAlice, paths, `3,"alice",2,[[20,true]]`)
		b.expectStatement(t, asBob, paths, `3,"bob",1,[[10,false]]`)
		b.expectStatement(t, asTeam, paths, `3`)
		if got := b.answer(t, getStatement, asBob, forUser("alice")); strings.Contains(got, "alice") {
			t.Errorf("bob gets %s", got)
		}
		b.Close()
	}
}
