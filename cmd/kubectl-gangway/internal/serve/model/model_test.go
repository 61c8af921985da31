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
	for _, tt := range []struct {
		more       string
		tensorSize int
		want       float64
	}{
		{`"head_dim": null`, 1, 4 * 100 * layer},
		{`"head_dim": 20`, 2, 4 * 100 * layer},
		{`"head_dim": 20`, 8, 4 * 100 * layer},
		{`"sliding_window": 7`, 1, 4 * 100 * layer},
		{`"sliding_window": 7, "sliding_window_pattern": 4`, 1, (100 + 3*7) * layer},
		{`"sliding_window": 7, "layer_types": ["sliding_attention", "full_attention", "mamba", "conv"]`, 1, (100 + 7) * layer},
		{`"hybrid_override_pattern": "M*M-"`, 1, 100 * layer},
		{`"full_attention_interval": 2`, 1, 2 * 100 * layer},
		{`"kv_lora_rank": 512, "qk_rope_head_dim": 64`, 8, 4 * 100 * 576 * 2},
	} {
		for _, config := range []string{"{" + common + ", " + tt.more + "}", `{"text_config": {` + common + ", " + tt.more + "}}"} {
			if got := shapeOf(gjson.Parse(config)).CacheBytes(100, tt.tensorSize); got != tt.want {
				t.Errorf("%s on %d GPUs: %v bytes, want %v", config, tt.tensorSize, got, tt.want)
			}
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
