package usage

// minSample is the size of the shortest text that says how long the tokens of its model are.
const minSample = 16

// texts has the sizes of the prompts or of the answers of a request. If llama.cpp puts several answers into one response, it
// reports only the tokens of the first, and the sizes tell those of the others.
type texts struct{ count, first, others int64 }

func (t *texts) add(size int64) {
	t.count++
	t.grow(size)
}

// grow makes the last text longer.
func (t *texts) grow(size int64) {
	if t.count <= 1 {
		t.first += size
	} else {
		t.others += size
	}
}

// tokensAfterFirst estimates the tokens of the other texts from those of the first. A client chooses the first, so its tokens
// count as at most a little longer than usual.
func (t texts) tokensAfterFirst(ofFirst int64) int64 {
	perToken := float64(bytesPerToken)
	if t.first >= minSample && ofFirst > 0 {
		perToken = max(1, min(float64(t.first)/float64(ofFirst), bytesPerToken+1))
	}
	return int64(float64(t.others) / perToken)
}
