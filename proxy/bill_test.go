package proxy

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/option"
	sdk "github.com/openai/openai-go/v3/responses"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// flatPrices make each token of any model cost 1, also a cached one.
const flatPrices = `"prices":{"llm":` + flatPrice + `,"provider0":` + flatPrice + `}`

const flatPrice = `{"input":"1000000","cachedInput":"1000000","output":"1000000"}`

// onlyRow returns the usage of a bed that has served one client.
func (b *bed) onlyRow(t *testing.T) spending.Row {
	t.Helper()
	rows, err := b.usageRows(t.Context())
	if err != nil || len(rows) != 1 {
		t.Fatalf("got the rows %+v and the error %v", rows, err)
	}
	return rows[0]
}

// backgroundServer has one response, which takes 900 tokens of input and 30 of output once it is done. A stream that creates the
// response never gets further than its first event.
func backgroundServer(isDone *atomic.Bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		request, _ := io.ReadAll(r.Body)
		kind, response := "response.created", `{"id":"resp_1","background":true,"status":"queued","usage":null}`
		if isDone.Load() {
			kind, response = "response.completed", `{"id":"resp_1","background":true,"status":"completed","usage":{"input_tokens":900,"output_tokens":30}}`
		}
		if strings.Contains(string(request), `"stream":true`) {
			freezing(eventOf(fmt.Sprintf(`{"type":%q,"response":%s}`, kind, response)))(w, r)
		} else {
			answerWith(http.StatusOK, response, "Content-Type", "application/json")(w, r)
		}
	}
}

func TestABackgroundResponseCostsItsUsageOnce(t *testing.T) {
	avoidMidnight()
	own := func(h http.HandlerFunc) *ir.Snapshot { return snapshot(backend(t, h)) }
	for name, tc := range map[string]struct {
		routeTo func(http.HandlerFunc) *ir.Snapshot
		streams bool
	}{
		"a model":         {routeTo: func(h http.HandlerFunc) *ir.Snapshot { return storing(own(h)) }},
		"streams":         {routeTo: func(h http.HandlerFunc) *ir.Snapshot { return storing(own(h)) }, streams: true},
		"a plain Service": {routeTo: own},
		"a fallback":      {routeTo: func(h http.HandlerFunc) *ir.Snapshot { return storing(addProvider(t, snapshot(), h)) }},
	} {
		t.Run(name, func(t *testing.T) {
			var isDone atomic.Bool
			store, policy := redis.Start(t), keeping(t, flatPrices+`,"budget":{"per":"Day","cost":"1000"}`)
			s := addTokenPolicy(tc.routeTo(backgroundServer(&isDone)), policy, "alice")
			creator, other := newProviderBed(t, s, withStore(store)), newProviderBed(t, s, withStore(store))
			defer creator.Close() // They would wait for the store, which ends before the cleanups.
			defer other.Close()

			id := creator.createInBackground(t, tc.streams)
			estimate := creator.onlyRow(t)
			if estimate.Output != 4096 || estimate.Estimated != estimate.Totals {
				t.Errorf("before a fetch: got %+v", estimate)
			}
			creator.expectChat(t, http.StatusTooManyRequests, `{}`, asAlice)
			other.fetch(t, id, tc.streams)
			if got := other.onlyRow(t); got != estimate {
				t.Errorf("while it runs: got %+v", got)
			}

			isDone.Store(true)
			for _, b := range []*observed{other, creator, other} {
				b.fetch(t, id, tc.streams)
				want := spending.Totals{Requests: 1, Input: 900, Output: 30, Cost: spending.Money{Units: 930}}
				if got := b.onlyRow(t); got.Totals != want || got.Estimated != (spending.Totals{}) {
					t.Errorf("after a fetch: got %+v", got)
				}
			}
			creator.expectChat(t, http.StatusOK, `{}`, asAlice)
		})
	}
}

