package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// nixl is vLLM with its NixlConnector. What would crash an engine or give a wrong answer fails the test.
type nixl struct {
	t *testing.T
	// version is the minor one. 20 has ids of its own. 36 also frees the blocks of a request that its handler refuses, but not
	// if the body is malformed.
	version int
	// cached is the number of tokens that prefill finds.
	cached int

	mu   sync.Mutex
	held map[string]*roleCall
}

func newNIXL(t *testing.T) *nixl {
	return &nixl{t: t, version: 10, cached: 64, held: map[string]*roleCall{}}
}

func (*nixl) protocol() string { return balancing.VLLM }

func (n *nixl) unfinished() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, c := range n.held {
		return "the blocks of " + c.body
	}
	return ""
}

// expire is the timeout of prefill.
func (n *nixl) expire() {
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.held)
}

func (n *nixl) serve(w http.ResponseWriter, c *roleCall) {
	n.mu.Lock()
	defer n.mu.Unlock()
	id, params := c.request.URL.Path+c.request.Header.Get(request.IDHeader), c.get("kv_transfer_params")
	limit := c.get("max_completion_tokens").Int() + c.get("max_tokens").Int() + c.get("max_output_tokens").Int()
	invalid := limit > 1000 || c.get("min_tokens").Int() > limit || c.get("temperature").Num < 0
	overThinks := n.version >= 36 && !params.Get("do_remote_decode").Bool() && c.get("thinking.budget_tokens").Int() >= max(limit, 1)
	malformed := c.get("stream_options").Exists() && !c.get("stream").Bool() || overThinks
	// With a salt, nobody gets what decode reads in the place of blocks that are gone.
	releasesAgain := n.held[id] == nil && params.Get("do_remote_prefill").Bool() && c.get("cache_salt").Exists() && limit == 1
	switch {
	case params.Exists() && c.request.Context().Err() != nil:
		n.t.Errorf("%s has got an abort together with %s", c.server, c.body)
	case malformed, invalid:
		if n.version >= 36 && !malformed {
			delete(n.held, id)
		}
		answerWith(http.StatusBadRequest, clientError)(w, c.request)
	case params.Get("do_remote_decode").Bool():
		if n.held[id] != nil || limit == 0 || limit > 2 || c.get("stream").Bool() || c.Role != balancing.Prefill {
			n.t.Errorf("%s cannot hand over %s with the id %s", c.server, c.body, id)
		}
		n.held[id] = c
		roleAnswer(w, c, n.cached, `,"kv_transfer_params":`+n.params(id))
	case releasesAgain && n.version >= 36:
		roleAnswer(w, c, 99, "")
	case params.Exists():
		from, prompt := n.held[id], "[tools,messages,prompt,input]"
		if from == nil || params.Raw != n.params(id) || from.Group != c.Group || from.get(prompt).Raw != c.get(prompt).Raw || c.get("n").Int() > 1 {
			n.t.Errorf("%s reads other blocks than those of %s", c.server, c.body)
		}
		delete(n.held, id)
		roleAnswer(w, c, 99, `,"kv_transfer_params":null`)
	default:
		roleAnswer(w, c, 16, "")
	}
}

func (n *nixl) params(id string) string {
	later := fmt.Sprintf(`{"do_remote_prefill":true,"remote_request_id":%q,"remote_block_ids":[[7,8]]`, id)
	switch n.version {
	case 20:
		return later + "}"
	case 36:
		return later + `,"remote_num_tokens":100}`
	}
	return `{ "remote_port":5557.0, "do_remote_prefill":true, "remote_block_ids":[7,8] }`
}

