package loadmetrics

import (
	"bytes"
	"strconv"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// PrefixCache describes an engine's KV cache, which holds its running sequences and the prefixes of earlier ones.
// TestPrefixCache in e2e/engines checks the parsing against real engines.
type PrefixCache struct {
	// Tokens is the cache size summed over all data-parallel ranks, or 0 if the engine does not report it.
	Tokens int
	// Disabled is true if the engine has prefix caching turned off.
	Disabled bool
}

// maxCacheTokens caps a reported cache size. It is far larger than the cache of any real engine.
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
			value, _ := strconv.ParseFloat(label(name), 64) // Python's None counts as 0.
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
	// Older versions report only the number of blocks, summed over all ranks. That overestimates the size with hybrid
	// attention, where a token needs space in several blocks.
	if stated == 0 {
		stated = inBlocks
	}
	c.Tokens = cacheTokens(stated)
	return c
}

func sglangCache(body []byte) PrefixCache {
	var sum float64
	for _, size := range pythonjson.Get(body, "loads.#.max_total_num_tokens").Array() {
		sum += size.Float()
	}
	return PrefixCache{Tokens: cacheTokens(sum)}
}

// llamaCppCache estimates the cache size as the sum of the context windows of all slots. llama.cpp reports neither
// whether the slots share one context, nor how much --cache-ram adds. However, each of its responses reports the cached
// tokens, which corrects the estimate.
func llamaCppCache(body []byte) PrefixCache {
	return PrefixCache{Tokens: cacheTokens(pythonjson.Get(body, "total_slots").Float() * pythonjson.Get(body, "default_generation_settings.n_ctx").Float())}
}
