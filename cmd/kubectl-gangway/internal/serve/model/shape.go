package model

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// Shape has the dimensions of a model that decide about its cache, and about how it can be divided. What the configuration
// does not state is 0.
type Shape struct {
	Layers int
	// Context is the greatest number of tokens in a request.
	Context int
	// HasVision says that the model also has an encoder for images.
	HasVision bool

	heads, cacheHeads, headSize int
	// latentSize is what latent attention (MLA) keeps of a token in a layer, in place of keys and values.
	latentSize int
	// Full layers keep all tokens of a request, and sliding layers those of a window. Other layers, such as Mamba's, keep none.
	fullLayers, slidingLayers, window int
	// otherHeads are those of the encoder for images and of linear attention.
	otherHeads []int
	// widths are those of the feed-forward layers. Quantization stores them in blocks, which a GPU must have whole.
	widths []int
	block  int
}

// cacheNumberBytes is the size of a number in the cache.
const cacheNumberBytes = 2

// IsKnown reports whether the configuration states the layers and the heads.
func (s Shape) IsKnown() bool { return s.Layers > 0 && s.heads > 0 }

// CacheBytes returns what the cache of a request takes on each of the GPUs among which tensor parallelism divides it.
func (s Shape) CacheBytes(tokens, tensorSize int) float64 {
	// A head is not divided. Each GPU has the whole latent vector.
	numbers := float64(s.latentSize)
	if s.latentSize == 0 {
		numbers = 2 * float64(s.headSize) * float64(max(s.cacheHeads/tensorSize, 1))
	}
	kept := float64(s.fullLayers)*float64(tokens) + float64(s.slidingLayers)*float64(min(tokens, s.window))
	return kept * numbers * cacheNumberBytes
}

// Divides reports whether the engines accept a size of tensor parallelism.
func (s Shape) Divides(tensorSize int) bool {
	if tensorSize == 1 {
		return true
	}
	if !s.IsKnown() {
		return slices.Contains([]int{2, 4, 8}, tensorSize) // These divide nearly all large models.
	}
	isUneven := func(heads int) bool { return heads%tensorSize != 0 }
	cutsBlock := func(width int) bool { return s.block > 0 && width%(tensorSize*s.block) != 0 || width%tensorSize != 0 }
	// With fewer heads in the cache than GPUs, each head is repeated on several.
	dividesCache := s.latentSize > 0 || !isUneven(s.cacheHeads) || tensorSize%s.cacheHeads == 0
	return dividesCache && !isUneven(s.heads) && !slices.ContainsFunc(s.otherHeads, isUneven) && !slices.ContainsFunc(s.widths, cutsBlock)
}

// languageModel returns the part of a configuration that describes the layers for text.
func languageModel(config gjson.Result) gjson.Result {
	for _, key := range []string{"text_config", "llm_config", "language_config", "thinker_config.text_config"} {
		if part := config.Get(key); part.IsObject() {
			return part
		}
	}
	return config
}

// number returns the first of some members that is a plausible dimension, or 0.
func number(config gjson.Result, keys ...string) int {
	for _, key := range keys {
		if n := config.Get(key).Num; n >= 1 && n <= 1<<30 {
			return int(n)
		}
	}
	return 0
}

// shapeOf knows the names of Transformers, the older ones of GPT-2 and Whisper, and those of Mistral's params.json.
func shapeOf(config gjson.Result) Shape {
	text := languageModel(config)
	s := Shape{
		Layers:     number(text, "num_hidden_layers", "n_layers", "n_layer", "num_layers", "decoder_layers"),
		Context:    number(text, "max_position_embeddings", "max_seq_len", "n_positions", "seq_length", "max_target_positions"),
		HasVision:  config.Get("vision_config").IsObject() || config.Get("vision_encoder").IsObject(),
		heads:      number(text, "num_attention_heads", "n_heads", "n_head", "decoder_attention_heads"),
		cacheHeads: number(text, "num_key_value_heads", "n_kv_heads", "num_kv_heads", "multi_query_group_num"),
		headSize:   number(text, "head_dim", "attention_head_dim", "kv_channels"),
		window:     number(text, "sliding_window", "attention_chunk_size"),
		otherHeads: []int{
			number(config, "vision_config.num_heads", "vision_config.num_attention_heads", "vision_encoder.num_attention_heads"),
			number(text, "linear_num_key_heads", "mamba_n_heads", "mamba_num_heads"),
		},
		widths: []int{
			number(text, "intermediate_size", "hidden_dim"),
			number(text, "moe_intermediate_size", "moe.expert_hidden_dim"),
			number(text, "shared_expert_intermediate_size"),
		},
		block: cmp.Or(quantizationBlock(config), quantizationBlock(text)),
	}
	fullEach := number(text, "sliding_window_pattern")
	if text.Get("model_type").Str == "gemma3_text" {
		// Its makers leave out what equals the defaults of Transformers.
		s.heads, s.cacheHeads, s.headSize = cmp.Or(s.heads, 8), cmp.Or(s.cacheHeads, 4), cmp.Or(s.headSize, 256)
		s.Context, fullEach = cmp.Or(s.Context, 131072), cmp.Or(fullEach, 6)
	}
	if !s.IsKnown() {
		return Shape{Context: s.Context, HasVision: s.HasVision}
	}
	s.cacheHeads = cmp.Or(s.cacheHeads, s.heads)
	s.headSize = cmp.Or(s.headSize, number(text, "hidden_size", "dim", "n_embd", "d_model")/s.heads)
	if rank := number(text, "kv_lora_rank"); rank > 0 {
		s.latentSize = rank + number(text, "qk_rope_head_dim")
	}
	s.fullLayers, s.slidingLayers = attentionLayers(text, s.Layers, fullEach)
	if s.window == 0 {
		s.fullLayers, s.slidingLayers = s.fullLayers+s.slidingLayers, 0
	}
	return s
}

// attentionLayers counts the layers with a cache. If fullEach is set, one in that many layers is full, and the others slide.
// A sliding_window alone says nothing, since many models state one that they do not use.
func attentionLayers(text gjson.Result, layers, fullEach int) (full, sliding int) {
	for _, key := range []string{"layer_types", "layers_block_type"} {
		kinds := text.Get(key).Array()
		for _, kind := range kinds {
			switch kind.Str {
			case "sliding_attention", "chunked_attention":
				sliding++
			case "linear_attention", "mamba", "conv", "mlp", "moe":
			default:
				full++
			}
		}
		if len(kinds) > 0 {
			return full, sliding
		}
	}
	if pattern := text.Get("hybrid_override_pattern").Str; pattern != "" {
		return strings.Count(pattern, "*"), 0
	}
	if period := number(text, "full_attention_interval", "attn_layer_period"); period > 0 {
		return layers / period, 0
	}
	if fullEach > 0 {
		return layers / fullEach, layers - layers/fullEach
	}
	return layers, 0
}

// quantizationBlock returns how many weights of a row share a scale, with FP8, AWQ, GPTQ or compressed-tensors.
func quantizationBlock(config gjson.Result) int {
	return number(config.Get("quantization_config"),
		"weight_block_size.0", "group_size", "config_groups.*.weights.block_structure.0", "config_groups.*.weights.group_size")
}
