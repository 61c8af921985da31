package proxy

import (
	"context"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/option"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// tinyBudget is spent by one request to the model paid.
const tinyBudget = "{cost: '0.000001', allowFreeModels: true}"

// withFreeModels adds the model paid, further prices, and a tinyBudget for the clients alice and bob.
func (h *host) withFreeModels(prices string) *host {
	return h.model("paid", "models: [paid]").
		withTerms("llm", "budget: "+tinyBudget+", prices: [{model: paid, input: '9'}, "+prices+"]", "alice=sk-alice", "bob=sk-bob")
}

// spentBed returns a proxy in which alice has spent her budget on the model paid, and bob has not.
func spentBed(t *testing.T, s *ir.Snapshot) *bed {
	t.Helper()
	avoidMidnight()
	for i, e := range s.Endpoints {
		if spending.ModelOf(e.Backend) == "ai/paid" {
			s.Endpoints[i].Addresses = []ir.Endpoint{backend(t, http.HandlerFunc(countingServer))}
		}
	}
	b := newBed(t, s)
	b.expectAnswers(t, map[string]string{chatOf("paid"): "^200 "}, asAlice)
	return b
}

const (
	onlyAIsFree = "{model: a, input: '0'}, {model: b, input: '1'}"
	onlyBIsFree = "{model: a, input: '1'}, {model: b, input: '0'}"
	bothAreFree = "{model: a, input: '0'}, {model: b, input: '0'}"
	useFree     = "^429 .*the budget of 0.000001 per month is spent; wait until it resets .* UTC, use a free model, or ask"
)

func TestAModelIsFreeOnlyIfEveryAmountOfItsPriceIsZero(t *testing.T) {
	for price, want := range map[string]string{
		"{model: a, input: '0'}": "^200 ",
		"{model: ai/a, input: '0.00', cachedInput: '0', cacheWrite: '0', output: '0'}": "^200 ",
		"":                                    useFree,
		"{model: a, input: '0', output: '1'}": useFree,
		"{model: a, input: '0', cachedInput: '1'}":          useFree,
		"{model: a, input: '0', cacheWrite: '1'}":           useFree,
		"{model: a, input: '0'}, {model: ai/a, input: '1'}": useFree,
	} {
		t.Run(price, func(t *testing.T) {
			b := spentBed(t, newHost(t).model("a", "models: [own], aliases: [chat]").withFreeModels(price).snapshotWith(countingEngines))
			b.expectAnswers(t, map[string]string{chatOf("own"): want, chatOf("chat"): want, chatOf("paid"): useFree}, asAlice)
			b.expectStatement(t, asAlice, "budgets.0.usedUp,budgets.0.allowFreeModels", "true,true")
		})
	}
}

func TestEachBudgetDecidesAboutFreeModels(t *testing.T) {
	const free, spent = "prices: [{model: paid, input: '9'}, {model: a, input: '0'}], ", "^429 .*is spent; wait .* UTC, or ask"
	for name, tc := range map[string]struct{ gateway, route, want string }{
		"off unless it is set":                  {free + "budget: {cost: '0.000001'}", "", spent},
		"tokens still apply":                    {free + "budget: {cost: '0.000001', tokens: 10, allowFreeModels: true}", "", "^429 .*10 tokens per month.* is spent; wait .* UTC, or ask"},
		"a user's budget":                       {free + "userBudget: " + tinyBudget, "", "^200 "},
		"a listed user":                         {free + "clients: [{name: research, users: [{name: alice, budget: " + tinyBudget + "}]}]", "", "^200 "},
		"only the client's":                     {free + "budget: " + tinyBudget + ", userBudget: {cost: '0.000001'}", "", "^429 .*for the user.* is spent; wait .* UTC, or ask"},
		"only the user's":                       {free + "userBudget: " + tinyBudget + ", budget: {cost: '0.000001'}", "", "^429 .*for the client.* is spent; wait .* UTC, or ask"},
		"a route cannot declare itself free":    {"prices: [{model: paid, input: '9'}], budget: " + tinyBudget, "prices: [{model: a, input: '0'}]", "^429 "},
		"a route's price is for its own budget": {free + "budget: " + tinyBudget, "prices: [{model: a, input: '1'}]", "^200 "},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t).model("a", "models: [own]").model("paid", "models: [paid]").withTerms("llm", tc.gateway, entryOfTeam())
			if tc.route != "" {
				h.withTerms("a", tc.route)
			}
			spentBed(t, h.snapshotWith(countingEngines)).expectAnswers(t, map[string]string{chatOf("own"): tc.want, chatOf("paid"): "^429 "}, asAlice)
		})
	}
}

