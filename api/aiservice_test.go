package api_test

import (
	"maps"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

func TestAIServiceValidation(t *testing.T) {
	namespace := server.Namespace(t, nil)
	for _, c := range []struct{ change, field string }{
		{`{}`, ""},
		{`{endpoint: "https://[2001:db8::1]:8443/openai?api-version=1", caConfigMap: ca, defaultMaxTokens: 9, timeout: 1m30s}`, ""},
		{`{auth: {secret: a, type: Custom, header: api-key}}`, ""},
		{`{endpoint: api.example.com}`, "spec.endpoint"},
		{`{endpoint: "https://user:password@api.example.com"}`, "spec.endpoint"},
		{`{endpoint: "http://api.example.com", caConfigMap: ca}`, "spec.caConfigMap"},
		{`{model: "a\r\nb"}`, "spec.model"},
		{`{format: gemini}`, "spec.format"},
		{`{format: openai, defaultMaxTokens: 9}`, "spec.defaultMaxTokens"},
		{`{promptCache: 10m}`, "spec.promptCache"},
		{`{promptCache: 1h, parameters: {drop: [stream_options, a.b], set: [{name: a, value: false}, {name: b, value: {c: [1]}}]}}`, ""},
		{`{parameters: {drop: [top_p, "top p"]}}`, "spec.parameters.drop[1]"},
		{`{parameters: {drop: [messages.name]}}`, "spec.parameters.drop[0]"},
		{`{parameters: {set: [{name: model, value: a}]}}`, "spec.parameters.set[0].name"},
		{`{parameters: {set: [{name: a, value: null}]}}`, "spec.parameters.set[0].value"},
		{`{parameters: {set: [{name: a, value: 1}, {name: a, value: 2}]}}`, "spec.parameters.set[1]"},
		{`{timeout: "30"}`, "spec.timeout"},
		{`{retry: {backoff: 1m}}`, "spec.retry.backoff"},
		{`{auth: {secret: a, type: Custom}}`, "spec.auth.header"},
		{`{auth: {secret: a, header: api-key}}`, "spec.auth.header"},
		{`{auth: {secret: a, type: Custom, header: Host}}`, "spec.auth.header"},
	} {
		var change map[string]any
		if err := yaml.Unmarshal([]byte(c.change), &change); err != nil {
			t.Fatal(err)
		}
		object := read(t, "../config/samples/ai-service/aiservice.yaml")
		object.SetNamespace(namespace)
		maps.Copy(object.Object["spec"].(map[string]any), change)
		err := client.WithFieldValidation(server.Client, "Strict").Create(t.Context(), object, client.DryRunAll)
		if (err == nil) != (c.field == "") || err != nil && !strings.Contains(err.Error(), c.field+":") {
			t.Errorf("%s: got %v, want an error for %q", c.change, err, c.field)
		}
	}
}
