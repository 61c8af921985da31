package proxy

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"reflect"
	"strings"
	"sync"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// editCase is a request, as "PATH FIELDS", and either the fields that the server must get or the status and a part of
// the error. The fields omit the model.
type editCase struct{ request, want string }

// expectEdits needs servers that respond with the request body.
func (b *bed) expectEdits(t *testing.T, model string, cases []editCase, headers ...string) {
	t.Helper()
	for _, c := range cases {
		path, fields, _ := strings.Cut(c.request, " ")
		body := strings.TrimSuffix(fmt.Sprintf(`{"model":%q,%s`, model, fields), ",") + "}"
		got := b.answer(t, "POST "+path+" "+body, headers...)
		if part, isError := strings.CutPrefix(c.want, "400 "); isError {
			if !strings.HasPrefix(got, "400 ") || !strings.Contains(got, part) {
				t.Errorf("%s:\n got %s\nwant %s", c.request, got, c.want)
			}
			continue
		}
		expectFields(t, c.request, strings.TrimPrefix(got, "200 "), c.want)
	}
}

// expectFields ignores the model and the order of fields, but not duplicate keys.
func expectFields(t *testing.T, what, body, fields string) {
	t.Helper()
	var got, want map[string]any
	if err := json.Unmarshal([]byte("{"+fields+"}"), &want); err != nil {
		t.Fatal(err)
	}
	err := json.Unmarshal([]byte(body), &got)
	hasDuplicates := len(gjson.Get(body, "@keys").Array()) != len(got)
	delete(got, "model")
	if err != nil || hasDuplicates || !reflect.DeepEqual(got, want) {
		t.Errorf("%s:\n got %s\nwant {%s}", what, body, fields)
	}
}

func TestRequestParameters(t *testing.T) {
	b := newBed(t, newHost(t).model("a", `models: [qwen], aliases: [fast, short, later], requestParameters: [
		{names: [fast], defaults: {temperature: 0.7, kw: {a: 1}}, overrides: {top_k: 1, seed: null, kw: {in: {think: false}}}},
		{names: [short], defaults: {max_completion_tokens: 50}, overrides: {chat_template_kwargs: {a: 1}}},
		{names: [later], overrides: {max_tokens: 2000, top_k: 1, top_p: 0.1, kw: {a: 1, b: 1}}},
		{names: [later], defaults: {top_p: 0.2}, overrides: {top_k: 2, kw: {b: 2}}}]`).
		modelServing("b", `models: [all], requestParameters: [{defaults: {top_k: 3}}]`).served(echoBody, echoBody))
	const set = `"top_k":1,"kw":{"a":1,"in":{"think":false}}`
	b.expectEdits(t, "fast", []editCase{
		{`/v1/chat/completions`, `"temperature":0.7,` + set},
		{`/v1/completions "temperature":0,"top_k":9,"seed":4`, `"temperature":0,` + set},
		{`/v1/responses "temperature":null,"kw":null`, `"temperature":0.7,` + set},
		{`/v1/messages "temperature":1,"kw":"text"`, `"temperature":1,` + set},
		{`/v1/messages "top_k":7,"top_\u006b":8,"TOP_K":9,"temperature":1,"temperature":2`, `"temperature":2,` + set},
		{
			`/v1/messages "temperature":1,"kw":{"a":5,"own":1,"in":{"think":true,"think":true,"own":2}}`,
			`"temperature":1,"top_k":1,"kw":{"a":5,"own":1,"in":{"think":false,"own":2}}`,
		},
		{`/v1/chat/completions/batch "top_k":9`, `"temperature":0.7,` + set},
		{`/invocations "top_k":9`, `"temperature":0.7,` + set},
		{`/completion "top_k":9`, `"temperature":0.7,` + set},
		{`/v1/embeddings "input":"a"`, `"input":"a"`},
	})
	const kwargs = `"chat_template_kwargs":{"a":1}`
	b.expectEdits(t, "short", []editCase{
		{`/v1/chat/completions`, `"max_tokens":50,` + kwargs},
		{`/v1/chat/completions "max_tokens":99`, `"max_tokens":99,` + kwargs},
		{`/v1/chat/completions "max_completion_tokens":99`, `"max_completion_tokens":99,` + kwargs},
		{`/v1/responses`, `"max_output_tokens":50,` + kwargs},
		{`/v1/messages/count_tokens`, kwargs},
	})
	const later = `"top_k":2,"kw":{"a":1,"b":2}`
	b.expectEdits(t, "later", []editCase{
		{`/v1/chat/completions "max_completion_tokens":9,"top_p":1`, `"max_completion_tokens":2000,"top_p":1,` + later},
		{`/v1/responses "max_output_tokens":9`, `"max_output_tokens":2000,"top_p":0.2,` + later},
		{`/v1/completions "max_tokens":9000,"min_tokens":9000`, `"max_tokens":2000,"min_tokens":2000,"top_p":0.2,` + later},
		{
			`/v1/messages "max_tokens":9000,"thinking":{"type":"enabled","budget_tokens":8000}`,
			`"max_tokens":2000,"thinking":{"type":"enabled","budget_tokens":1024},"top_p":0.2,` + later,
		},
	})
	b.expectEdits(t, "qwen", []editCase{{`/v1/chat/completions "top_k":9`, `"top_k":9`}})
	b.expectEdits(t, "all", []editCase{{`/v1/chat/completions`, `"top_k":3`}})
	got := b.answer(t, "POST /v1/completions "+zip(`{"model":"all"}`), "Content-Encoding: gzip")
	expectFields(t, "gzip", strings.TrimPrefix(got, "200 "), `"top_k":3`)
}

