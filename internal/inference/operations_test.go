package inference

import (
	"fmt"
	"strings"
	"testing"
)

func TestOperationOfARequest(t *testing.T) {
	for request, want := range map[string]string{
		"POST /v1/chat/completions":                  "chat/completions OpenAI generates repeatable",
		"POST /chat/completions/":                    "chat/completions OpenAI generates repeatable",
		"POST /qwen/v1/chat%2Fcompletions":           "chat/completions OpenAI generates repeatable",
		"POST /openai/deployments/a/completions":     "completions OpenAI generates",
		"PUT /generate":                              "generate OpenAI generates repeatable",
		"PUT /generate%0A":                           "generate OpenAI generates repeatable",
		"POST /generate/responses/a/cancel":          "responses/{id}/cancel OpenAI reads a",
		"POST /invocations":                          "invocations OpenAI generates repeatable",
		"POST /api/generate":                         "api/generate Ollama generates repeatable",
		"POST /api/embeddings":                       "embeddings OpenAI reads",
		"POST /v1/messages":                          "messages Anthropic generates repeatable",
		"POST /v1/threads/a/messages":                "messages Anthropic generates",
		"POST /v1/messages/count_tokens":             "messages/count_tokens Anthropic free repeatable",
		"POST /tokenize":                             "tokenize OpenAI free repeatable",
		"POST /generate/tokenize":                    "tokenize OpenAI reads",
		"POST /v2/rerank":                            "rerank OpenAI reads repeatable",
		"POST /v1/responses":                         "responses OpenAI generates by its body",
		"POST /v1/responses/compact":                 "responses/compact OpenAI generates by its body",
		"POST /agents/a/responses":                   "responses OpenAI generates",
		"POST /v1/images/generations":                "images/generations OpenAI generates repeatable",
		"POST /v1/responses/input_tokens":            "responses/input_tokens OpenAI free repeatable",
		"GET /v1/responses/resp_1":                   "responses/{id} OpenAI free repeatable resp_1",
		"DELETE /v1/responses/resp%5F1/":             "responses/{id} OpenAI free repeatable resp_1",
		"POST /v1/responses/resp_1/cancel":           "responses/{id}/cancel OpenAI free repeatable resp_1",
		"GET /a/v1/responses/resp_1/input_items":     "responses/{id}/input_items OpenAI free repeatable resp_1",
		"POST /v1/responses/an-operation-of-its-own": "OpenAI generates",
		"POST /v1/chat/completions/render":           "chat/completions/render OpenAI free repeatable",
		"POST /a/chat/completions/render":            "chat/completions/render OpenAI reads",
		"POST /v1/images/render":                     "OpenAI generates",
		"POST /inference/v1/generate":                "inference/v1/generate OpenAI generates repeatable",
		"POST /v1/batches/a/cancel":                  "OpenAI generates",
		"POST /":                                     "OpenAI generates",
		"GET /health":                                "OpenAI free",
		"PUT /%zz":                                   "OpenAI free",
		"GET ":                                       "OpenAI free",
	} {
		method, path, _ := strings.Cut(request, " ")
		o := Of(method, path)
		got := fmt.Sprintln(o.Name, o.Dialect, [...]string{"free", "reads", "generates"}[o.Work], map[bool]string{true: "repeatable"}[o.Repeatable],
			map[bool]string{true: "by its body"}[o.MayHaveEffects], o.ResponseID)
		if got = strings.Join(strings.Fields(got), " "); got != want {
			t.Errorf("%s: got %q, want %q", request, got, want)
		}
	}
}

func TestEachOperationIsFoundByItsName(t *testing.T) {
	for _, o := range Operations() {
		if got := Of("POST", "/v1/"+o.Name); got.Name != o.Name || got.Work != o.Work || got.Repeatable != o.Repeatable {
			t.Errorf("%s: got %+v", o.Name, got)
		}
	}
}
