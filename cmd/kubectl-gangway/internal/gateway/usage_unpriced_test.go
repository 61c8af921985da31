package gateway

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

func TestUsageNamesTheModelsWithoutAPrice(t *testing.T) {
	run := usageCommand(t, []string{"ai/llm"}, func(q spending.Query) any {
		usage := answerFor(q, spending.Row{Day: "2026-12-01", Client: "alice", Model: "ai/coder"})
		usage.Unpriced = []string{"AIService/ai/claude", "ai/coder"}
		return usage
	})
	const want = "These models on Gateway ai/llm have no price, so their requests cost nothing: AIService/ai/claude, ai/coder. Add them"
	for _, flags := range []string{"", "--by=day,client,model -o csv", "-o json"} {
		var out strings.Builder
		if code := run(&out, "usage "+flags); code != 0 || strings.Count(out.String(), want) != 1 {
			t.Errorf("usage %s ends with %d:\n%s", flags, code, &out)
		}
	}
}
