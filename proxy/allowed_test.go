package proxy

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/option"
	corev1 "k8s.io/api/core/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const (
	asIntern     = "Authorization: Bearer sk-intern"
	unknownModel = `^404 .*"model_not_found"`
	missingModel = `^400 .*"missing_model"`
)

// limitIntern lets the client intern use only some names on a target. The policy of the Gateway has its key, and that of alice.
func (h *host) limitIntern(kind, name, models string) *host {
	keys := ""
	if kind == "Gateway" {
		keys = "apiKeys: {secret: staff},"
		h.Secrets = append(h.Secrets, &corev1.Secret{
			Namespace: "ai", Name: "staff", Data: map[string][]byte{"intern": []byte("sk-intern"), "alice": []byte("sk-alice")},
		})
	}
	h.Policies = append(h.Policies, parse[gangwayv1alpha1.TokenPolicy](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: %[2]s}, spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: %[1]s, name: %[2]s}], %[3]s clients: [{name: intern, models: [%[4]s]}]}}`,
		kind, name, keys, models)))
	return h
}

// enginesWithNames list names, and like SGLang and llama.cpp answer to any other. One without names has no list.
func enginesWithNames(names map[string]string) func(string, http.ResponseWriter, *http.Request) {
	return func(engine string, w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/models") || names[engine] == "" {
			content, _ := io.ReadAll(r.Body)
			fmt.Fprintf(w, "%s got %s", engine, content)
			return
		}
		var entries []string
		for name := range strings.FieldsSeq(names[engine]) {
			entries = append(entries, fmt.Sprintf(`{"id":%q}`, name))
		}
		list := strings.Join(entries, ",")
		fmt.Fprintf(w, `{"data":[%s],"models":[%s]}`, list, strings.ReplaceAll(list, `"id"`, `"name"`))
	}
}

func chatOf(model string) string { return `POST /v1/chat/completions {"model":"` + model + `"}` }

func TestOtherModelsDoNotExistForAClient(t *testing.T) {
	h := newHost(t).model("a", "models: [small, sql], aliases: [cheap]").model("b", "models: [big], aliases: [best], paths: [/v1]")
	b := newBed(t, h.limitIntern("Gateway", "llm", "small, best").snapshotWith(enginesWithNames(map[string]string{"a": "small sql"})))
	b.expectAnswers(t, map[string]string{
		chatOf("small"): "^200 a got", chatOf("best"): `^200 b got {"model":"big"}`,
		chatOf("big"): unknownModel, chatOf("sql"): unknownModel, chatOf("cheap"): unknownModel, chatOf("small:sql"): unknownModel,
		"GET /v1/models":       `^200 {"data":\[{"id":"best"[^}]*},{"id":"small"[^}]*}\]`,
		"GET /v1/models/small": "^200 ", "GET /v1/models/big": unknownModel,
		"GET /v1/realtime?model=big":                           unknownModel,
		`POST /tokenize {"model":"big"}`:                       unknownModel,
		`POST /v1/completions?model=sql {"model":"small"}`:     unknownModel,
		`POST /v1/completions {"model":"small","Model":"sql"}`: "^400 ",

		`POST /generate {"model":"small","lora_path":"sql"}`:                        unknownModel,
		`POST /generate {"model":"small","\u006cora_path":[null,"sql"]}`:            unknownModel,
		`POST /vertex_generate {"model":"small","parameters":{"lora_path":"sql"}}`:  unknownModel,
		`POST /predict {"model":"small","instances":[{"lora":[{"id":0}]}]}`:         `^400 .*"adapter_by_id"`,
		`POST /generate {"model":"small","lora_path":null,"lora":[],"text":"lora"}`: "^200 a got",
	}, asIntern)
	if hidden, absent := b.answer(t, chatOf("big"), asIntern), b.answer(t, chatOf("gib"), asIntern); hidden != strings.Replace(absent, "gib", "big", 1) {
		t.Errorf("a hidden model gives %s, and one that does not exist %s", hidden, absent)
	}
	// Without a name in the body, a server would take its base model, also on the route of an adapter.
	b.expectAnswers(t, map[string]string{
		"POST /generate {}": missingModel, "GET /health": "^200 a got", "GET /v1/models": `^200 {"data":\[{"id":"small"}\],"models":\[{"name":"small"}\]}`,
	}, asIntern, "X-Gateway-Model-Name: small")
	b.expectAnswers(t, map[string]string{"POST /v1/completions {}": unknownModel, "GET /v1/models": unknownModel}, asIntern, "X-Gateway-Model-Name: big")
	form := func(model string) string {
		return "POST /v1/audio/transcriptions --b\r\nContent-Disposition: form-data; name=model\r\n\r\n" + model + "\r\n--b--"
	}
	b.expectAnswers(t, map[string]string{form("small"): "^200 a got", form("big"): unknownModel}, asIntern, "Content-Type: multipart/form-data; boundary=b")
	b.expectAnswers(t, map[string]string{chatOf("big"): "^200 b got", "POST /generate {}": "^200 a got"}, asAlice, "X-Gateway-Model-Name: small")
}

func TestAnAllowedNameOpensNoRouteOfAnotherModel(t *testing.T) {
	h := newHost(t).service("mute", "true").model("a", "").model("b", "models: [big]").route("",
		"{matches: [{path: {value: /engine}}], backendRefs: [{name: engine, port: 80}]}",
		"{matches: [{path: {value: /mute}}], backendRefs: [{name: mute, port: 80}]}",
		"{matches: [{path: {value: /web}}], backendRefs: [{name: web, port: 80}]}")
	names := map[string]string{"a": "org/small sql", "engine": "huge", "web": "org/small huge"}
	b := newBed(t, h.limitIntern("Gateway", "llm", "org/small, other").snapshotWith(enginesWithNames(names)))
	const onlySmall = `^200 {"data":\[{"id":"org/small"}\],"models":\[{"name":"org/small"}\]}$`
	b.expectAnswers(t, map[string]string{
		// The default of the host has some of the names.
		chatOf("org/small"): "^200 a got", chatOf("sql"): unknownModel, chatOf("other"): unknownModel,
		"POST /v1/completions {}": missingModel, "POST /v1/completions model=sql": `^400 .*"unreadable_body"`,
		"GET /v1/models": onlySmall, "GET /v1/models/sql": unknownModel, "GET /health": "^200 a got",

		`POST /engine/v1/completions {"model":"org/small"}`: unknownModel,
		`POST /engine/v1/completions {"model":"huge"}`:      unknownModel,
		"POST /engine/generate {}":                          missingModel,
		"GET /engine/health":                                "^404 ",
		"GET /engine/v1/models":                             `^200 {"data":\[\],"models":\[\]}$`,
		`POST /mute/v1/completions {"model":"org/small"}`:   "^503 .*gatewayRef.models",

		"GET /web/index.html": "^200 web got", "GET /web/v1/models": onlySmall, "GET /web/v1%2Fmodels": onlySmall,
		`POST /web/v1/completions {"model":"org/small"}`: "^200 web got",
		`POST /web/v1/completions {"model":"huge"}`:      unknownModel,

		`POST /web/v1/models/huge:predict {"model":"other"}`:             unknownModel,
		`POST /web/v2/models/huge/generate {"model":"other"}`:            unknownModel,
		`POST /web/v1beta/models/huge:generateContent {"model":"other"}`: unknownModel,
		`POST /web/v1/models/org/small:predict {"model":"other"}`:        "^200 web got",
		`POST /web/v2/models/other/versions/2/infer {"model":"other"}`:   "^200 web got",
	}, asIntern)
	b.expectAnswers(t, map[string]string{"GET /v1/realtime": missingModel}, asIntern, "Connection: Upgrade", "Upgrade: websocket")
}

func TestARouteCannotWidenTheModelsOfItsGateway(t *testing.T) {
	h := newHost(t).model("a", "models: [one, two, three]").limitIntern("Gateway", "llm", "one, two").limitIntern("HTTPRoute", "a", "two, three")
	newBed(t, h.snapshot()).expectAnswers(t, map[string]string{
		chatOf("one"): unknownModel, chatOf("two"): "^200 ", chatOf("three"): unknownModel, "GET /v1/models": `^200 {"data":\[{"id":"two"[^}]*}\]`,
	}, asIntern)
}

func TestAnAIServiceAnswersOnlyToItsOwnNames(t *testing.T) {
	provider := answerWith(http.StatusOK, `{"choices":[]}`, "Content-Type", "application/json")
	config := tokenpolicy.Config{Models: map[string][]string{"intern": {"theirs", "small"}}}
	newProviderBed(t, addTokenPolicy(onlyProvider(t, provider), config, "intern")).expectAnswers(t, map[string]string{
		chatOf("theirs"): "^200 ", chatOf("small"): unknownModel, chatOf("big"): unknownModel,
	}, asIntern)

	// A fallback stands in for the names of its route, and adds none.
	s := withRoutes(nil)
	addModel(s, exactly("big"), "big", refusingBackend(t))
	config.Models["alice"] = []string{"big"}
	b := newProviderBed(t, addTokenPolicy(addProvider(t, storing(s), provider), config, "intern", "alice"))
	b.expectAnswers(t, map[string]string{chatOf("big"): unknownModel, chatOf("theirs"): unknownModel}, asIntern)
	b.expectAnswers(t, map[string]string{chatOf("big"): "^200 "}, asAlice)
}

func TestAStoredResponseIsGoneWithItsModel(t *testing.T) {
	stores, endpoints := newStores(t, 2)
	withModels := func(models ...string) *ir.Snapshot {
		s := withRoutes(nil)
		addModel(s, exactly("small"), "small", endpoints[0])
		addModel(s, exactly("big"), "big", endpoints[1])
		addTokenPolicy(s, tokenpolicy.Config{Models: map[string][]string{"intern": models}}, "intern")
		routes := s.Tables[0].Hosts[0].Routes
		routes[1].Filters = slices.Clone(routes[0].Filters)
		return storing(s)
	}
	b := newBed(t, withModels("small", "big"))
	client := b.responses(t, "big", option.WithAPIKey("sk-intern"))
	id := client.create("first", "").ID
	if _, err := client.get(id); err != nil {
		t.Fatal(err)
	}
	b.apply(t, withModels("small"))
	before := requestsOf(stores[1])
	for _, model := range []string{"big", "", "small"} {
		b.responses(t, model, option.WithAPIKey("sk-intern")).wantRefused(id, http.StatusNotFound, "not_found")
	}
	if got := requestsOf(stores[1]) - before; got != 0 {
		t.Errorf("the server of the model got %d more requests", got)
	}
}

func TestTheFirstRequestWaitsForTheListOfABusyEngine(t *testing.T) {
	serve := enginesWithNames(map[string]string{"a": "small"})
	s := newHost(t).model("a", "").limitIntern("Gateway", "llm", "small").snapshotWith(func(engine string, w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/models" {
			time.Sleep(600 * time.Millisecond) // That is longer than a client waits for the cards of the host's list.
		}
		serve(engine, w, r)
	})
	newBed(t, s).expectAnswers(t, map[string]string{chatOf("small"): "^200 a got"}, asIntern)
}

func TestAMirrorGetsOnlyWhatAClientMayAsk(t *testing.T) {
	h := newHost(t).service("shadow", "true").route("",
		"{filters: [{type: RequestMirror, requestMirror: {backendRef: {name: shadow, port: 80}}}], backendRefs: [{name: engine, port: 80}]}")
	serve, copies := enginesWithNames(map[string]string{"engine": "small big", "shadow": "next"}), make(chan string, 3)
	b := newBed(t, h.limitIntern("Gateway", "llm", "small, next").snapshotWith(func(engine string, w http.ResponseWriter, r *http.Request) {
		if engine != "shadow" || r.Method != http.MethodPost {
			serve(engine, w, r)
			return
		}
		content, _ := io.ReadAll(r.Body)
		copies <- r.Header.Get("Authorization") + string(content)
	}))
	// The name of the mirror's model opens no route.
	b.expectAnswers(t, map[string]string{chatOf("big"): unknownModel, chatOf("next"): unknownModel}, asIntern)
	b.expectAnswers(t, map[string]string{chatOf("small"): "^200 engine got"}, asIntern)
	if got := <-copies; got != `{"model":"small"}` {
		t.Errorf("the mirror got %s", got)
	}
}

func TestAnAdapterOfSGLangDoesNotOpenItsBaseModel(t *testing.T) {
	h := newHost(t).model("a", "models: ['big:sql', big], aliases: [sql]").model("b", "models: ['llama:8b', llama]")
	names := map[string]string{"a": "big sql", "b": "llama llama:8b"}
	const ignored = "^400 .*would run its base model"
	newBed(t, h.limitIntern("Gateway", "llm", "'big:sql', sql, 'llama:8b'").snapshotWith(enginesWithNames(names))).expectAnswers(t, map[string]string{
		chatOf("big:sql"): "^200 a got", chatOf("sql"): "^200 a got", `POST /generate {"model":"llama:8b"}`: "^200 b got",
		`POST /generate {"model":"big:sql"}`: ignored, `POST /generate {"model":"sql"}`: ignored, `POST /api/chat {"model":"big:sql"}`: ignored,
	}, asIntern)
}
