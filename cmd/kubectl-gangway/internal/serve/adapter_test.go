package serve

import (
	"maps"
	"strings"
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// serveAdapter adds a repository as PEFT saves it, with some settings changed.
func (w *world) serveAdapter(name string, settings map[string]any, files ...string) {
	f := facts{Name: name, ConfigFile: "adapter_config.json", Markers: "{{ messages }}", Files: map[string]float64{"adapter_model.safetensors": 0.2}, Config: map[string]any{
		"peft_type": "LORA", "base_model_name_or_path": qwen, "revision": nil, "r": 24, "rank_pattern": map[string]int{}, "bias": "none",
		"init_lora_weights": true, "modules_to_save": nil, "use_dora": false, "layer_replication": nil,
	}}
	maps.Copy(f.Config, settings)
	for _, file := range files {
		f.Files[file] = 1e-6
	}
	serveFacts(w.hub, f)
}

func TestAdapter(t *testing.T) {
	w := newWorld(t)
	w.serveAdapter("org/sql", nil)
	c := w.serve("org/sql", "--dry-run", "--node-selector=pool=80").succeeds()
	if calls := w.hubCalls.Load(); calls > 5 {
		t.Errorf("%d calls to the hub, want at most 5", calls)
	}
	c.admitted()
	stable := strings.NewReplacer(w.namespace, "team", w.hubURL, "https://mirror.example.com")
	gangwaytesting.Golden(t, "testdata/adapter.yaml", []byte(stable.Replace(c.stdout.String())))

	// The base model and a second adapter can be served beside it.
	w.serveAdapter("org/chat", map[string]any{"base_model_name_or_path": "openai-community/gpt2", "rank_pattern": map[string]int{"q_proj": 100}}, "chat_template.jinja")
	for _, args := range [][]string{{"org/sql"}, {qwen}, {"org/sql", "--name=copy", "--served-name=copy", "--nodes=2", "--restricted", "--limits=cpu=2"}} {
		w.serve(append(args, "--wait=false")...).succeeds("created").lacks("Warning: spec.template")
	}
	w.serve("org/chat", "--dry-run").succeeds("for chat", "--max-lora-rank=128", "--chat-template=/gangway/hub/models--org--chat/snapshots/"+commit+"/chat_template.jinja").admitted()

	w.serveAdapter("org/local", map[string]any{"base_model_name_or_path": "/home/me/base"})
	t.Setenv("HF_TOKEN", token)
	ms := w.serve("org/local", "--dry-run", "--base-model=meta-llama/Llama-3.1-8B-Instruct@v2").succeeds("revision: v2").admitted()
	w.must(gangwaytesting.Equal(defaultSecret, ms.Spec.Weights.SecretName))
	w.must(gangwaytesting.Equal(0, len(engineOf(ms).EnvFrom)))
}

func TestAdaptersThatCannotBeServed(t *testing.T) {
	w := newWorld(t)
	for name, settings := range map[string]map[string]any{
		"org/sql": nil, "org/dora": {"use_dora": true}, "org/prefix": {"peft_type": "PREFIX_TUNING"}, "org/head": {"modules_to_save": []string{"lm_head"}},
		"org/pissa": {"init_lora_weights": "pissa_niter_4"}, "org/wide": {"r": 1024}, "org/local": {"base_model_name_or_path": "./base"},
		"org/orphan": {"base_model_name_or_path": "org/gone"}, "org/stacked": {"base_model_name_or_path": "org/sql"},
		"org/tokens": {"trainable_token_indices": []int{7}}, "org/layers": {"trainable_token_indices": map[string][]int{"embed_tokens": {7}}},
	} {
		w.serveAdapter(name, settings)
	}
	for args, want := range map[string]string{
		"org/dora":    "because of use_dora in its adapter_config.json: merge the adapter",
		"org/prefix":  "because of peft_type",
		"org/head":    "because of modules_to_save",
		"org/pissa":   "because of init_lora_weights",
		"org/tokens":  "because of trainable_token_indices",
		"org/layers":  "because of trainable_token_indices",
		"org/wide":    "has rank 1024, but vLLM supports ranks 1 to 512",
		"org/local":   "does not specify a base model on the Hugging Face Hub: add one, as in --base-model=",
		"org/orphan":  "has no model org/gone",
		"org/stacked": "the base model of org/stacked: org/sql is a LoRA adapter",

		"org/sql --engine=sglang":            "remove --engine",
		"org/sql --served-name=a=b":          "is not a valid adapter name",
		"org/sql --served-name=" + qwen:      "is not a valid adapter name",
		"org/sql -- --lora-modules a=/a":     "would replace the adapter org/sql",
		"org/sql -- --served-model-name=sql": "name the adapter, use --served-name",
		qwen + " --base-model=org/sql":       "is not a LoRA adapter on the Hugging Face Hub: remove the flag",
	} {
		w.serve(append([]string{"--dry-run"}, strings.Fields(args)...)...).fails(want)
	}
}

func TestAdaptersInTheEnginesFlags(t *testing.T) {
	w := newWorld(t)
	w.serveAdapter("org/sql", nil)
	ms := w.serve(qwen, "--dry-run", "--", "--lora-modules", "sql=org/sql", `{"name": "copy", "path": "org/sql"}`, "chat=/adapters/chat").
		succeeds("- --enable-lora", "--max-lora-rank=32").lacks("HF_HUB_OFFLINE").admitted()
	w.must(gangwaytesting.Equal([]string{qwen, "copy", "sql", "chat"}, *ms.Spec.GatewayRef.Models))
	want := []workloadv1alpha1.AdditionalWeights{{Model: "org/sql", Revision: commit, Include: []string{"adapter_config.json", "adapter_model.safetensors"}}}
	w.must(gangwaytesting.Equal(want, additionalOf(ms)))
	ms = w.serve(qwen, "--dry-run", "--engine=sglang", "--", "--lora-paths", "sql=org/sql").succeeds().lacks("--max-lora-rank").admitted()
	w.must(gangwaytesting.Equal(want, additionalOf(ms)))
	w.serve(qwen, "--dry-run", "--", "--lora-modules=sql=/adapters/sql").succeeds("sql]").lacks("HF_HUB_OFFLINE")
}

func TestAdaptersOnOtherBaseModels(t *testing.T) {
	w := newWorld(t)
	w.serveQuantized("org/base-4bit", "bitsandbytes")
	serveFacts(w.hub, facts{Name: "org/bloom", Tag: "text-generation", Files: map[string]float64{"model.safetensors": 1}, Config: map[string]any{
		"architectures": []string{"BloomForCausalLM"},
	}})
	serveFacts(w.hub, facts{Name: "org/mistral", Tag: "text-generation", Files: map[string]float64{"model.safetensors": 1, "tekken.json": 1e-6}, Config: map[string]any{
		"architectures": []string{"MistralForCausalLM"},
	}})
	serveFacts(w.hub, facts{Name: "org/experts", Tag: "text-generation", Files: map[string]float64{"model.safetensors": 61}, Config: map[string]any{
		"architectures": []string{"Qwen3MoeForCausalLM"}, "num_hidden_layers": 48, "num_attention_heads": 32, "num_key_value_heads": 4,
		"hidden_size": 2048, "num_experts": 128, "moe_intermediate_size": 768,
	}})
	const base = "base_model_name_or_path"
	w.serveAdapter("org/sql", nil)
	w.serveAdapter("org/qlora", map[string]any{base: "org/base-4bit"})
	w.serveAdapter("org/on-bloom", map[string]any{base: "org/bloom"})
	w.serveAdapter("org/on-mistral", map[string]any{base: "org/mistral"}, "chat_template.jinja")
	w.serveAdapter("org/on-experts", map[string]any{base: "org/experts", "r": 256})
	w.serveAdapter("org/tokens", map[string]any{"target_modules": []string{"q_proj", "lm_head"}})
	for args, want := range map[string]struct{ has, lacks string }{
		"org/qlora":                             {"does not support the format bitsandbytes; specify the unquantized base model with --base-model", "AWQ"},
		"org/qlora --base-model=" + qwen:        {"--enable-lora", "not start"},
		"org/on-bloom":                          {"does not support adapters for the architecture BloomForCausalLM", "bitsandbytes"},
		"org/bloom -- --lora-modules=sql=/sql":  {"does not support adapters", "bitsandbytes"},
		"org/on-bloom --image=example/vllm":     {"--enable-lora", "does not support adapters"},
		"org/on-mistral":                        {"Mistral's tokenizer does not accept a chat template", "does not support adapters"},
		"org/on-mistral -- --tokenizer-mode=hf": {"--chat-template=", "does not accept a chat template"},
		// The base model alone fits one such GPU. vLLM reserves 25 GiB in its experts.
		"org/on-experts --node-selector=pool=80": {"nvidia.com/gpu: 2", "not start"},
		"org/tokens":                             {"- --enable-lora-embedding-modules", "not start"},
		"org/sql -- --max-lora-rank=64":          {"--max-lora-rank=64", "embedding-modules"},
	} {
		w.serve(append([]string{"--dry-run"}, strings.Fields(args)...)...).succeeds(want.has).lacks(want.lacks).admitted()
	}
	w.serve("org/sql", "--dry-run", "--", "--max-lora-rank=16").fails("because the adapter needs 32: remove the flag")
}
