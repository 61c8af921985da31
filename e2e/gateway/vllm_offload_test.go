package gateway

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Two servers get four times the prompts that their stated caches hold, and have room for all of them in memory.
func TestVLLMPromptsReturnToAnOffloadedCache(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	const prompts, rounds, tokens, tokensInWholeBlocks = 24, 3, 400, 384
	page := string(readRepositoryFile(t, "docs/load-balancing.md"))
	manifest := readRepositoryFile(t, "cmd/kubectl-gangway/internal/serve/testdata/kv-offload.yaml")
	flag := string(regexp.MustCompile(`--kv-\S+=`).Find(manifest)) // This is what serve writes for --kv-offload.
	m := newModel(t, engine{role: vllmRole("serve")})
	m.Spec.Replicas = new(int32(2))
	f := m.fleet()
	m.server().Args = slices.Concat(m.server().Args, f.engine().SmallCache, []string{flag + "0.05", "--enable-prompt-tokens-details"})
	f.deploy(t)

	// ask reports whether the prompt was cached. Two letters are one token, so the prompts differ from their first token on.
	ask := func(prompt int) bool {
		text := strings.Repeat(fmt.Sprintf(" %c%c", 'a'+prompt/26, 'a'+prompt%26), tokens)
		r := f.send(t, nil, http.MethodPost, "/v1/completions", fmt.Sprintf(`{"model": "llm", "max_tokens": 1, "prompt": %q}`, text))
		if r.Code != http.StatusOK {
			t.Fatalf("prompt %d: %d %s", prompt, r.Code, r.Body)
		}
		return gjson.GetBytes(r.Body, "usage.prompt_tokens_details.cached_tokens").Int() >= tokensInWholeBlocks
	}
	// Each round has new prompts, which come twice. A third time, both servers could have them by chance.
	hits := 0
	for round := range rounds {
		hits = 0
		for i := range prompts {
			ask(round*prompts + i)
		}
		// In the same order, servers that merely take turns would get the same prompts.
		for _, i := range rand.New(rand.NewPCG(1, uint64(round))).Perm(prompts) {
			if ask(round*prompts + i) {
				hits++
			}
		}
		t.Logf("round %d: %d of %d prompts were cached when they came again", round+1, hits, prompts)
	}
	// By chance, half of them would find their server.
	if hits < prompts*7/8 {
		t.Errorf("only %d of %d prompts have found their cache", hits, prompts)
	}
	for _, pod := range f.pods(t) {
		const metric = "external_prefix_cache_hits_total"
		if got := f.metric(t, &pod, metric); got == 0 || !strings.Contains(page, "vllm:"+metric) {
			t.Errorf("%s of %s is %v; want it above zero, and named in the page", metric, pod.Name, got)
		}
	}
}
