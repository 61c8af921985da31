package serve

import (
	"strings"
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const eagle = "RedHatAI/Qwen3-8B-speculator.eagle3"

// serveDraft adds a draft of one layer in the format of the library Speculators.
func (w *world) serveDraft(name string, isGated bool) {
	serveFacts(w.hub, facts{Name: name, Gated: isGated, Files: map[string]float64{"model.safetensors": 2.04}, Config: map[string]any{
		"speculators_config":       map[string]any{"algorithm": "eagle3"},
		"transformer_layer_config": map[string]any{"num_hidden_layers": 1, "num_attention_heads": 32, "num_key_value_heads": 8, "head_dim": 128},
	}})
}

func TestEachSpellingOfADraft(t *testing.T) {
	w := newWorld(t)
	w.serveDraft("org/d", false)
	for args, revision := range map[string]string{
		`-- --speculative-config={"model":"org/d","revision":"v2"}`: "v2",
		`-- --speculative_config {"model":"org\/d"}`:                "",
		`-- --speculative-conf {"model":"org/d"}`:                   "",
		`-- -sc {"model":"org/gone"} -sc {"model":"org/d"}`:         "",
		`-- -sc.model org/d -sc.revision=v2`:                        "v2",
		`-- --speculative-config.model="org/d"`:                     "",
		`-- --spec-model org/d -sc {"method":"eagle3"}`:             "",
		`-- --spec_model=org/d`:                                     "",

		"--engine=sglang -- --speculative-draft-model org/d":                                            "",
		"--engine=sglang -- --speculative-draft-model-path=org/d --speculative-draft-model-revision=v2": "v2",
	} {
		ms := w.serve(append([]string{qwen, "--dry-run"}, strings.Fields(args)...)...).succeeds().lacks("HF_HUB_OFFLINE").admitted()
		if err := gangwaytesting.Equal([]workloadv1alpha1.AdditionalWeights{{Model: "org/d", Revision: revision}}, additionalOf(ms)); err != nil {
			t.Errorf("%s: %v", args, err)
		}
	}
}

// Alone, Qwen3-8B has 15.3 GiB of weights and 2.3 GiB of cache.
func TestADraftEntersTheEstimate(t *testing.T) {
	w := newWorld(t)
	w.serveDraft("org/eagle", false)
	w.serveDraft("org/gated", true)
	w.serveModel("org/small", 4.295, "", "num_hidden_layers: 16")
	w.serveModel("org/odd", 1, "", "num_attention_heads: 9, num_key_value_heads: 3")
	const small, own = " -- --spec-model=org/small", "s3://models/tuned --like=" + qwen
	w.wantOutputs(outputs{
		qwen + small:                              {"19.3 GiB of weights + 3.3 GiB of KV cache", "guess"},
		qwen + " --claim=models" + small:          {"19.3 GiB, downloaded once", "guess"},
		qwen + " --node-selector=pool=24" + small: {"gpu: 2", "guess"},
		qwen + " --cpu" + small:                   {"19.3 GiB of weights", "guess"},
		qwen + " --nodes=2" + small:               {"support a draft model with pipeline", "guess"},
		qwen + small + " --download-dir=/tmp":     {"hides the downloaded draft", "guess"},
		own + small:                               {"19.3 GiB of weights", "additional"},

		qwen + small + " -tp=2 -sc.draft_tensor_parallel_size=1": {"23.3 GiB of weights", "guess"},
		qwen + " -- --spec-model=org/odd -tp=2":                  {"cannot be divided among 2 GPUs", "guess"},
		qwen + " -- --spec-model=org/eagle":                      {"17.2 GiB of weights", "guess"},
		qwen + " -- --spec-model=org/gated":                      {"secretName: hugging-face", "envFrom"},
		qwen + " -- --spec-model=/draft":                         {"the estimate excludes it", "additional"},
		qwen + " -- --spec-model=ngram":                          {"15.3 GiB of weights", "draft"},
		own + " -- --spec-model=org/gone":                        {"the estimate excludes the draft", "additional"},
		own + " -- --spec-model=org/eagle":                       {"downloads org/eagle at every startup", "additional"},
	})
}

func TestATokenizerComesWithoutItsWeights(t *testing.T) {
	w := newWorld(t)
	w.serveAdapter("org/sql", nil)
	w.wantOutputs(outputs{
		qwen + " -- --tokenizer=Qwen/QwQ-32B --tokenizer-revision=v2": {"revision: v2\n      include: [\"*.json\"", "HF_HUB_OFFLINE"},
		"org/sql -- --tokenizer=org/sql":                              {`adapter_model.safetensors, "*.json"`, "HF_HUB_OFFLINE"},
	})
}

func TestRepositoriesThatCannotBeAdded(t *testing.T) {
	w := newWorld(t)
	w.serveDraft("org/d", false)
	w.serveDraft("org/gated", true)
	w.serveAdapter("org/sql", nil)
	w.serveAdapter("org/SQL", nil)
	w.serveAdapter("org/dora", map[string]any{"use_dora": true})
	for flags, want := range map[string]string{
		"--spec-model=org/gated":                     "downloading org/gated requires your Hugging Face credentials",
		"--spec-model=org/sql":                       "the draft model in the engine's flags: org/sql is a LoRA adapter",
		"--spec-model=org/d -sc.model=org/d":         "specified twice: remove --spec-model",
		"--lora-modules a=org/sql b=org/SQL":         "also specified as org/SQL: use one spelling",
		"--lora-modules a=org/d":                     "an adapter in the engine's flags: org/d has no adapter_model.safetensors",
		"--lora-modules a=org/dora":                  "because of use_dora",
		"--lora-modules a=org/sql --max-lora-rank=8": "because the adapter needs 32",
	} {
		w.serve(append([]string{qwen, "--wait=false", "--"}, strings.Fields(flags)...)...).fails(want)
	}
	w.serve(qwen, "--dry-run", "--", "--tokenizer="+qwen).succeeds("replace that name with $(MODEL_PATH)", "HF_HUB_OFFLINE")
	w.serve("org/d", "--dry-run").fails("is a draft", "-- --spec-model=org/d")
	w.serve(qwen, "--wait=false", "--", "--spec-model=$(MODEL_PATH)").succeeds("created").lacks("Warning: spec.template")
	t.Setenv("HF_TOKEN", "another-token")
	w.serve(qwen, "--dry-run", "--", "--spec-model=org/gated").fails("accept the model's terms at " + w.hubURL + "/org/gated")
}

// The manifest keeps the engine online, as in Gangway 0.6.0, so that the same command does not change a running model.
func TestARelativeFolderInAnEngineFlag(t *testing.T) {
	w := newWorld(t)
	w.serveAdapter("org/sql", nil)
	for _, flags := range []string{
		"-- --enable-lora --lora-modules sql=local/files",
		"-- --spec-model=local/files",
		"-- --tokenizer=local/files",
		"-- --hf-config-path=local/files",
		"--engine=sglang -- --lora-paths sql=local/files",
	} {
		w.serve(append([]string{qwen, "--dry-run"}, strings.Fields(flags)...)...).
			succeeds("only if local/files is a directory", "has no model local/files that you can access: correct the name", "HF_HUB_OFFLINE").
			lacks("additional", "at every startup").admitted()
	}
	ms := w.serve(qwen, "--dry-run", "--", "--lora-modules", "a=adapters/sql", "b=org/sql").succeeds("a=adapters/sql").admitted()
	w.must(gangwaytesting.Equal(1, len(additionalOf(ms))))
	w.serve(qwen, "--dry-run", "--", "--tokenizer=./files").succeeds().lacks("HF_HUB_OFFLINE")
	w.serve(qwen, "--wait=false", "--", "--enable-lora", "--lora-modules", "sql=adapters/sql").succeeds("created").lacks("the engine cannot download")
}

func TestTwoUsesOfARepositoryShareOneEntry(t *testing.T) {
	w := newWorld(t)
	w.serveAdapter("org/sql", nil)
	ms := w.serve(qwen, "--dry-run", "--", "--tokenizer=Qwen/QwQ-32B", "--hf-config-path=Qwen/QwQ-32B").succeeds().admitted()
	w.must(gangwaytesting.Equal(1, strings.Count(strings.Join(additionalOf(ms)[0].Include, " "), "*.json")))
	w.serve("org/sql", "--dry-run", "--", "--tokenizer=org/sql", "--tokenizer-revision=v2").fails("org/sql is specified with two revisions")
}

func additionalOf(ms *workloadv1alpha1.ModelServing) []workloadv1alpha1.AdditionalWeights {
	if ms.Spec.Weights == nil {
		return nil
	}
	return ms.Spec.Weights.Additional
}