func TestVLLMHandsOverEachOperation(t *testing.T) {
	engine := newNIXL(t)
	b := newRoles(t, engine, "pa1 da1")
	ids := map[string]bool{}
	for path, start := range pairedOperations {
		for _, stream := range []string{"", `,"stream":true`} {
			if stream != "" && strings.HasSuffix(path, "completions") {
				stream += `,"stream_options":{"include_usage":true}`
			}
			for _, cached := range []int{64, 0} {
				engine.mu.Lock()
				engine.cached = cached
				engine.mu.Unlock()
				answer := b.post(http.StatusOK, path, start+stream+"}", "X-Request-Id: mine")
				calls := b.take("pd")
				if want := start + stream + `,"kv_transfer_params":` + engine.params("") + "}"; calls[1].body != want {
					t.Errorf("decode got %s, want %s", calls[1].body, want)
				}
				id := calls[0].request.Header.Get(request.IDHeader)
				if ids[id] || !strings.HasPrefix(id, "mine-") || path == "responses" && calls[0].get("store").Raw != "false" {
					t.Errorf("prefill got %s with the id %s, after %v", calls[0].body, id, ids)
				}
				ids[id] = true
				if !strings.Contains(answer, fmt.Sprintf(`_tokens":%d}`, cached)) || strings.Contains(answer, "99") {
					t.Errorf("%s: prefill has found %d tokens, and the client got %s", path, cached, answer)
				}
				l := b.logged(t, http.StatusOK, "")
				got := fmt.Sprintln(l.Prefill, l.Endpoint, l.Outcome, l.Attempts, l.InputTokens, l.OutputTokens, l.CachedTokens, l.PrefillDuration > 0)
				if want := fmt.Sprintln(b.addresses["pa1"], b.addresses["da1"], "transferred 1 100 1", cached, true); got != want {
					t.Errorf("%s%s: the log has %s, want %s", path, stream, got, want)
				}
			}
		}
	}
	b.expectOutcome("transferred", 16)
	for _, role := range []string{balancing.Prefill, balancing.Decode} {
		b.expectMetric(t, "gangway_proxy_role_request_duration_seconds", `_count{error_type="",model="llm",role="`+role+`",route="all"} 16`)
		b.expectMetric(t, "gangway_proxy_role_open_requests", `role="`+role+`",route="all"} 0`)
	}
}

func TestRequestsThatGoToDecodeAlone(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 da1", func(s *ir.Snapshot) { s.Backends[0].Balancing.PrefillDecode.MinPromptBytes = 10 })
	const prompt = `"prompt":"long enough"`
	alone := []string{
		`completions {"prompt":"short"}`, `completions {"prompt":["first","second"]}`, `completions {"prompt":[[1,2,3],[4,5,6]]}`,
		`responses {"input":"long enough","previous_response_id":"resp_1"}`, `responses {"input":"long enough","background":true}`,
		`responses {"input":"long enough","truncation":"auto"}`, `embeddings {"input":"long enough"}`,
		"messages/count_tokens " + pairedChat, "invocations " + pairedChat, "own/path " + pairedChat,
		"chat/completions " + pairedChatWith(`"tool_choice":"required"`), "messages " + pairedChatWith(`"tool_choice":{"type":"any"}`),
		"chat/completions " + pairedChatWith(`"tool_choice":{"function":{"name":"f"}}`),
	}
	for member := range strings.FieldsSeq(`"n":2 "n":"2" "best_of":2 "use_beam_search":true "echo":true "prompt_logprobs":0 "prompt_embeds":"x" "truncate_prompt_tokens":-1`) {
		alone = append(alone, "completions {"+prompt+","+member+"}")
	}
	for _, request := range alone {
		path, body, _ := strings.Cut(request, " ")
		if answer := b.post(http.StatusOK, path, body); b.take("d")[0].body != body || !strings.Contains(answer, `_tokens":16}`) {
			t.Errorf("%s was changed, or its answer %s", request, answer)
		}
	}
	b.expectOutcome("short_prompt", 1)
	b.expectOutcome("unsuited", len(alone)-1)
	b.expectAnswers(t, map[string]string{"GET /v1/models": "^200"})
	b.take("d")
	b.post(http.StatusOK, "completions", `{"prompt":["long enough"],"n":1,"echo":false,"prompt_logprobs":null}`)
	b.post(http.StatusOK, "messages", pairedChatWith(`"tool_choice":{"type":"auto"}`))
	b.take("pdpd")
}

