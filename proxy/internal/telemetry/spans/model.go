package spans

import (
	"cmp"
	"strings"

	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"

	"github.com/gangway-serving/gangway/internal/inference"
)

// conventional maps operation names to their names in OpenTelemetry's GenAI conventions, where the two differ.
var conventional = map[string]string{
	"chat/completions": "chat", "responses": "chat", "messages": "chat", "api/chat": "chat",
	"completions": "text_completion", "completion": "text_completion", "generate": "text_completion", "api/generate": "text_completion",
	"embedding": "embeddings", "embed": "embeddings", "api/embed": "embeddings",
}

// providers maps the API that a client uses to the span's gen_ai.provider.name, regardless of which backend serves the
// request.
var providers = map[inference.Dialect]string{inference.OpenAI: "openai", inference.Anthropic: "anthropic", inference.Ollama: "ollama"}

// AsksModel sets the span's name and attributes from the requested operation and model.
func (s *Request) AsksModel(o *inference.Operation, model string) {
	name, attributes := DescribeModel(o, model)
	s.span().SetName(name)
	s.span().SetAttributes(attributes...)
}

// DescribeModel returns a span's name and attributes, as the conventions for generative AI define them. The model can be empty.
func DescribeModel(o *inference.Operation, model string) (name string, attributes []attribute.KeyValue) {
	operation, model := cmp.Or(conventional[o.Name], o.Name), Text(model)
	if o.Known() {
		attributes = append(attributes, semconv.GenAIOperationNameKey.String(operation), semconv.GenAIProviderNameKey.String(providers[o.Dialect]))
	}
	if model != "" {
		attributes = append(attributes, semconv.GenAIRequestModel(model))
	}
	return strings.TrimSpace(operation + " " + model), attributes
}
