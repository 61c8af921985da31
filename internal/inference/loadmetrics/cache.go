package loadmetrics

import (
	"bytes"
	"strconv"

	"github.com/tidwall/gjson"
)

// PrefixCache is what an engine says of the room for its sequences, in which it also keeps the prefixes of earlier ones.
// TestPrefixCache in e2e/engines holds this against the engines.
type PrefixCache struct {
	// Tokens is the size for all data-parallel ranks together, or 0 if the engine does not say.
	Tokens int
	// Disabled says that it keeps no prefixes.
	Disabled bool
}

// maxCacheTokens is far more than any engine has.
const maxCacheTokens = 1 << 36

func cacheTokens(value float64) int { return int(min(amount(value), maxCacheTokens)) }

// vllmCache reads vllm:cache_config_info, which has a line for each rank.
func vllmCache(metrics []byte) (c PrefixCache) {
	var inBlocks float64
	byRank := map[string]float64{}
	for line := range bytes.Lines(metrics) {
		labels, isInfo := bytes.CutPrefix(line, []byte("vllm:cache_config_info{"))
		if !isInfo {
			continue
		}
		labels = append([]byte(","), labels...)
		label := func(name string) string {
			_, value, _ := bytes.Cut(labels, []byte(","+name+`="`))
			value, _, _ = bytes.Cut(value, []byte(`"`))
			return string(value)
		}
		number := func(name string) float64 {
			value, _ := strconv.ParseFloat(label(name), 64) // None counts as 0.
			return value
		}
		byRank[label("engine")] = number("kv_cache_size_tokens")
		inBlocks = number("num_gpu_blocks") * number("block_size")
		c.Disabled = label("enable_prefix_caching") == "False"
	}
	var stated float64
	for _, size := range byRank {
		stated += size
	}
	// Older versions have only the blocks, which are those of all ranks. With hybrid attention a token needs room in several of
	// them, so they say too much.
	if stated == 0 {
		stated = inBlocks
	}
	c.Tokens = cacheTokens(stated)
	return c
}

func sglangCache(body []byte) PrefixCache {
	var sum float64
	for _, size := range gjson.GetBytes(body, "loads.#.max_total_num_tokens").Array() {
		sum += size.Float()
	}
	return PrefixCache{Tokens: cacheTokens(sum)}
}

// llamaCppCache returns the contexts of all slots. llama.cpp says neither whether they share one, nor how much --cache-ram adds.
// But each of its answers has the cached tokens, which correct that.
func llamaCppCache(body []byte) PrefixCache {
	return PrefixCache{Tokens: cacheTokens(gjson.GetBytes(body, "total_slots").Float() * gjson.GetBytes(body, "default_generation_settings.n_ctx").Float())}
}