func TestAnOverrideOfThinkingCoversBothOfItsNames(t *testing.T) {
	b := newBed(t, newHost(t).model("a", `models: [fast], requestParameters: [{overrides: {chat_template_kwargs: {enable_thinking: false}}}]`).
		model("b", `models: [default], requestParameters: [{defaults: {chat_template_kwargs: {thinking: false}}}]`).served(echoBody, echoBody))
	const both = `"chat_template_kwargs":{"enable_thinking":false,"thinking":false}`
	b.expectEdits(t, "fast", []editCase{
		{`/v1/chat/completions`, `"chat_template_kwargs":{"enable_thinking":false}`},
		{`/v1/chat/completions "chat_template_kwargs":{"thinking":true}`, both},
		{`/v1/messages/count_tokens "chat_template_kwargs":{"thinking":null}`, both},
	})
	b.expectEdits(t, "default", []editCase{
		{`/v1/chat/completions "chat_template_kwargs":{"enable_thinking":true}`, `"chat_template_kwargs":{"enable_thinking":true,"thinking":false}`},
	})
}

func TestAHostsDefaultModelRejectsABodyThatCannotGetItsParameters(t *testing.T) {
	b := newBed(t, newHost(t).model("a", `requestParameters: [{overrides: {top_k: 1}}]`).snapshotWith(
		func(_ string, w http.ResponseWriter, r *http.Request) { echoBody(w, r) }))
	b.expectEdits(t, "any", []editCase{{`/v1/completions`, `"top_k":1`}, {`/v1/completions "top_k":NaN`, "400 must be a JSON object"}})
}

func TestAnotherModelGetsTheOriginalRequestWithItsOwnParameters(t *testing.T) {
	const first, second = `requestParameters: [{overrides: {top_k: 1, kw: {first: 1}}}]`, `requestParameters: [{defaults: {top_k: 2, kw: {second: 1}}}]`
	for model, h := range map[string]*host{
		"big":  newHost(t).fallingBack(first, second),
		"chat": newHost(t).sharing("weight: 1, "+first, "weight: 0, "+second),
	} {
		b := newBed(t, h.served(failsWith(http.StatusServiceUnavailable), echoBody))
		b.expectEdits(t, model, []editCase{{`/v1/chat/completions "top_k":9,"kw":{"own":1}`, `"top_k":9,"kw":{"own":1,"second":1}`}})
	}
}

