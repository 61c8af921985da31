package model

import (
	"cmp"
	"slices"

	"github.com/tidwall/gjson"
)

// Shape holds the dimensions of a model that determine its KV cache size and how it can be split across GPUs. A
// dimension that is unknown is 0.
type Shape struct {
	Layers int
	// Context is the model's context window: the maximum number of tokens in a request.
	Context int
	// SGLangContext is the context window that SGLang derives, which includes some kinds of RoPE scaling.
	SGLangContext int
	// Hidden is the size of a hidden state, and Vocabulary is the number of different tokens. A mismatch can make serve
	// reject a model, so they are never taken from a model type's defaults.
	Hidden, Vocabulary int
	// MTPLayers is the number of additional layers for multi-token prediction.
	MTPLayers int
	// HasVision is true if the model includes a vision encoder.
	HasVision   bool
	IsQuantized bool
	Support     Support
	// IsGuess is true if some layers cache data of an unknown size. The cache size is then deliberately overestimated.
	IsGuess bool

	heads, cacheHeads, headSize int
	// full describes the layers that cache all tokens of a request, and sliding describes the layers that cache only a
	// sliding window.
	full, sliding attention
	window        int
	state         state
	// readsEncoder is true if the layers also cache an encoder's output, as in Whisper.
	readsEncoder bool
	// compresses is true if the layers merge tokens in the cache, as in DeepSeek V4. Tokens that are still being
	// processed then need much more memory.
	compresses bool
	// cacheNumberBytes is the size of a KV cache value if the weights include scales for a quantized cache, which vLLM
	// then uses. Otherwise, it is 0.
	cacheNumberBytes float64
	// otherHeads lists further head counts that the tensor-parallel size must divide. They belong to the vision
	// encoder, to recurrent layers, and to layers with their own head count.
	otherHeads []int
	// widths lists the sizes of the feed-forward layers. Quantization stores their weights in blocks, and a block
	// cannot be split between GPUs.
	widths []int
	block  int
}

// IsKnown reports whether the configuration specifies the number of layers and attention heads.
func (s Shape) IsKnown() bool { return s.Layers > 0 && s.heads > 0 }

// CachesPrefixes reports whether prefix caching applies to the model. It is false for encoders and encoder-decoder
// models, which cannot reuse any part of an earlier request.
func (s Shape) CachesPrefixes() bool { return !s.Support.isEncoder && !s.readsEncoder }

// HasOnlyLatentAttention reports whether all layers use multi-head latent attention (MLA). Tensor parallelism does not divide such a
// cache, so every GPU holds the same copy.
func (s Shape) HasOnlyLatentAttention() bool {
	return s.full.isLatent && s.sliding.layers == 0 && s.state.layers == 0 && !s.compresses && !s.IsGuess
}

// Divides reports whether the engines accept the given tensor-parallel size for a model of this shape.
func (s Shape) Divides(tensorSize int) bool {
	if tensorSize == 1 {
		return true
	}
	if !s.IsKnown() {
		return slices.Contains([]int{2, 4, 8}, tensorSize) // These sizes work for nearly all large models.
	}
	isUneven := func(heads int) bool { return heads%tensorSize != 0 }
	cutsBlock := func(width int) bool { return s.block > 0 && width%(tensorSize*s.block) != 0 || width%tensorSize != 0 }
	return s.DividesAttention(tensorSize) && !slices.ContainsFunc(s.otherHeads, isUneven) && !slices.ContainsFunc(s.widths, cutsBlock)
}

// DividesAttention reports whether the attention heads can be split across tensorSize GPUs. Unlike the other conditions
// of Divides, no engine flag can lift this one. It returns true if the shape is unknown.
func (s Shape) DividesAttention(tensorSize int) bool {
	// If there are fewer key-value heads than GPUs, each head is replicated on several GPUs.
	divides := func(cacheHeads int) bool { return cacheHeads%tensorSize == 0 || tensorSize%cacheHeads == 0 }
	return s.heads%tensorSize == 0 && divides(s.full.heads) && divides(s.sliding.heads)
}

// languageModel returns the nested section of a multimodal configuration that describes the language model, or the
// whole configuration if there is no such section.
func languageModel(config gjson.Result) gjson.Result {
	for _, key := range []string{"text_config", "llm_config", "language_config", "thinker_config.text_config"} {
		if part := config.Get(key); part.IsObject() {
			return part
		}
	}
	return config
}

// number returns the value of the first key that holds a plausible dimension (1 to 2^30), or 0 if no key does.
func number(config gjson.Result, keys ...string) int {
	for _, key := range keys {
		if n := config.Get(key).Num; n >= 1 && n <= 1<<30 {
			return int(n)
		}
	}
	return 0
}

