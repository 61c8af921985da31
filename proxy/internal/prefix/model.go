package prefix

import (
	"cmp"
	"math"
	"slices"
)

const (
	// assumedTokens is the size of a cache whose engine does not say, and assumedBytesPerToken that of English text.
	assumedTokens, assumedBytesPerToken = 750_000, 4
	// A server that reports a number of tokens outside these bounds has not counted the prompt that the data plane has seen.
	minBytesPerToken, maxBytesPerToken = 0.25, 32
	// usageWindow is about how many answers a Model remembers.
	usageWindow = 256
)

// Model is what the answers have shown of the servers of one model. The zero value assumes what is usual.
type Model struct {
	// Servers is their number.
	Servers int
	// Accuracy sums up the answers that have shown their cached tokens.
	Accuracy Accuracy

	// lastTokens is the size that a server has reported last. It stands in for those that have not been asked yet.
	lastTokens int
	// bytes, input, output and answers are fading sums.
	bytes, input, output, answers float64
	correction                    correction
}

// Accuracy divides the tokens of prompts by what was expected of them.
type Accuracy struct {
	// Right were cached or not, as expected. Missed were expected in the cache, and Unexpected were found there.
	Right, Missed, Unexpected int64
}

// CacheTokens returns the size that it assumes for the cache of a server.
func (m *Model) CacheTokens(c *Cache) int {
	return int(m.statedTokens(c.engine) * m.correction.factor())
}

func (m *Model) statedTokens(e Engine) float64 {
	return float64(cmp.Or(e.Tokens, m.lastTokens, assumedTokens))
}

func (m *Model) bytesPerToken() float64 {
	if m.input == 0 {
		return assumedBytesPerToken
	}
	return m.bytes / m.input
}

func (m *Model) statedSize(e Engine) float64 { return m.statedTokens(e) * m.bytesPerToken() }

func (m *Model) sizeOf(e Engine) int { return int(m.statedSize(e) * m.correction.factor()) }

// answerSize is the mean. Long answers run for longer, so that is also about what a running sequence has generated so far.
func (m *Model) answerSize() int { return int(m.output / max(1, m.answers) * m.bytesPerToken()) }

// Forecast is what a Cache has expected of a prompt.
type Forecast struct {
	// Uncached is the size of the part that the server has to compute.
	Uncached int
	size     int
	// probe is the middle of the last part that the server had got before, and depth is that of this part, as a multiple of the size
	// that the engine states. The answer shows whether the cache reaches that deep. Both are 0 if it cannot show that.
	probe int
	depth float64
}

// A part of a prompt shows in the cached tokens if it is larger than a block of any engine, and than the error of counting in bytes.
const minProbe, minProbeDivisor = 4 << 10, 8

func (c *Cache) forecast(p *Prompt, found match, m *Model) Forecast {
	f := Forecast{Uncached: p.sizeAfter(found.cached), size: p.size}
	if found.remembered == 0 {
		return f
	}
	generation := c.table.lastUse(p.checkpoints[found.remembered-1].hash)
	newer, _ := c.count(p.checkpoints[:found.remembered], 0, func(used stamp) bool { return used > generation })
	part := p.sizeAfter(newer) - p.sizeAfter(found.remembered)
	if generation < running && part >= max(minProbe, p.size/minProbeDivisor) {
		f.probe, f.depth = p.size-p.sizeAfter(newer)+part/2, float64(c.depth(generation))/m.statedSize(c.engine)
	}
	return f
}

// CachedShare returns how much of a prompt an answer in some API is expected to report as cached, from 0 to 1.
func (c *Cache) CachedShare(f Forecast, operation string) float64 {
	if f.size == 0 || !slices.Contains(c.reportsIn, operation) {
		return 0
	}
	return float64(f.size-f.Uncached) / float64(f.size)
}

// Usage is what an answer says of its tokens.
type Usage struct {
	// Operation is the name of the API.
	Operation             string
	Input, Output, Cached int64
}

// Learn compares an answer of the server with the Forecast for its prompt.
func (c *Cache) Learn(f Forecast, u Usage, m *Model) {
	bytesPerToken := float64(f.size) / float64(u.Input)
	if u.Input == 0 || bytesPerToken < minBytesPerToken || bytesPerToken > maxBytesPerToken {
		return
	}
	m.bytes += float64(f.size) - m.bytes/usageWindow
	m.input += float64(u.Input) - m.input/usageWindow
	m.output += float64(u.Output) - m.output/usageWindow
	m.answers += 1 - m.answers/usageWindow

	// Most engines show cached tokens only with a flag, or only in some of their APIs. Without that, they say 0 or nothing.
	if !slices.Contains(c.reportsIn, u.Operation) {
		if u.Cached == 0 {
			return
		}
		c.reportsIn = append(c.reportsIn, u.Operation)
	}
	surprise := u.Cached - int64(math.Round(float64(f.size-f.Uncached)/bytesPerToken))
	m.Accuracy.Right += u.Input - max(surprise, -surprise)
	m.Accuracy.Missed += max(0, -surprise)
	m.Accuracy.Unexpected += max(0, surprise)
	if f.probe > 0 {
		m.correction.add(f.depth, float64(u.Cached)*bytesPerToken >= float64(f.probe))
	}
}
