package inferenceprobe

import (
	"bytes"
	"context"
	"net/http"
	"regexp"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// counter matches the metrics that only a step of the engine changes. vLLM counts the tokens of a prompt at its end, but
// takes memory for each of its chunks.
var counter = regexp.MustCompile(`^(vllm:(generation_tokens_total|prompt_tokens_total|(kv|gpu)_cache_usage_perc)|llamacpp:n_decode_total)[ {]`)

// progress is one reading of an engine's counters.
type progress struct {
	// counters is a text that changes while the engine works. It is empty for an engine that does not show that.
	counters string
	// incomplete says that the engine may be doing work which the counters leave out.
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
	// llama.cpp has no metrics by default.
	status, slots, err := c.exchange(ctx, "/slots", nil)
	if err != nil || status != http.StatusOK {
		return progress{incomplete: true}
	}
	return progressOfSlots(gjson.ParseBytes(slots))
}

// progressOfSlots returns the task and the token counts of each slot of llama.cpp. The answer itself is no progress, because
// newer versions also give it while a step of the model hangs.
func progressOfSlots(slots gjson.Result) progress {
	if !slots.Get("0.is_processing").Exists() {
		return progress{incomplete: true}
	}
	return progress{
		counters:   slots.Get("#.[id_task,n_prompt_tokens_processed,next_token]").Raw,
		incomplete: slices.ContainsFunc(slots.Array(), readsPromptUncounted),
	}
}

// readsPromptUncounted reports whether a slot is in a prompt, in an older version that counts only generated tokens. Until the
// prompt is read, next_token still describes the end of the slot's last answer.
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
