package admin

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestExplain(t *testing.T) {
	explainAll(t, newServer(t, Options{}, objectsFile), "testdata/explain.txt",
		"chat.example.com/v1/models",
		"http://CHAT.example.com:80/old/../v1/models&header=x-canary:true",
		"http://192.0.2.1/v1&header=Host:chat.example.com&method=DELETE",
		"https://chat.example.com/v10",
		"chat.example.com/old",
		"chat.example.com/missing",
		"typo.example.com",
		"internal.example.com",
		"example.org",
		"chat.example.com:443",
		"https://chat.example.com:80",
		"https://chat.example.com&header=Host:db.example.com",
		"https://broken.example.com",
		"https://db.example.com",
	)
}

func TestExplainModels(t *testing.T) {
	explainAll(t, newServer(t, Options{}, modelsFile), "testdata/explain-models.txt",
		"llm/v1/completions&model=qwen&header=X-Gateway-Model-Name:llama",
		"llm/v1/realtime?model=llama",
		"llm/v1/completions&model=chat",
		"llm/v1/completions&model=other",
		"llm/v1/completions&method=POST",
		"llm/v1/completions&model=down",
		"llm/v1/models",
		"llm/v1/gangway/usage",
		"llm/tokenize&model=down",
		"llm/v1/messages&model=down",
	)
}

func TestExplainPrefillAndDecode(t *testing.T) {
	text, err := os.ReadFile(translations + "prefill-and-decode.in.yaml")
	must(t, err)
	noPrefill := []string{"serving: prefill", "other: label"}
	for _, tc := range []struct {
		changes       []string
		request, want string
	}{
		{nil, "POST&url=llm/v1/completions", "0 [10.0.0.1:8100] [10.0.0.2:8000] [] prefill, then decode in the same group; decode only for prompts shorter than 1024 bytes"},
		{nil, "POST&url=llm/tokenize", "0 [10.0.0.1:8100] [10.0.0.2:8000] [] decode only, because the operation does not generate tokens"},
		{nil, "POST&url=llm/generate", "0 [10.0.0.1:8100] [10.0.0.2:8000] [] decode only, because the engine does not support KV cache transfer for the operation"},
		{noPrefill, "POST&url=llm/v1/messages", "0 [] [10.0.0.2:8000] [no prefill server is ready] decode only"},
		{[]string{"vLLM", "SGLang"}, "POST&url=llm/v1/responses", "0 [10.0.0.1:8100] [10.0.0.2:8000] [] prefill and decode concurrently, in the same group"},
		{append(noPrefill, "vLLM", "SGLang"), "POST&url=llm/v1/completions", "503 [] [10.0.0.2:8000] [no prefill server is ready] with SGLang, decode cannot serve requests without prefill"},
		{[]string{`serving: "true"`, "other: label"}, "POST&url=llm/v1/completions", "0 [] [] [] the request is buffered while the model scales up from zero"},
	} {
		file := filepath.Join(t.TempDir(), "objects.yaml")
		must(t, os.WriteFile(file, []byte(strings.NewReplacer(tc.changes...).Replace(string(text))), 0o600))
		e := get[adminapi.Explanation](t, newServer(t, Options{}, file), "/v1/explain?method="+tc.request).Items[0]
		b := e.Backends[0]
		if got := fmt.Sprintf("%d %v %v %v %s", e.Status, b.PrefillDecode.Prefill, b.Servers, b.Problems, b.Note); got != tc.want {
			t.Errorf("%v, %s:\n got %s\nwant %s", tc.changes, tc.request, got, tc.want)
		}
	}
}

func TestExplainAQueueWithOneSlot(t *testing.T) {
	text, err := os.ReadFile(modelsFile)
	must(t, err)
	file := filepath.Join(t.TempDir(), "objects.yaml")
	must(t, os.WriteFile(file, []byte(strings.ReplaceAll(string(text), "requestsPerServer: 8", "requestsPerServer: 1")), 0o600))
	e := get[adminapi.Explanation](t, newServer(t, Options{}, file), "/v1/explain?url=llm/v1/completions&model=qwen").Items[0]
	if got := e.Backends[0].Note; !strings.HasSuffix(got, "every server is running 1 request") {
		t.Errorf("got the note %q", got)
	}
}

func TestExplainPreflights(t *testing.T) {
	s := newServer(t, Options{}, "testdata/pages.yaml")
	const byModel, byEngine = "200 the CORS filter of demo/model allows", "0 no CORS filter allows"
	for _, tc := range []struct{ url, origin, headers, want string }{
		{"llm/v1/completions", "mine", "authorization", byModel},
		{"llm/v1/realtime?model=unknown", "mine", "", byModel},
		{"llm/closed", "mine", "", byModel + " this preflight request, and the proxy responds to it"},
		{"llm/v1/completions", "mine", "", byModel + " this preflight request, but without credentials; the proxy queries the engines of all"},
		{"llm/v1/completions", "both", "", "200 the CORS filter of demo/with-cookies allows this preflight request, and the proxy responds to it"},
		{"llm/v1/completions", "mine", "x-other", byEngine},
		{"llm/v1/completions", "other", "", byEngine + " this preflight request; the proxy queries the engines of all"},
		{"llm/default", "default", "", "200 the CORS filter of demo/default allows"},
		{"llm/default", "mine", "", "200 the CORS filter of demo/default does not allow"},
		{"llm/closed", "other", "", "404 no route"},
	} {
		e := get[adminapi.Explanation](t, s, "/v1/explain?method=OPTIONS&header=Access-Control-Request-Method:POST&url="+tc.url+
			"&header=Origin:https://"+tc.origin+"&header=Access-Control-Request-Headers:"+tc.headers).Items[0]
		if got := fmt.Sprint(e.Status, " ", e.Result); !strings.HasPrefix(got, tc.want) {
			t.Errorf("%v: got %s", tc, got)
		}
	}
}

