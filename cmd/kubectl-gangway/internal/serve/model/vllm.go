package model

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// vllmFacts are generated from the pinned vLLM by TestServeKnowsTheArchitectures in e2e/engines.
//
//go:embed vllm.json
var vllmFacts string

// VLLMVersion returns the version of vLLM from which the facts about architectures are.
func VLLMVersion() string { return gjson.Get(vllmFacts, "version").Str }

// vllmFact returns the entry of a table. The key may be any text.
func vllmFact(table, key string) gjson.Result { return gjson.Get(vllmFacts, table).Map()[key] }

// Support is what vLLM says about an architecture.
type Support struct {
	// IsListed says that vLLM has code for the architecture, or for one from which it converts it.
	IsListed bool
	// RemovedAfter is the last version of vLLM that listed the architecture, or "".
	RemovedAfter string
	// LacksPipeline says that vLLM refuses to divide the layers among stages.
	LacksPipeline bool
	// LacksAdapters says that vLLM exits with --enable-lora.
	LacksAdapters bool
	// HasState says that layers keep a state for each sequence.
	HasState bool

	// hasOwnCache says that layers have caches of their own kinds.
	hasOwnCache bool
	// isEncoder says that the model reads a request in one step, and keeps nothing of it.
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

// conversions returns the architectures from which vLLM would make one for another task, as Qwen3Model from Qwen3ForCausalLM.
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

// formatAliases are the names in configurations that vLLM replaces with its own.
var formatAliases = map[string]string{"auto-round": "inc", "compressed_tensors": "compressed-tensors"}

// FormatSupport reports whether vLLM loads a format of quantized weights without a plugin, and whether it asks for a flag first.
func FormatSupport(format string) (isListed, isDeprecated bool) {
	format = strings.ToLower(format)
	format = cmp.Or(formatAliases[format], format)
	return contains(gjson.Get(vllmFacts, "formats"), format), contains(gjson.Get(vllmFacts, "deprecatedFormats"), format)
}

// withDefaults adds the members that the makers of a language model have left out because they equal the defaults of its type.
// A configuration without a number of layers is only a summary, and stays as it is.
func withDefaults(text gjson.Result) gjson.Result {
	defaults := vllmFact("defaults", text.Get("model_type").Str)
	if !defaults.Exists() || !text.Get("num_hidden_layers").Exists() {
		return text
	}
	return gjson.Get("["+defaults.Raw+","+text.Raw+"]", "@join")
}

func contains(list gjson.Result, text string) bool { return count(list, text) > 0 }

// count returns how many entries of a list are one of some texts.
func count(list gjson.Result, texts ...string) (n int) {
	for _, entry := range list.Array() {
		if slices.Contains(texts, entry.String()) {
			n++
		}
	}
	return n
}