// shapeOf reads a model's dimensions from its configuration. It recognizes the standard Transformers keys, the older
// keys of GPT-2 and Whisper, and the keys of Mistral's params.json.
func shapeOf(config gjson.Result) Shape {
	text, quantization := withDefaults(languageModel(config)), quantizationOf(config)
	s := Shape{
		Context:     number(text, "max_position_embeddings", "max_seq_len", "n_positions", "seq_length", "max_target_positions"),
		HasVision:   config.Get("vision_config").IsObject() || config.Get("vision_encoder").IsObject(),
		IsQuantized: quantization.IsObject(),
		Support:     supportOf(identifierOf(config.Get("architectures.0"))),
	}
	layers := number(text, "num_hidden_layers", "n_layers", "n_layer", "num_layers", "decoder_layers", "layers_block_type.#")
	heads := number(text, "num_attention_heads", "n_heads", "n_head", "decoder_attention_heads")
	if layers == 0 || layers > maxLayers || heads == 0 {
		return s
	}
	s.Layers, s.heads = layers, heads
	hiddenKeys := []string{"hidden_size", "dim", "n_embd", "d_model"}
	s.Hidden, s.Vocabulary = number(languageModel(config), hiddenKeys...), number(text, "unpadded_vocab_size", "vocab_size")
	s.SGLangContext, s.MTPLayers = sglangContext(text), mtpLayers(config)
	s.cacheHeads = cmp.Or(number(text, "num_key_value_heads", "n_kv_heads", "num_kv_heads", "multi_query_group_num", "num_attention_groups"), heads)
	if text.Get("multi_query").Bool() && !text.Get("new_decoder_architecture").Bool() {
		s.cacheHeads = 1
	}
	s.headSize = cmp.Or(number(text, "head_dim", "attention_head_dim", "kv_channels"), number(text, hiddenKeys...)/heads)
	s.readsEncoder, s.compresses = config.Get("is_encoder_decoder").Bool(), text.Get("compress_ratios").Exists()
	s.readLayers(text)
	if quantization.Get("quant_method").Str == "modelopt" && quantization.Get("kv_cache_scheme.num_bits").Num == 8 {
		s.cacheNumberBytes = 1
	}
	s.otherHeads = []int{
		number(config, "vision_config.num_heads", "vision_config.num_attention_heads", "vision_encoder.num_attention_heads"),
		s.state.heads, number(text, "linear_num_key_heads"), number(text, "swa_num_attention_heads", "attention_other_setting.num_attention_heads"),
	}
	for _, ofLayer := range text.Get("num_attention_heads_per_layer").Array() {
		s.otherHeads = append(s.otherHeads, number(ofLayer, "@this"))
	}
	s.widths = []int{
		number(text, "intermediate_size", "hidden_dim"),
		number(text, "moe_intermediate_size", "moe.expert_hidden_dim"),
		number(text, "shared_expert_intermediate_size"),
	}
	// The block size is the number of weights in a row that share a scale, in FP8, AWQ, GPTQ or compressed-tensors.
	s.block = number(quantization, "weight_block_size.0", "group_size", "config_groups.*.weights.block_structure.0", "config_groups.*.weights.group_size")
	return s
}

// sglangContext returns the context window that SGLang derives from a configuration. It mirrors SGLang's
// get_context_length.
func sglangContext(text gjson.Result) int {
	const byDefault = 2048
	tokens := number(text, "max_sequence_length", "seq_length", "max_seq_len", "model_max_length", "max_position_embeddings")
	scaling := gjson.Parse(cmp.Or(text.Get("rope_parameters").Raw, text.Get("rope_scaling").Raw))
	if factor := scaling.Get("factor").Num; factor > 0 && !scaling.Get("original_max_position_embeddings").Exists() && scaling.Get("rope_type").Str != "llama3" {
		tokens = int(min(factor*float64(tokens), 1<<30))
	}
	return cmp.Or(tokens, byDefault)
}

// Difference names a dimension in which two models differ, and holds both values.
type Difference struct {
	// Name is the dimension's name for messages, such as "hidden size".
	Name       string
	Own, Other int
}

// DifferenceTo returns the first weight dimension that differs between two shapes. Dimensions that are unknown in
// either shape are skipped.
func (s Shape) DifferenceTo(other Shape) (_ Difference, found bool) {
	if !s.IsKnown() || !other.IsKnown() {
		return Difference{}, false
	}
	for _, d := range []Difference{
		{"hidden size", s.Hidden, other.Hidden},
		{"layer count", s.Layers, other.Layers},
		{"attention head count", s.heads, other.heads},
		{"key-value head count", s.cacheHeads, other.cacheHeads},
		{"feed-forward size", s.widths[0], other.widths[0]},
	} {
		if d.Own > 0 && d.Other > 0 && d.Own != d.Other {
			return d, true
		}
	}
	return Difference{}, false
}