func TestTwoServersCanHaveBackgroundResponsesWithOneID(t *testing.T) {
	var isDone atomic.Bool
	s := modelWith(balancing.RoundRobin, []ir.Endpoint{backend(t, backgroundServer(&isDone)), backend(t, backgroundServer(&isDone))})
	b := newObserved(t, addTokenPolicy(storing(s), keeping(t, flatPrices), "alice"))
	ids := []string{b.createInBackground(t, false), b.createInBackground(t, false)}
	isDone.Store(true)
	for _, id := range ids {
		b.fetch(t, id, false)
	}
	b.expectUsage(t, "ai/p1 alice llm 2 1800 0 60 1860")
}

// createInBackground returns the id of a response of alice, once the access log has its estimate.
func (b *observed) createInBackground(t *testing.T, streams bool) (id string) {
	t.Helper()
	c, cause := b.responses(t, "llm", option.WithAPIKey("sk-alice"), option.WithJSONSet("background", true)), ""
	if streams {
		stream := c.NewStreaming(t.Context(), c.params("one", ""))
		stream.Next()
		id, cause = stream.Current().Response.ID, "the client disconnected"
		stream.Close()
	} else {
		id = c.create("one", "").ID
	}
	if line := b.logged(t, http.StatusOK, cause); !line.Estimated {
		t.Errorf("the access log has %+v", line)
	}
	return id
}

func (b *observed) fetch(t *testing.T, id string, streams bool) {
	t.Helper()
	c := b.responses(t, "llm", option.WithAPIKey("sk-alice"))
	var err error
	if streams {
		stream := c.GetStreaming(t.Context(), id, sdk.ResponseGetParams{})
		defer stream.Close()
		stream.Next()
		err = stream.Err()
	} else {
		_, err = c.get(id)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// stopChat leaves a streamed chat of alice after its first text, and returns what she has got.
func (b *bed) stopChat(t *testing.T) (got string) {
	t.Helper()
	c := b.begin(t, "80", chatText(`{"stream":true,"messages":[{"role":"user","content":"Hi"}]}`, asAlice))
	defer c.Close()
	lines := bufio.NewScanner(expectStatus(t, c, http.StatusOK).Body)
	for !strings.Contains(got, `"content":"a"`) && lines.Scan() {
		got += lines.Text()
	}
	return got
}

func TestAStoppedChatKeepsThePriceOfItsCache(t *testing.T) {
	const price = `{"input":"1000","cachedInput":"100","cacheWrite":"2000","output":"10000"}`
	vllm := freezing(
		eventOf(`{"choices":[{"delta":{"role":"assistant"}}],"usage":{"prompt_tokens":321,"prompt_tokens_details":{"cached_tokens":300,"created_cache_tokens":20}}}`),
		eventOf(`{"choices":[{"delta":{"content":"a"}}],"usage":{"prompt_tokens":321,"completion_tokens":2}}`))
	anthropic := freezing(eventOf(`{"type":"message_start","message":`+anthropicAnswer+`}`),
		eventOf(`{"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"a"}}`))
	for name, s := range map[string]*ir.Snapshot{
		"vLLM":      snapshot(backend(t, refusingIf(`"continuous_usage_stats":true`, vllm, new(atomic.Int32)))),
		"Anthropic": onlyProvider(t, anthropic, anthropicFormat),
	} {
		b := newProviderBed(t, addTokenPolicy(s, keeping(t, `"prices":{"llm":`+price+`,"provider0":`+price+`}`), "alice"))
		if got := b.stopChat(t); strings.Contains(got, "usage") {
			t.Errorf("%s: the client got %s", name, got)
		}
		line, row := b.logged(t, http.StatusOK, "the client disconnected"), b.onlyRow(t)
		// Anthropic does not count the output before the end.
		if row.Cost.String() != "0.091" || row.CacheWrite != 20 || line.CacheWriteTokens != 20 || line.Estimated != (name == "Anthropic") {
			t.Errorf("%s: got %+v, and in the access log %+v", name, row, line)
		}
	}
}

func TestAStoppedResponseCostsWhatItsServerIsLikelyToHaveCached(t *testing.T) {
	known, unknown := strings.Repeat("ship ", 8000), strings.Repeat("pier ", 8000)
	for name, tc := range map[string]struct {
		reported    int
		input       string
		least, most int64
	}{
		"the same conversation":          {64, known, 9500, 10_000},
		"another conversation":           {64, unknown, 0, 0},
		"a server that reports no cache": {0, known, 0, 0},
	} {
		whole := answerWith(http.StatusOK, fmt.Sprintf(`{"usage":{"input_tokens":10000,"output_tokens":1,"input_tokens_details":{"cached_tokens":%d}}}`, tc.reported),
			"Content-Type", "application/json")
		server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if request, _ := io.ReadAll(r.Body); strings.Contains(string(request), `"stream"`) {
				freezing(eventOf(`{"type":"response.output_text.delta","delta":"a"}`))(w, r)
			} else {
				whole(w, r)
			}
		}))
		b := newObserved(t, addTokenPolicy(modelWith("", []ir.Endpoint{server}), keeping(t, chatPrices), "alice"))
		c := b.responses(t, "llm", option.WithAPIKey("sk-alice"))
		c.create(known, "")
		b.logged(t, http.StatusOK, "")
		stream := c.NewStreaming(t.Context(), c.params(tc.input+"Go on.", ""))
		stream.Next()
		stream.Close()
		if line := b.logged(t, http.StatusOK, "the client disconnected"); line.CachedTokens < tc.least || line.CachedTokens > tc.most || !line.Estimated {
			t.Errorf("%s: the access log has %+v", name, line)
		}
	}
}

