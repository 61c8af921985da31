package usage

import "time"

// Complete returns the tokens of a request that a server has worked on. What the Result lacks gets its likely value, and makes all of
// them an estimate. unseen is for how long the server may have generated an answer that its client has not waited for.
func (e Estimate) Complete(r Result, unseen time.Duration) (t Tokens, estimated bool) {
	if isAudio := e.seconds > 0; isAudio && !r.HasInput {
		if r.seconds > 0 {
			return audioTokens(r.seconds), false
		}
		return audioTokens(e.seconds), true
	}
	t = r.Tokens
	t.Input, t.Output = e.completeInput(r), e.completeOutput(r, unseen)
	if r.cachedOfOne && e.prefix.prompts > 1 {
		t.Cached = e.prefix.cached(t)
		return t, true
	}
	// The running usage of a stream is that of one answer, and not every API has the cached tokens in it.
	isUpToDate := r.Final || r.Complete || r.hasCached && e.choices == 1
	return t, t != r.Tokens || !r.IsReported() || !isUpToDate
}

// Without returns the Estimate for a list of prompts that has ended before a share of it was sent.
func (e Estimate) Without(share float64) Estimate {
	e.text = max(0, e.text-int64(share*float64(e.prompts.first+e.prompts.others)))
	return e
}

// IsReported reports whether all Tokens are the server's own counts.
func (r Result) IsReported() bool { return r.HasInput && !r.counted && !r.onlyFirst }

func (e Estimate) completeInput(r Result) int64 {
	hasSomePrompts := e.prompts.count > 1 && !r.Final && !r.Complete
	hasSomeDocuments := 0 < r.listed && r.listed < e.documents // With top_n, SGLang reports only the documents that it returns.
	switch {
	case !r.HasInput, e.background && r.Input == 0:
		return e.input()
	case r.onlyFirst:
		return r.Input + e.prompts.tokensAfterFirst(r.Input)
	case hasSomePrompts, hasSomeDocuments:
		return max(r.Input, e.input())
	}
	return r.Input
}

func (e Estimate) completeOutput(r Result, unseen time.Duration) int64 {
	output := r.Output
	if e.choices > 1 {
		output = max(output, r.Events) // In a chat, llama.cpp reports only one of the answers.
	}
	if reported := r.Input > 0 && r.Output > 0; e.background && r.Size > 0 && !reported {
		return max(output, e.backgroundOutput())
	}
	reportsNoOutput := r.HasInput && r.Complete
	cutBeforeOutput := r.Stream && !r.Complete
	if r.HasOutput || reportsNoOutput || cutBeforeOutput || e.choices == 0 {
		return output
	}
	output = (r.Size - r.escapeOverhead) / bytesPerToken
	if r.Size == 0 {
		output = int64(unseen.Seconds() * tokensPerSecond)
	}
	if e.output > 0 {
		return min(output, e.choices*e.output)
	}
	return min(output, maxGuess)
}
