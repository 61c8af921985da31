package proxy

import (
	"context"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/option"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestWhenAModelFallsBackToAnother(t *testing.T) {
	errorEvent := inTurn(readsBody, answerWith(http.StatusOK, `data: {"error":{"message":"no","code":500}}`+"\n\n", "Content-Type", "text/event-stream"))
	for name, tc := range map[string]struct {
		big, small http.HandlerFunc
		want       string
	}{
		"it works":                        {countingServer, countingServer, "200 big"},
		"it refuses the request":          {failsWith(400), countingServer, "400 big"},
		"it has no server":                {nil, countingServer, "200 small"},
		"it is full":                      {failsWith(429), countingServer, "200 small"},
		"an error before the first token": {errorEvent, countingServer, "200 small"},
		"the fallback refuses":            {failsWith(429), failsWith(400), "429 big"},
		"the fallback fails too":          {nil, failsWith(500), "503 big"},
	} {
		t.Run(name, func(t *testing.T) {
			// Neither a circle nor a chain gives a request a second step.
			for _, further := range []string{"fallback: big", "fallback: third"} {
				b := newObserved(t, newHost(t).fallingBack("", further).model("c", "models: [third]").served(tc.big, tc.small))
				b.expectAnswerer(t, "big", tc.want)
				line, object := <-b.records, map[string]string{"big": "ai/a/", "small": "ai/b/"}[tc.want[4:]]
				if line.Model != "big" || line.RespondingModel != tc.want[4:] || !strings.HasPrefix(line.Route, object) || !strings.Contains(line.Cluster, object) {
					t.Errorf("the access log has %+v", line)
				}
				b.awaitFreeBudget(t)
			}
		})
	}
}

func TestAFallbackGetsItsOwnName(t *testing.T) {
	b := newBed(t, newHost(t).fallingBack("aliases: [chat], paths: [/]", "paths: [/]").served(nil, namesItsModel))
	b.expectAnswers(t, map[string]string{
		`POST /v1/completions {"model":"big"}`:       `^200 {"got":{"model":"small"},"model":"small"}$`,
		`POST /v1/completions {"model":"chat"}`:      `^200 {"got":{"model":"small"},"model":"chat"}$`,
		`POST /tokenize {"model":"big"}`:             "^503 ",
		`POST /v1/load_lora_adapter {"model":"big"}`: "^503 ",
	})
	ofDefault := newBed(t, newHost(t).model("a", "fallback: cheap").model("b", "models: [small], aliases: [cheap]").served(nil, namesItsModel))
	ofDefault.expectAnswers(t, map[string]string{`POST /v1/completions {}`: `^200 {"got":{"model":"small"},"model":"cheap"}$`})
	ofDefault.expectAnswerer(t, "any", "200 small")

	// The default of the host would take any name.
	newBed(t, newHost(t).model("a", "models: [big], fallback: smal").model("b", "").served(nil, countingServer)).expectAnswerer(t, "big", "503 big")
}

func TestAFallbackIsNoWayAroundAGuard(t *testing.T) {
	down := func(h *host) *bed { return newBed(t, h.served(nil, echo)) }
	private := down(hostWithKeys(t).fallingBack("", "").tokenPolicy("HTTPRoute", "b", onlyAlice))
	private.expectAnswerer(t, "big", "200 small", asAlice)
	private.expectAnswerer(t, "big", "503 big", asBob)

	withKey := down(newHost(t).fallingBack("", "transferParams: Remove").requireKey("b"))
	withKey.expectAnswerer(t, "big", "503 big")
	got := withKey.answer(t, `POST /v1/completions {"model":"big","kv_transfer_params":{}}`, "Authorization: Bearer "+aliceKey)
	if !strings.HasPrefix(got, "200 ") || strings.Contains(got, aliceKey) || strings.Contains(got, "kv_transfer") {
		t.Errorf("the fallback got %s", got)
	}

	down(newHost(t).fallingBack("", "paths: [/v1/embeddings]")).expectAnswerer(t, "big", "503 big")
	down(hostWithKeys(t).fallingBack("", "").tokenPolicy("HTTPRoute", "b", "clients: [{name: bob, models: [other]}]")).expectAnswerer(t, "big", "503 big", asBob)
	const small = "headers: [{name: x-gateway-model-name, value: small}]"
	blocking := down(newHost(t).model("a", "models: [big], fallback: small").
		route("", "{matches: [{path: {value: /v1/chat}, "+small+"}]}", "{matches: [{"+small+"}], backendRefs: [{name: engine, port: 80}]}"))
	blocking.expectAnswers(t, map[string]string{chatOf("big"): "^503 ", `POST /v1/completions {"model":"big"}`: "^200 "})

	for route, afterLimit := range map[string]string{"a": "429 big", "b": "503 big"} {
		b := down(hostWithKeys(t).fallingBack("", "").tokenPolicy("HTTPRoute", route, "requestsPerMinute: 1"))
		b.expectAnswerer(t, "big", "200 small", asAlice)
		b.expectAnswerer(t, "big", afterLimit, asAlice)
	}
}

