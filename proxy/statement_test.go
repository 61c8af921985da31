package proxy

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const getStatement = "GET /v1/gangway/usage"

// withTerms adds a TokenPolicy for the Gateway llm, or for the route of a model. Each key is CLIENT=KEY.
func (h *host) withTerms(target, fields string, keys ...string) *host {
	kind, secret := "HTTPRoute", &corev1.Secret{Namespace: "ai", Name: target, Data: map[string][]byte{}}
	if target == "llm" {
		kind = "Gateway"
	}
	for _, entry := range keys {
		client, key, _ := strings.Cut(entry, "=")
		secret.Data[client] = []byte(key)
	}
	if len(keys) > 0 {
		h.Secrets, fields = append(h.Secrets, secret), "apiKeys: {secret: "+target+"}, "+fields
	}
	h.Policies = append(h.Policies, parse[gangwayv1alpha1.TokenPolicy](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: %[2]s}, spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: %[1]s, name: %[2]s}], %[3]s}}`, kind, target, fields)))
	return h
}

func countingEngines(_ string, w http.ResponseWriter, r *http.Request) { countingServer(w, r) }

// expectStatement waits until some paths of gjson, separated by commas, have the wanted values in the statement of a client.
func (b *bed) expectStatement(t *testing.T, client, paths, want string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the statement has "+paths, func(context.Context) error {
		answer := b.answer(t, getStatement, client)
		if got := gjson.Get(strings.TrimPrefix(answer, "200 "), "["+paths+"]").Raw; got != "["+want+"]" {
			return fmt.Errorf("got %s, want [%s], in %s", got, want, answer)
		}
		return nil
	})
}

func TestAClientReadsItsStatementWhenItsBudgetAndLimitAreSpent(t *testing.T) {
	avoidMidnight()
	h := newHost(t).model("a", "models: [small], aliases: [cheap]").model("b", "models: [big]")
	h.withTerms("llm", `prices: [{model: a, input: "1000"}], budget: {per: Month, cost: "0.01"}, requestsPerMinute: 1, clients: [{name: bob, requestsPerMinute: 7}]`,
		"alice=sk-alice", "bob=sk-bob")
	b := newBed(t, h.withTerms("b", "scope: model, tokensPerHour: 9000, budget: {per: Day, tokens: 50}").snapshotWith(countingEngines))
	b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asBob)
	b.expectStatement(t, asAlice, "usage.requests,usage.models,budgets.#.usedUp", `0,[],[false,false]`) // This takes nothing of her limit.
	b.expectAnswers(t, map[string]string{chatOf("cheap"): "^200 "}, asAlice)
	b.expectStatement(t, asAlice, "client,usage.input,usage.cost,usage.models.#.model,usage.stored", `"alice",10,"0.01",["ai/a"],false`)
	b.expectAnswers(t, map[string]string{chatOf("small"): "^429 ", getStatement: "does not use Valkey", getStatement + "?month=2026-01": "^400 .*current month"}, asAlice)
	b.expectStatement(t, asAlice, "budgets.#.[models,cost,tokens,spent.cost,usedUp]", `[[["big","cheap","small"],"0.01","0.01",true],[["big"],50,"0",false]]`)
	b.expectStatement(t, asBob, "usage.models.#.model,limits.#.[requestsPerMinute,tokensPerHour,shared]", `["ai/b"],[[7],[9000,true]]`)
	if r, _ := do(t, b.client(t), "GET http://llm/v1/gangway/usage", "X-Api-Key: sk-bob"); r.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("got %s with %v", r.Status, r.Header)
	}
}

func TestAStatementHasNothingOfANamesakeOrOfASharedBudget(t *testing.T) {
	avoidMidnight()
	h := newHost(t).model("a", "models: [small]").model("b", "models: [big]").model("open", "").withTerms("llm", "budget: {per: Day, tokens: 999}")
	h.withTerms("a", "budget: {per: Day, tokens: 100}", "alice=sk-alice").withTerms("b", "budget: {per: Day, tokens: 200}", "alice=sk-bob")
	for _, option := range []func(*Options){ownRegistry, withStore(redis.Start(t))} {
		b := newBed(t, h.snapshotWith(countingEngines), option)
		b.expectAnswers(t, map[string]string{chatOf("big"): "^200 ", chatOf("open"): "^200 "}, asBob)
		b.expectUsage(t, "ai/b alice ai/b 1 10 4 0 0", "ai/llm  ai/open 1 10 4 0 0")
		const paths = "client,usage.input,budgets.#.[tokens,shared,spent.input]"
		b.expectStatement(t, asBob, paths, `"alice",10,[[999,true],[200,10]]`)
		b.expectStatement(t, asAlice, paths, `"alice",0,[[999,true],[100,0]]`)
		b.expectAnswers(t, map[string]string{getStatement: "^401 .*missing_api_key"})
		b.expectAnswers(t, map[string]string{getStatement: "^401 .*invalid_api_key"}, asIntern)
		b.Close()
	}
}

func TestAStatementIsTheSameWithoutTheModelsThatAreHiddenFromItsClient(t *testing.T) {
	avoidMidnight()
	keyed := func() *host {
		return newHost(t).withTerms("llm", "requestsPerMinute: 5, clients: [{name: intern, models: [small]}]", "alice=sk-alice", "bob=sk-bob", "intern=sk-intern")
	}
	twin := newBed(t, keyed().model("a", "models: [small]").snapshot())
	for _, tc := range []struct{ outsider, ref, access string }{
		{asBob, "models: [big], aliases: [best], paths: [/v1/completions]", "allowedClients: [alice]"},
		{asBob, "", "allowedClients: [alice]"},
		{asIntern, "models: [big]", ""},
	} {
		h := keyed().model("b", tc.ref).withTerms("b", "requestsPerMinute: 77, budget: {per: Day, tokens: 88}, "+tc.access)
		b := newBed(t, h.snapshot())
		b.expectStatement(t, tc.outsider, "budgets,limits.#.[models,requestsPerMinute]", `[],[[5]]`)
		b.apply(t, h.model("a", "models: [small]").snapshot())
		if got, want := b.answer(t, getStatement, tc.outsider), twin.answer(t, getStatement, tc.outsider); got != want {
			t.Errorf("%+v: got %s, want %s", tc, got, want)
		}
		b.expectStatement(t, asAlice, "budgets.#.tokens,limits.#.requestsPerMinute", `[88],[5,77]`)
	}
}

func TestWhichHostsAnswerWithAStatement(t *testing.T) {
	const (
		stated   = `^200 {"client":"alice","usage":null.*usage is not tracked`
		toWeb    = "backendRefs: [{name: web, port: 80}]"
		toEngine = "backendRefs: [{name: engine, port: 80}]"
		prefixed = "matches: [{path: {value: /team}}], filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}], "
	)
	for name, tc := range map[string]struct {
		host          *host
		request, want string
	}{
		"one model":              {newHost(t).model("a", ""), getStatement + "/", stated},
		"HEAD":                   {newHost(t).model("a", "paths: [/generate]"), "HEAD /v1/gangway/usage", "^200 $"},
		"one model with paths":   {newHost(t).model("a", "paths: [/generate]"), getStatement, stated},
		"names with paths":       {newHost(t).model("a", "models: [small], paths: [/generate]"), getStatement + "?model=small", stated},
		"a closed default":       {newHost(t).model("a", "models: [small]").model("b", "").withTerms("b", "apiKeys: {secret: lost}"), getStatement, stated},
		"a route to a model":     {newHost(t).route("", "{"+prefixed+toEngine+"}"), getStatement, stated},
		"below its prefix":       {newHost(t).route("", "{"+prefixed+toEngine+"}"), "GET /team/v1/gangway/usage", stated},
		"no model":               {newHost(t).route("", "{"+toWeb+"}"), getStatement, "^200 web got /v1/gangway/usage"},
		"no model, and no route": {newHost(t).route("", "{"+prefixed+toWeb+"}"), getStatement, "^404 no route"},
		"a page beside a model":  {newHost(t).model("a", "models: [small]").route("", "{"+toWeb+"}"), getStatement, "^200 web got"},
		"the model beside it":    {newHost(t).model("a", "models: [small]").route("", "{"+toWeb+"}"), getStatement + "?model=small", stated},
	} {
		t.Run(name, func(t *testing.T) {
			newBed(t, tc.host.withTerms("llm", "", "alice=sk-alice").snapshot()).expectAnswers(t, map[string]string{tc.request: tc.want}, asAlice)
		})
	}
	newBed(t, newHost(t).model("a", "").withTerms("llm", "usage: {}").snapshot()).expectAnswers(t, map[string]string{getStatement: "^404 .*no_clients"}, asAlice)
}

func TestAUserWithATokenReadsAStatementAndWakesNoModel(t *testing.T) {
	b := newBed(t, addTokenPolicy(sleepingModel(time.Second), withSignIn(keeping(t, ""), false)))
	b.expectStatement(t, asUser("ada", "/research"), "client,usage.requests", `"research",0`)
	if b.Demand()["llm"] == demand.Active {
		t.Error("the model wakes")
	}
}

func TestAStatementMarksEstimatesAndScansNoOtherClients(t *testing.T) {
	avoidMidnight()
	store := redis.Start(t)
	// These engines report no tokens.
	b := newBed(t, newHost(t).model("a", "").withTerms("llm", "usage: {}", "alice=sk-alice").snapshot(), withStore(store))
	defer b.Close()
	b.expectAnswers(t, map[string]string{chatOf("a"): "^200 "}, asAlice)
	gangwaytesting.Eventually(t, "the store has the estimate", func(ctx context.Context) error {
		rows, _ := b.usageRows(ctx) // There are no rows after an error.
		return gangwaytesting.Equal(true, len(rows) == 1 && rows[0].Estimated.Requests == 1)
	})
	store.Do(t, "ACL", "SETUSER", "default", "-hscan")
	defer store.Do(t, "ACL", "SETUSER", "default", "+hscan")
	b.expectStatement(t, asAlice, "usage.requests,usage.estimated.requests,usage.models.0.estimated.requests", "1,1,1")
}

func TestAWebPageReadsAStatement(t *testing.T) {
	for _, ref := range []string{"", "paths: [/generate]", "models: [small]", "models: [small], paths: [/generate]"} {
		h := newHost(t).model("a", `cors: {allowOrigins: ["`+myPage+`"]}, `+ref).model("b", "models: [big]")
		c := newBed(t, h.withTerms("llm", "", "alice=sk-alice").snapshot()).client(t)
		for origin, allowed := range map[string]string{myPage: myPage, "https://theirs.example.com": ""} {
			expect := func(status int, method string, headers ...string) {
				r, _ := do(t, c, method+" http://llm/v1/gangway/usage", append(headers, "Origin: "+origin)...)
				if r.StatusCode != status || r.Header.Get("Access-Control-Allow-Origin") != allowed {
					t.Errorf("%s: %s from %s got %s with %v", ref, method, origin, r.Status, r.Header)
				}
			}
			expect(http.StatusOK, http.MethodOptions, "Access-Control-Request-Method: GET", "Access-Control-Request-Headers: authorization")
			expect(http.StatusOK, http.MethodGet, asAlice)
			expect(http.StatusUnauthorized, http.MethodGet)
		}
	}
}

func TestAStatementHasTheUsageOfAllDataPlanesAndOutlastsTheStore(t *testing.T) {
	avoidMidnight()
	h := newHost(t).model("a", "").withTerms("llm", `prices: [{model: a, input: "0.2"}], budget: {per: Day, tokens: 99}`, "alice=sk-alice", "bob=sk-bob")
	s, store := h.snapshotWith(countingEngines), redis.Start(t)
	b, other := newBed(t, s, withStore(store)), newBed(t, s, withStore(store))
	defer b.Close() // They would wait for the store, which ends before the cleanups.
	defer other.Close()
	chat := map[string]string{chatOf("a"): "^200 "}
	b.expectAnswers(t, chat, asAlice)
	b.expectAnswers(t, chat, asBob)
	other.expectAnswers(t, chat, asAlice)
	b.expectUsage(t, "ai/llm alice ai/a 2 20 8 0 0.000004", "ai/llm bob ai/a 1 10 4 0 0.000002")
	rows, err := b.usageRows(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	rows[0].Policy, rows[0].Client = "", ""
	forOperator, _ := json.Marshal(rows[:1])
	b.expectStatement(t, asAlice, "usage.models,usage.stored,budgets.0.spent.input,problems", string(forOperator)+",true,20")

	store.Kill()
	b.expectStatement(t, asBob, "usage,budgets.0.spent.input", "null,10")
	b.expectAnswers(t, map[string]string{getStatement: "^200 .*cannot be read right now"}, asBob)
	store.Restart(t)
}
