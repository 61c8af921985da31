package model

import (
	"slices"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
)

func TestCache(t *testing.T) {
	const common = `"num_hidden_layers": 4, "num_attention_heads": 8, "num_key_value_heads": 2, "hidden_size": 80`
	const layer = 2 * 2 * 10 * 2 // Keys and values of 2 heads with 10 numbers of 2 bytes.
	const mamba = `"mamba_num_heads": 4, "mamba_head_dim": 8, "ssm_state_size": 16, "n_groups": 2`
	// These are the bytes in all layers of a kind.
	type sizes struct{ token, windowToken, state float64 }
	for _, tt := range []struct {
		more       string
		tensorSize int
		want       sizes
		isGuess    bool
	}{
		{`"head_dim": null`, 1, sizes{token: 4 * layer}, false},
		{`"head_dim": 20`, 2, sizes{token: 4 * layer}, false},
		{`"head_dim": 20`, 8, sizes{token: 4 * layer}, false},
		{`"multi_query": true`, 1, sizes{token: 2 * layer}, false},
		{`"kv_lora_rank": 512, "qk_rope_head_dim": 64`, 8, sizes{token: 4 * 576 * 2}, false},
		{`"kv_lora_rank": 512, "index_head_dim": 128`, 8, sizes{token: 4 * (512*2 + 132)}, false},
		{`"sliding_window": 7`, 1, sizes{windowToken: 4 * layer}, false},
		{`"sliding_window": 7, "use_sliding_window": false`, 1, sizes{token: 4 * layer}, false},
		{`"sliding_window": 7, "sliding_window_pattern": 4`, 1, sizes{layer, 3 * layer, 0}, false},
		{`"model_type": "mistral"`, 1, sizes{windowToken: 4 * layer}, false},
		{`"model_type": "mistral", "sliding_window": null`, 1, sizes{token: 4 * layer}, false},
		{`"model_type": "gemma2", "head_dim": 10`, 1, sizes{2 * layer, 2 * layer, 0}, false},
		{`"hybrid_override_pattern": "M*M-", ` + mamba, 1, sizes{layer, 0, 2 * (32*16 + 3*(32+2*32)) * 2}, false},
		{`"hybrid_override_pattern": "M*M-", ` + mamba, 4, sizes{layer / 2, 0, 2 * (8*16 + 3*(8+32)) * 2}, false},

		{`"sliding_window": 7, "local_layer_ids": [1]`, 1, sizes{token: 4 * layer * guessMargin}, true},
		{`"sliding_window": 7, "layer_types": ["sliding_attention", "novel", "moe", "moe"]`, 1, sizes{token: 2 * layer * guessMargin}, true},
		{`"full_attention_interval": 2`, 1, sizes{2 * layer * guessMargin, 0, 2 * (10 << 20) * guessMargin}, true},
	} {
		for _, config := range []string{"{" + common + ", " + tt.more + "}", `{"text_config": {` + common + ", " + tt.more + "}}"} {
			s := shapeOf(gjson.Parse(config))
			c, all := s.Cache(tt.tensorSize, Precision{}), func(l Layers) float64 { return float64(l.Count) * l.Bytes }
			if got := (sizes{all(c.Full), all(c.Sliding), all(c.State)}); got != tt.want || s.IsGuess != tt.isGuess {
				t.Errorf("%s on %d GPUs: %+v and a guess is %v, want %+v and %v", config, tt.tensorSize, got, s.IsGuess, tt.want, tt.isGuess)
			}
		}
	}
}

// vLLM says that the architecture has a state, and the configuration has it in no words that are known.
func TestStateInUnknownWordsIsGuessed(t *testing.T) {
	for _, more := range []string{`"novel": 1`, `"layer_types": ["novel", "full_attention"]`} {
		s := shapeOf(gjson.Parse(`{"architectures": ["ZayaForCausalLM"], "num_hidden_layers": 4, "num_attention_heads": 8, "hidden_size": 80, ` + more + "}"))
		if !s.IsGuess || !s.Cache(1, Precision{}).HasState() {
			t.Errorf("%s: got %+v, want a guess with a state", more, s)
		}
	}
}