func TestABudgetThatWarnsIgnoresFreeModels(t *testing.T) {
	avoidMidnight()
	const terms = "prices: [" + onlyAIsFree + "], budget: {cost: '0.000001', allowFreeModels: true, onLimit: warn}"
	b := newObserved(t, smallAndBig(t).withTerms("llm", terms, "alice=sk-alice").snapshotWith(countingEngines))
	for _, step := range [][2]string{{"big", ""}, {"small", ""}, {"big", "ai/llm: budget of 0.000001 per month"}} {
		b.expectAnswers(t, map[string]string{chatOf(step[0]): "^200 "}, asAlice)
		if got := (<-b.records).Limit; got != step[1] {
			t.Errorf("the access log has %q for %s, want %q", got, step[0], step[1])
		}
	}
}

func TestASpentBudgetFollowsTheFallback(t *testing.T) {
	for prices, want := range map[string]string{onlyAIsFree: "503 big", "{model: a, input: '0'}": "503 big", onlyBIsFree: "429 big", bothAreFree: "200 small"} {
		t.Run(prices, func(t *testing.T) {
			b := spentBed(t, newHost(t).fallingBack("", "").withFreeModels(prices).served(nil, countingServer))
			b.expectAnswerer(t, "big", want, asAlice)
			b.expectAnswerer(t, "big", "200 small", asBob)
		})
	}
}

func TestAFallbackRouteWithFreeAndPaidBackendsServesOnlyTheFreeOne(t *testing.T) {
	const rule = "{matches: [{headers: [{name: x-gateway-model-name, value: small}]}], backendRefs: [{name: engine, port: 80}, {name: web, port: 80}]}"
	s := newHost(t).model("a", "models: [big], fallback: small").route("", rule).withFreeModels("{model: a, input: '0'}, {model: engine, input: '0'}").
		snapshotWith(func(name string, w http.ResponseWriter, r *http.Request) {
			switch name {
			case "web":
				t.Error("the request reached the backend that is not free")
			case "a":
				failsWith(500)(w, r)
			default:
				countingServer(w, r)
			}
		})
	b := spentBed(t, s)
	for range 24 {
		b.expectAnswers(t, map[string]string{chatOf("big"): "^(200|500|503) "}, asAlice)
	}
}

func TestASpentBudgetSkipsPaidProviders(t *testing.T) {
	avoidMidnight()
	const terms = `"budget":{"per":"Month","cost":"0.000001","allowFreeModels":true},"prices":{"llm":{},"provider0":{"input":"3"}`
	for prices, want := range map[string]int{`}`: http.StatusServiceUnavailable, `,"provider1":{}}`: http.StatusOK} {
		s := addProvider(t, addProvider(t, snapshot(ownModel(t, 503)), countingServer), countingServer)
		b := newProviderBed(t, addTokenPolicy(s, keeping(t, terms+prices), "alice"))
		b.expectChat(t, http.StatusOK, `{}`, asAlice)
		b.expectChat(t, want, `{}`, asAlice)
		rows := []string{"ai/p2 alice provider0 1 10 4 0 0.000018"}
		if want == http.StatusOK {
			rows = append(rows, "ai/p2 alice provider1 1 10 4 0 0")
		}
		b.expectUsage(t, rows...)
	}
}

