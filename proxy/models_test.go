package proxy

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const defaultModel = "default"

// hostOfModels has a route and a server for each name. Like vLLM, these read neither gzip nor JSON of another type.
func hostOfModels(t testing.TB, names ...string) *ir.Snapshot {
	s := withRoutes(nil)
	for _, name := range names {
		server := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			request := struct{ Model string }{r.FormValue("model")}
			if data, _ := io.ReadAll(r.Body); strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") {
				_ = json.Unmarshal(bytes.TrimPrefix(data, []byte("\ufeff")), &request)
			}
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprintf(w, `{"model":%[1]q,"text":%[1]q}`, name+" got "+request.Model)
		}))
		route := &ir.Route{Name: name, Match: all, Backends: []ir.WeightedBackend{{Backend: name, Weight: 1}}}
		if name != defaultModel {
			route.Match.Headers = []ir.NamedValue{{Name: "x-gateway-model-name", Value: ir.Value{Kind: ir.Exact, Value: name}}}
		}
		s.Tables[0].Hosts[0].Routes = append(s.Tables[0].Hosts[0].Routes, route)
		s.Backends = append(s.Backends, ir.Backend{Name: name, Protocol: ir.HTTP1, Model: true})
		s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: name, Addresses: []ir.Endpoint{server}})
	}
	return s
}

// outcome sends a request such as "POST /v1/completions". It returns the answer of a server of hostOfModels, the listed
// models, or the status and code of an error.
func outcome(t *testing.T, c *http.Client, request string, content io.Reader, header string) string {
	t.Helper()
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(t.Context(), method, "http://llm.example.com"+path, content)
	if err != nil {
		t.Fatal(err)
	}
	if name, value, ok := strings.Cut(header, ": "); ok {
		r.Header.Set(name, value)
	}
	response, err := c.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var answer struct {
		Model string
		Data  []struct{ ID string }
		Error struct{ Code string }
	}
	switch err := json.NewDecoder(response.Body).Decode(&answer); {
	case err != nil || response.StatusCode != http.StatusOK:
		return fmt.Sprint(response.StatusCode, " ", answer.Error.Code)
	case answer.Data != nil:
		return fmt.Sprint(answer.Data)
	}
	return answer.Model
}

func TestOneBaseURLForAllModels(t *testing.T) {
	names, ctx := []string{"llama", "org/qwen"}, t.Context()
	c := openai.NewClient(option.WithBaseURL("http://llm.example.com/v1"), option.WithHTTPClient(newBed(t, hostOfModels(t, names...)).client(t)))
	list, err := c.Models.List(ctx)
	if err != nil || !slices.EqualFunc(list.Data, names, func(m openai.Model, name string) bool { return m.ID == name }) {
		t.Fatalf("the list is %v: %v", list, err)
	}
	for _, name := range names {
		model, modelErr := c.Models.Get(ctx, name)
		chat, chatErr := c.Chat.Completions.New(ctx, openai.ChatCompletionNewParams{Model: name, Messages: []openai.ChatCompletionMessageParamUnion{openai.UserMessage("hi")}})
		text, textErr := c.Completions.New(ctx, openai.CompletionNewParams{Model: openai.CompletionNewParamsModel(name)})
		vector, vectorErr := c.Embeddings.New(ctx, openai.EmbeddingNewParams{Model: name})
		audio, audioErr := c.Audio.Transcriptions.New(ctx, openai.AudioTranscriptionNewParams{Model: name, File: strings.NewReader("RIFF\x00\r\n")})
		if err := errors.Join(modelErr, chatErr, textErr, vectorErr, audioErr); err != nil {
			t.Fatal(err)
		}
		if got := slices.Compact([]string{name + " got " + model.ID, chat.Model, text.Model, vector.Model, audio.Text}); len(got) != 1 {
			t.Errorf("the answers for %s are %q", name, got)
		}
	}
	_, err = c.Embeddings.New(ctx, openai.EmbeddingNewParams{Model: "gpt"})
	if e, ok := errors.AsType[*openai.Error](err); !ok || e.StatusCode != http.StatusNotFound || e.Code != "model_not_found" {
		t.Errorf("an unknown model: %v", err)
	}
}