func TestMaxOutputTokens(t *testing.T) {
	b := newBed(t, newSaltedHost(t).fallingBack("", `requestParameters: [{overrides: {max_tokens: 9000}}]`).
		tokenPolicyOn(onGateway, teamKeys+", maxOutputTokens: 100, clients: [{name: blue, maxOutputTokens: 5000}]").
		tokenPolicyOn("HTTPRoute, name: a", "maxOutputTokens: 4000").served(echoBody, echoBody))
	const red, blue = "Authorization: Bearer sk-red", "Authorization: Bearer sk-blue"
	b.expectEdits(t, "big", []editCase{
		{`/v1/chat/completions`, `"max_tokens":100`},
		{`/v1/chat/completions "max_tokens":null,"n":3`, `"max_tokens":100,"n":3`},
		{`/v1/chat/completions "max_tokens":99`, `"max_tokens":99`},
		{`/v1/chat/completions "max_completion_tokens":101`, `"max_completion_tokens":100`},
		{`/v1/chat/completions "max_completion_tokens":0`, `"max_completion_tokens":0,"max_tokens":100`},
		{`/v1/chat/completions "max_tokens":5,"max_completion_tokens":1e400,"n_predict":-1`, `"max_tokens":5,"max_completion_tokens":100,"n_predict":100`},
		{`/v1/chat/completions "max_tokens":" 3_000"`, `"max_tokens":100`},
		{`/v1/chat/completions "max_tokens":"7"`, `"max_tokens":7`},
		{`/v1/chat/completions "max_tokens":100.5`, `"max_tokens":100`},
		{`/v1/chat/completions "max_tokens":999,"max_\u0074okens":5,"Max_Tokens":999`, `"max_tokens":5`},
		{`/v1/chat/completions "max_tokens":[1]`, "400 max_tokens is [1], but it must be a number"},
		{`/v1/chat/completions "n_predict":5`, `"n_predict":5,"max_tokens":5`},
		{`/v1/completions "max_tokens":0,"echo":true`, `"max_tokens":0,"echo":true`},
		{`/v1/completions "max_tokens":null,"max_completion_tokens":5`, `"max_tokens":5,"max_completion_tokens":5`},
		{`/v1/completions "max_tokens":500,"min_tokens":500`, `"max_tokens":100,"min_tokens":100`},
		{`/v1/chat/completions "min_tokens":99`, `"max_tokens":100,"min_tokens":99`},
		{`/v1/responses "min_tokens":500`, `"max_output_tokens":100,"min_tokens":100`},
		{`/generate "sampling_params":{"min_new_tokens":500}`, `"sampling_params":{"max_new_tokens":100,"min_new_tokens":100}`},
		{`/v1/responses "background":true`, `"background":true,"max_output_tokens":100`},
		{`/v1/responses "max_output_tokens":32000`, `"max_output_tokens":100`},
		{`/v1/messages "max_tokens":32000,"thinking":{"type":"adaptive"}`, `"max_tokens":100,"thinking":{"type":"adaptive"}`},
		{`/v1/messages "max_tokens":32000,"thinking":{"type":"enabled","budget_tokens":2000}`, "400 limit of 100 output tokens; disable thinking"},
		{`/v1/messages/count_tokens`, ``},
		{`/v1/embeddings`, ``},
		{`/api/chat "options":{"num_predict":-1,"seed":1}`, `"options":{"num_predict":100,"seed":1}`},
		{`/generate "sampling_params":[{}` + strings.Repeat(",{}", 20_000) + `]`, "400 split the batch"},
		{`/generate`, `"sampling_params":{"max_new_tokens":100}`},
		{`/generate "sampling_params":[{"max_new_tokens":999},{},{"max_new_tokens":1}]`, `"sampling_params":[{"max_new_tokens":100},{"max_new_tokens":100},{"max_new_tokens":1}]`},
	}, red)
	b.expectEdits(t, "big", []editCase{
		{`/v1/messages "max_tokens":32000,"thinking":{"type":"enabled","budget_tokens":31999}`, `"max_tokens":4000,"thinking":{"type":"enabled","budget_tokens":2000}`},
		{`/v1/messages "max_tokens":32000,"thinking":{"type":"enabled","budget_tokens":3000}`, `"max_tokens":4000,"thinking":{"type":"enabled","budget_tokens":3000}`},
	}, blue)
	b.expectEdits(t, "small", []editCase{{`/v1/chat/completions "max_tokens":1`, `"max_tokens":5000`}}, blue)

	for fields, want := range map[string]string{`,"max_tokens":101`: "100", `,"max_tokens":100`: "", ``: ""} {
		if got := b.startChat(t, `{"model":"big"`+fields+`}`, red).Header.Get(tokenpolicy.LoweredHeader); got != want {
			t.Errorf("with %q, the header is %q, want %q", fields, got, want)
		}
	}
}

func TestAFallbackKeepsTheCapOfTheFirstModel(t *testing.T) {
	b := newBed(t, newHost(t).fallingBack("", "").tokenPolicyOn("HTTPRoute, name: a", "maxOutputTokens: 100").served(failsWith(http.StatusBadGateway), echoBody))
	b.expectEdits(t, "big", []editCase{{`/v1/chat/completions "max_tokens":999`, `"max_tokens":100`}})
	b.expectEdits(t, "small", []editCase{{`/v1/chat/completions "max_tokens":999`, `"max_tokens":999`}})
}

