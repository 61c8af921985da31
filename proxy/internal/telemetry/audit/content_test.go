package audit

import (
	"net/http"
	"strings"
	"testing"

	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
)

func TestIsContentIsTrueForExactlyTheAttributesWithText(t *testing.T) {
	const limit = 1 << 20
	request, err := payload.Scan([]byte(`{"system":"private","tools":[{"name":"private"}],"prompt":"private","suffix":"private","api_key":"k"}`), "application/json")
	if err != nil {
		t.Fatal(err)
	}
	content := genai.ReadInput(request, limit)
	output := genai.NewOutput(inference.Of(http.MethodPost, "/v1/completions"), limit, func(int) bool { return true })
	output.Begin(http.StatusOK, nil)
	output.Write([]byte(`{"choices":[{"text":"private"}]}`))
	output.Finish(&content, true)
	content.Truncated = true
	var span tracepb.Span
	addContent(&span, &content)

	size, values := 0, map[string]string{}
	for _, a := range span.GetAttributes() {
		text := a.GetValue().GetStringValue()
		if isContent(a.GetKey()) != strings.Contains(text, "private") {
			t.Errorf("isContent(%q) is %t, and the value is %q", a.GetKey(), isContent(a.GetKey()), text)
		}
		size, values[a.GetKey()] = size+len(text), text
	}
	if len(values) != 7 || values["gangway.audit.omitted"] != `["credentials"]` || size > content.Size()+genai.MaxOmittedSize {
		t.Errorf("Size is %d, and the attributes have %d bytes: %v", content.Size(), size, values)
	}
}
