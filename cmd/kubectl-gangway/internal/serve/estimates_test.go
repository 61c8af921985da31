package serve

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// estimate is what serve believes of a model with some flags of vLLM. The sizes are the bytes on one GPU that has all layers.
type estimate struct {
	Model string `json:"model"`
	Flags string `json:"flags"`
	// Draft is an entry of drafts.yaml.
	Draft string `json:"draft,omitempty"`
	// Token is the size in all layers that keep each token, and WindowToken in all that keep a window.
	Token       int `json:"token"`
	WindowToken int `json:"windowToken,omitempty"`
	State       int `json:"state,omitempty"`
	// Request is the size of a request with Tokens. Sequence is what --max-num-seqs counts for each sequence.
	Tokens   int `json:"tokens"`
	Request  int `json:"request"`
	Block    int `json:"block"`
	Sequence int `json:"sequence"`
	// IsGuess and IsUnlisted say that serve has such a note.
	IsGuess    bool `json:"isGuess,omitempty"`
	IsUnlisted bool `json:"isUnlisted,omitempty"`
}

// ownFlags are tried beside the flags that serve chooses.
var ownFlags = map[string][]string{
	"Qwen/Qwen3-8B":                              {"--kv-cache-dtype=fp8", "--dtype=float32"},
	"Qwen/Qwen3.8-27B":                           {"--kv-cache-dtype=fp8", "--mamba-ssm-cache-dtype=bfloat16"},
	"deepseek-ai/DeepSeek-V3.1":                  {"--kv-cache-dtype=fp8"},
	"nvidia/NVIDIA-Nemotron-3-Nano-30B-A3B-BF16": {"--mamba-ssm-cache-dtype=float16"},
}

// speculativeFlags cover each method, and each way in which a draft model's layers can differ from the main model's layers.
var speculativeFlags = map[string][]string{
	"Qwen/Qwen3-8B": {
		"--spec-model=" + eagle + " --spec-tokens=3", "--spec-model=z-lab/Qwen3-8B-DFlash-b16 --spec-tokens=15",
		"--spec-model=Qwen/Qwen3-0.6B --spec-tokens=3",
	},
	"meta-llama/Llama-3.1-8B-Instruct": {
		"--spec-model=yuhuili/EAGLE-LLaMA3.1-Instruct-8B --spec-tokens=3", "--spec-model=meta-llama/Llama-3.2-1B-Instruct --spec-tokens=3",
	},
	"Qwen/Qwen3.8-27B": {
		"--spec-method=mtp --spec-tokens=3", "--spec-method=ngram --spec-tokens=5",
		"--spec-model=org/qwen-27b-dflash --spec-tokens=15", "--spec-model=org/qwen-27b-sliding-dflash --spec-tokens=7",
	},
	"Qwen/Qwen3.5-35B-A3B":                       {"--spec-model=org/qwen-35b-dflash --spec-tokens=15"},
	"Qwen/Qwen3-Next-80B-A3B-Instruct":           {"--spec-method=qwen3_next_mtp --spec-tokens=2"},
	"nvidia/NVIDIA-Nemotron-3-Nano-30B-A3B-BF16": {"--spec-method=ngram --spec-tokens=5"},
	"zai-org/GLM-4.5-Air-FP8":                    {"--spec-method=mtp --spec-tokens=1"},
	"LiquidAI/LFM2.5-1.2B-Thinking":              {"--spec-model=org/lfm-350m --spec-tokens=3"},
	"openai/gpt-oss-20b":                         {"--spec-model=org/gpt-oss-20b-eagle3 --spec-tokens=3"},
	"google/gemma-3-27b-it":                      {"--spec-model=org/gemma-3-27b-eagle3 --spec-tokens=3"},
}

