package trafficstats

import (
	"fmt"
	"strings"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func TestClientsOfAllDataPlanesAddUp(t *testing.T) {
	after := func(seconds int) sample {
		text := fmt.Sprintf("# TYPE %s counter\n", clientTokens)
		add := func(client, model, kind string, value int) {
			text += fmt.Sprintf("%s{client=%q,model=%q,policy=\"infra/keys\",type=%q} %d\n", clientTokens, client, model, kind, value)
		}
		add("bob", "ai/qwen", "input", 40*seconds)
		add("bob", "ai/qwen", "cached", 10*seconds)
		add("bob", "ai/qwen", "output", 5*seconds)
		add("alice", "web/gemma", "input", seconds)
		add("idle", "ai/qwen", "input", 1000)
		s, err := decode(strings.NewReader(text), time.Unix(int64(seconds), 0))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	sum := &Sum{}
	sum.add(after(10), after(12))
	sum.add(after(20), after(24))
	alice := adminapi.Client{Name: "alice", Policy: "infra/keys", Model: "web/gemma", InputTokensPerSecond: 2}
	bob := adminapi.Client{Name: "bob", Policy: "infra/keys", Model: "ai/qwen", InputTokensPerSecond: 80, CachedTokensPerSecond: 20, OutputTokensPerSecond: 10}
	for namespace, want := range map[string][]adminapi.Client{"": {alice, bob}, "infra": {alice, bob}, "ai": {bob}, "other": nil} {
		if err := gangwaytesting.Equal(want, sum.Clients(namespace)); err != nil {
			t.Errorf("namespace %q: %v", namespace, err)
		}
	}
}
