package model

import (
	"cmp"

	"github.com/tidwall/gjson"
)

// Experts describes the experts of a mixture-of-experts model. It is zero for a dense model.
type Experts struct {
	// Exist is true if the configuration specifies the number of experts or their width.
	Exist bool
	// Count is the number of routed experts per layer, or 0 if the configuration does not specify it.
	Count int
	// OtherBytes is the estimated size of the weights outside the routed experts: attention, embeddings, shared experts
	// and dense layers. With expert parallelism, each GPU holds a full copy of these weights.
	OtherBytes float64

	// adapterBytes is the memory that vLLM reserves in the experts per unit of LoRA rank, even if the adapter does not
	// target the experts.
	adapterBytes float64
}

// expertCountKeys are the configuration keys that can specify the number of routed experts.
var expertCountKeys = []string{"n_routed_experts", "num_experts", "num_local_experts", "moe_num_experts", "moe.num_experts"}

func expertsOf(config gjson.Result, s Shape) Experts {
	text := languageModel(config)
	count := number(text, expertCountKeys...)
	width := number(text, "moe_intermediate_size", "moe.expert_hidden_dim")
	if count <= 1 && width == 0 {
		return Experts{}
	}
	size := func(keys ...string) float64 { return float64(number(text, keys...)) }
	hidden := size("hidden_size", "dim")
	attention := 2 * hidden * float64(s.headSize) * float64(s.heads+s.cacheHeads)
	shared := 3 * hidden * cmp.Or(size("shared_expert_intermediate_size"), size("n_shared_experts", "moe.num_shared_experts")*float64(width))
	dense := 3 * hidden * size("intermediate_size", "hidden_dim") * size("first_k_dense_replace", "moe.first_k_dense_replace")
	// Quantization below 8 bits often applies only to the experts, and quantization never applies to the embeddings.
	bytesEach := 2.0
	if config.Get("quantization_config.quant_method").Str == "fp8" {
		bytesEach = 1
	}
	embeddings := 2 * 2 * hidden * size("vocab_size")
	// An expert has three matrices, and each unit of LoRA rank adds a row and a column of 16-bit values to each matrix.
	ofAdapter := 3 * 2 * (hidden + cmp.Or(float64(width), size("intermediate_size")))
	return Experts{
		Exist: true, Count: count, OtherBytes: bytesEach*(float64(s.Layers)*(attention+shared)+dense) + embeddings,
		adapterBytes: float64(s.Layers) * float64(count) * ofAdapter,
	}
}
