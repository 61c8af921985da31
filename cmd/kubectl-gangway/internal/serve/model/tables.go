package model

import (
	"cmp"

	"github.com/tidwall/gjson"
)

// Tables are embeddings of n-grams. A token reads only a few of their rows, so vLLM keeps them in ordinary memory.
type Tables struct {
	// Bytes is their part of the model's weights, or 0 for a model without tables.
	Bytes float64
	// IsGuess says that the configuration does not tell their size.
	IsGuess bool
	// AreShared says that the data-parallel ranks of a replica on one node read one copy.
	AreShared bool
}

// fourBitBytes is the size of a number of four bits with its share of the scales.
const fourBitBytes = 4.5 / 8

// tablesOf returns the tables among weights of the given size.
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

// tableBytes returns 0 if a configuration states no tables in a known form.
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
		return 0 // Each layer has its own format.
	}
	return 2 * numbers
}

func sumOf(list gjson.Result) (sum float64) {
	for _, entry := range list.Array() {
		sum += float64(number(entry, "@this"))
	}
	return sum
}
