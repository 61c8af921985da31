package model

import (
	"cmp"
	"slices"

	"github.com/tidwall/gjson"
)

// Shape has the dimensions of a model that decide about its cache, and about how it can be divided. What the configuration
// does not state is 0.
type Shape struct {
	Layers int
	// Context is the greatest number of tokens in a request.
	Context int
	// SGLangContext is the context window that SGLang derives, which includes some kinds of RoPE scaling.
	SGLangContext int
	// Hidden is the size of a hidden state, and Vocabulary is the number of different tokens. A mismatch can make serve reject a
	// model, so they are never taken from a model type's defaults.
	Hidden, Vocabulary int
	// MTPLayers is the number of additional layers for multi-token prediction.
	MTPLayers int
	// HasVision says that the model also has an encoder for images.
	HasVision   bool
	IsQuantized bool
	Support     Support
	// IsGuess says that layers keep something whose size is not known. The Cache is then meant to be too large.
	IsGuess bool

	heads, cacheHeads, headSize int
	// Full layers keep all tokens of a request, and sliding layers those of a window.
	full, sliding attention
	window        int
	state         state
	// readsEncoder says that the layers also keep the output of an encoder, as in Whisper.
	readsEncoder bool
	// compresses says that the layers merge tokens, as in DeepSeek V4, and keep much more of those that are in flight.
	compresses bool
	// cacheNumberBytes is set if the weights come with scales for a quantized cache, which vLLM then uses.
	cacheNumberBytes float64
	// otherHeads are those of the encoder for images, of layers with a state, and of layers that differ from the others.
	otherHeads []int
	// widths are those of the feed-forward layers. Quantization stores them in blocks, which a GPU must have whole.
	widths []int
	block  int
}

// IsKnown reports whether the configuration states the layers and the heads.
func (s Shape) IsKnown() bool { return s.Layers > 0 && s.heads > 0 }

// CachesPrefixes is false for encoders and encoder-decoder models, which cannot reuse any part of an earlier request.
func (s Shape) CachesPrefixes() bool { return !s.Support.isEncoder && !s.readsEncoder }

// HasOnlyLatentAttention reports whether all layers use multi-head latent attention (MLA). Tensor parallelism does not divide such a
// cache, so every GPU holds the same copy.
func (s Shape) HasOnlyLatentAttention() bool {
	return s.full.isLatent && s.sliding.layers == 0 && s.state.layers == 0 && !s.compresses && !s.IsGuess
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
	return s.DividesAttention(tensorSize) && !slices.ContainsFunc(s.otherHeads, isUneven) && !slices.ContainsFunc(s.widths, cutsBlock)
}

// DividesAttention is the part of Divides that no flag of an engine can lift. It is true for a shape that is not known.
func (s Shape) DividesAttention(tensorSize int) bool {
	// With fewer heads in the cache than GPUs, each head is repeated on several.
	divides := func(cacheHeads int) bool { return cacheHeads%tensorSize == 0 || tensorSize%cacheHeads == 0 }
	return s.heads%tensorSize == 0 && divides(s.full.heads) && divides(s.sliding.heads)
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
	text, quantization := withDefaults(languageModel(config)), quantizationOf(config)
	s := Shape{
		Context:     number(text, "max_position_embeddings", "max_seq_len", "n_positions", "seq_length", "max_target_positions"),
		HasVision:   config.Get("vision_config").IsObject() || config.Get("vision_encoder").IsObject(),
		IsQuantized: quantization.IsObject(),
		Support:     supportOf(name(config.Get("architectures.0"))),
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
	// This many weights of a row share a scale, with FP8, AWQ, GPTQ or compressed-tensors.
	s.block = number(quantization, "weight_block_size.0", "group_size", "config_groups.*.weights.block_structure.0", "config_groups.*.weights.group_size")
	return s
}

// sglangContext follows get_context_length in SGLang.
func sglangContext(text gjson.Result) int {
	const byDefault = 2048
	tokens := number(text, "max_sequence_length", "seq_length", "max_seq_len", "model_max_length", "max_position_embeddings")
	scaling := gjson.Parse(cmp.Or(text.Get("rope_parameters").Raw, text.Get("rope_scaling").Raw))
	if factor := scaling.Get("factor").Num; factor > 0 && !scaling.Get("original_max_position_embeddings").Exists() && scaling.Get("rope_type").Str != "llama3" {
		tokens = int(min(factor*float64(tokens), 1<<30))
	}
	return cmp.Or(tokens, byDefault)
}

// Difference is a dimension in which two models differ.
type Difference struct {
	// Name is a phrase such as "hidden size".
	Name       string
	Own, Other int
}

// DifferenceTo returns the first dimension of the weights in which two shapes are known to differ.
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