func TestPromptsThatCanDifferGoToDecodeAlone(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 da1")
	withPart := func(part string) string {
		return `{"messages":[{"content":[{"text":"a"},` + part + `],"role":"user"}]}`
	}
	for _, c := range []struct{ calls, path, body string }{
		{"d", "chat/completions", pairedChatWith(`"chat_template":"{{ lipsum() }}"`)},
		{"d", "chat/completions", pairedChatWith(`"chat_template_kwargs":{"chat_template":"{{ lipsum() }}"}`)},
		{"pd", "chat/completions", pairedChatWith(`"chat_template":null,"chat_template_kwargs":{"enable_thinking":false}`)},
		{"d", "chat/completions", withPart(`{"image_url":{"detail":"auto","url":"https://example.com/now.png"}}`)},
		{"d", "chat/completions", withPart(`{"video_ur\u006c":{"\u0075rl" : "file:///now.mp4"}}`)},
		{"d", "chat/completions", withPart(`{"image_url":{"url":"data:image/png;base64,AA"},"uuid":"mine"}`)},
		{"pd", "chat/completions", withPart(`{"image_url":{"url":"data:image/png;base64,AA"},"uuid":null}`)},
		{"d", "messages", withPart(`{"source":{"type":"url","url":"https://example.com/now.png"}}`)},
		{"pd", "messages", withPart(`{"type":"tool_use","input":{"url":"https://example.com","uuid":"a"}}`)},
		{"d", "responses", `{"input":[{"content":[{"image_url":"https://example.com/now.png"}]}]}`},
		{"d", "responses", `{"input":"a","tools":[{"type":"function"},{"type":"function","type":"mcp"}]}`},
		{"d", "responses", `{"input":[{"type":"additional_tools","tools":[{"type":"mcp"}]},{"role":"user","content":"a"}]}`},
		{"d", "responses", `{"input":[{"type":"tool_search_output","tools":[{"type":"code_interpreter"}]}]}`},
		{"pd", "responses", `{"input":[{"type":"additional_tools","tools":[{"type":"namespace","tools":[{"type":"function"}]}]}]}`},
		{"pd", "responses", `{"input":"a","tools":[{"type":"custom"},{"type":"web_search","external_web_access":false}]}`},
		{"pd", "chat/completions", pairedChatWith(`"tools":[{"type":"mcp"}],"conversation":"c"`)},
		{"pd", "responses", `{"input":"a","tools":[{"type":"function","parameters":{"properties":{"image_url":{"type":"string"}}}}]}`},
	} {
		b.post(http.StatusOK, c.path, c.body)
		b.take(c.calls)
	}
}

func TestNoServerOfAPairGetsTheTransferParamsOfAClient(t *testing.T) {
	const foreign = `"kv_transfer_params":{"remote_host":"elsewhere"},"bootstrap_h\u006fst":"elsewhere","disagg_prefill_dp_rank":"elsewhere","vllm_xargs":{"kv_transfer_params":"elsewhere"}`
	for engine, want := range map[roleEngine]string{newNIXL(t): "pddd", newBootstrap(t): "ppddd"} {
		b := newRoles(t, engine, "pa1 da1")
		b.post(http.StatusOK, "chat/completions", pairedChatWith(foreign))
		b.post(http.StatusOK, "chat/completions", zip(pairedChatWith(foreign+`,"best_of":2`)), "Content-Encoding: gzip")
		b.post(http.StatusOK, "tokenize", pairedChatWith(foreign))
		b.post(http.StatusBadRequest, "chat/completions", pairedChatWith(foreign+`,"temperature":NaN`))
		for _, c := range b.take(want) {
			if strings.Contains(c.body, "elsewhere") {
				t.Errorf("%s got %s", c.server, c.body)
			}
		}
	}
}