// TestServeAgreesWithVLLM in e2e/engines holds each line of estimates.golden against the real vLLM.
func TestEstimates(t *testing.T) {
	w := newWorld(t)
	w.serveDrafts()
	t.Setenv("HF_TOKEN", token)
	r := &runner{Options: cli.NewOptions(genericiooptions.NewTestIOStreamsDiscard())}
	r.Config.Namespace, r.Config.CacheDir = &w.namespace, &home
	cluster, err := r.readCluster(t.Context())
	w.must(err)

	var golden bytes.Buffer
	for _, f := range popularModels(t) {
		m, err := r.readModel(t.Context(), f.Name)
		w.must(err)
		hasSizes := map[string]bool{}
		add := func(pool, flags string) {
			r.desired = manifest.Options{Engine: "vllm", EngineArgs: strings.Fields(flags), Hardware: sizing.Hardware{NodeSelector: map[string]string{"pool": pool}}}
			withDraft := *m
			_, err := r.readAdditional(t.Context(), &withDraft)
			w.must(err)
			d, err := r.choose(&withDraft, cluster)
			if isTooLarge(err) {
				return
			}
			w.must(err)
			flags = fmt.Sprintf("-tp=%d -pp=%d %s", d.Layout.Tensor, d.Layout.Pipeline, flags)
			if !hasSizes[flags] {
				hasSizes[flags] = true
				w.must(json.NewEncoder(&golden).Encode(estimateOf(d.Choices, flags)))
			}
		}
		for _, pool := range []string{"80", "24", "141"} {
			add(pool, "")
		}
		for _, flags := range slices.Concat(ownFlags[f.Name], speculativeFlags[f.Name]) {
			add("80", flags)
		}
		if len(hasSizes) == 0 {
			t.Errorf("%s fits no pool", f.Name)
		}
	}
	gangwaytesting.Golden(t, "testdata/estimates.golden", golden.Bytes())
}

func isTooLarge(err error) bool { return err != nil && strings.Contains(err.Error(), "does not fit") }

func estimateOf(c *manifest.Choices, flags string) estimate {
	l, notes := c.Layout, strings.Join(c.Notes, "\n")
	cache, tokens := l.Cache(c.Model), min(32768, cmp.Or(c.Model.Shape.Context, 32768))
	flags = strings.TrimSpace(flags)
	if cache.Sliding.Count+cache.DraftSliding.Count > 0 || c.Model.Shape.IsGuess || c.Model.Task == model.Transcription {
		// The size of the cache depends on the size of a step, for which vLLM takes its default from the memory of the GPU.
		flags += fmt.Sprint(" --max-num-batched-tokens=", l.BatchTokens())
	}
	var draft string
	if c.Model.Draft != nil {
		draft = c.Model.Draft.Model
	}
	sum := func(own, ofDraft model.Layers) int {
		return own.Count*int(own.Bytes) + ofDraft.Count*int(ofDraft.Bytes)
	}
	return estimate{
		Model:       c.Model.Model,
		Flags:       flags,
		Draft:       draft,
		Token:       sum(cache.Full, cache.DraftFull),
		WindowToken: sum(cache.Sliding, cache.DraftSliding),
		State:       sum(cache.State, cache.DraftState),
		Tokens:      tokens, Request: int(cache.RequestBytes(tokens, l.TokensInFlight())), Block: int(cache.BlockBytes()), Sequence: int(cache.SequenceBytes()),
		IsGuess: strings.Contains(notes, "a generous guess") || strings.Contains(notes, "GPUs is a guess"), IsUnlisted: strings.Contains(notes, "through Transformers"),
	}
}

