package model

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// maxLayers limits the layer count, so that a malformed configuration cannot use excessive time and memory.
const maxLayers = 4096

// layerKind classifies a layer by what it caches for a request: nothing, all tokens, a sliding window of tokens, or a
// recurrent state.
type layerKind int

const (
	keepsUnknown layerKind = iota
	keepsNothing
	keepsAll
	keepsWindow
	keepsState
	keepsAllAndState
)

// kindsByName maps a configuration's names for layer types to their kinds. The names are the entries of layer_types and
// similar lists, and the letters of Nemotron's hybrid_override_pattern.
var kindsByName = map[string]layerKind{
	"mlp": keepsNothing, "moe": keepsNothing, "-": keepsNothing, "E": keepsNothing,
	"full_attention": keepsAll, "attention": keepsAll, "*": keepsAll,
	"indexed_attention": keepsAll, "deepseek_sparse_attention": keepsAll, "qwen_sparse_attention": keepsAll,
	"sliding_attention": keepsWindow, "chunked_attention": keepsWindow,
	"linear_attention": keepsState, "mamba": keepsState, "conv": keepsState, "M": keepsState,
}

// attention describes a set of attention layers, which cache data for each token.
type attention struct {
	layers int
	// heads is the number of key-value heads, and numbers is how many values each head caches per token. Tensor
	// parallelism distributes the heads among GPUs, but never splits a head.
	heads, numbers int
	// indexBytes is the size of sparse attention's lookup index per token, averaged over the layers. Each GPU holds the
	// whole index.
	indexBytes float64
	isLatent   bool
}

// readLayers counts the full-attention, sliding-window and recurrent layers in a language model's configuration, and
// reads their cache sizes.
func (s *Shape) readLayers(text gjson.Result) {
	if s.Support.isEncoder {
		return
	}
	s.window = number(text, "sliding_window", "sliding_window_size", "attention_chunk_size")
	if isUsed := text.Get("use_sliding_window"); isUsed.Exists() && !isUsed.Bool() {
		s.window = 0
	}
	s.full, s.sliding = s.attentionOf(text)
	s.state = stateOf(text)
	kinds := s.kindsOf(text)
	// The last layers of a small Gemma model reuse the KV cache of earlier layers, so they are not counted.
	for _, k := range kinds[:len(kinds)-min(number(text, "num_kv_shared_layers"), len(kinds)-1)] {
		s.add(k)
	}
	s.full.indexBytes = indexBytes(text, s.full.layers)
	s.IsGuess = s.IsGuess || s.Support.hasOwnCache && !slices.Contains(understoodCaches, text.Get("model_type").Str)
	if s.IsGuess {
		s.full.layers += s.sliding.layers
		s.full.heads, s.full.numbers = max(s.full.heads, s.sliding.heads), max(s.full.numbers, s.sliding.numbers)
		s.sliding.layers = 0
	}
	if s.Support.HasState && s.state.layers == 0 && (s.IsGuess || len(listedKinds(text)) == 0) {
		s.state.layers = s.Layers // The configuration does not say which layers are recurrent, so assume that all are.
	}
	if s.state.layers > 0 && s.state.isZero() {
		s.state, s.IsGuess = guessedState(s.state.layers), true
	}
}

// understoodCaches lists the model types that have a custom kind of cache in vLLM, but whose estimate is known to agree
// with vLLM. For other types with a custom cache, the estimate is marked as a guess.
var understoodCaches = []string{"kimi_linear"}

func (s *Shape) add(k layerKind) {
	switch {
	case k == keepsNothing:
	case k == keepsState:
		s.state.layers++
	case k == keepsWindow && s.window > 0:
		s.sliding.layers++
	default:
		s.full.layers++
		s.IsGuess = s.IsGuess || k == keepsUnknown
	}
	if k == keepsAllAndState {
		s.state.layers++
	}
}

