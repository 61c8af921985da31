// Package usage finds out how many tokens a request to a model takes: an estimate before it is sent, and the server's
// own count while the response passes.
package usage

import (
	"cmp"
	"strings"

	"github.com/tidwall/gjson"
)

// Tokens are those of one request. The store has them under these names.
type Tokens struct {
	Input  int64 `json:"input"`
	Output int64 `json:"output"`
	// Cached is the part of Input that the server did not have to compute, and CacheWrite the part that it has added to its cache.
	Cached     int64 `json:"cached"`
	CacheWrite int64 `json:"cacheWrite"`
}

// Total returns what counts against a limit.
func (t Tokens) Total() int64 { return t.Input + t.Output }

// maxCount keeps sums and products of the numbers in requests and responses from overflowing.
const maxCount = 1 << 30

// report collects what a server says about a request. Later numbers replace earlier ones.
type report struct {
	// Tokens are those of the answer with the index. A batch has several, each with its own counts.
	Tokens
	index int64
	// others has the other answers, as far as they can come again, and rest the sum of all of them.
	others map[int64]Tokens
	rest   Tokens

	// cacheRead and cacheWritten are Anthropic's. The last event of a stream can repeat the input without them.
	cacheRead, cacheWritten int64

	// seconds is the duration of a sound that the server has transcribed.
	seconds float64
	// stored is nil unless the Options ask for it.
	stored *Stored

	hasInput, hasOutput, hasCached bool
	// official says that there was a usage, which has priority over other members.
	official bool
	// hasTimings says that the server is llama.cpp.
	hasTimings bool
	isVLLM     bool
}

// maxAnswers is the number of answers in one stream whose counts are told apart.
const maxAnswers = 1024

// turnTo makes the next members count for another answer.
func (r *report) turnTo(index int64) {
	if index == r.index {
		return
	}
	if r.others == nil {
		r.others = map[int64]Tokens{}
	}
	next := r.others[index]
	delete(r.others, index)
	if len(r.others) < maxAnswers {
		r.others[r.index] = r.Tokens
	}
	r.rest, r.Tokens, r.index = r.total().plus(next, -1), next, index
}

func (r *report) total() Tokens { return r.rest.plus(r.Tokens, 1) }

func (t Tokens) plus(other Tokens, factor int64) Tokens {
	return Tokens{t.Input + factor*other.Input, t.Output + factor*other.Output, t.Cached + factor*other.Cached, t.CacheWrite + factor*other.CacheWrite}
}

// member reads a member of the top level of a response or an event.
func (r *report) member(name string, value gjson.Result) {
	switch {
	case name == "usage", name == "meta_info": // The second is that of SGLang's /generate.
		r.usage(value)
	case name == "response", name == "message", name == "delta": // Events of /v1/responses, /v1/messages and Cohere's chat.
		if value.IsObject() {
			r.usage(value.Get("usage"))
		}
	case name == "duration": // A transcription in the format verbose_json
		r.seconds = cmp.Or(r.seconds, value.Float())
	case name == "system_fingerprint":
		r.isVLLM = strings.HasPrefix(value.Raw, vllmFingerprint)
	case name == "meta": // Cohere's /v2/embed
		r.usage(value.Get("billed_units"))
	case name == "timings": // llama.cpp
		r.hasTimings = true
		r.setCached(value.Get("cache_n"))
		if prompt := value.Get("prompt_n"); !r.official && isCount(prompt) {
			set(&r.Input, prompt)
			r.Input += r.Cached
			r.hasInput, r.hasOutput = true, set(&r.Output, value.Get("predicted_n"))
		}
	case r.official:
	case name == "prompt_eval_count": // Ollama
		r.hasInput = set(&r.Input, value)
	case name == "eval_count":
		r.hasOutput = set(&r.Output, value)
	}
}

func (r *report) usage(u gjson.Result) {
	if tokens := u.Get("tokens"); tokens.IsObject() { // Cohere's chat
		r.setCached(u.Get("cached_tokens"))
		u = tokens
	}
	const absent int64 = -1
	prompt, input, total, output := absent, absent, absent, absent
	var iterations gjson.Result
	u.ForEach(func(name, value gjson.Result) bool {
		switch name.Str {
		case "prompt_tokens":
			set(&prompt, value)
		case "input_tokens":
			set(&input, value)
		case "total_tokens":
			set(&total, value)
		case "completion_tokens", "output_tokens":
			// Some servers have both, and one is 0.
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
			set(&r.CacheWrite, value.Get("created_cache_tokens")) // vLLM's chats
		}
		return true
	})
	switch {
	case prompt != absent:
	case input != absent: // Anthropic's API counts the cache besides the input.
		prompt = input + r.cacheRead + r.cacheWritten
	case output == absent: // Rerankers have only a total.
		prompt = total
	}
	if prompt != absent {
		r.Input, r.hasInput, r.official = prompt, true, true
	}
	if prompt != absent && total > prompt {
		output = max(output, total-prompt) // Some providers leave reasoning out of the completion.
	}
	if output != absent {
		r.Output, r.hasOutput, r.official = output, true, true
	}
	if sum := sumOf(iterations); sum.Total() > r.Total() {
		r.Tokens = Tokens{min(sum.Input, maxCount), min(sum.Output, maxCount), min(sum.Cached, maxCount), min(sum.CacheWrite, maxCount)}
	}
}

func (r *report) setCached(value gjson.Result) { r.hasCached = set(&r.Cached, value) || r.hasCached }

// sumOf adds the times that Anthropic has run a model for a request. Its totals leave some out, such as a compaction.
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

// set stores a value if it is a count, and reports whether it is.
func set(count *int64, value gjson.Result) bool {
	ok := isCount(value)
	if ok {
		*count = int64(min(value.Num, maxCount))
	}
	return ok
}

func isCount(value gjson.Result) bool { return value.Type == gjson.Number && value.Num >= 0 }
