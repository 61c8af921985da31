package proxy

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const withAliasChat = "models: [org/qwen, sql], aliases: [chat]"

// addAlias adds a route for an alias before the others. Its backend must exist.
func addAlias(s *ir.Snapshot, name, model, backend string) {
	addModel(s, exactly(name), backend).Filters = []ir.FilterRef{{Name: routerules.Filter, Policy: routerules.Rules{Alias: name, Model: model}.Encode(), Optional: true}}
}

func TestServersGetTheModelOfAnAlias(t *testing.T) {
	const formType = "Content-Type: multipart/form-data; boundary=b"
	form := func(model string) string {
		return "--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\nchat\r\n--b\r\nContent-Disposition: form-data; name=\"model\"\r\n\r\n" + model + "\r\n--b--"
	}
	h := newHost(t).model("qwen", withAliasChat).route(`gangway.dev/model-aliases: '{"mine": "theirs"}'`,
		`{matches: [{headers: [{name: x-gateway-model-name, value: mine}]}], backendRefs: [{name: engine, port: 80}]}`)
	b := newBed(t, h.snapshotWith(func(name string, w http.ResponseWriter, r *http.Request) {
		content, _ := io.ReadAll(r.Body)
		fmt.Fprintf(w, "%s got %s ?%s %s", name, r.Header.Get(routing.ModelHeader), r.URL.RawQuery, content)
	}))
	for _, c := range []struct{ request, header, want string }{
		{`POST /v1/completions { "prompt":"chat", "model" : "ch\u0061t","n":1.0}`, "", `qwen got org/qwen ? { "prompt":"chat", "model" : "org/qwen","n":1.0}`},
		{`POST /v1/completions {"model":"sql"}`, "", `qwen got sql ? {"model":"sql"}`},
		{`POST /v1/completions {"model":"mine"}`, "", `engine got theirs ? {"model":"theirs"}`},
		{"POST /v1/messages " + zip(`{"model":"chat"}`), "Content-Encoding: gzip", `qwen got org/qwen ? {"model":"org/qwen"}`},
		{"POST /v1/audio/transcriptions " + form("chat"), formType, "qwen got org/qwen ? " + form("org/qwen")},
		{"GET /v1/realtime?z=%7e&model=ch%61t&a=chat", "", "qwen got org/qwen ?z=%7e&model=org%2Fqwen&a=chat "},
		{`POST /tokenize {}`, routing.ModelHeader + ": chat", `qwen got org/qwen ? {}`},
	} {
		if got := b.answer(t, c.request, slices.DeleteFunc([]string{c.header}, func(h string) bool { return h == "" })...); got != "200 "+c.want {
			t.Errorf("%q:\n got %q\nwant %q", c.request, got, c.want)
		}
	}
	b.expectAnswers(t, map[string]string{"GET /v1/models": `"chat".*"mine".*"org/qwen".*"sql"`, "GET /v1/models/chat": `^200 {"id":"chat"`})
}

func TestAnswersHaveTheAlias(t *testing.T) {
	const events = "text/event-stream"
	// In these answers, <> is the place of the model.
	for name, c := range map[string]struct{ path, contentType, text string }{
		"a completion": {"/v1/completions", "application/json; charset=utf-8", `{"choices":[{"model":"org/qwen","text":"\"model\":\"org/qwen\""}], "model" : "<>"}`},
		"embeddings":   {"/v1/embeddings", "application/json", `{"data":[` + strings.Repeat("0.5,", 100_000) + `1],"model":"<>"}`},
		"a chat":       {"/v1/chat/completions", events, strings.Repeat(`data: {"model":"<>","choices":[{"delta":{"content":"model"}}]}`+"\n\n", 3) + "data: [DONE]\n\n"},
		"Anthropic":    {"/v1/messages", events, "event: message_start\n" + `data: {"type":"message_start","message":{"content":[{"input":{"model":"a"}}],"model":"<>"}}` + "\n\nevent: message_stop\ndata: {\"type\":\"message_stop\"}\n\n"},
		"a response":   {"/v1/responses", events, `data: {"type":"response.completed","response":{"metadata":{"model":"a"},"model":"<>"}}` + "\n\n"},
		"Ollama":       {"/api/chat", "application/x-ndjson", `{"model":"<>","message":{"model":"a"}}` + "\n" + `{"model":"<>","done":true}` + "\n"},
		"speech":       {"/v1/audio/speech", "audio/wav", `RIFF{"model":"org/qwen"}`},
	} {
		t.Run(name, func(t *testing.T) {
			for _, encoding := range []string{"identity", "gzip"} {
				b := newBed(t, newHost(t).model("qwen", withAliasChat).snapshotWith(func(_ string, w http.ResponseWriter, _ *http.Request) {
					text := strings.ReplaceAll(c.text, "<>", "org/qwen")
					w.Header().Set("Content-Type", c.contentType)
					if encoding == "gzip" {
						w.Header().Set("Content-Encoding", encoding)
						text = zip(text)
					}
					_, _ = io.WriteString(w, text)
				}))
				for _, model := range []string{"chat", "org/qwen"} {
					if got, want := b.answer(t, fmt.Sprintf(`POST %s {"model":%q}`, c.path, model)), "200 "+strings.ReplaceAll(c.text, "<>", model); got != want {
						t.Errorf("%s with %s:\n got %.300q\nwant %.300q", model, encoding, got, want)
					}
				}
			}
		})
	}
}

