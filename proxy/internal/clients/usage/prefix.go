package usage

import "github.com/tidwall/gjson"

// vllmFingerprint is how the value of system_fingerprint begins in vLLM's answers, unless a flag changes it.
const vllmFingerprint = `"vllm-`

// sharedPrefix measures the beginning that all prompts of a completion have in common.
//
// For such a list, vLLM adds up the input, but reports the cached tokens of only one prompt. A job that puts the same
// instructions before 100 questions would pay the full price for 99 copies that vLLM has not computed.
type sharedPrefix struct {
	// prompts is their number, and total their size. Each of them begins with the same common bytes.
	prompts, total, common int64
}

// sharedPrefixOf takes a list of texts, or of lists of tokens.
func sharedPrefixOf(list gjson.Result) (s sharedPrefix) {
	var prefix string
	for _, prompt := range list.ForEach {
		text := prompt.Str
		if prompt.IsArray() {
			text = prompt.Get("@ugly").Raw // Spaces between the numbers mean nothing.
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

// cached estimates the cached tokens of the list. What one prompt has found of the prefix in the cache, the others have too. The
// reported tokens are the sum of so many reports, one for each part of the list.
func (s sharedPrefix) cached(reported Tokens, reports int64) int64 {
	ofPrefix := reported.Input * s.common / max(1, s.total)
	return max(reported.Cached, s.prompts*min(reported.Cached/reports, ofPrefix))
}