func TestEachPluginOfAModelAndItsFallbackRunsOnce(t *testing.T) {
	s := newHost(t).fallingBack("", "").served(nil, countingServer)
	addProbe(t, s, "gateway", "ai/")
	addProbe(t, s, "big", "ai/a/")
	addProbe(t, s, "small", "ai/b/")
	if got := newBed(t, s).startChat(t, turnOf("big", 0, 0)).Header["X-Seen"]; !slices.Equal(got, []string{"small200", "big200", "gateway200"}) {
		t.Errorf("the response has passed %v", got)
	}

	s = newHost(t).fallingBack("", "").served(failsWith(500), countingServer)
	addProbe(t, s, "guard", "ai/b/")
	b := newObserved(t, s)
	b.expectAnswerer(t, "big", "500 big", "X-Do: reply")
	if line := b.logged(t, 500, ""); !strings.HasSuffix(line.Fallback, "status 403") {
		t.Errorf("the access log has %+v", line)
	}
}

func TestAFallbackSeesTheKeyThatTheClientHasSent(t *testing.T) {
	s := newHost(t).fallingBack("", "").requireKey("b").served(nil, countingServer)
	addProbe(t, s, "big", "ai/a/")
	b := newBed(t, s)
	b.expectAnswerer(t, "big", "200 small", "X-Api-Key: "+aliceKey, "X-Do: remove", "X-Argument: x-api-key")
	b.expectAnswerer(t, "big", "503 big", "X-Do: set", "X-Argument: x-api-key", "X-Value: "+aliceKey)
}

func TestAnAnswerOfAFallbackThatWasBilledIsNotHidden(t *testing.T) {
	s := hostWithKeys(t).fallingBack("", "").served(nil, countingServer)
	addProbe(t, s, "guard", "ai/b/")
	newBed(t, s).expectAnswerer(t, "big", "403 small", asAlice, "X-Do: reply-to-response")
}

func TestARequestAtAFallbackIsNoLongerOpenAtItsModel(t *testing.T) {
	b := newBed(t, newHost(t).fallingBack("", "").tokenPolicy("HTTPRoute", "a", "scope: model, maxOpenRequests: 1").served(nil, countingServer))
	b.startChat(t, `{"model":"big","stream":true,"stall":true,"max_tokens":1}`)
	b.expectAnswerer(t, "big", "200 small")
}

func TestAFallbackThatSurvivesARequestDoesNotClearIt(t *testing.T) {
	h := newHost(t).fallingBack("", "")
	withNewServer := func() *ir.Snapshot {
		return h.served(inTurn(readsBody, streaming(eventOf(deadEngine))), countingServer)
	}
	b := newBed(t, withNewServer())
	for _, want := range []string{"200 small", "500 big", "422 big"} {
		b.expectAnswerer(t, "big", want)
		b.apply(t, withNewServer())
	}
}

func TestThePoliciesOfTheGatewayChargeAFallbackOnce(t *testing.T) {
	const terms = `prices: [{model: a, input: "9000"}, {model: b, input: "1000"}], maxOpenRequests: 1, clients: [{name: alice, models: [big]}], `
	for _, limit := range []string{"requestsPerMinute: 3", "tokensPerHour: 30", "budget: {per: Day, tokens: 30}", "scope: model, requestsPerMinute: 3"} {
		for _, slots := range []int{0, 1} {
			avoidMidnight()
			s := newHost(t).fallingBack("", "").tokenPolicy("Gateway", "llm", terms+limit, "alice").served(failsWith(500), countingServer)
			s.Backends[1].Balancing = &balancing.Settings{Queue: balancing.Queue{RequestsPerServer: slots, MaxWaiting: 1, Timeout: time.Hour}}
			b := newBed(t, s)
			for _, want := range []string{"200 small", "200 small", "200 small", "429 big"} {
				if got := b.whoAnswers(t, `{"model":"big","max_tokens":0}`, asAlice); got != want {
					t.Errorf("%s, %d slots: got %s, want %s", limit, slots, got, want)
				}
			}
			b.expectStatement(t, asAlice, "usage.requests,usage.cost,usage.models.#.model", `3,"0.03",["ai/b"]`)
		}
	}
}

