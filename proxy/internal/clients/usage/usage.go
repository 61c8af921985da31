// Package usage determines how many tokens an inference request uses, for rate limits, budgets and metrics. It
// estimates the tokens before the request is sent, and reads the server's own counts while the response passes through
// the proxy.
package usage

import (
	"cmp"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// Tokens holds the token counts of one request. Valkey stores the counts under these JSON names.
type Tokens struct {
	Input  int64 `json:"input"`
	Output int64 `json:"output"`
	// Cached is the part of Input that the server found in its prompt cache, and CacheWrite is the part that the server
	// added to that cache.
	Cached     int64 `json:"cached"`
	CacheWrite int64 `json:"cacheWrite"`
}

// Total returns the sum of the input and output tokens, which is what counts against a limit.
func (t Tokens) Total() int64 { return t.Input + t.Output }

// maxCount caps the numbers read from requests and responses, so that their sums and products cannot overflow.
const maxCount = 1 << 30

// report collects the token counts that a server reports in one response. Later counts replace earlier counts.
type report struct {
	// Tokens holds the counts of the current completion, which index identifies. The response to a batch contains
	// several completions, each with its own counts.
	Tokens
	index int64
	// others holds the counts of up to maxCompletions other completions, by index, in case the stream returns to them.
	// othersTotal is the sum over all other completions, including any that did not fit into the map.
	others      map[int64]Tokens
	othersTotal Tokens

	// cacheRead and cacheWritten are the cache counts in Anthropic's format. They are remembered because the last event
	// of a stream can repeat the input tokens without them.
	cacheRead, cacheWritten int64

	// seconds is the duration of the audio that the server transcribed.
	seconds float64
	// stored collects the ID and status of a Responses API response. It is nil unless Options.Stored is set.
	stored *Stored

	hasInput, hasOutput, hasCached bool
	// nonFiniteInput and nonFiniteOutput are true if the latest report had NaN or Infinity in place of such a count.
	// The count is then estimated, because treating it as 0 would make the tokens free.
	nonFiniteInput, nonFiniteOutput bool
	// hasUsageObject is true if the counts came from a usage object, which takes precedence over engine-specific fields
	// such as timings.
	hasUsageObject bool
	// hasTimings is true if the response contains a timings field, which identifies the server as llama.cpp.
	hasTimings bool
	isVLLM     bool
}

// maxCompletions is the maximum number of completions in one stream whose token counts are tracked separately.
const maxCompletions = 1024

// switchTo selects the completion of a batch to which the following token counts apply.
func (r *report) switchTo(index int64) {
	if index == r.index {
		return
	}
	if r.others == nil {
		r.others = map[int64]Tokens{}
	}
	next := r.others[index]
	delete(r.others, index)
	if len(r.others) < maxCompletions {
		r.others[r.index] = r.Tokens
	}
	r.othersTotal, r.Tokens, r.index = r.total().plus(next, -1), next, index
}

func (r *report) total() Tokens { return r.othersTotal.plus(r.Tokens, 1) }

func (t Tokens) plus(other Tokens, factor int64) Tokens {
	return Tokens{t.Input + factor*other.Input, t.Output + factor*other.Output, t.Cached + factor*other.Cached, t.CacheWrite + factor*other.CacheWrite}
}

// readField extracts usage information from one top-level JSON field of a response or a stream event.
func (r *report) readField(name string, value gjson.Result) {
	switch {
	case name == "usage", name == "meta_info": // SGLang's /generate reports its usage in meta_info.
		r.usage(value)
	case name == "response", name == "message", name == "delta": // The events of /v1/responses, /v1/messages and Cohere's chat API nest their usage in these fields.
		if value.IsObject() {
			r.usage(value.Get("usage"))
		}
	case name == "duration": // A transcription in the verbose_json format reports the audio's duration here.
		r.seconds = cmp.Or(r.seconds, value.Float())
	case name == "system_fingerprint":
		r.isVLLM = strings.HasPrefix(value.Raw, vllmFingerprint)
	case name == "meta": // Cohere's /v2/embed reports its usage here.
		r.usage(value.Get("billed_units"))
	case name == "timings": // llama.cpp reports its token counts here.
		r.hasTimings = true
		r.setCached(value.Get("cache_n"))
		if prompt := value.Get("prompt_n"); !r.hasUsageObject && isCount(prompt) {
			set(&r.Input, prompt)
			r.Input += r.Cached
			r.hasInput, r.hasOutput = true, set(&r.Output, value.Get("predicted_n"))
			r.nonFiniteInput, r.nonFiniteOutput = pythonjson.IsNonFinite(value.Get("cache_n")), pythonjson.IsNonFinite(value.Get("predicted_n"))
		}
	case r.hasUsageObject:
	case name == "prompt_eval_count": // Ollama reports its token counts in this field and the next.
		r.hasInput = set(&r.Input, value)
	case name == "eval_count":
		r.hasOutput, r.nonFiniteOutput = set(&r.Output, value), pythonjson.IsNonFinite(value)
	}
}

// inputCounts and outputCounts are the fields of a usage object that add to the input and output tokens.
var (
	inputCounts  = map[string]bool{"prompt_tokens": true, "input_tokens": true, "cache_read_input_tokens": true, "cache_creation_input_tokens": true}
	outputCounts = map[string]bool{"completion_tokens": true, "output_tokens": true}
)

func (r *report) usage(u gjson.Result) {
	if tokens := u.Get("tokens"); tokens.IsObject() { // Cohere's chat API nests the counts in a tokens object.
		r.setCached(u.Get("cached_tokens"))
		u = tokens
	}
	const absent int64 = -1
	prompt, input, total, output := absent, absent, absent, absent
	var iterations gjson.Result
	var nonFiniteInput, nonFiniteOutput bool
	u.ForEach(func(name, value gjson.Result) bool {
		if pythonjson.IsNonFinite(value) {
			nonFiniteInput, nonFiniteOutput = nonFiniteInput || inputCounts[name.Str], nonFiniteOutput || outputCounts[name.Str]
			return true
		}
		switch name.Str {
		case "prompt_tokens":
			set(&prompt, value)
		case "input_tokens":
			set(&input, value)
		case "total_tokens":
			set(&total, value)
		case "completion_tokens", "output_tokens":
			// Some servers send both fields and set one of them to 0, so use the larger value.
			n := absent
			set(&n, value)
			output = max(output, n)
		case "cache_read_input_tokens":
			set(&r.cacheRead, value)
			r.setCached(value)
		case "cache_creation_input_tokens":
			set(&r.cacheWritten, value)
			set(&r.CacheWrite, value)
		case "seconds":
			r.seconds = value.Float()
		case "iterations":
			iterations = value
		case "cached_tokens":
			r.setCached(value)
		case "prompt_tokens_details", "input_tokens_details":
			r.setCached(value.Get("cached_tokens"))
			set(&r.CacheWrite, value.Get("cache_write_tokens"))
			set(&r.CacheWrite, value.Get("created_cache_tokens")) // vLLM uses this name in chat completions.
		}
		return true
	})
	switch {
	case prompt != absent:
	case input != absent: // In Anthropic's API, input_tokens excludes the tokens that were read from or written to the cache.
		prompt = input + r.cacheRead + r.cacheWritten
	case output == absent: // Rerankers report only total_tokens, which is all input.
		prompt = total
	}
	if prompt != absent {
		r.Input, r.hasInput, r.hasUsageObject = prompt, true, true
	}
	if prompt != absent && total > prompt {
		output = max(output, total-prompt) // Some providers include reasoning tokens in the total, but not in the completion tokens.
	}
	if prompt != absent || nonFiniteInput {
		r.nonFiniteInput = nonFiniteInput
	}
	if output != absent || nonFiniteOutput {
		r.nonFiniteOutput = output == absent
	}
	if output != absent {
		r.Output, r.hasOutput, r.hasUsageObject = output, true, true
	}
	if sum := sumOf(iterations); sum.Total() > r.Total() {
		r.Tokens = Tokens{min(sum.Input, maxCount), min(sum.Output, maxCount), min(sum.Cached, maxCount), min(sum.CacheWrite, maxCount)}
	}
}

func (r *report) setCached(value gjson.Result) { r.hasCached = set(&r.Cached, value) || r.hasCached }

// sumOf adds up the tokens in Anthropic's usage.iterations, which lists each model run for a request. Anthropic's own
// totals omit some runs, such as a compaction.
func sumOf(iterations gjson.Result) (sum Tokens) {
	iterations.ForEach(func(_, u gjson.Result) bool {
		count := func(name string) (n int64) {
			set(&n, u.Get(name))
			return n
		}
		cached, written := count("cache_read_input_tokens"), count("cache_creation_input_tokens")
		sum = sum.plus(Tokens{count("input_tokens") + written + cached, count("output_tokens"), cached, written}, 1)
		return true
	})
	return sum
}

// set stores value in count, capped at maxCount, if value is a non-negative number. It reports whether it stored the
// value.
func set(count *int64, value gjson.Result) bool {
	ok := isCount(value)
	if ok {
		*count = int64(min(value.Num, maxCount))
	}
	return ok
}

func isCount(value gjson.Result) bool { return value.Type == gjson.Number && value.Num >= 0 }