func TestDecodeComputesThePromptWithoutAHandOver(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 da1")
	const params = `"kv_transfer_params":{"do_remote_prefill":true}`
	answers := []http.HandlerFunc{
		func(w http.ResponseWriter, _ *http.Request) { // It has no end.
			_, err := io.WriteString(w, "{"+params+`,"text":"`)
			for text := strings.Repeat("x", 32<<10); err == nil; {
				_, err = io.WriteString(w, text)
			}
		},
		streaming(answered), answerWith(http.StatusOK, "{"+params+"}", "Content-Length", "1000000000"),
	}
	for _, text := range []string{
		"", "<html>", `{}`, `{"kv_transfer_params":null}`, `{"kv_transfer_params":{ }}`, `{"kv_transfer_params":"x"}`, `{"a":{` + params + `}}`, "{" + params,
		`{"kv_transfer_params":{"do_remote_prefill":true,"remote_block_ids":[ ]}}`, `{"kv_transfer_params":{"do_remote_prefill":true,"remote_block_ids":[[], []]}}`,
		`{"kv_transfer_params":{"a":"\x"}}`, "{" + params + `,"a":` + strings.Repeat("[", 500_000), "{" + params + `,"a":"` + strings.Repeat("x", 5<<20) + `"}`,
	} {
		answers = append(answers, answerWith(http.StatusOK, text))
	}
	for i, h := range answers {
		b.failFirst(balancing.Prefill, h)
		if answer := b.post(http.StatusOK, "chat/completions", pairedChat); b.take("pd")[1].body != pairedChat || !strings.Contains(answer, `"cached_tokens":16`) {
			t.Errorf("after answer %d of prefill, decode got a hand-over, or the client %s", i, answer)
		}
	}
	b.expectOutcome("no_hand_over", len(answers))
	b.expectMetric(t, "gangway_proxy_stranded_hand_overs_total", "} 9") // All that are too long, or no JSON.
	b.post(http.StatusOK, "chat/completions", pairedChat)
	b.expectOutcome("transferred", 1)
}

func TestARefusedRequestStrandsNoBlocks(t *testing.T) {
	for _, version := range []int{10, 20, 36} {
		engine := newNIXL(t)
		engine.version = version
		b := newRoles(t, engine, "pa1 da1")
		refuse := func(path, members string) {
			t.Helper()
			b.post(http.StatusBadRequest, path, pairedChatWith(members))
			if calls := b.take("pdd"); calls[2].get("cache_salt").Str == "" {
				t.Errorf("the blocks are read without a salt: %s", calls[2].body)
			}
			awaitIdle(t, engine)
		}
		for path := range pairedOperations {
			limit := map[bool]string{true: `"max_output_tokens"`, false: `"max_tokens"`}[path == "responses"]
			for _, members := range []string{":5000", `:5000,"stream":true,"stream_options":{"include_usage":true}`, `:5,"min_tokens":6`, `:5,"stream_options":{}`} {
				refuse(path, limit+members)
			}
		}
		if version == 36 {
			refuse("messages", `"max_tokens":5,"thinking":{"type":"enabled","budget_tokens":1024}`)
		}
		if answer := b.post(http.StatusBadRequest, "chat/completions", pairedChatWith(`"temperature":-1`)); answer != clientError {
			t.Errorf("the client got %s in place of the error of prefill", answer)
		}
		b.take("p")
		b.expectMetric(t, "gangway_proxy_stranded_hand_overs_total", "} 0")
	}
}

