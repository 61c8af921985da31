package gateway

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// A model with layers of Mamba starts from the manifest of kubectl gangway serve, and answers as it does in Transformers.
func TestVLLMServeWithMamba(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	const model = "tiny/mamba"
	hub, files := hubtest.Start(t), hubtest.ReadFiles(t, writeModel(t, vllmEngine(), "mamba"))
	hub.Push(model, files)
	n := newNewcomer(t, hub.URL)
	manifest, err := n.gangway(t, "serve", model, "--cpu", "--dry-run", n.gatewayFlag())
	if err != nil || !strings.Contains(manifest, "- --max-num-seqs=80\n") {
		t.Fatalf("want a limit for the sequences whose state has room; the error is %v", err)
	}
	chat := n.serve(t, model, "--cpu", "--timeout=15m")

	// The random model never ends an answer, so the printed chat becomes a short completion.
	want := gjson.ParseBytes(files["answer.json"])
	completion := strings.NewReplacer("/chat/completions", "/completions", `"messages": [{"role": "user", "content": "Say hello."}]`,
		fmt.Sprintf(`"prompt": %q, "max_tokens": 6, "temperature": 0`, want.Get("prompt").Str)).Replace(chat)
	n.wantAnswer(t, completion, "choices.0.text", want.Get("answer").Str)
}
