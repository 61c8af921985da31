package hosts

import (
	"testing"

	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

func TestAnAIServiceWithTheNameOfAModelIsNotThatModel(t *testing.T) {
	for backend, want := range map[string]string{
		"{name: llama, port: 80}":                            "",
		"{group: gangway.dev, kind: AIService, name: llama}": `True OtherRoute: HTTPRoute "user" takes precedence`,
	} {
		b := newBed(translatetest.Parse(t, append(sample{name: "llama"}.manifests(1),
			translatetest.Gateway("name: http, port: 80, protocol: HTTP"),
			translatetest.Gangway("AIService", "llama", `model: a, endpoint: "https://api.example.com"`),
			translatetest.GatewayAPI("HTTPRoute", `user, creationTimestamp: "2026-01-01T00:00:00Z"`,
				"parentRefs: [{name: gateway}], hostnames: [llm.ai.test], rules: [{backendRefs: ["+backend+"]}]"),
		)...))
		wantPart(t, backend, b.condition("llama", 0, conditions.Shadowed), want)
	}
}