func TestAnAliasHasThePoliciesOfItsModel(t *testing.T) {
	b := newBed(t, newHost(t).model("qwen", withAliasChat+", paths: [/v1]").model("open", "models: [open]").requireKey("qwen").snapshot())
	b.expectAnswers(t, map[string]string{`POST /v1/completions {"model":"chat"}`: "^401", "GET /v1/models": `"data":\[{"id":"open"[^}]*}\]`})
	b.expectAnswers(t, map[string]string{`POST /tokenize {"model":"chat"}`: "^404.*path_closed"}, "Authorization: Bearer "+aliceKey)

	// Where the backend is not known to be a model, the counter of a model goes by its name.
	s := countingSnapshot(t)
	addModel(s, exactly("qwen"), "llm")
	addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 5, Scope: tokenpolicy.ScopeModel})
	policy := s.Tables[0].Hosts[0].Routes[0].Filters
	addAlias(s, "chat", "qwen", "llm")
	s.Tables[0].Hosts[0].Routes[0].Filters = append(s.Tables[0].Hosts[0].Routes[0].Filters, policy...)
	b = newBed(t, s)
	b.expectChat(t, http.StatusOK, `{"model":"qwen","max_tokens":1}`)
	b.expectChat(t, http.StatusTooManyRequests, `{"model":"chat","max_tokens":1}`)
}

// namesItsModel answers with the model that it was asked for, in two places.
func namesItsModel(w http.ResponseWriter, r *http.Request) {
	content, _ := io.ReadAll(r.Body)
	w.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(w, `{"got":%s,%s`, content, content[1:])
}

func TestAnAliasWithAFallback(t *testing.T) {
	s := snapshot()
	addAlias(s, "chat", "qwen", "llm")
	b := newProviderBed(t, addProvider(t, s, namesItsModel))
	wantAnswer(t, b.startChat(t, `{"model":"chat"}`), `{"got":{"model":"theirs"},"model":"chat"}`)
}

func TestAnAliasWakesItsModel(t *testing.T) {
	withServers := func(servers ...ir.Endpoint) *ir.Snapshot {
		s := sleepingModel(time.Hour, servers...)
		addAlias(s, "chat", "qwen", "llm")
		return s
	}
	b, awake := newBed(t, withServers()), withServers(backend(t, http.HandlerFunc(namesItsModel)))
	go func() {
		for b.Demand()["llm"] != demand.Active {
			select {
			case <-b.DemandChanged():
			case <-t.Context().Done():
				return
			}
		}
		b.apply(t, awake)
	}()
	if _, got := b.expectChat(t, http.StatusOK, `{"model":"chat"}`); got != `{"got":{"model":"qwen"},"model":"chat"}` {
		t.Errorf("got %s", got)
	}
}

func TestStoredResponsesOutlastTheMoveOfTheirAlias(t *testing.T) {
	_, servers := newStores(t, 4)
	aliasOf := func(model string) *ir.Snapshot {
		s := withRoutes(nil)
		addModel(s, exactly("old"), "old", servers[:2]...)
		addModel(s, exactly("new"), "new", servers[2:]...)
		addAlias(s, "chat", model, model)
		return storing(s)
	}
	b := newBed(t, aliasOf("old"))
	c := b.responses(t, "chat")
	useAllOperations(c, c)
	id := c.create("first", "").ID
	b.apply(t, aliasOf("new"))
	if _, err := c.get(id); err != nil {
		t.Errorf("after the move: %v", err)
	}
	b.responses(t, "old").create("second", id)
	_, err := c.New(t.Context(), c.params("second", id))
	wantRefusal(t, "the new model", err, http.StatusNotFound, "previous_response_not_found")
}
