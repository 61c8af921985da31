package model

import (
	"cmp"
	"slices"

	"github.com/tidwall/gjson"
)

// Needs is the oldest generation of NVIDIA's GPUs for which vLLM has the kernels of a model. It is zero if any GPU will do.
type Needs struct {
	// Capability is the least compute capability, such as 9.0 for an H100.
	Capability float64
	// For names what needs it, such as "sparse attention".
	For string
}

// BFloat16 is what a model needs that computes with this type. On older GPUs, vLLM takes float16 unless it is told otherwise.
var BFloat16 = Needs{Capability: 8, For: "bfloat16"}

// And returns the needs that are harder to meet.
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
	// vLLM does not trust float16 with these types. It would take float32, and so twice the memory.
	if contains(gjson.Get(vllmFacts, "withoutFloat16"), config.Get("model_type").Str) {
		n = n.And(BFloat16)
	}
	return n.And(quantizationNeeds(quantizationOf(config)))
}

// QuantizationNeeds returns the needs of a format of weights, by its name in vLLM.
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
	// The format compressed-tensors has several schemes, each with kernels of its own.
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
