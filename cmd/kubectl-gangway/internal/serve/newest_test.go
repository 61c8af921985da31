package serve

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// serveModel adds a chat model with ordinary dimensions. The settings in YAML add to them or replace them.
func (w *world) serveModel(name string, gigabytes float64, template, settings string) {
	config := map[string]any{
		"num_hidden_layers": 40, "num_attention_heads": 48, "num_key_value_heads": 8, "head_dim": 128, "hidden_size": 4096, "max_position_embeddings": 262144,
	}
	w.must(yaml.Unmarshal([]byte("{"+settings+"}"), &config))
	serveFacts(w.hub, facts{Name: name, Tag: "text-generation", Markers: template, Config: config, Files: map[string]float64{"model.safetensors": gigabytes}})
}

// outputs has a text that a dry run with some arguments prints, and a text that it does not print.
type outputs map[string]struct{ has, lacks string }

func (w *world) wantOutputs(all outputs) {
	w.Helper()
	for args, want := range all {
		w.serve(append([]string{"--dry-run", "--node-selector=pool=80"}, strings.Fields(args)...)...).succeeds(want.has).lacks(want.lacks).admitted()
	}
}

func TestPipelinesOfNewArchitectures(t *testing.T) {
	w := newWorld(t)
	w.serveModel("org/inkling", 620, "", "architectures: [Inkling2ForConditionalGeneration]")
	w.serveModel("org/dots", 620, "", "architectures: [Dots3NoteForCausalLM]")
	w.serveModel("org/novel", 620, "", "architectures: [NovelForCausalLM]")
	w.serveModel("org/odd", 620, "", "architectures: [NovelForCausalLM], num_attention_heads: 40")
	w.wantOutputs(outputs{
		"org/inkling":              {"--tensor-parallel-size=16", "--pipeline"},
		"org/dots":                 {"--pipeline-parallel-size=2", "only with pipeline"},
		"org/novel":                {"--tensor-parallel-size=16", "--pipeline"},
		"org/novel -- -tp=8 -pp=2": {"workerReplicas: 1", "only with pipeline"},
		"org/odd":                  {"fits only with pipeline parallelism, which vLLM may not support", "size=16"},
	})
}

// vLLM's recipes state 189 GiB for DeepSeek V4.1 Flash, and 41 GB or in FP8 20.5 GB for Qwen4-35B-A3B.
func TestTablesCountInOrdinaryMemory(t *testing.T) {
	w := newWorld(t)
	const qwen4 = "architectures: [Qwen4MoeForConditionalGeneration], ple_layer_ids: [2]"
	w.serveModel("org/deepseek", 460, "", "architectures: [DeepseekV41ForCausalLM], engram_layer_ids: [1, 14], engram_head_dim: 256, engram_num_embeddings: [384006168, 384016682]")
	w.serveModel("org/qwen", 100, "", qwen4+", ple_embed_dim: 1024")
	w.serveModel("org/qwen-fp8", 60, "", qwen4+", ple_embed_dim: 1024, quantization_config: {quant_method: fp8}")
	w.serveModel("org/unclear", 100, "", qwen4)
	w.serveModel("org/hy", 60, "", `architectures: [HYV4FlashForCausalLM], engram_layer_ids: [2], engram_layer_head_vocab_sizes: {"2": [[50000000], [50000000]]}`)
	w.wantOutputs(outputs{
		"org/deepseek":    {"memory: 213Gi", "gpu: 8"},
		"org/qwen":        {"memory: 45Gi", "gpu: 2"},
		"org/qwen-fp8":    {"needs 20 GiB for them", "gpu: 2"},
		"org/unclear":     {"needs an estimated 47 GiB", "gpu: 1"},
		"org/hy -- -dp=2": {"needs 36 GiB", "gpu: 1"},

		"org/qwen -- -dp=2":                                 {"needs 39 GiB", "gpu: 1"},
		"org/qwen --nodes=2 -- -tp=2":                       {"needs 20 GiB", "gpu: 2"},
		"org/qwen --nodes=2 -- -pp=2":                       {"needs 39 GiB", "gpu: 2"},
		"org/qwen --image=example/vllm":                     {"needs 39 GiB", "gpu: 1"},
		"org/qwen --engine=sglang":                          {"gpu: 2", "n-gram tables"},
		"org/qwen -- --engram-config.cpu_offload=false":     {"gpu: 2", "n-gram tables"},
		`org/qwen -- --engram-config={"disk_offload":true}`: {"memory: 6Gi", "n-gram tables"},
	})
}

func TestParsersOfNewFamilies(t *testing.T) {
	w := newWorld(t)
	const tags, guess = "<think> </think> <tool_call> add_generation_prompt", "guessed from the chat template"
	w.serveModel("org/ripple", 1, tags, "model_type: ricursive")
	w.serveModel("org/flint", 1, tags+" <arg_key>", "model_type: flint")
	w.serveModel("org/ergo", 1, "", "model_type: ergo")
	w.serveModel("org/novel", 1, tags, "model_type: novel")
	w.wantOutputs(outputs{
		qwen:                             {"--tool-call-parser=hermes", guess},
		"org/ripple":                     {"--reasoning-parser=ripple", guess},
		"org/flint":                      {"--tool-call-parser=glm47", guess},
		"org/ergo":                       {"--tool-call-parser=ergo", guess},
		"org/novel":                      {guess, "--reasoning-parser"},
		"org/novel --tool-parser=hermes": {"--tool-call-parser=hermes", guess},
	})
}
