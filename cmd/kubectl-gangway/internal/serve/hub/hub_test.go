package hub

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

const token = "hf_thisIsTheTokenOfTheTestsAndOfNoAccount"

var name = Name{Model: "org/model"}

func hubAt(t *testing.T, endpoint, token string) *Hub {
	t.Helper()
	t.Setenv("HF_ENDPOINT", endpoint)
	t.Setenv("HF_TOKEN", token)
	t.Setenv("HUGGING_FACE_HUB_TOKEN", "")
	t.Setenv("HF_TOKEN_PATH", filepath.Join(t.TempDir(), "token"))
	h, err := FromEnvironment()
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func serve(t *testing.T, handler http.HandlerFunc) string {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), token) || strings.ContainsAny(err.Error(), "\x1b\n") {
		t.Errorf("the error is %q, want one line with %q and without the token", err, want)
	}
}

func TestNames(t *testing.T) {
	h := hubAt(t, "https://mirror.example/hub/", "")
	for text, revision := range map[string]string{
		"org/model":                         "",
		"org/model@refs/pr/1":               "refs/pr/1",
		"hf://org/model":                    "",
		"hf.co/org/model":                   "",
		"https://huggingface.co/org/model/": "",
		"https://huggingface.co/org/model?local-app=vllm#usage":         "",
		"https://huggingface.co/org/model/blob/refs%2Fpr%2F1/README.md": "refs/pr/1",
		"https://mirror.example/hub/org/model/tree/v1":                  "v1",
	} {
		if got, err := h.ParseName(text); err != nil || got != (Name{"org/model", revision}) {
			t.Errorf("%q is %+v, %v", text, got, err)
		}
	}
	for text, want := range map[string]string{
		"org/../api":                      "is not a valid model name",
		"org/'model'\x1b[2J":              "is not a valid model name",
		token:                             "put the token in HF_TOKEN",
		"https://other.example/org/model": "set HF_ENDPOINT",
		"https://huggingface.co/datasets/org/data": "datasets",
	} {
		_, err := h.ParseName(text)
		wantError(t, err, want)
	}
}

func TestATokenThatPowerShellSaved(t *testing.T) {
	hubAt(t, "", "")
	if err := os.WriteFile(os.Getenv("HF_TOKEN_PATH"), []byte("\xfe\xff"+strings.ReplaceAll(token+"\r", "", "\x00")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	h, err := FromEnvironment()
	if err != nil {
		t.Fatal(err)
	}
	if err := gangwaytesting.Equal(map[string][]byte{"HF_TOKEN": []byte(token)}, h.Credentials()); err != nil {
		t.Error(err)
	}
}

func TestMirrorWithoutSummary(t *testing.T) {
	mirror := hubtest.Start(t)
	mirror.Push(name.Model, hubtest.Files{
		"model.safetensors": make([]byte, 1234), "config.json": []byte(`{"limit": [0.0, Infinity], "layers": 2}`),
		"tokenizer_config.json": []byte(`{"chat_template": [{"name": "default", "template": "a"}, {"name": "tool_use", "template": "b"}]}`),
	})
	mirror.Gate(name.Model, token)
	r, err := hubAt(t, mirror.URL, token).Read(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprintf("%d %s %s %d %d", r.Files["model.safetensors"], r.Config.Get("layers"), r.ChatTemplate,
		mirror.Calls(hubtest.Revision)+mirror.Calls(hubtest.Tree)+mirror.Calls(hubtest.Resolve), mirror.Downloads("model.safetensors"))
	if want := "1234 2 ab 5 0"; got != want {
		t.Errorf("size, layers, template, calls and downloads are %s, want %s", got, want)
	}
	if !r.NeedsToken {
		t.Error("the model needs no token")
	}

	if r, err := hubAt(t, mirror.URL, "").Read(t.Context(), name); err != nil || !r.IsLocked || !r.NeedsToken {
		t.Errorf("without a token: %+v, %v", r, err)
	}
	_, err = hubAt(t, mirror.URL, "").Read(t.Context(), Name{name.Model, "v9"})
	wantError(t, err, `no branch, tag or commit "v9"`)
	_, err = hubAt(t, mirror.URL, "revoked-token").Read(t.Context(), Name{Model: "org/other"})
	wantError(t, err, "does not accept your credentials")
}

func TestFilesOnSeveralPages(t *testing.T) {
	mirror, files := hubtest.Start(t), hubtest.Files{"config.json": []byte("{}")}
	for i := range 7 {
		files[fmt.Sprintf("model-%d.safetensors", i)] = []byte("weights")
	}
	mirror.Push(name.Model, files)
	if r, err := hubAt(t, mirror.URL, token).Read(t.Context(), name); err != nil || len(r.Files) != len(files) || r.NeedsToken {
		t.Errorf("got %+v, %v", r, err)
	}
}

func TestBrokenHubs(t *testing.T) {
	answer := func(status int, body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(status)
			fmt.Fprint(w, body)
		}
	}
	for want, handler := range map[string]http.HandlerFunc{
		"status 503; try again":          answer(http.StatusServiceUnavailable, "\x1b[2J"+token),
		"is rate limiting your requests": answer(http.StatusTooManyRequests, ""),
		"a response is not JSON":         answer(http.StatusOK, "<html>Sign in"),
		"is not JSON; try again":         answer(http.StatusOK, strings.Repeat("[", 20000)+strings.Repeat("]", 20000)),
		"not match the Hugging Face":     answer(http.StatusOK, `{"sha": "../../other"}`),
		"redirects in a loop":            func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, r.URL.Path, http.StatusFound) },
		"does not match the": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Link", `<?cursor=again>; rel="next"`)
			fmt.Fprintf(w, `{"sha": "%040d"}`, 0)
		},
		"larger than 16 MiB": func(w http.ResponseWriter, _ *http.Request) {
			for range 100 {
				_, _ = w.Write(bytes.Repeat([]byte(" "), 1<<20))
			}
		},
	} {
		_, err := hubAt(t, serve(t, handler), token).Read(t.Context(), name)
		wantError(t, err, want)
	}

	slow := hubAt(t, serve(t, func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }), token)
	slow.Timeout = time.Millisecond
	_, err := slow.Read(t.Context(), name)
	wantError(t, err, "did not respond within 1ms; try again")

	_, err = hubAt(t, "http://"+gangwaytesting.FreeAddress(t), token).Read(t.Context(), name)
	wantError(t, err, "connection refused; try again, or set HF_ENDPOINT")
}

func TestTokenStaysAtTheEndpoint(t *testing.T) {
	var atHub, elsewhere atomic.Value
	other := serve(t, func(w http.ResponseWriter, r *http.Request) {
		elsewhere.Store(r.Header.Get("Authorization"))
		fmt.Fprintf(w, `{"sha": "%040d", "pipeline_tag": %q, "siblings": [{"size": 1}]}`, 0, token)
	})
	endpoint := serve(t, func(w http.ResponseWriter, r *http.Request) {
		atHub.Store(r.Header.Get("Authorization"))
		http.Redirect(w, r, other, http.StatusFound)
	})
	r, err := hubAt(t, endpoint, token).Read(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	if err := gangwaytesting.Equal([]any{"Bearer " + token, "", "***"}, []any{atHub.Load(), elsewhere.Load(), r.Info.Get("pipeline_tag").Str}); err != nil {
		t.Error(err)
	}
}
