package serve

import (
	"errors"
	"os"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

const (
	hybridModel = "Qwen/Qwen3.8-27B"
	dflash      = "z-lab/Qwen3-8B-DFlash-b16"
	shortEagle  = "org/qwen3-8b-eagle3-for-sglang"
	notStarting = "will probably not start"
)

// serveDrafts adds the entries of testdata/drafts.yaml to the hub.
func (w *world) serveDrafts() {
	var drafts []facts
	text, err := os.ReadFile("testdata/drafts.yaml")
	w.must(errors.Join(err, yaml.UnmarshalStrict(text, &drafts)))
	for _, f := range drafts {
		serveFacts(w.hub, f)
	}
}

func (w *world) wantErrors(all map[string]string) {
	w.Helper()
	for args, want := range all {
		w.serve(append([]string{"--dry-run", "--node-selector=pool=80"}, strings.Fields(args)...)...).fails(want)
	}
}

// Without speculative decoding, one GPU holds the state of 88 requests.
func TestSpeculativeTokensTakeStates(t *testing.T) {
	w := newWorld(t)
	w.serveDrafts()
	const with15, mtp = " -- --spec-model=org/qwen-27b-dflash --spec-tokens=15", "- --max-num-seqs=24\n"
	w.wantOutputs(outputs{
		hybridModel + " -- --spec-method=mtp --spec-tokens=3":                          {mtp, notStarting},
		hybridModel + ` -- -sc {"method":"qwen3_5_mtp","num_speculative_tokens":3}`:    {mtp, notStarting},
		hybridModel + ` -- -sc {"model":"$(MODEL_PATH)","num-speculative-tokens":"3"}`: {mtp, "estimate excludes"},
		hybridModel + " -- -sc.method=mtp -sc.num_speculative_tokens 3":                {mtp, notStarting},
		hybridModel + " -- --spec_model=$(MODEL_PATH) --spec_tokens 3":                 {mtp, "estimate excludes"},
		hybridModel + " -- --spec-method=mtp --spec-tokens=1":                          {"- --max-num-seqs=48\n", notStarting},
		hybridModel + " -- --spec-method=ngram --spec-tokens=5":                        {"- --max-num-seqs=16\n", notStarting},
		hybridModel + " -- --spec-method=mtp --spec-tokens=3 --use-replayssm":          {"the state of 8 sequences +", notStarting},
		hybridModel + with15:               {"nvidia.com/gpu: 2", "can run only"},
		hybridModel + " --gpus=1" + with15: {"one more state for each of the 15 speculative tokens", notStarting},

		hybridModel + " --engine=sglang -- --speculative-algorithm=NEXTN":                      {"8 sequences with 4", notStarting},
		hybridModel + " --engine=sglang -- --speculative-algo=eagle --speculative-num-steps=1": {"8 sequences with 2", notStarting},
	})
}

// Qwen3-8B with an EAGLE-3 head lacks 0.3 GiB for 16,384 tokens on an L4.
func TestADraftAddsNoNodes(t *testing.T) {
	w := newWorld(t)
	w.serveDrafts()
	for _, name := range []string{"first", "second"} {
		w.addNode(name, "nvidia.com/gpu", 1, "nvidia.com/gpu.memory=23034")
	}
	const draft = " -- --spec-model=" + eagle + " --spec-tokens=3"
	w.onOwnNodes(quickStart+draft).succeeds("a context window of about 14000 tokens").lacks("workerReplicas", "pipeline").admitted()
	w.onOwnNodes(quickStart + "--context-length=16384" + draft).succeeds("workerReplicas: 1")
	// This draft model leaves no room for even a short request.
	w.serveModel("org/large", 5, "", "num_hidden_layers: 28, num_attention_heads: 16")
	w.onOwnNodes(quickStart + "-- --spec-model=org/large --spec-tokens=3").succeeds("workerReplicas: 1")
}

func TestLayoutsSuitTheDraft(t *testing.T) {
	w := newWorld(t)
	w.serveModel("org/odd", 1, "", "num_attention_heads: 18, num_key_value_heads: 2")
	w.serveModel("org/huge", 700, "", "architectures: [LlamaForCausalLM], num_attention_heads: 64, num_nextn_predict_layers: 1")
	w.wantOutputs(outputs{
		qwen + " --gpus=4 -- --spec-model=org/odd --spec-tokens=3":                                {"--tensor-parallel-size=2", notStarting},
		"org/huge --engine=sglang":                                                                {"--pipeline-parallel-size=2", "speculative"},
		"org/huge --engine=sglang --env=SGLANG_ENABLE_PP_SPEC=1 -- --speculative-algorithm=NEXTN": {"--pipeline-parallel-size=2", "--tensor-parallel-size=16"},
		"org/huge --engine=sglang --env=SGLANG_ENABLE_PP_SPEC=0 -- --speculative-algorithm=NEXTN": {"--tensor-parallel-size=16", "--pipeline-parallel-size"},
		"org/huge --engine=sglang -- --speculative-algorithm=NEXTN":                               {"--tensor-parallel-size=16", "--pipeline-parallel-size"},
	})
	w.wantErrors(map[string]string{
		"org/huge --engine=sglang -- --speculative-algorithm=NEXTN --tp-size=8 --pp-size=2": "does not support pipeline parallelism with speculative decoding",
	})
}

func TestSGLangUsesTheDraft(t *testing.T) {
	w := newWorld(t)
	w.serveDrafts()
	const path, longer = qwen + " --engine=sglang -- --speculative-draft-model-path=", "SGLANG_ALLOW_OVERWRITE_LONGER_CONTEXT_LEN"
	w.wantOutputs(outputs{
		path + shortEagle:        {"- --speculative-algorithm=EAGLE3", notStarting},
		path + dflash:            {"- --speculative-algorithm=DFLASH", longer},
		path + "Qwen/Qwen3-0.6B": {"- --speculative-algorithm=STANDALONE", longer},
		path + "/draft":          {"SGLang ignores the draft model without --speculative-algorithm", "- --speculative-algorithm"},
		path + eagle:             {"SGLang does not recognize", longer},

		path + shortEagle + " --speculative-algorithm eagle3":     {"{name: " + longer + `, value: "1"}`, "=EAGLE3"},
		path + shortEagle + " --context-length=2048":              {"=EAGLE3", longer},
		path + shortEagle + " --speculative-algorithm=STANDALONE": {"set --speculative-algorithm=EAGLE3", "- --speculative-algorithm=EAGLE3"},
	})
	w.wantErrors(map[string]string{
		"--env=" + longer + "=off " + path + shortEagle: "has a context window of 2048 tokens, but the model has 40960",
		"--env=" + longer + "=0 " + path + shortEagle:   "has a context window of 2048 tokens, but the model has 40960",
		path + "meta-llama/Llama-3.2-1B-Instruct":       "has a vocabulary of 128256 tokens",
		path + "Qwen/Qwen3-0.6B --lora-paths sql=/sql":  "does not support LoRA adapters with the algorithm STANDALONE",
		path + dflash + " --speculative-algo=MEDUSA":    `does not support the speculative method "MEDUSA"`,
	})
}

func TestADraftIsComparedWithItsModel(t *testing.T) {
	w := newWorld(t)
	w.serveDrafts()
	w.serveModel("org/shallow", 8, "", "num_hidden_layers: 24")
	w.serveModel("org/Qwen3-8B-FP8-dynamic", 8, "", "")
	w.serveModel("org/short", 1, "", "max_position_embeddings: 8192")
	w.serveDraft("org/head", false)
	const with, llama = " -- --spec-tokens=3 --spec-model=", "meta-llama/Llama-3.2-1B-Instruct"
	w.wantErrors(map[string]string{
		qwen + with + llama:                                   "has a vocabulary of 128256 tokens, but Qwen/Qwen3-8B has 151936: use a draft model with the same vocab_size",
		"Qwen/QwQ-32B" + with + eagle:                         "expects a hidden size of 4096, but Qwen/QwQ-32B has 5120",
		"org/shallow" + with + dflash:                         "reads layer 34, but org/shallow has only 24 layers",
		qwen + with + dflash + " --spec-method=eagle3":        "set --spec-method=dflash",
		qwen + with + eagle + " -sc.method=draft_model":       "set --spec-method=eagle3",
		qwen + with + eagle + " --spec-method=medusa":         `does not support the speculative method "medusa"`,
		qwen + with + eagle + " -sc.num_speculative_tokens=3": "specified twice: remove --spec-tokens",
		qwen + " -- --spec-method=ngram --spec-tokens=0":      `reject "0" speculative tokens`,
		qwen + " -- -sc={method:ngram}":                       "because it is not JSON",
	})
	w.wantOutputs(outputs{
		qwen + with + eagle:                       {"17.2 GiB of weights", "Note: the draft"},
		qwen + with + dflash:                      {"additional:", notStarting},
		qwen + with + "Qwen/Qwen3-0.6B":           {"additional:", notStarting},
		"org/Qwen3-8B-FP8-dynamic" + with + eagle: {"additional:", "trained for"},
		"org/shallow" + with + eagle:              {"was trained for Qwen/Qwen3-8B", notStarting},
		qwen + with + "org/head":                  {"vLLM infers the method draft_model from the name org/head", "trained for"},
		hybridModel + with + "Qwen/Qwen3.5-0.8B":  {"loads only the MTP layers of the draft model", "infers"},
		hybridModel + " -- --spec-method=mtp":     {"add --spec-tokens=3", "lists no layers"},
		qwen + with + "org/short":                 {"reduces the context window to the 8192 tokens", notStarting},

		qwen + with + "yuhuili/EAGLE-LLaMA3.1-Instruct-8B":  {"has a vocabulary of 128256 tokens", "infers"},
		qwen + " --image=example/vllm" + with + llama:       {notStarting + ": the draft model", "would exit"},
		qwen + with + eagle + " --spec-method=ngram":        {"does not use the draft model", notStarting},
		qwen + " -- --spec-model=" + eagle:                  {"add --spec-tokens=3", "trained for"},
		qwen + " -- --spec-method=ngram --spec-tokens=$(N)": {"15.3 GiB of weights", notStarting},
		qwen + " -- --spec-method=eagle3 --spec-tokens=3":   {"needs a draft model", "additional"},
		qwen + " -- --spec-method=mtp --spec-tokens=1":      {"lists no layers for multi-token prediction", "additional"},
	})
}

func TestAdaptersWithSpeculativeTokens(t *testing.T) {
	w := newWorld(t)
	w.serveAdapter("org/sql", nil)
	const ngram = " -- --spec-method=ngram --spec-tokens="
	w.wantOutputs(outputs{
		"org/sql" + ngram + "7":                              {"--enable-lora", "--max-num"},
		qwen + ngram + "15":                                  {"--spec-tokens=15", "--max-num"},
		"org/sql" + ngram + "15":                             {"- --max-num-seqs=128", "--max-num-batched"},
		qwen + ngram + "15 --enable-lora --max-num-seqs=600": {"- --max-num-batched-tokens=9600", notStarting},
	})
	w.wantErrors(map[string]string{
		"org/sql" + ngram + "15 --max-num-seqs=256 --max-num-batched-tokens=2048": "raise --max-num-batched-tokens to 4096",
	})
}

func TestAnAdapterIsComparedWithItsModel(t *testing.T) {
	w := newWorld(t)
	w.serveDrafts()
	w.serveModel("org/sibling", 16, "", "num_hidden_layers: 36, num_attention_heads: 32")
	for name, base := range map[string]string{
		"org/large": "Qwen/QwQ-32B", "org/small": "Qwen/Qwen3-0.6B", "org/near": "org/sibling", "org/qlora": "org/qwen3-8b-unsloth-bnb-4bit", "org/lost": "org/gone",
	} {
		w.serveAdapter(name, map[string]any{"base_model_name_or_path": base})
	}
	const with, tooLarge = qwen + " -- --lora-modules a=", "trained on Qwen/QwQ-32B, whose hidden size is 5120, but Qwen/Qwen3-8B has 4096"
	w.wantErrors(map[string]string{with + "org/large": tooLarge, "org/large --base-model=" + qwen: tooLarge})
	w.wantOutputs(outputs{
		with + "org/small":              {"will fail to load or give wrong responses", "may be poor"},
		with + "org/near":               {"trained on org/sibling, so its responses may be poor", "wrong responses"},
		with + "org/lost":               {"trained on org/gone, so its responses may be poor", "wrong responses"},
		with + "org/qlora":              {"--enable-lora", "trained on"},
		"org/near --base-model=" + qwen: {"--enable-lora", "trained on"},

		qwen + " --engine=sglang -- --lora-paths a=org/large": {tooLarge, "may be poor"},
	})
}