func TestAFailureCountsForItsModelAlthoughAFallbackAnswers(t *testing.T) {
	registry := prometheus.NewRegistry()
	b := newObserved(t, newHost(t).fallingBack("", "").served(failsWith(500), countingServer), func(o *Options) { o.Registry = registry })
	b.expectAnswerer(t, "big", "200 small")
	b.logged(t, http.StatusOK, "")
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if family.GetName() == "gen_ai_server_request_duration_seconds" && m.GetHistogram().GetSampleCount() == 1 {
				got = append(got, m.GetLabel()[1].GetValue()+" "+m.GetLabel()[0].GetValue())
			}
		}
	}
	if want := []string{"ai/b ", "ai/a 5xx"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAFallbackAfterAQueueOrAColdStartWakesItsModel(t *testing.T) {
	b := newBed(t, queued(newHost(t).fallingBack("", "").served(countingServer, countingServer), func(s *balancing.Settings) { s.Queue.Timeout = time.Millisecond }))
	b.startChat(t, `{"model":"big","stream":true,"stall":true,"max_tokens":1}`)
	b.expectAnswerer(t, "big", "200 small")

	asleep := func(small http.HandlerFunc) *ir.Snapshot {
		s := newHost(t).fallingBack("", "").served(nil, small)
		for i, model := range []string{"a", "b"} {
			s.Backends[i].ScaleToZero = demand.Settings{Model: model, Idle: time.Hour, Hold: time.Millisecond, MaxHeld: 1}
		}
		return s
	}
	b = newBed(t, asleep(nil))
	b.expectAnswerer(t, "big", "503 big")
	if got := b.Demand(); got["a"] != demand.Active || got["b"] != demand.Active {
		t.Errorf("the demand is %v", got)
	}
	b.apply(t, asleep(countingServer))
	b.expectAnswerer(t, "big", "200 small")
}

func TestARequestReturnsToItsModelIfThatWakesBeforeTheFallback(t *testing.T) {
	asleep := func(big http.HandlerFunc) *ir.Snapshot {
		s := newHost(t).fallingBack("", "").served(big, nil)
		s.Backends[0].ScaleToZero = demand.Settings{Model: "a", Idle: time.Hour, Hold: time.Millisecond, MaxHeld: 1}
		s.Backends[1].ScaleToZero = demand.Settings{Model: "b", Idle: time.Hour, Hold: time.Hour, MaxHeld: 1}
		return s
	}
	b := newBed(t, asleep(nil))
	var client sync.WaitGroup
	defer client.Wait()
	client.Go(func() { b.expectAnswerer(t, "big", "200 big") })
	gangwaytesting.Eventually(t, "the request has gone to the fallback", func(context.Context) error {
		return gangwaytesting.Equal(demand.Active, b.Demand()["b"])
	})
	b.apply(t, asleep(countingServer))
}

func TestTheEarlierTimeoutOfAModelAndItsFallbackApplies(t *testing.T) {
	const short, long = "timeouts: {request: 50ms}", "timeouts: {request: 1h}"
	for _, timeouts := range [][2]string{{short, ""}, {short, long}, {long, short}} {
		newBed(t, newHost(t).fallingBack(timeouts[0], timeouts[1]).served(nil, stalling)).expectAnswers(t, map[string]string{chatOf("big"): "^504 "})
	}
	newBed(t, newHost(t).fallingBack(short, "").served(stalling, countingServer)).expectAnswerer(t, "big", "504 big")
}

func TestATrailerNamesTheFallbackAfterKeepAlives(t *testing.T) {
	p := make(pause)
	b := newBed(t, keptAlive(newHost(t).fallingBack("", "").served(inTurn(readsBody, p.serve, failsWith(500)), countingServer)))
	r := b.startChat(t, `{"model":"big","stream":true,"max_tokens":1}`)
	close(p)
	text, err := io.ReadAll(r.Body)
	if err != nil || !strings.Contains(string(text), doneEvent) || r.Header[modelrouting.RespondingModelHeader] != nil || r.Trailer.Get(modelrouting.RespondingModelHeader) != "small" {
		t.Errorf("got %v, %q and the trailers %v: %v", r.Header, text, r.Trailer, err)
	}
}

func TestEarlyHeadersNameNoModelOfASharedAlias(t *testing.T) {
	p := make(pause)
	b := newBed(t, keptAlive(newHost(t).sharing("weight: 1", "weight: 0").served(inTurn(readsBody, p.serve, failsWith(503)), countingServer)))
	r := b.startChat(t, `{"model":"chat","stream":true,"max_tokens":1}`)
	close(p)
	_, err := io.ReadAll(r.Body)
	if err != nil || r.Header[modelrouting.RespondingModelHeader] != nil || r.Trailer.Get(modelrouting.RespondingModelHeader) != "new" {
		t.Errorf("got %v and the trailers %v: %v", r.Header, r.Trailer, err)
	}
}

func TestAStoredResponseStaysWithTheFallbackThatHasMadeIt(t *testing.T) {
	_, endpoints := newStores(t, 2)
	for _, terms := range []string{"", "clients: [{name: alice, models: [big]}]"} {
		client := func(ofBig []ir.Endpoint) *responsesClient {
			s := newHost(t).fallingBack("", "").tokenPolicy("Gateway", "llm", terms, "alice").snapshot()
			s.Endpoints[0].Addresses, s.Endpoints[1].Addresses = ofBig, endpoints[1:]
			return newBed(t, forSDK(s)).responses(t, "big", option.WithAPIKey("sk-alice"))
		}
		whileDown, afterwards := client(nil), client(endpoints[:1])
		useAllOperations(whileDown, afterwards)
		whileDown.wantRefused(afterwards.create("one", "").ID, http.StatusNotFound, "is gone")
	}
}
