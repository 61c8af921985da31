package loadmetrics

import "testing"

func TestTheSizeOfAPrefixCache(t *testing.T) {
	vllm := func(labels string) PrefixCache {
		const name = "vllm:cache_config_info{"
		return vllmCache([]byte("# TYPE vllm:cache_config_info gauge\n" + name + labels + `,engine="0"} 1.0` + "\n" + name + labels + `,engine="1"} 1.0`))
	}
	for name, tc := range map[string]struct{ got, want PrefixCache }{
		"hybrid attention": {vllm(`block_size="16",kv_cache_size_tokens="500",num_gpu_blocks="200"`), PrefixCache{Tokens: 1000}},
		"an older vLLM":    {vllm(`_user_block_size="1",block_size="16",num_gpu_blocks="200"`), PrefixCache{Tokens: 3200}},
		"no caching":       {vllm(`enable_prefix_caching="False",kv_cache_size_tokens="5"`), PrefixCache{Tokens: 10, Disabled: true}},
		"no size":          {vllm(`block_size="16",kv_cache_size_tokens="None",num_gpu_blocks="None"`), PrefixCache{}},
		"nonsense":         {vllm(`kv_cache_size_tokens="NaN"`), PrefixCache{}},
		"too much":         {vllm(`kv_cache_size_tokens="1e30"`), PrefixCache{Tokens: maxCacheTokens}},
		"SGLang":           {sglangCache([]byte(`{"loads":[{"max_total_num_tokens":500},{"max_total_num_tokens":500}]}`)), PrefixCache{Tokens: 1000}},
		"llama.cpp":        {llamaCppCache([]byte(`{"total_slots":2,"default_generation_settings":{"n_ctx":500}}`)), PrefixCache{Tokens: 1000}},
	} {
		if tc.got != tc.want {
			t.Errorf("%s: got %+v, want %+v", name, tc.got, tc.want)
		}
	}
}
