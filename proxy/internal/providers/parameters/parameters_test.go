package parameters

import (
	"encoding/json"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

func TestEdits(t *testing.T) {
	for _, c := range []struct {
		edits    Edits
		in, want string
	}{
		{nil, ` { "a": 1 } `, ` { "a": 1 } `},
		{Edits{"a": ""}, `{"a":1, "z":{"b": 1.0,"a":2}, "\u0061":3}`, `{"z":{"b": 1.0,"a":2}}`},
		{Edits{"a": "5", `q"`: "6"}, `{"a":1,"b":2,"a":3}`, `{"b":2,"a":5,"q\"":6}`},
		{Edits{"a.b": "", "a.c.d": "1"}, `{"a":{"x":0},"a":{"b":1,"e":2}}`, `{"a":{"e":2,"c":{"d":1}}}`},
		{Edits{"a.b": "", "c.d.e": ""}, `{"a":[1]}`, `{"a":[1]}`},
		{Edits{"a.b": "1"}, `{"a":null}`, `{"a":{"b":1}}`},
		{Edits{"a": `{"x":1}`, "a.b": "2"}, `{"a":{"y":1}}`, `{"a":{"x":1,"b":2}}`},
		{Edits{"a.b": ""}, `{"a.b":1}`, `{"a.b":1}`},
	} {
		if got := string(c.edits.Apply([]byte(c.in))); got != c.want {
			t.Errorf("%v of %s: got %s, want %s", c.edits, c.in, got, c.want)
		}
	}
}

func TestAdaptingToAFormat(t *testing.T) {
	const schema = `{"response_format":{"type":"json_schema","json_schema":{"name":"response","schema":{"type":"string"}}}}`
	for _, c := range []struct{ format, operation, in, want string }{
		{aiservice.OpenAI, inference.Chat, `{"max_tokens":1,"top_k":2,"echo":false,"best_of":1.0,"seed":3}`, `{"seed":3,"max_completion_tokens":1}`},
		{aiservice.OpenAI, inference.Chat, `{"max_tokens":1,"max_completion_tokens":2,"echo":true}`, `{"max_completion_tokens":2,"echo":true}`},
		{aiservice.OpenAI, inference.Chat, `{"max_tokens":1,"max_completion_tokens":null}`, `{"max_completion_tokens":1}`},
		{aiservice.OpenAI, "completions", `{"max_tokens":1,"min_p":2}`, `{"max_tokens":1}`},
		{aiservice.OpenAI, inference.Chat, `{"guided_json":{"type":"string"}}`, schema},
		{aiservice.Anthropic, inference.Chat, `{"structured_outputs":{"json":{"type":"string"}}}`, schema},
		{aiservice.Anthropic, inference.Chat, `{"structured_outputs":{"regex":"a"}}`, `{"structured_outputs":{"regex":"a"}}`},
		{aiservice.Anthropic, inference.Messages, `{"top_k": 2}`, `{"top_k": 2}`},
		{aiservice.Ollama, inference.Chat, `{"max_completion_tokens":2,"top_k":2}`, `{"max_completion_tokens":2,"top_k":2,"max_tokens":2}`},
		{"openai-compat", inference.Chat, `{"max_tokens": 1, "top_k": 2}`, `{"max_tokens": 1, "top_k": 2}`},
	} {
		if got := string(Adapt([]byte(c.in), c.format, c.operation)); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestOneNameServesAllOperations(t *testing.T) {
	for _, c := range []struct{ format, operation, in, want string }{
		{aiservice.OpenAI, inference.Chat, `{"max_completion_tokens":9,"verbosity":"low"}`, `{"max_completion_tokens":5,"reasoning_effort":"low"}`},
		{"openai-compat", inference.Chat, `{"max_completion_tokens":9}`, `{"max_tokens":5,"reasoning_effort":"low"}`},
		{aiservice.OpenAI, inference.Responses, `{"text":{"verbosity":"low"},"reasoning":{"summary":"auto"}}`, `{"text":{},"max_output_tokens":5,"reasoning":{"summary":"auto","effort":"low"}}`},
		{aiservice.Anthropic, inference.Messages, `{"max_tokens":9}`, `{"max_tokens":5,"output_config":{"effort":"low"}}`},
	} {
		config := &aiservice.Config{Format: c.format, Drop: []string{"verbosity"}, Set: map[string]json.RawMessage{"max_tokens": []byte("5"), "reasoning_effort": []byte(`"low"`)}}
		if got := string(Set(config, c.operation).Apply(Dropped(config, c.operation).Apply([]byte(c.in)))); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
