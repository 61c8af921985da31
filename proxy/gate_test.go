package proxy

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	closedPath = `^404 .*gatewayRef\.paths`
	toEngine   = "backendRefs: [{name: engine, port: 80}]"
	toWeb      = "backendRefs: [{name: web, port: 80}]"
)

func rewriting(prefix, replacement string) string {
	return fmt.Sprintf(`{matches: [{path: {value: %q}}], %s, filters: [{type: URLRewrite,
		urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: %q}}}]}`, prefix, toEngine, replacement)
}

func TestWhatAClientReaches(t *testing.T) {
	for name, tc := range map[string]struct {
		host *host
		want map[string]string
	}{
		"without paths": {newHost(t).model("a", ""), map[string]string{
			"GET /metrics": closedPath, "POST /slots/0?action=erase {}": closedPath, "PUT /flush_cache": closedPath,
			"GET http://llm/metrics": closedPath, "POST /v1/load_lora_adapter {}": closedPath, "POST /props {}": closedPath,
			"GET /%u006detrics":            "^400", // llama.cpp would decode it.
			"POST /v1/chat/completions {}": "a got", "GET /own/path": "a got", "GET /props": "a got",
		}},
		"with paths": {newHost(t).model("a", "paths: [/v1, /tokenize/]"), map[string]string{
			"POST /v1/completions {}": "a got", "POST /tokenize {}": "a got", "GET /v1/models": "a got",
			"POST /invocations {}": closedPath, "GET /v10": closedPath, "GET /metrics": closedPath, "POST /v1/../invocations": closedPath,
			"POST /v1/load_lora_adapter {}": closedPath, "POST /v1/unload%5flora_adapter": closedPath,
			"POST /v1/fault_tolerance/apply {}": closedPath, "GET /v1/stream?conv_id=a": closedPath, "POST /v1/stream {}": "a got",
		}},
		"named operator paths below a version": {newHost(t).model("a", "paths: [/v1, /v1/fault_tolerance, /v1/stream]"), map[string]string{
			"POST /v1/fault_tolerance/apply {}": "a got", "GET /v1/stream?conv_id=a": "a got", "POST /v1/pause {}": closedPath,
		}},
		"named operator paths": {newHost(t).model("a", "paths: [/v1, /v1/load_lora_adapter, /metrics, /slots, /models]"), map[string]string{
			"POST /v1/load_lora_adapter {}": "a got", "GET /metrics": "a got", "POST /slots/0 {}": "a got",
			"POST /v1/unload_lora_adapter {}": closedPath, "POST /slots/..%2Fsleep": closedPath, "POST /models/unload": closedPath,
		}},
		"all paths": {newHost(t).model("a", "paths: [/v1, /]"), map[string]string{
			"GET /metrics": "a got", "POST /v1/load_lora_adapter {}": "a got", "GET /own": "a got",
		}},
		"models with different paths": {newHost(t).model("a", "models: [a, lora], paths: [/v1/completions]").model("b", "models: [b], paths: [/v1, /metrics]"), map[string]string{
			`POST /v1/completions {"model":"lora"}`: "a got", `POST /v1/embeddings {"model":"b"}`: "b got", "GET /metrics?model=b": "b got",
			`POST /v1/embeddings {"model":"lora"}`: closedPath, "GET /metrics?model=a": closedPath, `POST /pooling {"model":"b"}`: closedPath,
			`POST /v1/embeddings {"model":"c"}`: "model_not_found", "GET /v1/models": `"a".*"b".*"lora"`, "GET /v1/models/a": `^200 {"id":"a"`,
		}},
		"a default with longer paths than the models": {newHost(t).model("a", "models: [a]").model("b", "models: [b], paths: [/v1/embeddings]").
			model("d", "paths: [/v1, /metrics, /v1/load_lora_adapter]").route("", "{matches: [{headers: [{name: X-Gateway-Model-Name, value: c}]}], "+toWeb+"}"), map[string]string{
			`POST /v1/completions {"model":"a"}`: "a got", `POST /v1/completions {"model":"c"}`: "web got", `POST /v1/completions {"model":"x"}`: "d got",
			`POST /v1/completions {"model":"b"}`: closedPath, "GET /metrics?model=a": closedPath, `POST /pooling {"model":"x"}`: closedPath,
			"GET /metrics": "d got", "POST /v1/load_lora_adapter {}": "d got", "GET /v1/models": `"a".*"b".*"c"`,
		}},
		"the list beside a default": {newHost(t).model("a", "models: [a], paths: [/v1/completions]").model("d", ""), map[string]string{
			"GET /v1/models": `"id":"a"`, `POST /v1/embeddings {"model":"a"}`: closedPath,
		}},
		"another route for the other paths": {newHost(t).model("a", "paths: [/v1]").route("", "{"+toWeb+"}"), map[string]string{
			"POST /v1/completions {}": "a got", "GET /metrics": "web got",
		}},
		"a user's route": {newHost(t).route("", "{"+toEngine+"}",
			"{matches: [{path: {type: Exact, value: /metrics}}, {path: {type: RegularExpression, value: /sleep}}], "+toEngine+"}"), map[string]string{
			"GET /metrics": "engine got", "GET /metrics/": closedPath, "GET /slots": closedPath, "POST /sleep": closedPath, "GET /own": "engine got",
		}},
		"a user's route that opens all": {newHost(t).route("gangway.dev/operator-paths: Open", "{"+toEngine+"}"), map[string]string{"GET /slots": "engine got"}},
		"rewrites": {newHost(t).route("", rewriting("/a", "/"), rewriting("/api", "/v1"), rewriting("/stats", "/metrics"), rewriting("/sleep", "/own")), map[string]string{
			"GET /a/metrics": closedPath, "POST /api/load_lora_adapter": closedPath,
			"GET /stats": "got /metrics", "POST /sleep": "got /own", "GET /a/health": "got /health",
		}},
	} {
		t.Run(name, func(t *testing.T) { newBed(t, tc.host.snapshot()).expectAnswers(t, tc.want) })
	}
}

