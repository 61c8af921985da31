package model

import (
	"testing"

	"github.com/tidwall/gjson"
)

// The dimensions and the sizes in GB are from memory, except those of SmolLM2.
func TestSizeFromTheConfiguration(t *testing.T) {
	const qwen32B = `"num_hidden_layers": 64, "hidden_size": 5120, "intermediate_size": 25600, "num_attention_heads": 64, "num_key_value_heads": 8, "head_dim": 128, "vocab_size": 151936`
	for name, tt := range map[string]struct {
		config string
		want   float64
	}{
		"SmolLM2-135M": {`"num_hidden_layers": 30, "hidden_size": 576, "intermediate_size": 1536, "num_attention_heads": 9, "num_key_value_heads": 3,
			"vocab_size": 49152, "tie_word_embeddings": true`, 0.269},
		"Qwen3-32B":            {qwen32B, 65.5},
		"Qwen3-32B in float32": {qwen32B + `, "dtype": "float32"`, 131},
		"Qwen3-32B-FP8":        {qwen32B + `, "quantization_config": {"quant_method": "fp8"}`, 34.3},
		"Qwen3-32B-AWQ":        {qwen32B + `, "quantization_config": {"quant_method": "awq", "bits": 4}`, 19.3},
		"Qwen3-30B-A3B": {`"num_hidden_layers": 48, "hidden_size": 2048, "intermediate_size": 6144, "num_attention_heads": 32, "num_key_value_heads": 4,
			"head_dim": 128, "vocab_size": 151936, "num_experts": 128, "moe_intermediate_size": 768`, 61.1},
		"gpt-oss-120b": {`"num_hidden_layers": 36, "hidden_size": 2880, "intermediate_size": 2880, "num_attention_heads": 64, "num_key_value_heads": 8,
			"head_dim": 64, "vocab_size": 201088, "num_local_experts": 128, "quantization_config": {"quant_method": "mxfp4"}`, 65.2},
		"DeepSeek-V3": {`"num_hidden_layers": 61, "hidden_size": 7168, "intermediate_size": 18432, "num_attention_heads": 128, "vocab_size": 129280,
			"q_lora_rank": 1536, "kv_lora_rank": 512, "qk_nope_head_dim": 128, "qk_rope_head_dim": 64, "v_head_dim": 128, "num_nextn_predict_layers": 1,
			"n_routed_experts": 256, "n_shared_experts": 1, "moe_intermediate_size": 2048, "first_k_dense_replace": 3, "quantization_config": {"quant_method": "fp8"}`, 688.6},
		"Gemma 3 27B": {`"text_config": {"num_hidden_layers": 62, "hidden_size": 5376, "intermediate_size": 21504, "num_attention_heads": 32, "num_key_value_heads": 16,
			"head_dim": 128}, "vision_config": {"hidden_size": 1152, "num_hidden_layers": 27}`, 54.9},
		"Nemotron 3 Nano": {`"model_type": "nemotron_h", "num_hidden_layers": 52, "hidden_size": 2688, "intermediate_size": 1856, "num_attention_heads": 32,
			"num_key_value_heads": 2, "head_dim": 128, "vocab_size": 131072, "n_routed_experts": 128, "moe_intermediate_size": 1856,
			"moe_shared_expert_intermediate_size": 3712, "hybrid_override_pattern": "MEMEM*EMEMEM*EMEMEM*EMEMEM*EMEMEM*EMEMEMEM*EMEMEMEME"`, 63.2},
		"experts under an unknown key": {qwen32B + `, "moe_intermediate_size": 768, "how_many": 128`, 0},
		"no layers":                    {`"hidden_size": 5120`, 0},
	} {
		// Too small a size would choose too few GPUs.
		if got := estimatedBytes(gjson.Parse("{"+tt.config+"}")) / 1e9; got < tt.want || got > 1.1*tt.want {
			t.Errorf("%s: %.3f GB, want %v or up to a tenth more", name, got, tt.want)
		}
	}
}