func TestSupport(t *testing.T) {
	for architecture, want := range map[string]Support{
		"Qwen3ForCausalLM":               {IsListed: true},
		"Qwen3Model":                     {IsListed: true},
		"Qwen3ForSequenceClassification": {IsListed: true},
		"Zamba2ForCausalLM":              {IsListed: true, HasState: true, LacksPipeline: true, LacksAdapters: true},
		"JambaForCausalLM":               {RemovedAfter: "0.34.0"},
		"MPNetForMaskedLM":               {},
		"":                               {},
	} {
		if got := supportOf(architecture); got != want {
			t.Errorf("%q: got %+v, want %+v", architecture, got, want)
		}
	}
}

func TestNeeds(t *testing.T) {
	const quantized = `"quantization_config": {"quant_method": `
	for config, want := range map[string]float64{
		`"model_type": "llama"`:                          0,
		`"model_type": "gemma3"`:                         8,
		`"text_config": {"index_topk": 2048}`:            9,
		`"index_topk": 512, ` + quantized + `"fp8"}`:     9,
		quantized + `"mxfp4"}`:                           8,
		quantized + `"modelopt", "quant_algo": "FP8"}`:   8,
		quantized + `"modelopt", "quant_algo": "NVFP4"}`: 7.5,
		quantized + `"compressed-tensors", "config_groups": {"a": {"weights": {"num_bits": 4, "type": "int"}, "input_activations": {"type": "float"}}}}`: 9,
	} {
		if got := needsOf(gjson.Parse("{" + config + "}")); got.Capability != want || (got.For == "") != (want == 0) {
			t.Errorf("%s: got %+v, want the capability %v", config, got, want)
		}
	}
}

func TestTensorSizes(t *testing.T) {
	const width = `"num_attention_heads": 64, "moe_intermediate_size": 1536, "quantization_config": `
	for config, want := range map[string][]int{
		`"num_attention_heads": 28, "num_key_value_heads": 4`:           {1, 2, 4},
		`"num_attention_heads": 24, "num_key_value_heads": 2`:           {1, 2, 4, 6, 8},
		`"num_attention_heads": 40, "num_key_value_heads": 10`:          {1, 2, 5},
		`"num_attention_heads": 32, "vision_config": {"num_heads": 12}`: {1, 2, 4},
		width + `null`:                              {1, 2, 4, 8},
		width + `{"group_size": -1}`:                {1, 2, 4, 8},
		width + `{"group_size": 128}`:               {1, 2, 4},
		width + `{"weight_block_size": [128, 128]}`: {1, 2, 4},
		width + `{"config_groups": {"group_0": {"weights": {"block_structure": [128, 128]}}}}`: {1, 2, 4},
	} {
		shape := shapeOf(gjson.Parse(`{"num_hidden_layers": 4, ` + config + "}"))
		if got := slices.DeleteFunc([]int{1, 2, 3, 4, 5, 6, 7, 8}, func(n int) bool { return !shape.Divides(n) }); !slices.Equal(got, want) {
			t.Errorf("%s: the sizes are %v, want %v", config, got, want)
		}
	}
}

func TestOneCopyOfTheWeightsCounts(t *testing.T) {
	for _, files := range []map[string]int64{
		{"model-1.safetensors": 60, "model-2.safetensors": 40, "consolidated.safetensors": 99, "original/model.safetensors": 98},
		{"consolidated-1.safetensors": 60, "consolidated-2.safetensors": 40},
		{"model.safetensors": 100, "model.fp32-1.safetensors": 200, "pytorch_model.bin": 101, "model.gguf": 50},
		{"pytorch_model-1.bin": 100, "training_args.bin": 5, "optimizer.pt": 300},
		{"model.safetensors": 0},
	} {
		r := &hub.Repository{Files: files, Info: gjson.Parse(`{"safetensors": {"parameters": {"BF16": 10, "F8_E4M3": 80}}}`)}
		if got := weightBytes(r); got != 100 {
			t.Errorf("%v: %v bytes, want 100", files, got)
		}
	}
}

func TestAFineTunedModelIsNotAVersionOfItsBase(t *testing.T) {
	const base = "Qwen/Qwen3-8B-Base"
	for _, tt := range []struct {
		name, format string
		want         bool
	}{
		{"Qwen/Qwen3-8B", "", false},
		{"org/qwen3-8b-base", "", true},
		{"org/small", "awq", true},
	} {
		m := &Model{Base: base, Format: tt.format}
		m.Model = tt.name
		if got := m.IsVersionOf(base); got != tt.want {
			t.Errorf("%s: got %t", tt.name, got)
		}
	}
}
