package usage

// minSample is the minimum size in bytes of a text from which the model's bytes per token are derived.
const minSample = 16

// texts holds the number of a request's prompts or choices, the size of the first, and the combined size of the others.
// If llama.cpp returns several choices in one response, it reports the tokens of only the first, so the tokens of the
// others are estimated from these sizes.
type texts struct{ count, first, others int64 }

func (t *texts) add(size int64) {
	t.count++
	t.grow(size)
}

// grow adds size bytes to the most recently added text.
func (t *texts) grow(size int64) {
	if t.count <= 1 {
		t.first += size
	} else {
		t.others += size
	}
}

// tokensAfterFirst estimates the token count of the other texts from the number of bytes per token in the first text.
// The client controls the first text, so that number is capped at one byte more than the usual bytesPerToken.
func (t texts) tokensAfterFirst(ofFirst int64) int64 {
	perToken := float64(bytesPerToken)
	if t.first >= minSample && ofFirst > 0 {
		perToken = max(1, min(float64(t.first)/float64(ofFirst), bytesPerToken+1))
	}
	return int64(float64(t.others) / perToken)
}
