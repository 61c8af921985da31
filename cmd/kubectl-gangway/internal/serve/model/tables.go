package model

import (
	"cmp"

	"github.com/tidwall/gjson"
)

// Tables describes a model's n-gram embedding tables. A token reads only a few of their rows, so vLLM keeps them in
// host memory.
type Tables struct {
	// Bytes is how much of the model's weights the tables account for, or 0 if the model has no tables.
	Bytes float64
	// IsGuess is true if the tables' size cannot be derived from the configuration, so that Bytes is a guess.
	IsGuess bool
	// AreShared is true if a replica's data-parallel ranks on the same node share one copy of the tables.
	AreShared bool
}

// fourBitBytes is the size of a 4-bit value in bytes, including the overhead of the scales.
const fourBitBytes = 4.5 / 8

// tablesOf describes a model's n-gram embedding tables. weightBytes is the size of all weights. If the size of the
// tables is unknown, they are assumed to take half of weightBytes.
func tablesOf(config gjson.Result, weightBytes float64) Tables {
	text := languageModel(config)
	hasLayers := number(text, "engram_layer_ids.#", "ple_layer_ids.#") > 0
	isSummary := number(text, "num_hidden_layers") == 0
	mayHaveLayers := isSummary && contains(gjson.Get(vllmFacts, "withTables"), config.Get("architectures.0").Str)
	if !hasLayers && !mayHaveLayers {
		return Tables{}
	}
	t := Tables{Bytes: tableBytes(config), AreShared: hyTableBytes(text) == 0}
	if t.Bytes == 0 || t.Bytes >= weightBytes {
		t.Bytes, t.IsGuess = weightBytes/2, true
	}
	return t
}

// tableBytes returns the size of a model's n-gram embedding tables, or 0 if the configuration does not describe any in
// a recognized form.
func tableBytes(config gjson.Result) float64 {
	text, quantization := languageModel(config), quantizationOf(config)
	return cmp.Or(deepSeekTableBytes(text, quantization), hyTableBytes(text), qwenTableBytes(text, quantization))
}

func deepSeekTableBytes(text, quantization gjson.Result) float64 {
	const scales = 1.0 / 32
	numbers := sumOf(text.Get("engram_num_embeddings")) * float64(number(text, "engram_head_dim"))
	if quantization.Get("engram_embed_quant").Str == "mxfp4" {
		return numbers * (0.5 + scales)
	}
	return numbers * (1 + scales)
}

func hyTableBytes(text gjson.Result) float64 {
	width := cmp.Or(number(text, "engram_n_embed_per_ngram"), 768) / cmp.Or(number(text, "engram_n_head_per_ngram"), 8)
	numbers := sumOf(text.Get(`engram_layer_head_vocab_sizes|@values|@flatten:{"deep":true}`)) * float64(width)
	if text.Get("engram_fp8_embedding").Bool() {
		return numbers
	}
	return 2 * numbers
}

func qwenTableBytes(text, quantization gjson.Result) float64 {
	rows := float64(number(text, "ple_layer_ids.#")) * float64(cmp.Or(number(text, "ngram_vocab_size_base"), 20_000_000))
	numbers := rows * float64(number(text, "ple_embed_dim", "hidden_size"))
	switch dataType := text.Get("ple_embedding_dtype").Str; {
	case dataType == "nvfp4":
		return numbers * fourBitBytes
	case dataType == "float8_e4m3fn", quantization.Get("quant_method").Str == "fp8":
		return numbers
	case quantization.Get("quant_algo").Str == "MIXED_PRECISION":
		return 0 // The size is unknown, because each layer has its own format.
	}
	return 2 * numbers
}

func sumOf(list gjson.Result) (sum float64) {
	for _, entry := range list.Array() {
		sum += float64(number(entry, "@this"))
	}
	return sum
}