func TestTheListHasWhatEnginesSayOfTheirModels(t *testing.T) {
	lists := map[string]string{
		"qwen":  `{"id":"org/qwen","created":1,"owned_by":"vllm","max_model_len":262144},{"id":"sql","parent":"org/qwen"}`,
		"guest": `{"id":"org/qwen","max_model_len":1},{"id":"added","root":"a"},{"id":"guest","ID":"sql","meta":{"n_params":70553706496}}`,
		"deep":  `{"id":"deep","a":` + strings.Repeat("[", 2000) + strings.Repeat("]", 2000) + `}`,
		"large": `{"id":"large","a":"` + strings.Repeat("a", 20<<10) + `"}`,
	}
	h := newHost(t).model("qwen", withAliasChat+", paths: [/v1/completions]")
	for _, name := range []string{"guest", "deep", "large", "frozen"} {
		h.model(name, "models: ["+name+"]")
	}
	var questions atomic.Int32
	s := h.snapshotWith(func(name string, w http.ResponseWriter, r *http.Request) {
		if key := r.Header.Get("Authorization"); key != "" {
			t.Errorf("%s got the client's key %q", name, key)
		}
		if name == "frozen" {
			<-t.Context().Done()
			return
		}
		questions.Add(1)
		fmt.Fprintf(w, `{"data":[%s]}`, lists[name])
	})
	entry := func(name, card string) string {
		return fmt.Sprintf(`{"id":%q,"object":"model","created":0,"owned_by":"gangway"%s}`, name, card)
	}
	const size = `,"max_model_len":262144`
	want := `200 {"data":[` + strings.Join([]string{
		entry("chat", size), entry("deep", ""), entry("frozen", ""), entry("guest", `,"meta":{"n_params":70553706496}`),
		entry("large", ""), entry("org/qwen", size), entry("sql", `,"parent":"org/qwen"`),
	}, ",") + `],"object":"list"}` + "\n"
	b := newBed(t, s)
	gangwaytesting.Eventually(t, "the cards are listed", func(context.Context) error {
		return gangwaytesting.Equal(want, b.answer(t, "GET /v1/models", asAlice))
	})
	b.expectAnswers(t, map[string]string{"GET /v1/models/chat": "^200 " + entry("chat", size)})
	if got := int(questions.Load()); got > len(lists) {
		t.Errorf("%d engines got %d requests", len(lists), got)
	}

	for i := range s.Endpoints {
		s.Endpoints[i].Addresses = nil
		s.Backends[i].ScaleToZero = sleepingModel(0).Backends[0].ScaleToZero
	}
	b.apply(t, s)
	before := b.Demand()
	if got := b.answer(t, "GET /v1/models"); got != want {
		t.Errorf("while the models sleep:\n got %s\nwant %s", got, want)
	}
	if err := gangwaytesting.Equal(before, b.Demand()); err != nil {
		t.Errorf("the list has changed the demand: %v", err)
	}
}

func zip(text string) string {
	var out strings.Builder
	w, _ := gzip.NewWriterLevel(&out, gzip.BestSpeed)
	_, _ = io.WriteString(w, text)
	_ = w.Close()
	return out.String()
}

func TestBodiesSelectTheirModel(t *testing.T) {
	const limit, plain, found, unread, toDefault = 4 << 20, `{"model":"a/b"}`, "a/b got a/b", "400 unreadable_body", "default got "
	const claimsC, compressed = routing.ModelHeader + ": c", "Content-Encoding: gzip"
	roomy := func(o *Options) { o.MaxBufferedBodySize = limit }
	without, with := newBed(t, hostOfModels(t, "a/b", "c"), roomy).client(t), newBed(t, hostOfModels(t, "a/b", "c", defaultModel), roomy).client(t)
	for name, tc := range map[string]struct{ body, header, want, withDefault string }{
		"after images":        {`{"messages":[{"url":"data:` + strings.Repeat("A", limit/2) + `"}],"model":"a/b"}`, "", found, found},
		"escapes":             {`{"model":"\u0061\/b"}`, "", found, found},
		"gzip":                {zip(plain), compressed, found, found},
		"charset":             {plain, "Content-Type: application/json; charset=UTF-8", found, found},
		"curl":                {`{"model":"a/b","prompt":"&model=c&"}`, "Content-Type: application/x-www-form-urlencoded", found, found},
		"byte order mark":     {"\ufeff" + plain + "\r\n", "", found, found},
		"another header":      {plain, claimsC, found, found},
		"only a header":       {`{"prompt":"&model=x&"}`, claimsC, "c got ", "c got "},
		"unknown":             {`{"model":"x"}`, claimsC, "404 model_not_found", toDefault + "x"},
		"a line break":        {`{"model":"c\n"}`, "", "404 model_not_found", toDefault + "c\n"},
		"no model":            {`{}`, "", "400 missing_model", toDefault},
		"cut off":             {`{"model":"a/b"`, claimsC, unread, toDefault},
		"NaN":                 {`{"model":"a/b","n":NaN}`, claimsC, unread, unread},
		"too deep":            {`{"model":"c","x":` + strings.Repeat("[", payload.MaxDepth) + strings.Repeat("]", payload.MaxDepth) + "}", "", unread, unread},
		"no gzip":             {zip(plain)[:20], compressed, unread, toDefault},
		"another encoding":    {plain, "Content-Encoding: br", "415 unreadable_body", "415 unreadable_body"},
		"twice":               {`{"model":"a/b","model":"c"}`, "", "400 ambiguous_model", "400 ambiguous_model"},
		"too large, unzipped": {zip(plain + strings.Repeat(" ", limit)), compressed, "413 request_too_large", "413 request_too_large"},
	} {
		for c, want := range map[*http.Client]string{without: tc.want, with: tc.withDefault} {
			for framing, content := range map[string]io.Reader{"length": strings.NewReader(tc.body), "chunks": io.MultiReader(strings.NewReader(tc.body))} {
				if got := outcome(t, c, "POST /v1/completions", content, tc.header); got != want {
					t.Errorf("%s, with %s: %q, want %q", name, framing, got, want)
				}
			}
		}
	}
	for _, tc := range []struct{ request, header, want, withDefault string }{
		{"GET /v1/models", "", "[{a/b} {c}]", "[{a/b} {c}]"},
		{"GET /v1/models", claimsC, "c got ", "c got "},
		{"GET /v1/models/x", "", "404 model_not_found", toDefault},
		{"GET /v1/realtime?model=a/b", claimsC, found, found},
		{"GET /health", "", "404 route_not_found", toDefault},
		{"POST /v1/completions", "", "400 missing_model", toDefault},
	} {
		for c, want := range map[*http.Client]string{without: tc.want, with: tc.withDefault} {
			if got := outcome(t, c, tc.request, nil, tc.header); got != want {
				t.Errorf("%s %s: %q, want %q", tc.request, tc.header, got, want)
			}
		}
	}
}

