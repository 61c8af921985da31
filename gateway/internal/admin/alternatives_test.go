package admin

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const alternativesFile = "testdata/alternatives.yaml"

func TestExplainSharesAndFallbacks(t *testing.T) {
	const chat = "llm/v1/chat/completions&model="
	s := newServer(t, Options{}, alternativesFile)
	explainAll(t, s, "testdata/alternatives.txt", chat+"chat", chat+"down", chat+"canary", "llm/tokenize&model=chat", "llm/tokenize&model=down")

	(*s.gateways.Load())()[0].envoy = true
	if e := get[adminapi.Explanation](t, s, "/v1/explain?url="+chat+"chat").Items[0]; e.AliasMembers != nil || e.Fallback != nil || e.Route.Name != "demo/down" {
		t.Errorf("with Envoy: %+v", e)
	}
}

func TestShadowsAndUnknownFallbacksAreProblemsOfRoutes(t *testing.T) {
	want := map[string]string{"demo/canary": `gatewayRef.fallback is "foreign", but no model`, "demo/written": `the route of the model "stable" takes precedence`}
	got := get[adminapi.Route](t, newServer(t, Options{}, alternativesFile), "/v1/routes?problems=true").Items
	if len(got) != len(want) {
		t.Fatalf("the routes with problems are %v", got)
	}
	for _, r := range got {
		if !r.Accepted || want[r.Name] == "" || !strings.HasPrefix(r.Problems[0], want[r.Name]) {
			t.Errorf("got %+v, want %q", r, want[r.Name])
		}
	}
}
