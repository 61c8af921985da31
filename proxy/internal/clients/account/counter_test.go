package account

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func TestAnAIServiceDoesNotShareTheCounterOfAModel(t *testing.T) {
	for cluster, want := range map[string]bool{"Service/ai/qwen/80": true, "AIService/ai/qwen": false, "AIService/ai/qwen/443": false} {
		if shared := modelCounter(cluster) == modelCounter("ModelServing/ai/qwen/8000"); shared != want {
			t.Errorf("%s shares the counter: %t, want %t", cluster, shared, want)
		}
	}
}

// Data planes of several releases share the counters in a store.
func TestThePartsOfStoredCountersStayTheSame(t *testing.T) {
	for _, c := range []struct{ scope, body, want string }{
		{tokenpolicy.ScopeUser, `{"user":"carol"}`, "4c26d9074c27d89ede59270c0ac14b71"},
		{tokenpolicy.ScopeUser, `{"user":"other","safety_identifier":"carol"}`, "4c26d9074c27d89ede59270c0ac14b71"},
		{tokenpolicy.ScopeUser, `{"user":""}`, ""},
		{tokenpolicy.ScopeModel, `{"model":"` + strings.Repeat("x", 5000) + `"}`, "c59d3c0480cc2d71d8f646e735e92da6"},
	} {
		p, err := payload.Scan([]byte(c.body), "")
		if err != nil {
			t.Fatal(err)
		}
		a := Account{Policy: &Policy{}}
		a.Scope = c.scope
		if got := a.Counter("Service/ai/router/80", false, p).Part; got != c.want {
			t.Errorf("%.50s: got %q, want %q", c.body, got, c.want)
		}
	}
}
