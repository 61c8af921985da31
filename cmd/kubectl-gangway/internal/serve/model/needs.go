package model

import (
	"cmp"
	"slices"

	"github.com/tidwall/gjson"
)

// Needs describes the oldest NVIDIA GPU generation on which vLLM has kernels for a model. It is zero if any GPU will
// do.
type Needs struct {
	// Capability is the minimum compute capability, such as 9.0 for an H100.
	Capability float64
	// For names the feature that requires this compute capability, such as "sparse attention".
	For string
}

// BFloat16 is the GPU requirement of a model that must compute in bfloat16. On older GPUs, vLLM falls back to float16
// unless the data type is set explicitly.
var BFloat16 = Needs{Capability: 8, For: "bfloat16"}

// And returns the stricter of two GPU requirements.
func (n Needs) And(other Needs) Needs {
	if other.Capability > n.Capability {
		return other
	}
	return n
}

func needsOf(config gjson.Result) (n Needs) {
	text := languageModel(config)
	if number(text, "index_topk", "dsa_config.index_topk") > 0 {
		n = Needs{Capability: 9, For: "sparse attention"}
	}
	// vLLM does not allow float16 for these model types. Without bfloat16, it would use float32, which doubles the
	// memory.
	if contains(gjson.Get(vllmFacts, "withoutFloat16"), config.Get("model_type").Str) {
		n = n.And(BFloat16)
	}
	return n.And(quantizationNeeds(quantizationOf(config)))
}

// QuantizationNeeds returns the GPU requirement of a quantization method, given vLLM's name for the method.
func QuantizationNeeds(method string) Needs {
	if least := vllmFact("leastCapability", method); least.Exists() {
		return Needs{Capability: least.Num, For: "weights in the format " + method}
	}
	return Needs{}
}

func quantizationNeeds(q gjson.Result) Needs {
	method := q.Get("quant_method").Str
	if method == "modelopt" && !slices.Contains([]string{"FP8", "MXFP8"}, q.Get("quant_algo").Str) {
		method = "modelopt_fp4"
	}
	n := QuantizationNeeds(method)
	// The compressed-tensors format has several schemes, each with its own kernels.
	for _, group := range q.Get("config_groups").Map() {
		weights, inputs := group.Get("weights"), group.Get("input_activations")
		switch {
		case method != "compressed-tensors", weights.Get("num_bits").Num != 4:
		case weights.Get("type").Str == "int" && inputs.Get("type").Str == "float":
			n = n.And(Needs{Capability: 9, For: "4-bit weights with FP8 activations"})
		case weights.Get("type").Str == "float" && weights.Get("group_size").Num == 32:
			n = n.And(QuantizationNeeds("mxfp4"))
		}
	}
	return n
}

func quantizationOf(config gjson.Result) gjson.Result {
	return gjson.Parse(cmp.Or(config.Get("quantization_config").Raw, languageModel(config).Get("quantization_config").Raw))
}