func TestClosedPathIsAnErrorOfTheClientsAPI(t *testing.T) {
	const openAI, anthropic = `^404 {"error":{.*"path_closed"`, `^404 {.*"not_found_error"`
	newBed(t, newHost(t).model("a", "paths: [/v1/completions]").snapshot()).expectAnswers(t, map[string]string{
		"POST /v1/embeddings {}": openAI, "GET /metrics": openAI, "POST /v1/messages {}": anthropic,
	}, "Accept: application/json")
}

func TestClosedPathsComeAfterKeys(t *testing.T) {
	b := newBed(t, newHost(t).model("a", "models: [a], paths: [/v1, /slots]").model("b", "models: [b]").requireKey("a").snapshot())
	b.expectAnswers(t, map[string]string{"GET /slots?model=a": "^401", "GET /metrics?model=a": "^401", "GET /v1/models": `"data":\[{"id":"b"[^{]*$`})
	b.expectAnswers(t, map[string]string{"GET /slots?model=a": "a got", "GET /metrics?model=a": closedPath, "GET /v1/models": `"a".*"b"`},
		"Authorization: Bearer "+aliceKey)
}

func TestPathOfAPluginIsChecked(t *testing.T) {
	b := newBed(t, addPlugin(t, newHost(t).model("a", "").snapshot(), wasmtest.Module(t, "probe"), probePlugin("a")))
	for path, want := range map[string]string{"/v1/../%73leep?level=1": closedPath, "/v1/completions": "a got /v1/completions"} {
		b.expectAnswers(t, map[string]string{"POST /own": want, "POST /metrics": want}, "X-Do: set", "X-Argument: :path", "X-Value: "+path)
	}
}

func TestClosedPathWakesNothingAndHasNoFallback(t *testing.T) {
	for _, fields := range []string{"", "paths: [/v1/completions]"} {
		s := newHost(t).model("a", "scaleToZero: {}, "+fields).snapshot()
		s.Endpoints[0].Addresses, s.Backends[0].ScaleToZero.Hold = nil, time.Millisecond
		model := s.Backends[0].ScaleToZero.Model
		b := newProviderBed(t, addProvider(t, s, echo))
		// A provider would take the last one for a completion.
		b.expectAnswers(t, map[string]string{"GET /metrics": closedPath, "POST /sleep {}": closedPath, "POST /slots/v1/completions {}": closedPath})
		if got := b.Demand()[model]; got != demand.Unknown {
			t.Errorf("%s: the demand is %s", fields, got)
		}
		b.answer(t, "POST /v1/completions {}")
		if b.Demand()[model] != demand.Active {
			t.Errorf("%s: an open path does not wake the model", fields)
		}
	}
}

func TestClosedPathIsNotMirrored(t *testing.T) {
	for main, mirror := range map[string]string{"web": "engine", "engine": "web"} {
		copies := make(chan string, 2)
		b := newBed(t, newHost(t).route("", fmt.Sprintf(
			"{backendRefs: [{name: %s, port: 80}], filters: [{type: RequestMirror, requestMirror: {backendRef: {name: %s, port: 80}}}]}", main, mirror),
		).snapshotWith(func(name string, _ http.ResponseWriter, r *http.Request) {
			if name == mirror {
				copies <- r.URL.Path
			}
		}))
		b.answer(t, "POST /sleep")
		b.answer(t, "POST /own")
		if got := <-copies; got != "/own" || len(copies) > 0 {
			t.Errorf("the mirror %s got %s and %d more", mirror, got, len(copies))
		}
	}
}

