package model

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// maxLayers keeps a wrong configuration from taking time and memory.
const maxLayers = 4096

// kind says what a layer keeps of a request.
type kind int

const (
	keepsUnknown kind = iota
	keepsNothing
	keepsAll
	keepsWindow
	keepsState
	keepsAllAndState
)

// kindsByName has the entries of layer_types and its like, and the letters of Nemotron's hybrid_override_pattern.
var kindsByName = map[string]kind{
	"mlp": keepsNothing, "moe": keepsNothing, "-": keepsNothing, "E": keepsNothing,
	"full_attention": keepsAll, "attention": keepsAll, "*": keepsAll,
	"indexed_attention": keepsAll, "deepseek_sparse_attention": keepsAll, "qwen_sparse_attention": keepsAll,
	"sliding_attention": keepsWindow, "chunked_attention": keepsWindow,
	"linear_attention": keepsState, "mamba": keepsState, "conv": keepsState, "M": keepsState,
}

// attention describes layers that keep tokens.
type attention struct {
	layers int
	// A token has numbers in each of the heads. Tensor parallelism divides the heads, but not a head.
	heads, numbers int
	// indexBytes are what sparse attention keeps of a token to find it, on average over the layers. Each GPU has all of them.
	indexBytes float64
	isLatent   bool
}

// readLayers counts the layers of each kind, and reads their sizes.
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
	// The last layers of a small Gemma read the cache of earlier ones.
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
		s.state.layers = s.Layers // The configuration does not show which layers have the state.
	}
	if s.state.layers > 0 && s.state.isZero() {
		s.state, s.IsGuess = guessedState(s.state.layers), true
	}
}

// understoodCaches are the types of language models with caches of their own kinds, for which the estimate agrees with vLLM.
var understoodCaches = []string{"kimi_linear"}

func (s *Shape) add(k kind) {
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

// kindsOf returns the kind of each layer. Configurations list the kinds, or state a period, each in their own words.
func (s *Shape) kindsOf(text gjson.Result) []kind {
	each := func(kindOf func(layer int) kind) []kind {
		kinds := make([]kind, s.Layers)
		for layer := range kinds {
			kinds[layer] = kindOf(layer)
		}
		return kinds
	}
	repeat := func(names []string) []kind {
		return each(func(layer int) kind { return kindsByName[names[layer%len(names)]] })
	}
	fullIf := func(isFull func(layer int) bool, other kind) []kind {
		return each(func(layer int) kind { return map[bool]kind{true: keepsAll, false: other}[isFull(layer)] })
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
	if names := texts(text.Get("repeated_layer_types")); len(names) > 0 { // This member is among the defaults of a type.
		return repeat(names)
	}
	return slices.Repeat([]kind{s.commonKind(text)}, s.Layers)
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

// aboutSomeLayers matches the members by which a configuration could give the window to only some of its layers.
var aboutSomeLayers = regexp.MustCompile(`pattern|interleaved|swa|window_layers|local|global|block_configs`)

// commonKind returns the kind of all layers, for a configuration that names no kinds.
func (s *Shape) commonKind(text gjson.Result) kind {
	switch {
	case text.Get("model_type").Str == "falcon_h1":
		return keepsAllAndState
	case text.Get("block_configs").Exists(): // Each layer has its own sizes.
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

// attentionOf returns the sizes of full and of sliding layers, which differ in Gemma and MiMo.
func (s *Shape) attentionOf(text gjson.Result) (full, sliding attention) {
	if rank := number(text, "kv_lora_rank"); rank > 0 {
		// Latent attention (MLA) keeps one vector in place of keys and values.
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

// indexBytes returns what sparse attention keeps of a token beside its keys and values, on average over the layers.
func indexBytes(text gjson.Result, layers int) float64 {
	if size := number(text, "indexer_head_dim", "sparse_attention_config.sparse_index_dim"); size > 0 {
		return 2 * float64(size) / float64(max(number(text, "indexer_compress_ratio"), 1))
	}
	size := float64(number(text, "index_head_dim", "dsa_config.index_head_dim"))
	size = (size + size/32) / float64(max(number(text, "index_kpool"), 1)) // The numbers have 8 bits, and 128 share a scale.
	if shared := count(text.Get("indexer_types"), "shared"); shared > 0 && shared < layers {
		return size * float64(layers-shared) / float64(layers)
	}
	return size / float64(max(number(text, "index_topk_freq"), 1))
}