// kindsOf returns the kind of each layer. Configurations either list the kinds or specify a repeating pattern, and the
// keys differ between model families.
func (s *Shape) kindsOf(text gjson.Result) []layerKind {
	each := func(kindOf func(layer int) layerKind) []layerKind {
		kinds := make([]layerKind, s.Layers)
		for layer := range kinds {
			kinds[layer] = kindOf(layer)
		}
		return kinds
	}
	repeat := func(names []string) []layerKind {
		return each(func(layer int) layerKind { return kindsByName[names[layer%len(names)]] })
	}
	fullIf := func(isFull func(layer int) bool, other layerKind) []layerKind {
		return each(func(layer int) layerKind { return map[bool]layerKind{true: keepsAll, false: other}[isFull(layer)] })
	}
	if names := listedKinds(text); len(names) > 0 {
		return repeat(names)
	}
	for key, first := range map[string]int{"linear_attn_config.full_attn_layers": 1, "full_attn_idxs": 0} {
		if numbers := text.Get(key).Array(); len(numbers) > 0 {
			return fullIf(func(layer int) bool {
				return slices.ContainsFunc(numbers, func(n gjson.Result) bool { return int(n.Num) == layer+first })
			}, keepsState)
		}
	}
	if period := number(text, "full_attention_interval", "attn_layer_period", "layer_group_size"); period > 0 {
		return fullIf(func(layer int) bool { return (layer+1)%period == 0 }, keepsState)
	}
	if period := number(text, "sliding_window_pattern"); period > 0 {
		return fullIf(func(layer int) bool { return (layer+1)%period == 0 }, keepsWindow)
	}
	if names := texts(text.Get("repeated_layer_types")); len(names) > 0 { // This field comes from the model type's defaults.
		return repeat(names)
	}
	return slices.Repeat([]layerKind{s.commonKind(text)}, s.Layers)
}

func listedKinds(text gjson.Result) []string {
	for _, key := range []string{"layer_types", "layers_block_type"} {
		if names := texts(text.Get(key)); len(names) > 0 {
			return names
		}
	}
	if slides := texts(text.Get("hybrid_layer_pattern")); len(slides) > 0 {
		for i := range slides {
			slides[i] = map[string]string{"0": "full_attention", "1": "sliding_attention"}[slides[i]]
		}
		return slides
	}
	return strings.Split(text.Get("hybrid_override_pattern").Str, "")
}

// aboutSomeLayers matches configuration keys that suggest that the sliding window applies to only some layers.
var aboutSomeLayers = regexp.MustCompile(`pattern|interleaved|swa|window_layers|local|global|block_configs`)

// commonKind returns the kind to use for every layer when the configuration does not specify a kind per layer.
func (s *Shape) commonKind(text gjson.Result) layerKind {
	switch {
	case text.Get("model_type").Str == "falcon_h1":
		return keepsAllAndState
	case text.Get("block_configs").Exists(): // Each layer has its own dimensions.
		return keepsUnknown
	case s.window == 0:
		return keepsAll
	case slices.ContainsFunc(texts(text.Get("@keys")), func(key string) bool { return key != "num_local_experts" && aboutSomeLayers.MatchString(key) }):
		return keepsUnknown
	}
	return keepsWindow
}

func texts(list gjson.Result) (all []string) {
	for _, entry := range list.Array() {
		all = append(all, entry.String())
	}
	return all
}

// attentionOf returns the cache dimensions of the full-attention layers and the sliding-window layers. They differ in
// models such as Gemma and MiMo.
func (s *Shape) attentionOf(text gjson.Result) (full, sliding attention) {
	if rank := number(text, "kv_lora_rank"); rank > 0 {
		// Multi-head latent attention (MLA) caches one vector instead of keys and values.
		latent := attention{heads: 1, numbers: rank + number(text, "qk_rope_head_dim"), isLatent: true}
		return latent, latent
	}
	sized := func(heads, keySize, valueSize int) attention {
		keySize = cmp.Or(keySize, s.headSize)
		return attention{heads: cmp.Or(heads, s.cacheHeads), numbers: keySize + cmp.Or(valueSize, number(text, "v_head_dim"), keySize)}
	}
	full = sized(number(text, "num_global_key_value_heads", "per_layer_config.*.num_key_value_heads"),
		number(text, "global_head_dim", "per_layer_config.*.head_dim"), 0)
	return full, sized(number(text, "swa_num_key_value_heads"), number(text, "swa_head_dim"), number(text, "swa_v_head_dim"))
}

// indexBytes returns the size of the index that sparse attention caches per token in addition to keys and values,
// averaged over the layers.
func indexBytes(text gjson.Result, layers int) float64 {
	if size := number(text, "indexer_head_dim", "sparse_attention_config.sparse_index_dim"); size > 0 {
		return 2 * float64(size) / float64(max(number(text, "indexer_compress_ratio"), 1))
	}
	size := float64(number(text, "index_head_dim", "dsa_config.index_head_dim"))
	size = (size + size/32) / float64(max(number(text, "index_kpool"), 1)) // The values have 8 bits, and every 128 values share a scale.
	if shared := count(text.Get("indexer_types"), "shared"); shared > 0 && shared < layers {
		return size * float64(layers-shared) / float64(layers)
	}
	return size / float64(max(number(text, "index_topk_freq"), 1))
}
