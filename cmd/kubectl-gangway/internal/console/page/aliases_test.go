package page

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func sceneWithCanary(t *testing.T) *scene {
	s := newScene(t)
	stable, canary, g := s.model("llama-70b").Meter, s.model("qwen3-coder").Meter, &s.traffic.Gateways[0]
	g.Models = []adminapi.Model{
		{Name: stable, RequestsPerSecond: 8, TimeToFirstToken: &adminapi.Latency{Mean: 0.2, P95: 0.5}},
		{Name: canary, RequestsPerSecond: 2, ErrorsPerSecond: 1, RefusedPerSecond: 0.5, TimeToFirstToken: &adminapi.Latency{Mean: 0.4, P95: 2}},
	}
	g.Aliases = []adminapi.SharedAlias{{Name: "<b>chat", Host: "llm.example.com", Models: []adminapi.AliasModel{
		{Name: stable, Weight: 90, Servers: 3}, {Name: canary, Weight: 10, Servers: 1}, {Name: "ai/unlisted", ScalesToZero: true},
	}}}
	return s
}

func TestTheModelsOfAnAliasStandSideBySide(t *testing.T) {
	s := sceneWithCanary(t)
	for _, v := range []View{s.models().View(s.frame), s.model("qwen3-coder").View(s.frame)} {
		s.wantText(t, v, `Alias &lt;b&gt;chat llm.example.com .* llama-70b \S+ 90 80% 0% 0% 200ms 500ms - 8.00 3 qwen3-coder \S+ 10 20% 50% 25% 400ms 2.0s - 2.00 1 `+
			`ai/unlisted 0 0% - - - - - 0.00 0 \(on demand\) These numbers include all requests`)
	}
	for _, v := range []View{Models{Traffic: s.traffic, Filter: "embeddings"}.View(s.frame), s.model("embeddings").View(s.frame)} {
		if strings.Contains(s.html(t, v), "Alias ") {
			t.Errorf("view %q has the alias of other models", v.Title)
		}
	}
}