func TestASpentBudgetSelectsTheFreeModelsOfAnAlias(t *testing.T) {
	for name, tc := range map[string]struct {
		weightOfFree, want string
		free               http.HandlerFunc
	}{
		"it serves":     {"1", "200 old", countingServer},
		"it fails":      {"1", "500 old", failsWith(500)},
		"it is down":    {"1", "503 old", nil},
		"it is drained": {"0", "429 new", countingServer},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t).sharing("weight: "+tc.weightOfFree, "weight: 9").withFreeModels(onlyAIsFree)
			b := spentBed(t, h.served(tc.free, countingServer))
			for conversation := range 3 {
				if got := b.whoAnswers(t, turnOf("chat", conversation, 0), asAlice); got != tc.want {
					t.Errorf("got %q, want %q", got, tc.want)
				}
			}
		})
	}
}

func TestARequestWaitsForAFreeModelWhoseFallbackIsPaid(t *testing.T) {
	withServer := func(big http.HandlerFunc) *ir.Snapshot {
		s := newHost(t).fallingBack("", "").withFreeModels(onlyAIsFree).served(big, countingServer)
		s.Backends[0].ScaleToZero = demand.Settings{Model: "a", Idle: time.Hour, Hold: time.Hour, MaxHeld: 1}
		return s
	}
	b := spentBed(t, withServer(nil))
	var client sync.WaitGroup
	defer client.Wait()
	client.Go(func() { b.expectAnswerer(t, "big", "200 big", asAlice) })
	gangwaytesting.Eventually(t, "the request starts the model", func(context.Context) error {
		return gangwaytesting.Equal(demand.Active, b.Demand()["a"])
	})
	b.apply(t, withServer(countingServer))
}

func TestARequestMayReturnToThePaidModelThatAdmittedIt(t *testing.T) {
	atFallback, mayFail := make(pause), make(pause)
	withServer := func(big http.HandlerFunc) *ir.Snapshot {
		s := newHost(t).fallingBack("", "").withFreeModels(onlyBIsFree).served(big, func(w http.ResponseWriter, r *http.Request) {
			close(atFallback)
			<-mayFail
			failsWith(http.StatusTooManyRequests)(w, r)
		})
		s.Backends[0].ScaleToZero = demand.Settings{Model: "a", Idle: time.Hour, Hold: time.Millisecond, MaxHeld: 1}
		return s
	}
	b := spentBed(t, withServer(nil))
	var client sync.WaitGroup
	defer client.Wait()
	defer close(mayFail)
	client.Go(func() { b.expectAnswerer(t, "big", "200 big", asBob) })
	<-atFallback
	b.expectAnswers(t, map[string]string{chatOf("paid"): "^200 "}, asBob)
	b.apply(t, withServer(countingServer))
}

func TestAFullFreeModelRejectsAsIfItHadNoFallback(t *testing.T) {
	s := newHost(t).fallingBack("", "").withFreeModels(onlyAIsFree).served(countingServer, countingServer)
	b := spentBed(t, queued(s, func(s *balancing.Settings) { s.Queue.Timeout = time.Millisecond }))
	b.startChat(t, `{"model":"big","stream":true,"stall":true,"max_tokens":1}`, asAlice)
	b.expectAnswers(t, map[string]string{chatOf("big"): "^429 .*the model is busy"}, asAlice)
	b.expectAnswerer(t, "big", "200 small", asBob)
}

func TestAStoredResponseOfAPaidFallbackCanBeFetchedButNotContinued(t *testing.T) {
	avoidMidnight()
	_, endpoints := newStores(t, 1)
	s := newHost(t).fallingBack("", "").withFreeModels(onlyAIsFree).snapshot()
	s.Endpoints[0].Addresses, s.Endpoints[1].Addresses = nil, endpoints
	client := newBed(t, forSDK(s)).responses(t, "big", option.WithAPIKey("sk-alice"))
	id := client.create("one", "").ID
	if _, err := client.get(id); err != nil {
		t.Errorf("fetch the response: %v", err)
	}
	_, err := client.New(t.Context(), client.params("two", id))
	wantRefusal(t, "continue the response", err, http.StatusTooManyRequests, "use a free model")
}