func TestTheRunningUsageIsAskedForOnlyWhereItCanMatter(t *testing.T) {
	var requests atomic.Int32
	strict := refusingIf("continuous_usage_stats", answerWith(400, "unknown member continuous_usage_stats"), &requests)
	for name, tc := range map[string]struct {
		snapshot *ir.Snapshot
		prices   string
		refusals int32
	}{
		"a price for the cache":      {snapshot(backend(t, strict)), chatPrices, 1},
		"one price for all input":    {snapshot(backend(t, strict)), flatPrices, 0},
		"the price of another model": {snapshot(backend(t, strict)), `"prices":{"other":{"input":"1"}}`, 0},
		"OpenAI":                     {onlyProvider(t, strict), `"prices":{"provider0":{"input":"1"}}`, 0},
	} {
		requests.Store(0)
		b := newProviderBed(t, addTokenPolicy(tc.snapshot, keeping(t, tc.prices), "alice"))
		for range 2 {
			_, got := b.expectChat(t, http.StatusOK, streamedChat, asAlice)
			if line := b.logged(t, http.StatusOK, ""); got != answered || line.CachedTokens != 4 || line.Estimated {
				t.Errorf("%s: got %q, and in the access log %+v", name, got, line)
			}
		}
		if got := requests.Load() - 2; got != tc.refusals {
			t.Errorf("%s: the server has refused %d requests, want %d", name, got, tc.refusals)
		}
	}
}

func TestNoClientSeesTheRunningUsageOfAnEngine(t *testing.T) {
	const options = `,"stream_options":{"continuous_usage_stats":true,"include_usage":true}`
	for _, e := range []enginerecordings.Engine{enginerecordings.VLLM, enginerecordings.SGLang, enginerecordings.LlamaCpp} {
		calls := recordedCalls(t, e)
		c := calls[slices.IndexFunc(calls, func(c enginerecordings.Call) bool {
			return c.Path == "/v1/chat/completions" && strings.Contains(c.Request, options)
		})]
		b := newObserved(t, addTokenPolicy(snapshot(backend(t, c.Response)), keeping(t, chatPrices), "alice"))
		for own, want := range map[string]int{"": 0, usageOption: 1} {
			_, got := b.expectChat(t, http.StatusOK, strings.Replace(c.Request, options, own, 1), asAlice)
			line := b.logged(t, http.StatusOK, "")
			if len(eventsWithUsage(got)) != want || line.InputTokens != c.Work.Input || line.OutputTokens != c.Work.Output || line.Estimated {
				t.Errorf("%s: the access log has %+v, and the client got\n%s", e, line, got)
			}
		}
	}
}

