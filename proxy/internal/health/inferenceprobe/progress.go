package inferenceprobe

import (
	"bytes"
	"context"
	"net/http"
	"regexp"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// counter matches the metrics that change only when the engine runs a step. It includes KV cache usage, because vLLM
// counts a prompt's tokens only after the whole prompt is processed, but allocates memory for each chunk of the prompt.
var counter = regexp.MustCompile(`^(vllm:(generation_tokens_total|prompt_tokens_total|(kv|gpu)_cache_usage_perc)|llamacpp:n_decode_total)[ {]`)

// progress is one reading of an engine's counters.
type progress struct {
	// counters is an opaque string that changes while the engine works. It is empty if the engine does not expose
	// counters.
	counters string
	// incomplete is true if the engine may be doing work that the counters do not show.
	incomplete bool
}

func (c *Check) readProgress(ctx context.Context) progress {
	ctx, cancel := context.WithTimeout(ctx, c.Settings.Timeout)
	defer cancel()
	if c.Rank != nil && c.Rank.Engine == balancing.SGLang {
		counters, _ := c.sglangCounters(ctx)
		return progress{counters: counters}
	}
	_, metrics, err := c.exchange(ctx, "/metrics", nil)
	if err != nil {
		return progress{incomplete: true}
	}
	metrics = c.Rank.ownMetrics(metrics)
	var counters []byte
	for line := range bytes.Lines(metrics) {
		if counter.Match(line) {
			counters = append(counters, line...)
		}
	}
	if len(counters) > 0 {
		return progress{counters: string(counters)}
	}
	// llama.cpp does not expose metrics by default, so try its /slots endpoint.
	status, slots, err := c.exchange(ctx, "/slots", nil)
	if err != nil || status != http.StatusOK {
		return progress{incomplete: true}
	}
	return progressOfSlots(pythonjson.Parse(slots))
}

// progressOfSlots derives progress counters from llama.cpp's /slots response: each slot's task ID and token counts.
// Getting a response is not itself a sign of progress, because newer versions also respond while a model step hangs.
func progressOfSlots(slots gjson.Result) progress {
	if !slots.Get("0.is_processing").Exists() {
		return progress{incomplete: true}
	}
	return progress{
		counters:   slots.Get("#.[id_task,n_prompt_tokens_processed,next_token]").Raw,
		incomplete: slices.ContainsFunc(slots.Array(), readsPromptUncounted),
	}
}

// readsPromptUncounted reports whether a slot is processing a prompt in an older llama.cpp version, which counts only
// generated tokens. Until the prompt is processed, next_token still describes the end of the slot's previous response.
func readsPromptUncounted(slot gjson.Result) bool {
	if !slot.Get("is_processing").Bool() || slot.Get("n_prompt_tokens_processed").Exists() {
		return false
	}
	next := slot.Get("next_token")
	if next.IsArray() {
		next = next.Get("0")
	}
	return next.Get("n_decoded").Int() == 0 || next.Get("has_next_token").Type == gjson.False
}