func TestAHandOverIsFreedHoweverDecodeRefuses(t *testing.T) {
	// A keep-alive comment ends the wait for the first event.
	const begins = ": keep-alive\n\n"
	const full = `{"error":{"message":"The request queue is full.","code":503}}`
	for name, c := range map[string]struct {
		refusal http.HandlerFunc
		status  int
	}{
		"in its first event":     {streaming(eventOf(clientError)), http.StatusOK},
		"for lack of room":       {answerWith(http.StatusServiceUnavailable, full), http.StatusServiceUnavailable},
		"with a rate limit":      {answerWith(http.StatusTooManyRequests, ""), http.StatusTooManyRequests},
		"after its stream began": {nil, http.StatusOK},
	} {
		t.Run(name, func(t *testing.T) {
			engine, began := newNIXL(t), make(chan struct{})
			b := newRoles(t, engine, "pa1 da1")
			if c.refusal == nil {
				c.refusal = func(w http.ResponseWriter, r *http.Request) {
					streaming(begins)(w, r)
					b.await(began)
					streaming(eventOf(clientError))(w, r)
				}
			}
			b.failFirst(balancing.Decode, c.refusal)
			answer := expectStatus(t, b.begin(t, "80", chatText(streamedChat)), c.status)
			close(began)
			_, _ = io.Copy(io.Discard, answer.Body)
			b.take("pdd")
			awaitIdle(t, engine)
			b.awaitFreeBudget(t)
			b.expectMetric(t, "gangway_proxy_stranded_hand_overs_total", "} 0")
		})
	}
}

func TestAHandOverThatCannotBeFreedIsCounted(t *testing.T) {
	engine := newNIXL(t)
	b := newRoles(t, engine, "pa1 da1")
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		if c.Role == balancing.Decode {
			answerWith(http.StatusBadRequest, clientError)(w, c.request)
		}
		return c.Role == balancing.Decode
	})
	b.post(http.StatusBadRequest, "chat/completions", pairedChat)
	b.take("pdd")
	b.expectMetric(t, "gangway_proxy_stranded_hand_overs_total", "} 1")
	engine.expire()
}

func TestAnotherServerFreesTheHandOverOfAFullOne(t *testing.T) {
	engine := newNIXL(t)
	b := newRoles(t, engine, "pa1 da1 da2")
	b.failFirst(balancing.Decode, answerWith(http.StatusServiceUnavailable, fullQueue))
	b.post(http.StatusOK, "chat/completions", streamedChat)
	awaitIdle(t, engine)
	b.mu.Lock()
	defer b.mu.Unlock()
	// The release and the second attempt have no order.
	var full, releases []string
	for _, c := range b.calls {
		if c.get("cache_salt").Exists() {
			releases = append(releases, c.server)
		} else if c.Role == balancing.Decode {
			full = append(full, c.server)
		}
	}
	if len(full) != 2 || len(releases) != 1 || releases[0] == full[0] {
		t.Errorf("the attempts went to %v, and the releases to %v", full, releases)
	}
}

func TestAClientThatLeavesStrandsNoBlocks(t *testing.T) {
	for name, c := range map[string]struct{ role, request, calls string }{
		"during prefill":            {balancing.Prefill, pairedChatWith(`"max_tokens":500`), "pd"},
		"before the first event":    {balancing.Decode, streamedChat, "pd"},
		"after the opening":         {"opening", streamedChat, "pd"},
		"before an unstreamed text": {balancing.Decode, pairedChat, "pd"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newRoles(t, newNIXL(t), "pa1 da1")
			arrived, left := make(chan struct{}), make(chan struct{})
			b.intercept(func(w http.ResponseWriter, call *roleCall) bool {
				opens := c.role == "opening" && call.Role == balancing.Decode
				if opens {
					streaming(eventOf(`{"type":"response.created"}`))(w, call.request)
				}
				if opens || call.Role == c.role {
					close(arrived)
					b.await(left)
					select { // An abort would come within this time.
					case <-call.request.Context().Done():
					case <-time.After(200 * time.Millisecond):
					}
				}
				return false
			})
			client := b.begin(t, "80", chatText(c.request))
			b.await(arrived)
			if c.role == "opening" {
				expectStatus(t, client, http.StatusOK)
			}
			_ = client.Close()
			if c.role == balancing.Prefill {
				b.logged(t, statusDisconnected, request.ErrDisconnected.Error())
			}
			close(left)
			if calls := b.take(c.calls); c.role == balancing.Prefill && calls[1].get("max_tokens").Int() != 1 {
				t.Errorf("decode generates for nobody: %s", calls[1].body)
			}
			b.expectMetric(t, "gangway_proxy_role_open_requests", `role="decode",route="all"} 0`)
		})
	}
}

