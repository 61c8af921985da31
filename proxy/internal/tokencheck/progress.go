package tokencheck

import (
	"bytes"
	"context"
	"net/http"
	"regexp"
	"time"

	"github.com/tidwall/gjson"
)

// counter matches the metrics that only a step of the engine changes. vLLM counts the tokens of a prompt at its end, but
// takes memory for each of its chunks.
var counter = regexp.MustCompile(`^(vllm:(generation_tokens_total|prompt_tokens_total|(kv|gpu)_cache_usage_perc)|llamacpp:n_decode_total)[ {]`)

// readProgress returns a text that changes while the engine works, or "" for an engine that does not show that.
func (c *Check) readProgress(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, c.Settings.Timeout)
	defer cancel()
	_, metrics, err := c.exchange(ctx, "/metrics", nil)
	if err != nil {
		return ""
	}
	var counters []byte
	for line := range bytes.Lines(metrics) {
		if counter.Match(line) {
			counters = append(counters, line...)
		}
	}
	if len(counters) > 0 {
		return string(counters)
	}
	// llama.cpp has no metrics by default. The loop that runs its model also answers this, so each answer is progress.
	if status, slots, _ := c.exchange(ctx, "/slots", nil); status == http.StatusOK && gjson.GetBytes(slots, "0.is_processing").Exists() {
		return time.Now().String()
	}
	return ""
}
