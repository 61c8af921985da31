package gateway

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	"github.com/openai/openai-go/v3/responses"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func chatBody(model, prompt string) string {
	return fmt.Sprintf(`{"model": %q, "max_tokens": 8, "messages": [{"role": "user", "content": %q}]}`, model, prompt)
}

// closesPaths needs a model without gatewayRef.paths, and leaves it so.
func (f *fleet) closesPaths(t *testing.T) {
	pod, chat := &f.pods(t)[0], chatBody("llm", "hello")
	for _, path := range []string{"/metrics", "/%6detrics", "/load"} {
		f.waitClosed(t, pod, http.MethodGet, path, "")
	}
	f.waitOpen(t, http.MethodPost, "/invocations", chat)

	f.edit(t, func() { *f.paths = &[]string{"/v1", "/metrics"} })
	f.waitClosed(t, pod, http.MethodPost, "/invocations", chat)
	f.waitOpen(t, http.MethodPost, chatPath, chat)
	f.waitOpen(t, http.MethodGet, "/metrics", "")

	f.edit(t, func() { *f.paths = nil })
	f.waitOpen(t, http.MethodPost, "/invocations", chat)
}

// waitClosed waits until the Gateway refuses a request that a Pod answers.
func (f *fleet) waitClosed(t *testing.T, pod *corev1.Pod, method, path, body string) {
	t.Helper()
	if r := f.send(t, pod, method, path, body); r.Code != http.StatusOK {
		t.Fatalf("vLLM itself answers %s with %d %s, so the test shows nothing", path, r.Code, r.Body)
	}
	f.waitAnswers(t, method, path, body, func(r modelserver.Response) bool {
		return r.Code == http.StatusNotFound && r.ServedBy == "" && strings.Contains(string(r.Body), "gatewayRef.paths")
	})
}

// findsStoredResponses needs servers that store them. Each request has a new connection, so the data planes take turns.
func (f *fleet) findsStoredResponses(t *testing.T) {
	var last *http.Response
	api := openai.NewClient(option.WithBaseURL(f.address()+"/v1"), option.WithAPIKey("none"), option.WithMaxRetries(0),
		option.WithHTTPClient(httpClient(f.gateway, nil)), option.WithResponseInto(&last)).Responses
	prompts := 0
	request := func(tokens int64) responses.ResponseNewParams {
		prompts++
		return responses.ResponseNewParams{
			Model: "llm", MaxOutputTokens: openai.Int(tokens),
			Input: responses.ResponseNewParamsInputUnion{OfString: openai.String(fmt.Sprint(prompts, " hello"))},
		}
	}
	must := func(r *responses.Response, err error) *responses.Response {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	unused := sets.New(f.waitSettled(t)...)
	gangwaytesting.Eventually(t, "each server has stored a response", func(context.Context) error {
		first := must(api.New(t.Context(), request(2)))
		unused.Delete(last.Header.Get(modelserver.ServedByHeader))
		if got := must(api.Get(t.Context(), first.ID, responses.ResponseGetParams{})); got.ID != first.ID || got.OutputText() != first.OutputText() {
			t.Errorf("retrieved %s, want %s", got.RawJSON(), first.RawJSON())
		}

		next := request(2)
		next.PreviousResponseID = openai.String(first.ID)
		if got := must(api.New(t.Context(), next)); got.PreviousResponseID != first.ID || got.Usage.InputTokens <= first.Usage.TotalTokens {
			t.Errorf("the next turn is %s, want it to continue %s", got.RawJSON(), first.RawJSON())
		}

		long := request(1000)
		long.Background = openai.Bool(true)
		id := must(api.New(t.Context(), long)).ID
		if got := must(api.Cancel(t.Context(), id)); got.ID != id || got.Status != responses.ResponseStatusCancelled {
			t.Errorf("cancelling %s returns %s", id, got.RawJSON())
		}
		return gangwaytesting.Equal([]string{}, sets.List(unused))
	})
}