func TestNotesAndFlagsOfTheEstimate(t *testing.T) {
	gangwaytesting.Variant(t)
	w := newWorld(t)
	for _, f := range []facts{
		{Name: "org/dropped", Config: map[string]any{"architectures": []string{"JambaForCausalLM"}}},
		{Name: "org/no-pipeline", Config: map[string]any{"architectures": []string{"Zamba2ForCausalLM"}}},
	} {
		f.Tag, f.Files = "text-generation", map[string]float64{"model.safetensors": 1}
		serveFacts(w.hub, f)
	}
	const hybrid, dense, mpnet = "Qwen/Qwen3.8-27B --node-selector=pool=80", "Qwen/QwQ-32B --node-selector=pool=80", "sentence-transformers/all-mpnet-base-v2"
	const experts = "Qwen/Qwen3-30B-A3B-Instruct-2507 --node-selector=pool=24"
	for args, want := range map[string]struct{ has, lacks string }{
		hybrid:                                                     {"- --max-num-seqs=88\n", "guess"},
		hybrid + " --engine=sglang":                                {"and the state of 8 sequences", "--max-num-seqs"},
		hybrid + " -- --max-num-seqs=64":                           {"nvidia.com/gpu: 1", "--max-num-seqs=88"},
		hybrid + " -- --max-num-seqs=200":                          {"fewer than the 200 that you set will run concurrently", "will probably not start"},
		hybrid + " -- --max_num_seqs 1024":                         {"nvidia.com/gpu: 2", "will probably not start"},
		hybrid + " --gpus=1 -- --max-num-seqs=1024":                {"will probably not start: 51.8 GiB of weights", "will run concurrently"},
		hybrid + " --engine=sglang -- --max-running-requests=1024": {"nvidia.com/gpu: 2", "--max-num-seqs"},
		"LiquidAI/LFM2.5-1.2B-Thinking --cpu":                      {"- --max-num-seqs=128", "guess"},
		"deepseek-ai/DeepSeek-V4-Flash":                            {"the KV cache size is a generous guess", "--max-num-seqs"},

		dense: {"nvidia.com/gpu: 1", "--max-num-seqs"},
		dense + " -- --gpu-memory-utilization 0.5":              {"nvidia.com/gpu: 2", "will probably not start"},
		dense + " -- --kv-cache-dtype=fp8":                      {"+ 2 GiB of KV cache for 16384 tokens", "gpu: 2"},
		dense + " -- --dtype=float32":                           {"122 GiB of weights + 8 GiB of KV cache", "gpu: 1"},
		dense + " -- -q fp8":                                    {"36.6 GiB of weights", "gpu: 2"},
		dense + " -- --cpu-offload-gb=10":                       {"51 GiB of weights", "gpu: 2"},
		dense + " -- --max-model-len=40K":                       {"10 GiB of KV cache for 40960 tokens", "=auto"},
		dense + " -- --kv-cache-memory-bytes=20G":               {"nvidia.com/gpu: 2", "will probably not start"},
		dense + " -- -dp 2":                                     {"122 GiB of weights + 8 GiB of KV cache for 16384 tokens on each rank", "will probably not start"},
		dense + " --gpus=4 -- -tp $(SIZE)":                      {"nvidia.com/gpu: 4", "will probably not start"},
		dense + " --engine=sglang -- --mem-fraction-static=0.5": {"nvidia.com/gpu: 2", "will probably not start"},
		experts + " -- -dp 4":                                   {"nvidia.com/gpu: 4", "will probably not start"},
		experts + " --engine=sglang -- --dp-size=4":             {"will probably not start", "--tensor-parallel-size"},
		experts + " --engine=sglang -- --tp 4 --attn-dp-size 4": {"on each rank", "will probably not start"},
		"Qwen/QwQ-32B --node-selector=pool=24 -- -dp 8":         {"will probably not start", "--tensor-parallel-size"},
		"Qwen/Qwen3-235B-A22B-Thinking-2507-FP8 -- -tp 8":       {"the engine accepts a tensor-parallel size of 1, 2 or 4", "--pipeline-parallel-size"},
		"Qwen/Qwen3-235B-A22B-Thinking-2507-FP8 -- -tp 8 -ep":   {"nvidia.com/gpu: 8", "will probably reject"},

		mpnet:                                {"does not list the architecture MPNetForMaskedLM", "dropped"},
		mpnet + " --image=example/vllm":      {"image: example/vllm", "MPNetForMaskedLM"},
		mpnet + " --engine=sglang":           {"only if your SGLang version supports it", "--image"},
		"org/dropped":                        {"dropped the architecture JambaForCausalLM after version 0.34.0", "does not list"},
		"org/no-pipeline --gpus=2 --nodes=2": {"- --tensor-parallel-size=2", "--pipeline-parallel-size"},
		qwen:                                 {"vllm/vllm-openai:v" + model.VLLMVersion(), "architecture"},
	} {
		w.serve(append([]string{"--dry-run"}, strings.Fields(args)...)...).succeeds(want.has).lacks(want.lacks).admitted()
	}
	for args, want := range map[string]string{
		"Qwen/Qwen2.5-7B-Instruct -- -tp 8":       "among 8 GPUs: use a tensor-parallel size of 1, 2 or 4",
		qwen + " --engine=sglang -- --tp-size=3":  "cannot divide the attention heads",
		qwen + " -- -pp 40":                       "has only 36 layers",
		qwen + " -- --gpu-memory-utilization=90":  "--gpu-memory-utilization=90: use a fraction of the GPU's memory above 0 and up to 1",
		qwen + " -- --gpu-memory-utilization=nan": "--gpu-memory-utilization=nan",
		qwen + " -- --max-num-seqs=many":          "--max-num-seqs=many: use a whole number",
		hybrid + " -- --max-num-seqs=900000":      "a lower --context-length or number of sequences",
		"org/no-pipeline -- -pp 2":                "does not support pipeline parallelism for the architecture Zamba2ForCausalLM",
		"org/no-pipeline --gpus=3":                "vLLM does not support pipeline parallelism for it",
	} {
		c := w.serve(append([]string{"--dry-run"}, strings.Fields(args)...)...)
		c.fails(want)
		c.lacks("apiVersion")
	}
}