func TestEachFailureOfDecodeBeforeItsFirstTokenIsCounted(t *testing.T) {
	crash := func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
	for name, failure := range map[string]http.HandlerFunc{"an error event": streaming(eventOf(engineError)), "a crash": crash} {
		for when, opens := range map[string]bool{" after the opening": true, " after the client has left": false} {
			t.Run(name+when, func(t *testing.T) {
				engine, fail := newNIXL(t), make(chan struct{})
				b := newRoles(t, engine, "pa1 da1 da2")
				b.failFirst(balancing.Decode, func(w http.ResponseWriter, r *http.Request) {
					if opens {
						streaming(eventOf(`{"type":"response.created"}`))(w, r)
					}
					b.await(fail)
					failure(w, r)
				})
				client := b.begin(t, "80", chatText(streamedChat))
				b.take("pd")
				if opens {
					expectStatus(t, client, http.StatusOK)
				} else {
					_ = client.SetReadDeadline(time.Now().Add(time.Second))
					_, _ = io.ReadAll(client)
					_ = client.Close()
					b.expectEjected(t, 1) // The data plane has noticed it.
				}
				close(fail)
				b.expectMetric(t, "gangway_proxy_stranded_hand_overs_total", "} 1")
				engine.expire()
			})
		}
	}
}

func TestAClientThatLeavesAfterTheHandOverEndsDecode(t *testing.T) {
	engine := newNIXL(t)
	b := newRoles(t, engine, "pa1 da1")
	b.failFirst(balancing.Decode, freezing(tokenEvent))
	client := b.begin(t, "80", chatText(streamedChat))
	expectStatus(t, client, http.StatusOK)
	b.expectMetric(t, "gangway_proxy_role_open_requests", `role="decode",route="all"} 1`)
	b.awaitFreeBudget(t)
	_ = client.Close()
	b.expectMetric(t, "gangway_proxy_role_open_requests", `role="decode",route="all"} 0`)
	engine.expire()
}

func TestARetryBeginsWithPrefill(t *testing.T) {
	retry := func(s *ir.Snapshot) {
		s.Tables[0].Hosts[0].Routes[0].Retry = &ir.Retry{Attempts: 1, Statuses: []int{500}}
	}
	for name, c := range map[string]struct {
		role    string
		failure http.HandlerFunc
		servers string
		calls   string
	}{
		"decode fails":                {balancing.Decode, answerWith(500, engineError), "pa1 da1", "pdpd"},
		"decode's stream fails":       {balancing.Decode, streaming(eventOf(engineError)), "pa1 da1", "pdpd"},
		"prefill is full":             {balancing.Prefill, answerWith(429, fullQueue), "pa1 pa2 da1", "ppd"},
		"prefill's engine has died":   {balancing.Prefill, answerWith(400, deadEngine), "pa1 pb1 da1 db1", "ppd"},
		"the only prefill is loading": {balancing.Prefill, answerWith(503, "loading"), "pa1 da1", "pd"},
	} {
		t.Run(name, func(t *testing.T) {
			engine := newNIXL(t)
			b := newRoles(t, engine, c.servers, retry)
			b.failFirst(c.role, c.failure)
			b.post(http.StatusOK, "chat/completions", streamedChat)
			calls := b.take(c.calls)
			if last := calls[len(calls)-1]; last.request.Header.Get(request.IDHeader) == calls[0].request.Header.Get(request.IDHeader) {
				t.Error("both attempts have one id")
			}
			if l := b.logged(t, http.StatusOK, ""); l.Attempts != 2 || l.InputTokens != 100 {
				t.Errorf("the log has %+v", l)
			}
			b.expectMetric(t, "gangway_proxy_stranded_hand_overs_total", fmt.Sprint("} ", strings.Count(c.calls, "d")-1))
			engine.expire()
		})
	}
}