func TestExplainClosedPaths(t *testing.T) {
	s := newServer(t, Options{}, "testdata/paths.yaml")
	explainAll(t, s, "testdata/explain-paths.txt",
		"qwen/metrics", "qwen/v1/load_lora_adapter&method=POST", "qwen/invocations&method=POST", "own/qwen/slots", "own/slots")
	const ignored = `metadata.annotations[gangway.dev/operator-paths] is "true", which has no effect; use Open or Closed`
	if routes := fmt.Sprint(get[adminapi.Route](t, s, "/v1/routes").Items); !strings.Contains(routes, ignored) {
		t.Errorf("no route reports its annotation: %s", routes)
	}
	(*s.gateways.Load())()[0].envoy = true
	if e := get[adminapi.Explanation](t, s, "/v1/explain?url=own/qwen/slots").Items[0]; e.Status != 0 || !strings.Contains(e.Result, "Envoy does not block") {
		t.Errorf("with Envoy: %d %s", e.Status, e.Result)
	}
}

// explainAll compares the explanations of requests with a golden file. It leaves out what is for other hosts and ports.
func explainAll(t *testing.T, s *Server, golden string, requests ...string) {
	t.Helper()
	var out []byte
	line := func(values ...any) { out = fmt.Appendln(out, strings.TrimRight(fmt.Sprintln(values...), " \n")) }
	for _, request := range requests {
		line(request)
		for _, e := range get[adminapi.Explanation](t, s, "/v1/explain?url="+request).Items {
			line(" ", e.Gateway, cmp.Or(e.Listener, &adminapi.Listener{Name: "-"}).Name, e.Status, e.Result)
			if e.Route != nil {
				line("  route", *e.Route, "filters", e.Filters)
			}
			if e.AliasMembers != nil || e.Fallback != nil {
				text, err := json.Marshal([]any{e.AliasMembers, e.Fallback})
				must(t, err)
				line("  sharers and fallback", string(text))
			}
			if e.Operation != "" {
				line("  operation", e.Operation)
			}
			for _, p := range e.Policies {
				line("  policy", p.Kind, p.Name, p.Problems)
			}
			for _, b := range e.Backends {
				line("  backend", b.Name, b.Weight, b.Servers, b.Problems, b.Note)
			}
			for _, o := range e.Others {
				if e.Listener == nil || !strings.HasPrefix(o.Reason, "it is for") {
					line("  not", o.Name+":", o.Reason)
				}
			}
		}
	}
	gangwaytesting.Golden(t, golden, out)
}

// The cases of the translation have all kinds of listeners, routes and policies, valid or not.
func TestNoAnswerHasACredential(t *testing.T) {
	files, err := filepath.Glob(translations + "*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no test cases: %v", err)
	}
	for _, file := range append(files, objectsFile, modelsFile, mistakesFile) {
		s := newServer(t, Options{}, file)
		targets := []string{"/v1/snapshot", "/v1/listeners", "/v1/routes", "/v1/policies", "/v1/backends"}
		secrets := [][]byte{[]byte("s3cr3t"), []byte("PRIVATE KEY")}
		for _, g := range (*s.gateways.Load())() {
			for _, l := range g.listeners {
				for _, scheme := range []string{"http", "https"} {
					host := strings.Replace(cmp.Or(l.Hostname, "*.example.com"), "*", "chat", 1)
					targets = append(targets, fmt.Sprintf("/v1/routes?explain=%s://%s:%d/v1", scheme, host, l.Port))
				}
			}
			for _, secret := range g.objects.Secrets {
				for _, value := range secret.Data {
					secrets = append(secrets, value)
				}
			}
			for _, f := range g.snapshot.Filters {
				secrets = append(secrets, f.Secret)
			}
		}
		for _, target := range targets {
			answer := fmt.Sprintf("%s", get[json.RawMessage](t, s, target).Items)
			for _, secret := range secrets {
				// Short values are also ordinary words.
				if text := strings.TrimSpace(string(secret)); (len(text) > 8 || text == "s3cr3t") &&
					(strings.Contains(answer, text) || strings.Contains(answer, base64.StdEncoding.EncodeToString(secret))) {
					t.Errorf("%s: %s has %q", file, target, secret)
				}
			}
		}
	}
}

func TestTextOfUnknownFieldsIsHidden(t *testing.T) {
	got, err := json.Marshal(redacted{struct {
		Name  string
		List  []string
		Map   map[string]int
		Bytes []byte
		Limit int
	}{"a", []string{"b"}, map[string]int{"c": 1}, []byte("d"), 5}})
	must(t, err)
	must(t, gangwaytesting.Equal(`{"bytes":"[hidden]","limit":5,"list":["[hidden]"],"map":"[hidden]","name":"[hidden]"}`, string(got)))
}

func TestExplainSaysForWhomAPrivateRouteExists(t *testing.T) {
	text, err := os.ReadFile(modelsFile)
	must(t, err)
	file := filepath.Join(t.TempDir(), "objects.yaml")
	must(t, os.WriteFile(file, []byte(strings.Replace(string(text), "apiKeys: {secret: missing}", "allowedClients: [key]", 1)), 0o600))
	s := newServer(t, Options{}, file)
	for model, isPrivate := range map[string]bool{"llama": true, "qwen": false} {
		result := get[adminapi.Explanation](t, s, "/v1/explain?url=llm/v1/completions&model="+model).Items[0].Result
		if strings.HasSuffix(result, "not in the allowedClients of TokenPolicy demo/broken receive status 404") != isPrivate {
			t.Errorf("%s: %s", model, result)
		}
	}
}
