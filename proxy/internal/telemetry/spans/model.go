package spans

import (
	"cmp"
	"strings"

	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"

	"github.com/gangway-serving/gangway/internal/inference"
)

// conventional has the operations for which the conventions have another name.
var conventional = map[string]string{
	"chat/completions": "chat", "responses": "chat", "messages": "chat", "api/chat": "chat",
	"completions": "text_completion", "completion": "text_completion", "generate": "text_completion", "api/generate": "text_completion",
	"embedding": "embeddings", "embed": "embeddings", "api/embed": "embeddings",
}

// providers name the API that a client uses, whoever serves it.
var providers = map[inference.Dialect]string{inference.OpenAI: "openai", inference.Anthropic: "anthropic", inference.Ollama: "ollama"}

// AsksModel describes a known operation as the conventions for generative AI do. The model can be empty.
func (s *Request) AsksModel(o *inference.Operation, model string) {
	operation, model := cmp.Or(conventional[o.Name], o.Name), text(model)
	s.span().SetName(strings.TrimSpace(operation + " " + model))
	s.span().SetAttributes(semconv.GenAIOperationNameKey.String(operation), semconv.GenAIProviderNameKey.String(providers[o.Dialect]))
	if model != "" {
		s.span().SetAttributes(semconv.GenAIRequestModel(model))
	}
}