func TestVLLMServersThatAcceptNoConnections(t *testing.T) {
	for servers, want := range map[string]string{"pa1 da1- da2- da3": "pd", "pa1- pa2- pa3 da1": "pd", "pa1- da1": "d", "da1 pb1": "d"} {
		b := newRoles(t, newNIXL(t), servers)
		for range 3 {
			b.post(http.StatusOK, "responses", `{"input":"hi"}`)
			b.take(want)
		}
		b.expectOutcome(map[string]string{"pd": "transferred", "d": "no_prefill"}[want], 3)
	}
}

func TestAFrozenPrefillServerIsAvoided(t *testing.T) {
	// freeze returns the function that lets the server of the first call go on.
	freeze := func(b *roles) (thaw func()) {
		thawed, frozen := make(chan struct{}), make(chan string, 1)
		b.intercept(func(_ http.ResponseWriter, c *roleCall) bool {
			select {
			case frozen <- c.server:
				b.await(thawed)
			default:
			}
			return false
		})
		return func() { close(thawed) }
	}
	t.Run("after its client has given up", func(t *testing.T) {
		b := newRoles(t, newNIXL(t), "pa1 pa2 da1 da2")
		thaw, client := freeze(b), b.begin(t, "80", chatText(pairedChat))
		frozen := b.take("p")[0].server
		_ = client.SetReadDeadline(time.Now().Add(time.Second))
		_, _ = io.ReadAll(client)
		_ = client.Close()
		b.expectEjected(t, 1)
		for range 4 {
			b.post(http.StatusOK, "chat/completions", pairedChat)
			if b.take("pd")[0].server == frozen {
				t.Error("the frozen server got a request")
			}
		}
		thaw()
		b.expectEjected(t, 0)
		b.take("d")
	})
	t.Run("after timeouts.firstToken", func(t *testing.T) {
		gangwaytesting.Variant(t)
		t.Parallel()
		b := newRoles(t, newNIXL(t), "pa1 pa2 da1", withTimeouts(balancing.Timeouts{FirstToken: shortTimeout}))
		thaw := freeze(b)
		b.post(http.StatusOK, "chat/completions", streamedChat)
		b.take("ppd")
		b.expectEjected(t, 1)
		thaw()
		b.take("d")
	})
	t.Run("and its client gets the timeout of the route", func(t *testing.T) {
		b := newRoles(t, newNIXL(t), "pa1 da1", func(s *ir.Snapshot) { s.Tables[0].Hosts[0].Routes[0].RequestTimeout = time.Second })
		thaw := freeze(b)
		b.post(http.StatusGatewayTimeout, "chat/completions", pairedChat)
		b.take("p")
		thaw()
		b.take("d")
	})
}

func TestAPrefillServerIsDrainedWhenItsHandOverIsRead(t *testing.T) {
	b := newRoles(t, newNIXL(t), "pa1 da1")
	read, end := make(chan struct{}), make(chan struct{})
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		if c.Role == balancing.Decode {
			b.await(read)
			streaming(tokenEvent)(w, c.request)
			b.await(end)
		}
		return false
	})
	client := b.begin(t, "80", chatText(streamedChat))
	b.take("pd")
	// All servers have one IP address. So the drain has the stream of decode too.
	b.settings.Servers = nil
	b.apply(t, b.snapshot)
	b.upstream.Load().Advise(demand.Advice{"llm": {Draining: map[string][]string{"pod": {"127.0.0.1"}}}})
	awaitLeft := func(want int) {
		t.Helper()
		gangwaytesting.Eventually(t, "the drain is reported", func(context.Context) error {
			return gangwaytesting.Equal(map[string]int{"pod": want}, b.upstream.Load().Sample()["llm"].Draining)
		})
	}
	awaitLeft(2)
	close(read)
	awaitLeft(1)
	close(end)
	_, _ = io.Copy(io.Discard, expectStatus(t, client, http.StatusOK).Body)
	awaitLeft(0)
}