func TestRoutesBeforeTheModelsDoNotBuffer(t *testing.T) {
	s := hostOfModels(t, defaultModel, "a")
	s.Tables[0].Hosts[0].Routes[0].Match.Path.Value = "/files"
	if got := outcome(t, newBed(t, s).client(t), "POST /files", bytes.NewReader(make([]byte, 2*maxBuffered)), ""); got != "default got " {
		t.Errorf("got %q", got)
	}
}

func TestBrowsersCanCallModels(t *testing.T) {
	const page = "https://chat.example.com"
	s := hostOfModels(t, "a", "b")
	b := newBed(t, s)
	preflight := func() (*http.Response, string) {
		return do(t, b.client(t), "OPTIONS http://llm.example.com/v1/completions", "Origin: "+page, "Access-Control-Request-Method: POST")
	}
	if _, got := preflight(); !strings.Contains(got, "a got") {
		t.Errorf("without a CORS filter, no server was asked: %s", got)
	}
	s.Tables[0].Hosts[0].Routes[1].CORS = &ir.CORS{AllowOrigins: []string{page}}
	b.apply(t, s)
	if r, _ := preflight(); r.Header.Get("Access-Control-Allow-Origin") != page {
		t.Errorf("%s with the headers %v", r.Status, r.Header)
	}
}

func TestOneModelDoesNotDisturbItsHost(t *testing.T) {
	sleep := func(s *ir.Snapshot) { s.Backends[1].ScaleToZero = sleepingModel(0).Backends[0].ScaleToZero }
	down := func(s *ir.Snapshot) { s.Endpoints[1].Addresses = nil }
	for name, change := range map[string]func(*ir.Snapshot){
		"is down":             down,
		"can sleep":           sleep,
		"sleeps":              func(s *ir.Snapshot) { sleep(s); down(s) },
		"needs a key":         func(s *ir.Snapshot) { addTokenPolicy(s, tokenpolicy.Config{}, "alice") },
		"has a broken plugin": func(s *ir.Snapshot) { addPlugin(t, s, nil, probePlugin("a")) },
	} {
		for _, first := range []string{"a", defaultModel} {
			s := hostOfModels(t, first, "b")
			change(s)
			if first == defaultModel {
				slices.Reverse(s.Tables[0].Hosts[0].Routes)
			}
			c := newBed(t, s).client(t)
			r, preflight := do(t, c, "OPTIONS http://llm/v1/completions", "Origin: https://example.com", "Access-Control-Request-Method: POST")
			isAnswered := strings.Contains(preflight, "b got")
			if name == "sleeps" { // b allows no page, and must not refuse those of the model that sleeps.
				isAnswered = r.Header.Get("Access-Control-Allow-Origin") == "https://example.com"
			}
			if list := outcome(t, c, "GET /v1/models", nil, ""); !isAnswered || !strings.Contains(list, "{b}") {
				t.Errorf("%s %s: the preflight got %s, and the list is %s", first, name, preflight, list)
			}
		}
	}
}

func TestLargeUploadsLeaveMemoryForSmallRequests(t *testing.T) {
	b := newBed(t, hostOfModels(t, "a"), func(o *Options) { o.BodyBufferBudget = 2 * maxBuffered })
	const start = "POST /v1/completions HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n%s"
	stalled := fmt.Sprintf(start, maxBuffered, strings.Repeat(" ", maxBuffered-1))
	b.begin(t, "80", stalled)
	gangwaytesting.Eventually(t, "the upload is in memory", func(context.Context) error {
		return gangwaytesting.Equal(int64(maxBuffered), b.limits.bodies.Used())
	})
	// This one would take all the rest.
	expectStatus(t, b.begin(t, "80", stalled+" "), http.StatusServiceUnavailable)

	large := body.New(io.LimitReader(zeros{}, maxBuffered*7/8), maxBuffered*7/8, &b.limits.bodies)
	defer large.Close()
	if err := large.Load(); err != nil {
		t.Fatal(err)
	}
	if got := outcome(t, b.client(t), "POST /v1/completions", strings.NewReader(`{"model":"a"}`), ""); got != "a got a" {
		t.Errorf("a small request got %q", got)
	}
}
