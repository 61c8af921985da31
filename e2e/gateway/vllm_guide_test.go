package gateway

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// The real vLLM runs the commands that change the context window and the chat template. A model with random weights
// replaces SmolLM2, with the same name and the same maximum context window.
func TestVLLMGuideToContextWindowAndChatTemplate(t *testing.T) {
	gangwaytesting.Variant(t)
	files := hubtest.ReadFiles(t, filepath.Join(requiresVLLM(t), "models/random-2048"))
	t.Parallel()
	files["config.json"] = bytes.Replace(files["config.json"], []byte(`"max_position_embeddings": 2048`), []byte(`"max_position_embeddings": 8192`), 1)
	hub := hubtest.Start(t)
	hub.Push("HuggingFaceTB/SmolLM2-135M-Instruct", files)

	for name, tt := range map[string]struct {
		page   string
		follow func(*testing.T, *recipeReader)
	}{
		"context window":          {"docs/guide/serve.md", followContextWindow},
		"template as an argument": {"docs/recipes/chat-template.md", followTemplateAsArgument},
		"template in a ConfigMap": {"docs/recipes/chat-template.md", followTemplateInConfigMap},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newRecipeReader(t, tt.page)
			p.env = append(p.env, "HF_ENDPOINT="+hub.URL)
			p.mustRun(t, fmt.Sprintf("kubectl patch secret hub --patch='stringData: {HF_ENDPOINT: %q}'", hub.URL))
			tt.follow(t, p)
		})
	}
}

func followContextWindow(t *testing.T, p *recipeReader) {
	awaitWindow := func(want int64) {
		gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the model list shows the context window", func(context.Context) error {
			list, err := p.run(t, `curl -s http://llm.default.internal/v1/models --connect-to ::localhost:8080 -H "Authorization: Bearer $KEY"`)
			return errors.Join(err, gangwaytesting.Equal(want, gjson.Get(list, "data.0.max_model_len").Int()))
		})
	}
	limit, _, _ := strings.Cut(codeUnder(t, p.text, "Set vLLM's flags")[0], "\nask ")
	p.mustRun(t, limit)
	awaitWindow(2048)

	// The block has no language, which keeps this additional rollout out of TestQuickStart.
	_, increase, _ := strings.Cut(sectionOf(p.text, "Increase the context window"), "```\n")
	increase, _, _ = strings.Cut(increase, "\n```")
	p.mustRun(t, increase+" --wait=false\nkubectl patch ms/chat"+shortWaits)
	awaitWindow(8192)
}

func followTemplateAsArgument(t *testing.T, p *recipeReader) {
	p.mustRun(t, codeUnder(t, p.text, "Use a custom chat template")[0])
	p.mustRun(t, codeUnder(t, p.text, "Pass the template to `serve`")[0])
	p.replay(t, codeUnder(t, p.text, "Verify the template")[0])
}

func followTemplateInConfigMap(t *testing.T, p *recipeReader) {
	blocks := codeUnder(t, p.text, "Mount the template from a ConfigMap")
	createMap, manifest, restart := blocks[0], blocks[1], blocks[2]
	verify := codeUnder(t, p.text, "Verify the template")[0]
	p.mustRun(t, codeUnder(t, p.text, "Use a custom chat template")[0]+createMap)
	p.mustRun(t, "kubectl apply -f - <<'END'\n"+manifest+"END\nkubectl wait ms/support --for=condition=Ready --timeout=15m")
	request := p.replay(t, verify)[0]

	// Kubernetes would change this text in an argument.
	const edited = "$$ $(MODEL_PATH)"
	p.mustRun(t, "sed -i 's/Example Corp/"+edited+"/' template.jinja\n"+restart)
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the prompt contains the edited text", func(context.Context) error {
		prompt, err := p.run(t, request)
		return errors.Join(err, gangwaytesting.Equal(true, strings.Contains(prompt, edited)))
	})
}