func TestATimeoutOfTheGatewayCostsNoUnseenOutput(t *testing.T) {
	s := addTokenPolicy(countingSnapshot(t), keeping(t, flatPrices), "alice")
	firstRoute(s).RequestTimeout = 200 * time.Millisecond
	b := newObserved(t, s)
	b.expectChat(t, http.StatusGatewayTimeout, `{"stall":true}`, asAlice)
	if got := b.onlyRow(t); got.Input != 4 || got.Output != 0 || got.Estimated != got.Totals {
		t.Errorf("got %+v", got)
	}
}

func TestAStreamThatFailsCostsItsUsageOrElseItsOutput(t *testing.T) {
	delta := eventOf(`{"type":"response.output_text.delta","delta":"a"}`)
	for usage, want := range map[string]string{`{"input_tokens":10,"output_tokens":5}`: "15 0", "null": "1 1"} {
		failed := eventOf(`{"type":"response.failed","response":{"error":{"code":"server_error"},"usage":` + usage + `}}`)
		b := newObserved(t, addTokenPolicy(modelWith("", []ir.Endpoint{backend(t, streaming(delta, failed))}), keeping(t, flatPrices), "alice"))
		b.begin(t, "80", strings.Replace(chatText(`{"stream":true}`, asAlice), "chat/completions", "responses", 1))
		b.logged(t, http.StatusOK, "the stream failed")
		if row := b.onlyRow(t); fmt.Sprint(row.Cost, row.Estimated.Cost) != want {
			t.Errorf("with the usage %s: got %+v, want the cost and its estimated part %s", usage, row, want)
		}
	}
}

func TestAStoppedListCostsOnlyThePromptsThatWereSent(t *testing.T) {
	engine := &listEngine{}
	b := newObserved(t, addTokenPolicy(queued(snapshot(backend(t, engine))), keeping(t, flatPrices), "alice"))
	list := b.beginList(t, fmt.Sprintf(`"prompt":[%q,"stall",%q],"stream":true`, strings.Repeat("a", 400), strings.Repeat("b", 8000)), asAlice)
	awaitLine(t, bufio.NewReader(expectStatus(t, list, http.StatusOK).Body), `"text"`)
	engine.awaitLists(t, 2)
	_ = list.Close()
	if line := b.logged(t, http.StatusOK, "the client disconnected"); line.InputTokens < 100 || line.InputTokens > 120 || !line.Estimated {
		t.Errorf("the access log has %+v", line)
	}
}

func TestATranscriptionCostsByItsDuration(t *testing.T) {
	form := "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.mp3\"\r\n\r\n" + strings.Repeat("a", 40_000) + "\r\n--x--\r\n"
	request := strings.Replace(chatText(form, asAlice, "Content-Type: multipart/form-data; boundary=x"), "chat/completions", "audio/transcriptions", 1)
	for answer, want := range map[string]string{`{"text":"a","usage":{"type":"duration","seconds":9}}`: "900 0", "plain text": "300 300"} {
		b := newObserved(t, addTokenPolicy(snapshot(backend(t, answerWith(http.StatusOK, answer))), keeping(t, flatPrices), "alice"))
		expectStatus(t, b.begin(t, "80", request), http.StatusOK)
		b.logged(t, http.StatusOK, "")
		if row := b.onlyRow(t); fmt.Sprint(row.Cost, row.Estimated.Cost) != want {
			t.Errorf("%s: got %+v, want the cost and its estimated part %s", answer, row, want)
		}
	}
}
