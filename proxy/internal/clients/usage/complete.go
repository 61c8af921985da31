package usage

import "time"

// Complete returns the tokens to charge for a request that a server has worked on. It estimates any count that r lacks,
// and then marks the whole result as estimated. unseen is how long the server may have spent generating a response that
// the client did not wait for.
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
	if reports := max(1, e.parts); r.cachedCoversOnePrompt && e.prefix.prompts > reports {
		t.Cached = e.prefix.cached(t, reports)
		return t, true
	}
	// An unfinished stream has up-to-date token counts only if the server reports a running total of its usage while it
	// generates. The only sign of that is counts that arrive alongside text. Such a running total covers a single
	// choice, and can lack the cached tokens.
	isUpToDate := r.Final || r.Complete || r.Events > 0 && r.hasCached && e.choices == 1
	return t, t != r.Tokens || !r.IsReported() || !isUpToDate
}

// Parts describes the progress of a list of prompts that the proxy splits into several requests. It is zero for other
// requests.
type Parts struct {
	// Sent is the number of parts that were sent. Unsent is the fraction of the list's bytes, from 0 to 1, that no
	// server has received yet.
	Sent   int64
	Unsent float64
}

// In returns the Estimate for only those parts of a prompt list that were sent.
func (e Estimate) In(p Parts) Estimate {
	e.text, e.parts = max(0, e.text-int64(p.Unsent*float64(e.prompts.first+e.prompts.others))), p.Sent
	return e
}

// IsReported reports whether all Tokens are the server's own counts, rather than estimates.
func (r Result) IsReported() bool {
	return r.HasInput && !r.hasEstimatedOutput && !r.onlyFirst && !r.nonFiniteInput && !r.nonFiniteOutput
}

func (e Estimate) completeInput(r Result) int64 {
	hasSomePrompts := e.prompts.count > 1 && !r.Final && !r.Complete
	hasSomeDocuments := 0 < r.listed && r.listed < e.documents // With top_n, SGLang reports tokens only for the documents that it returns.
	switch {
	case !r.HasInput, e.background && r.Input == 0:
		return e.input()
	case r.onlyFirst:
		return r.Input + e.prompts.tokensAfterFirst(r.Input)
	case hasSomePrompts, hasSomeDocuments, r.nonFiniteInput:
		return max(r.Input, e.input())
	}
	return r.Input
}

func (e Estimate) completeOutput(r Result, unseen time.Duration) int64 {
	output := r.Output
	if e.choices > 1 {
		output = max(output, r.Events) // In a chat completion, llama.cpp reports the tokens of only one choice.
	}
	if reported := r.Input > 0 && r.Output > 0; e.background && r.Size > 0 && !reported {
		return max(output, e.backgroundOutput())
	}
	reportsNoOutput := r.HasInput && r.Complete && !r.nonFiniteOutput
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