func TestACapLeavesOtherApplicationsAlone(t *testing.T) {
	b := newBed(t, addTokenPolicy(snapshot(backend(t, http.HandlerFunc(echoBody))), withCap(100)))
	b.expectEdits(t, "any", []editCase{{`/users/1/messages`, ``}, {`/orders`, ``}, {`/v1/messages`, `"max_tokens":100`}})
}

func withCap(tokens int32) tokenpolicy.Config {
	return tokenpolicy.Config{MaxOutputTokens: tokens}
}

func TestTokensAreReservedForTheEditedLimit(t *testing.T) {
	policy := withCap(100)
	policy.TokensPerHour, policy.ReservedOutputTokens = 10_000, 4096
	b := newBed(t, addTokenPolicy(countingSnapshot(t), policy))
	header, _ := b.expectChat(t, http.StatusOK, `{"max_tokens":32000}`)
	if left := gjson.Parse(header.Get("X-Ratelimit-Remaining-Tokens")).Int(); left < 9800 {
		t.Errorf("%d tokens remain after a reservation for 100 output tokens", left)
	}
}

func TestARejectedLimitIsRemovedOnlyIfTheProxyAddedIt(t *testing.T) {
	const tooHigh = "Requested token count exceeds the model's maximum context length of 64 tokens."
	const aboveContext = "max_completion_tokens is too large: 100.This model supports at most 64 completion tokens."
	for name, c := range map[string]struct{ path, fields, message, want string }{
		"an added limit":          {"chat/completions", ``, tooHigh, "200: 100 none"},
		"the client's limit":      {"chat/completions", `,"max_tokens":999`, tooHigh, "400: 100"},
		"a list of prompts":       {"completions", `,"prompt":["a","b"]`, tooHigh, "200: 100 16"},
		"a list of chats":         {"chat/completions/batch", `,"messages":[[{}],[{}]]`, tooHigh, "400: 100"},
		"SGLang's chat API":       {"chat/completions", ``, aboveContext, "200: 100 none"},
		"an error that quotes it": {"chat/completions", ``, "invalid input: " + tooHigh, "400: 100"},
		"both attempts fail":      {"chat/completions", `,"fails":true`, tooHigh, "400: 100 none"},
	} {
		var mu sync.Mutex
		var limits string
		policy := withCap(100)
		policy.RequestsPerMinute = 1
		b := newBed(t, addTokenPolicy(snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			mu.Lock()
			defer mu.Unlock()
			limit := gjson.GetBytes(body, "max_tokens")
			if limit.Exists() {
				limits += " " + limit.Raw
			} else {
				limits += " none"
			}
			if limit.Int() > 64 || gjson.GetBytes(body, "fails").Bool() {
				answerWith(http.StatusBadRequest, fmt.Sprintf(`{"error":{"message":%q}}`, c.message))(w, r)
			}
		}))), policy))
		status := b.answer(t, `POST /v1/`+c.path+` {"model":"a"`+c.fields+`}`)[:3]
		mu.Lock()
		if got := status + ":" + limits; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
		mu.Unlock()
	}
}

func TestACapAndTheLimitsOfAProvider(t *testing.T) {
	setsLimit := func(c *aiservice.Config) { c.Set = map[string]json.RawMessage{"max_tokens": []byte("999")} }
	dropsLimit := func(c *aiservice.Config) { c.Drop = []string{"max_tokens"} }
	for name, c := range map[string]struct {
		cap    int32
		fields string
		change func(*aiservice.Config)
		want   int64
	}{
		"defaultMaxTokens is lower": {cap: 100, want: 9},
		"the cap is lower":          {cap: 5, want: 5},
		"the client sets a limit":   {cap: 100, fields: `,"max_completion_tokens":999`, want: 100},
		"the service sets a limit":  {cap: 100, change: setsLimit, want: 100},
		"the service drops a limit": {cap: 5, change: dropsLimit, want: 5},
	} {
		t.Run(name, func(t *testing.T) {
			provider := &strictProvider{refusal: func(*http.Request, gjson.Result) string { return "" }}
			changes := []func(*aiservice.Config){anthropicFormat}
			if c.change != nil {
				changes = append(changes, c.change)
			}
			s := addProvider(t, snapshot(ownModel(t, http.StatusInternalServerError)), provider.ServeHTTP, changes...)
			b := newProviderBed(t, addTokenPolicy(s, withCap(c.cap)))
			b.expectChat(t, http.StatusOK, `{"model":"a","messages":[{"role":"user","content":"hi"}]`+c.fields+`}`)
			if body := provider.take()[0].body; body.Get("max_tokens").Int() != c.want {
				t.Errorf("the provider got %s, want a limit of %d", body.Raw, c.want)
			}
		})
	}
}
