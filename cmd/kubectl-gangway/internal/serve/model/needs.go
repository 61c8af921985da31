package model

import "github.com/tidwall/gjson"

// Needs is the oldest generation of NVIDIA's GPUs for which vLLM has the kernels of a model. It is zero if any GPU will do.
type Needs struct {
	// Capability is the least compute capability, such as 9.0 for an H100.
	Capability float64
	// For names what needs it, such as "sparse attention".
	For string
}

func needsOf(config gjson.Result) Needs {
	if number(languageModel(config), "index_topk") > 0 {
		return Needs{Capability: 9, For: "sparse attention"}
	}
	return Needs{}
}
