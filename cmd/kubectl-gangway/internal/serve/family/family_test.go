package family

import (
	"os"
	"testing"

	"github.com/tidwall/gjson"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// The popular models are tested with the command. These have names that say nothing, or the wrong thing.
func TestFineTunesAreKnownByTheirTemplates(t *testing.T) {
	for _, tt := range []struct{ name, modelType, markers, want string }{
		{"helper", "qwen3", "<tool_call> add_generation_prompt enable_thinking <think> </think>", "Qwen3"},
		{"thinking-coder", "qwen3", "<tool_call> add_generation_prompt enable_thinking <think> </think>", "Qwen3"},
		{"helper", "qwen3", "<tool_call> <think> </think> add_generation_prompt", "Qwen Instruct and Hermes"},
		{"helper", "qwen3", "<tool_call> </think> add_generation_prompt <think>", "Qwen3 Thinking and QwQ"},
		{"helper", "qwen3_moe", "<tool_call> <function= <parameter=", "Qwen3-Coder"},
		{"helper", "qwen3", "<｜Assistant｜> <｜tool▁sep｜> </think>", "the distills of DeepSeek R1"},
		{"helper", "llama", "<｜Assistant｜> <｜tool▁sep｜> </think>", "the distills of DeepSeek R1"},
		{"helper", "deepseek_v3", "<｜Assistant｜> <｜tool▁sep｜> thinking </think>", "DeepSeek V3.1"},
		{"helper", "deepseek_v32", "<｜Assistant｜> <｜tool▁sep｜> thinking </think>", "DeepSeek V3.1"},
		{"helper", "deepseek_v3", "<|tool_calls_section_begin|>", "Kimi K2"},
		{"helper", "glm4_moe", "[gMASK] '<tool_call>' + tc.name <arg_key>", "GLM-4.7 and GLM-5"},
		{"helper", "glm4_moe", `[gMASK] '\n<tool_call>' + tc.name <arg_key>`, "GLM-4.5"},
		{"helper", "mistral", "[TOOL_CALLS]", "Mistral"},
		{"helper", "mistral", "<tool_call>", "Qwen Instruct and Hermes"},
		{"helper", "qwen4_exp", "<function= <parameter= enable_thinking", "Qwen3.5"},
		{"helper", "qwen4_moe", "", "Qwen4"},
		{"helper", "step5_vl", "<function= <parameter= add_generation_prompt <think>", "Step 5"},
		{"helper", "zaya", "<zyphra_tool_call> <function= <parameter= enable_thinking", "ZAYA1"},
		{"helper", "ernie5_5_moe", "<ernie:tool_call>", "ERNIE 5.5"},
		{"helper", "muse_spark", "", "Muse Spark"},
		{"helper", "inkling_mm_model", "", "Inkling"},
		{"helper", "inkling2", "", "Inkling 2"},
		{"helper", "lfm2", "keep_past_thinking </think>", "LFM2"},
		{"Llama-xLAM-2-8B-fc-r", "llama", "<|start_header_id|> ipython", "xLAM"},
		{"helper", "novel", "add_generation_prompt <think>", "models that always think"},
		{"llama-3.1-story", "llama", "<|im_start|>", ""},
		{"helper", "novel", "<tool_call> <arg_key>", ""},
	} {
		got := ""
		if f := Of(&model.Model{Model: "org/" + tt.name, Types: []string{tt.modelType}, ChatTemplate: tt.markers}); f != nil {
			got = f.Name
		}
		if got != tt.want {
			t.Errorf("%+v: the family is %q", tt, got)
		}
	}
}

// unusedParsers says why no family has these parsers of vLLM.
var unusedParsers = map[string]map[string]string{
	"toolParsers": {
		"cohere_command3": "the image lacks its package",
		"cohere_command4": "the image lacks its package",
		"granite-20b-fc":  "its one model also needs another template",
		"hf":              "it rejects requests that require a tool",
		"llama4_json":     "another name of llama3_json",
		"musespark":       "another name of muse",
		"pythonic":        "its models also need another template",
		"qwen3_json":      "another name of hermes",
		"zaya_xml":        "another name of zaya",
	},
	"reasoningParsers": {
		"cohere_command3":         "the image lacks its package",
		"cohere_command4":         "the image lacks its package",
		"granite":                 "Granite 3.2 thinks only on request",
		"hf":                      "it works with no other parser for tools than hf",
		"minicpmv":                "the recipes of MiniCPM-V do without it",
		"minimax_m2_append_think": "it leaves the reasoning in the answer",
		"musespark":               "another name of muse",
		"openai_gptoss":           "vLLM selects it itself",
	},
}

// A new parser of vLLM usually stands for a new family of models.
func TestEachParserOfVLLMIsUsedOrExcused(t *testing.T) {
	facts, err := os.ReadFile("../model/vllm.json")
	if err != nil {
		t.Fatal(err)
	}
	used := map[string]sets.Set[string]{"toolParsers": {}, "reasoningParsers": {}}
	for _, f := range Table {
		used["toolParsers"].Insert(f.VLLM.Tools)
		used["reasoningParsers"].Insert(f.VLLM.Reasoning)
	}
	for kind, excuses := range unusedParsers {
		ofVLLM := sets.New[string]()
		for _, parser := range gjson.GetBytes(facts, kind).Array() {
			ofVLLM.Insert(parser.Str)
		}
		if wrong := ofVLLM.Difference(used[kind]).SymmetricDifference(sets.KeySet(excuses)); len(wrong) > 0 {
			t.Errorf("the %s %q must be parsers of vLLM that are either in the Table or in unusedParsers", kind, sets.List(wrong))
		}
	}
}