func TestTransferParams(t *testing.T) {
	const all = `{"kv_transfer_params":{"remote_host":"h"},"prompt":"bootstrap_host","kv\u005ftransfer_params":{},"ec_transfer_params":{},` +
		`"bootstrap_host":["h"],"bootstrap_room":1,"vllm_xargs":{"kv_transfer_params":{},"a":1},` +
		`"sampling_params":{"extra_args":{"kv_transfer_params":{}}},"parameters":{"bootstrap_port":1}}`
	const left = `{ *"prompt":"bootstrap_host" *,"vllm_xargs":{ *"a":1},"sampling_params":{"extra_args":{ *}},"parameters":{ *}}$`
	form := func(field string) string {
		return "POST /v1/audio/transcriptions --b\r\nContent-Disposition: form-data; name=" + field + "\r\n\r\n{}\r\n--b--"
	}
	for _, h := range []*host{newHost(t).model("a", "transferParams: Remove"), newHost(t).route("gangway.dev/transfer-params: Remove", "{"+toWeb+"}")} {
		b := newBed(t, h.snapshot())
		b.expectAnswers(t, map[string]string{
			"POST /v1/completions " + all: left, "PUT /generate " + all: left, "GET /health": "got /health $",
			`POST /generate {"bootstrap_host":"h","a":NaN}`: "^400 ", "POST /generate {\x00}\x00": "^400 ",
		}, "X-Override-Bootstrap-Host: h", "x-override-disagg-prefill-dp-rank: 7")
		b.expectAnswers(t, map[string]string{"POST /v1/completions " + zip(all): left}, "Content-Encoding: gzip")
		b.expectAnswers(t, map[string]string{form("prompt"): "^200 ", form("vllm_xargs"): "^400 .*vllm_xargs"}, "Content-Type: multipart/form-data; boundary=b")
	}
	newBed(t, newHost(t).model("a", "").snapshot()).expectAnswers(t,
		map[string]string{"POST /v1/completions " + all: regexp.QuoteMeta(all) + "h$"}, "X-Override-Bootstrap-Host: h")
}

// engineRoutes are some operator paths as the engines compare them. vLLM and SGLang use Python's $, which also matches before a
// final line feed, and redirect from slashes at the end. llama.cpp takes the rest of /slots/ for a parameter.
var engineRoutes = regexp.MustCompile(`(?s)^(/metrics.*|/slots/.*|(/slots|/sleep|/flush_cache|/lora-adapters|/v1/(un)?load_lora_adapter)/*\n?)$`)

// engineEscapes include llama.cpp's %u0041.
var engineEscapes = regexp.MustCompile(`%(u00)?[[:xdigit:]]{2}`)

// reachesOperator decodes the target of a request as the engines do, and as a proxy in front of them that normalizes it.
func reachesOperator(target string) bool {
	target, _, _ = strings.Cut(target, "#")
	target, _, _ = strings.Cut(target, "?")
	decoded := engineEscapes.ReplaceAllStringFunc(target, func(escape string) string {
		text, _ := url.PathUnescape("%" + escape[len(escape)-2:])
		return text
	})
	return engineRoutes.MatchString(decoded) || engineRoutes.MatchString(strings.ToLower(path.Clean(decoded)))
}

// FuzzClosedPaths judges what a server gets, without and with a rewrite. Paths that are plainly a user's own must stay open.
func FuzzClosedPaths(f *testing.F) {
	for _, target := range []string{
		"/metrics", "/metricsx", "/METRICS", "/%6detrics", "/%25u006detrics", "/%256detrics", "//metrics", "/metrics/", "/metrics#x", "/metrics?x",
		"/./sleep", "/x/%2e%2e/sleep", "/x%2f..%2fsleep", "/sleep%0a", "/sleep//", "/slots%2f0", "/slots/..%2f", "/v1%2Fload_lora_adapter",
		"/load_lora_adapter", "/x/../../unload_lora_adapter", "/\\/../sleep", "/own", "/own/sleep",
	} {
		for _, method := range []string{"GET", "POST", "HEAD", "OPTIONS", "delete"} {
			f.Add(method, target)
		}
	}
	b := newBed(f, newHost(f).route("", "{"+toEngine+"}", rewriting("/root", "/"), rewriting("/api", "/v1")).
		snapshotWith(func(_ string, w http.ResponseWriter, r *http.Request) {
			if reachesOperator(r.RequestURI) {
				w.WriteHeader(http.StatusTeapot)
			}
		}))
	c, own := b.client(f), regexp.MustCompile(`^/own(/\w+)*$`)
	f.Fuzz(func(t *testing.T, method, target string) {
		_, err := url.ParseRequestURI(target)
		isRequestLine := err == nil && target[0] == '/' && !strings.Contains(target, " ") && httpguts.ValidHeaderFieldName(method)
		if !isRequestLine || method == http.MethodConnect || len(method+target) > 1000 {
			return // net/http refuses it.
		}
		for _, prefix := range []string{"", "/root", "/api"} {
			// The client sends an opaque URL as it is.
			r := &http.Request{Method: method, URL: &url.URL{Scheme: "http", Host: "llm", Opaque: "//llm" + prefix + target}}
			response, err := c.Do(r.WithContext(t.Context()))
			if err != nil {
				t.Fatal(err)
			}
			_, _ = io.Copy(io.Discard, response.Body)
			response.Body.Close()
			if got := response.StatusCode; got == http.StatusTeapot || own.MatchString(target) && got != http.StatusOK {
				t.Errorf("%s %s%s: status %d", method, prefix, target, got)
			}
		}
	})
}
