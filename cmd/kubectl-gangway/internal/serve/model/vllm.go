package model

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// vllmFacts is a JSON document that describes what the pinned vLLM version supports. TestServeKnowsTheArchitectures in
// e2e/engines generates it.
//
//go:embed vllm.json
var vllmFacts string

// VLLMVersion returns the vLLM version from which the embedded facts about architectures were generated.
func VLLMVersion() string { return gjson.Get(vllmFacts, "version").Str }

// vllmFact returns the entry for key in one of the tables in vllmFacts. The key is not parsed as a gjson path, so it
// may be any text.
func vllmFact(table, key string) gjson.Result { return gjson.Get(vllmFacts, table).Map()[key] }

// Support describes how the pinned vLLM version supports a model architecture.
type Support struct {
	// IsListed is true if vLLM implements the architecture, or can convert a related architecture to it.
	IsListed bool
	// RemovedAfter is the last vLLM version that supported an architecture that has since been removed, or "".
	RemovedAfter string
	// LacksPipeline is true if vLLM does not support pipeline parallelism for the architecture.
	LacksPipeline bool
	// LacksAdapters is true if vLLM does not support LoRA for the architecture, and so exits when given --enable-lora.
	LacksAdapters bool
	// HasState is true if some layers keep a recurrent state for each sequence.
	HasState bool

	// hasOwnCache is true if some layers use a custom kind of cache.
	hasOwnCache bool
	// isEncoder is true if the model processes a request in one step and needs no KV cache.
	isEncoder bool
}

func supportOf(architecture string) Support {
	listed := gjson.Get(vllmFacts, "architectures").Map()
	for _, candidate := range append([]string{architecture}, conversions(architecture)...) {
		if traits, isListed := listed[candidate]; isListed {
			return Support{
				IsListed: true, LacksPipeline: contains(traits, "noPipeline"), LacksAdapters: contains(traits, "noAdapters"),
				HasState: contains(traits, "state"), hasOwnCache: contains(traits, "ownCache"), isEncoder: contains(traits, "noCache"),
			}
		}
	}
	return Support{RemovedAfter: vllmFact("removedAfter", architecture).Str}
}

// conversions returns the architectures that vLLM could convert to the given one, which differ only in their task
// suffix. For example, vLLM can build Qwen3Model from Qwen3ForCausalLM.
func conversions(architecture string) (candidates []string) {
	suffixes := gjson.Get(vllmFacts, "suffixes").Array()
	for _, own := range suffixes {
		if stem, has := strings.CutSuffix(architecture, own.Str); has {
			for _, other := range suffixes {
				candidates = append(candidates, stem+other.Str)
			}
			return candidates
		}
	}
	return nil
}

// formatAliases maps the names of quantization methods in model configurations to vLLM's names, where they differ.
var formatAliases = map[string]string{"auto-round": "inc", "compressed_tensors": "compressed-tensors"}

// FormatSupport reports whether vLLM loads a quantization format without a plugin, and whether the format is
// deprecated, in which case vLLM requires a flag to load it.
func FormatSupport(format string) (isListed, isDeprecated bool) {
	format = strings.ToLower(format)
	format = cmp.Or(formatAliases[format], format)
	return contains(gjson.Get(vllmFacts, "formats"), format), contains(gjson.Get(vllmFacts, "deprecatedFormats"), format)
}

// withDefaults adds the fields that a language model's configuration omits because they equal the defaults of its model
// type. A configuration without a layer count is only a summary, and is returned unchanged.
func withDefaults(text gjson.Result) gjson.Result {
	defaults := vllmFact("defaults", text.Get("model_type").Str)
	if !defaults.Exists() || !text.Get("num_hidden_layers").Exists() {
		return text
	}
	return gjson.Get("["+defaults.Raw+","+text.Raw+"]", "@join")
}

func contains(list gjson.Result, text string) bool { return count(list, text) > 0 }

// count returns the number of entries in a JSON list that equal any of the given texts.
func count(list gjson.Result, texts ...string) (n int) {
	for _, entry := range list.Array() {
		if slices.Contains(texts, entry.String()) {
			n++
		}
	}
	return n
}
