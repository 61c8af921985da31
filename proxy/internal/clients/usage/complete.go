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
	if !r.hasCached && !r.Final {
		t.Cached += int64(r.LikelyCached * float64(t.Input))
	}
	if reports := max(1, e.parts); r.cachedOfOne && e.prefix.prompts > reports {
		t.Cached = e.prefix.cached(t, reports)
		return t, true
	}
	// Only counts beside text show that a stream has a running usage. That usage is for one answer, and can lack the cached tokens.
	isUpToDate := r.Final || r.Complete || r.Events > 0 && r.hasCached && e.choices == 1
	return t, t != r.Tokens || !r.IsReported() || !isUpToDate
}

// Parts says how far a list of prompts that runs in parts has got. It is zero for other requests.
type Parts struct {
	// Sent is their number, and Unsent the share of the bytes of the list that no server has got yet, from 0 to 1.
	Sent   int64
	Unsent float64
}

// In returns the Estimate for what was sent of a list.
func (e Estimate) In(p Parts) Estimate {
	e.text, e.parts = max(0, e.text-int64(p.Unsent*float64(e.prompts.first+e.prompts.others))), p.Sent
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