func (w *world) serveQuantized(name, format string) {
	serveFacts(w.hub, facts{Name: name, Tag: "text-generation", Files: map[string]float64{"model.safetensors": 1}, Config: map[string]any{
		"architectures": []string{"LlamaForCausalLM"}, "quantization_config": map[string]string{"quant_method": format},
	}})
}

func TestFormatsOfWeights(t *testing.T) {
	w := newWorld(t)
	for _, format := range []string{"bitsandbytes", "fbgemm_fp8", "AWQ", "auto-round"} {
		w.serveQuantized("org/"+format, format)
	}
	const lacking, allowing = "does not support the format", "--allow-deprecated-quantization"
	w.serve("org/bitsandbytes", "--dry-run").succeeds(lacking + " bitsandbytes; serve an FP8 or AWQ version")
	w.serve(qwen, "--dry-run", "--", "-q", "bitsandbytes").succeeds(lacking)
	w.serve("org/fbgemm_fp8", "--dry-run").succeeds("- " + allowing).lacks(lacking).admitted()
	for _, args := range []string{"org/AWQ", "org/auto-round", qwen, "org/bitsandbytes --image=example/vllm", "org/fbgemm_fp8 --engine=sglang"} {
		w.serve(append(strings.Fields(args), "--dry-run")...).succeeds().lacks(lacking, allowing)
	}
}

func TestSequencesFitAStep(t *testing.T) {
	w := newWorld(t)
	for _, hardware := range []string{"--node-selector=pool=80", "--cpu"} {
		w.serve("LiquidAI/LFM2.5-1.2B-Thinking", "--dry-run", hardware, "--", "--max-num-batched-tokens=64").succeeds("- --max-num-seqs=64\n")
	}
}

func TestOrdinaryMemory(t *testing.T) {
	w := newWorld(t)
	const onCPU, killed = "HuggingFaceTB/SmolLM2-135M-Instruct --cpu", "may be OOM-killed"
	serve := func(args string) *call { return w.serve(append([]string{"--dry-run"}, strings.Fields(args)...)...) }
	serve(onCPU + " --env=VLLM_CPU_KVCACHE_SPACE=40").succeeds("memory: 44Gi")
	serve(onCPU + " --env=VLLM_CPU_KVCACHE_SPACE=80").fails("does not fit")
	serve(onCPU + " --env=VLLM_CPU_KVCACHE_SPACE=0.5").fails("use a whole number of GiB")
	serve(onCPU+" --limits=memory=2Gi").succeeds("below the estimate of 5Gi", killed)
	serve(onCPU + " --limits=memory=5Gi").succeeds().lacks(killed)
	serve(qwen + " --gpus=2 -- --cpu-offload-gb=4").succeeds("memory: 20Gi")
	serve(qwen + " --gpus=2 -- --kv-offloading-size=16").succeeds("memory: 28Gi")
	serve(qwen + " --gpus=2 --nodes=2 -- --kv-offloading-size=16").succeeds("memory: 14Gi")
	serve(qwen + " -- -dp 2 --kv_offloading_size 16").succeeds("memory: 44Gi")
	serve(qwen + " -- -pcp 2 --kv-offloading-size=16").succeeds("memory: 28Gi")
	serve(qwen + " --gpus=2 -- --kv-offloading-size=16 --kv-offloading-backend=lmcache").succeeds("memory: 12Gi")
	serve(onCPU + " -- --kv-offloading-size=16").succeeds("can offload the KV cache only from a GPU")
	serve(qwen + " --limits=memory=16Gi -- --kv-offloading-size=16").succeeds(killed)
	serve(qwen + " -- --kv-offloading-size=16Gi").fails("use a number of GiB")
}
