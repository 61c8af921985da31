package audit

import (
	"go.opentelemetry.io/otel/attribute"
	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
)

const (
	parametersKey attribute.Key = "gangway.request.parameters"
	// omittedKey is the attribute that lists the kinds of content that are deliberately not recorded.
	omittedKey attribute.Key = "gangway.audit.omitted"
)

// addContent appends the attributes that hold the prompt and the response. Together, their values are at most c.Size()
// bytes long, plus genai.MaxOmittedSize for the list of omissions.
//
// It does not add OpenInference's input.value and output.value attributes. Phoenix suggests those two for searches, but
// can also search the attributes that are added here. Copying the content into them would double the size of a record,
// and storing only excerpts in them would make a search miss records without any warning.
func addContent(span *tracepb.Span, c *genai.Content) {
	add(span, semconv.GenAISystemInstructionsKey, c.SystemInstructions())
	add(span, semconv.GenAIToolDefinitionsKey, c.Tools())
	add(span, semconv.GenAIInputMessagesKey, c.Messages())
	add(span, semconv.GenAIOutputMessagesKey, c.Output())
	add(span, parametersKey, c.Parameters())
	add(span, omittedKey, c.Omitted())
	if c.Truncated {
		addFlag(span, "gangway.audit.truncated")
	}
}

// isContent reports whether an attribute holds text from the prompt or the response.
func isContent(key string) bool {
	switch attribute.Key(key) {
	case semconv.GenAISystemInstructionsKey, semconv.GenAIToolDefinitionsKey, semconv.GenAIInputMessagesKey, semconv.GenAIOutputMessagesKey, parametersKey:
		return true
	}
	return false
}
