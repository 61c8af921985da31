package model

import (
	"cmp"
	"strings"

	"github.com/tidwall/gjson"
)

// estimatedBytes estimates the size of the weights from the configuration alone, for when the weight files are missing.
// It counts the large matrices of an ordinary transformer and adds a margin for the smaller ones. It returns 0 if the
// configuration lacks the necessary dimensions.
func estimatedBytes(config gjson.Result) float64 {
	const margin = 1.02
	text := languageModel(config)
	size := func(keys ...string) float64 { return float64(number(text, keys...)) }
	hidden, layers := size("hidden_size", "dim", "n_embd", "d_model"), size("num_hidden_layers", "n_layers", "n_layer", "num_layers", "decoder_layers")
	layers = cmp.Or(layers, float64(len(text.Get("layers_block_type").Array())))
	hasUncountedExperts := size("moe_intermediate_size", "num_experts_per_tok") > 1 && size(expertCountKeys...) == 0
	if hidden == 0 || layers == 0 || hasUncountedExperts {
		return 0
	}
	const largeVocabulary = 262144 // This is Gemma's vocabulary size, which its configurations omit.
	embeddings := hidden * cmp.Or(size("vocab_size"), largeVocabulary)
	if !text.Get("tie_word_embeddings").Bool() && !config.Get("tie_word_embeddings").Bool() {
		embeddings *= 2
	}
	embeddings += layers * size("vocab_size_per_layer_input") * size("hidden_size_per_layer_input")
	inLayers := layerParameters(text, hidden, layers+size("num_nextn_predict_layers"))

	// Quantization does not apply to the embeddings or the vision encoder.
	plain := 2.0
	if declaresFloat32(config) {
		plain = 4
	}
	quantized := cmp.Or(quantizedBytes(config), quantizedBytes(text), plain)
	return margin*(quantized*inLayers+plain*(embeddings+visionParameters(config))) + tableBytes(config)
}

// attentionParameters returns the number of attention parameters in one layer. For a hybrid model that also has
// recurrent layers, it returns the count for the larger kind of layer.
func attentionParameters(text gjson.Result, hidden float64) float64 {
	size := func(keys ...string) float64 { return float64(number(text, keys...)) }
	heads := size("num_attention_heads", "n_heads", "n_head")
	if heads == 0 {
		return 6 * hidden * hidden // Assume a Mamba layer.
	}
	if rank := size("kv_lora_rank"); rank > 0 {
		key, value, queryRank := size("qk_nope_head_dim")+size("qk_rope_head_dim"), size("v_head_dim"), size("q_lora_rank")
		query := cmp.Or(queryRank*(hidden+heads*key), hidden*heads*key)
		return query + rank*(hidden+heads*(key+value)) + heads*value*hidden
	}
	headSize, cacheHeads := cmp.Or(size("head_dim", "attention_head_dim", "kv_channels"), hidden/heads), cmp.Or(size("num_key_value_heads", "n_kv_heads"), heads)
	linear := 2*size("linear_num_key_heads")*size("linear_key_head_dim") + 3*size("linear_num_value_heads")*size("linear_value_head_dim")
	return hidden * max(2*headSize*(heads+cacheHeads), linear, 3*hidden*size("mamba_expand"))
}

// layerParameters returns the total number of parameters in all layers, including the experts.
func layerParameters(text gjson.Result, hidden, layers float64) float64 {
	size := func(keys ...string) float64 { return float64(number(text, keys...)) }
	width := cmp.Or(size("intermediate_size", "hidden_dim", "ffn_hidden_size", "n_inner"), 4*hidden)
	expertWidth := cmp.Or(size("moe_intermediate_size", "moe.expert_hidden_dim"), width)
	shared := cmp.Or(size("shared_expert_intermediate_size", "moe_shared_expert_intermediate_size", "shared_intermediate_size"),
		expertWidth*size("n_shared_experts", "moe.num_shared_experts"))
	attention, dense := attentionParameters(text, hidden), hidden*width
	sparse := cmp.Or(size("moe_latent_size", "routed_expert_hidden_size"), hidden)*size(expertCountKeys...)*expertWidth + hidden*shared

	if text.Get("model_type").Str == "nemotron_h" {
		// Each Nemotron-H layer has only one component, and its feed-forward layers have two matrices instead of three.
		pattern, kinds := text.Get("hybrid_override_pattern").Str, text.Get("layers_block_type").Raw
		denseLayers := float64(max(strings.Count(pattern, "-"), strings.Count(kinds, `"mlp"`)))
		sparseLayers := float64(max(strings.Count(pattern, "E"), strings.Count(kinds, `"moe"`)))
		return max(0, layers-denseLayers-sparseLayers)*max(attention, 6*hidden*hidden) + 2*(denseLayers*dense+sparseLayers*sparse)
	}
	var sparseLayers float64
	if size(expertCountKeys...) > 1 {
		sparseLayers = max(0, layers-size("first_k_dense_replace", "moe.first_k_dense_replace")) /
			max(1, size("interleave_moe_layer_step", "decoder_sparse_step", "expert_layer_period"))
	}
	return layers*attention + 3*((layers-sparseLayers)*dense+sparseLayers*sparse)
}

func visionParameters(config gjson.Result) float64 {
	vision := config.Get("vision_config")
	hidden := float64(number(vision, "embed_dim", "hidden_size"))
	return 12 * hidden * hidden * float64(number(vision, "num_hidden_layers", "depth"))
}

// quantizedBytes returns the bytes per quantized weight, including the overhead of the scales, or 0 if the
// configuration declares no known quantization.
func quantizedBytes(config gjson.Result) float64 {
	q := config.Get("quantization_config")
	bits := number(q, "bits", "w_bit", "config_groups.*.weights.num_bits")
	switch method := q.Get("quant_method").Str; {
	case bits > 0:
	case config.Get("expert_dtype").Str == "fp4", method == "mxfp4", method == "awq", q.Get("load_in_4bit").Bool(), q.Get("quant_algo").Str == "NVFP4":
		bits = 4
	case method == "fp8", q.Get("load_in_8bit").Bool(), q.Get("quant_algo").Str == "FP8":
		bits = 8
	}
	if bits > 0 && bits < 8 {
		return (float64(bits) + 0.5) / 8
	}
	return float64(bits) / 8
}
