package audit

import (
	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
)

// addContent appends the attributes that hold the prompt and the response. Together, their values are at most c.Size() bytes long.
func addContent(span *tracepb.Span, c *genai.Content) {
	add(span, semconv.GenAISystemInstructionsKey, c.SystemInstructions())
	add(span, semconv.GenAIToolDefinitionsKey, c.Tools())
	add(span, semconv.GenAIInputMessagesKey, c.Messages())
	add(span, semconv.GenAIOutputMessagesKey, c.Output())
	add(span, "gangway.request.parameters", c.Parameters())
	if c.Truncated {
		span.Attributes = append(span.Attributes, convertAttribute(attribute.Bool("gangway.audit.truncated", true)))
	}
}
