package usage

import "github.com/tidwall/gjson"

// vllmFingerprint is the prefix of the system_fingerprint value in vLLM's responses, unless a flag changes it.
const vllmFingerprint = `"vllm-`

// sharedPrefix measures the prefix that all prompts in a completion request have in common.
//
// For a list of prompts, vLLM adds up the input tokens, but reports the cached tokens of only one prompt. Without a
// correction, a job that puts the same instructions before 100 questions would pay the full price for 99 copies that
// vLLM did not compute.
type sharedPrefix struct {
	// prompts is the number of prompts, total is their combined size, and common is the size of their common prefix.
	// Sizes are in bytes.
	prompts, total, common int64
}

// sharedPrefixOf measures the common prefix of a JSON array of prompts, which are strings or arrays of token IDs.
func sharedPrefixOf(list gjson.Result) (s sharedPrefix) {
	var prefix string
	for _, prompt := range list.ForEach {
		text := prompt.Str
		if prompt.IsArray() {
			text = prompt.Get("@ugly").Raw // Remove the whitespace between token IDs, which must not affect the comparison.
		}
		if s.prompts == 0 {
			prefix = text
		}
		n := 0
		for n < min(len(prefix), len(text)) && prefix[n] == text[n] {
			n++
		}
		prefix = prefix[:n]
		s = sharedPrefix{s.prompts + 1, s.total + int64(len(text)), int64(n)}
	}
	return s
}

// cached estimates the cached tokens of the whole prompt list. It assumes that every prompt found as much of the common
// prefix in the cache as the prompt that the server reported on. The server sends one usage report for each part of the
// list. The reported argument is the sum of these reports, and the reports argument is their number.
func (s sharedPrefix) cached(reported Tokens, reports int64) int64 {
	ofPrefix := reported.Input * s.common / max(1, s.total)
	return max(reported.Cached, s.prompts*min(reported.Cached/reports, ofPrefix))
}
