package prefix

import (
	"cmp"
	"math"
	"slices"
)

const (
	// assumedTokens is the cache size that is assumed if no engine reports one. assumedBytesPerToken is the typical
	// ratio for English text.
	assumedTokens, assumedBytesPerToken = 750_000, 4
	// If a response's token count implies a bytes-per-token ratio outside these bounds, the server did not count the
	// same prompt that the proxy saw.
	minBytesPerToken, maxBytesPerToken = 0.25, 32
	// usageWindow is roughly the number of recent responses that a Model's statistics cover.
	usageWindow = 256
)

// Model holds the statistics that are learned from the responses of one model's servers, such as bytes per token and
// the real cache size. The zero value assumes typical values.
type Model struct {
	// Servers is the number of servers that the model has.
	Servers int
	// Accuracy compares the cache predictions with the responses that reported their cached tokens.
	Accuracy Accuracy

	// lastTokens is the cache size that any server reported most recently. It is used for servers that have not
	// reported a size yet.
	lastTokens int
	// bytes, input, output and responses are decaying sums of the prompt sizes, the input tokens, the output tokens and
	// the number of responses.
	bytes, input, output, responses float64
	correction                      correction
}

// Accuracy counts prompt tokens by whether the proxy correctly predicted that they were cached.
type Accuracy struct {
	// Right counts the tokens that were cached or uncached as predicted. Missed counts the tokens that were predicted
	// to be cached but were not, and Unexpected counts the tokens that were cached against the prediction.
	Right, Missed, Unexpected int64
}

// CacheTokens returns the estimated size of a server's cache in tokens.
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

// meanOutputSize returns the mean size of a response's output. Long responses run for longer, so this is also about
// what a running sequence has generated so far.
func (m *Model) meanOutputSize() int { return int(m.output / max(1, m.responses) * m.bytesPerToken()) }

// Forecast is a Cache's prediction of how much of a prompt the server has cached.
type Forecast struct {
	// Uncached is the size of the part of the prompt that the server has to compute.
	Uncached int
	size     int
	// probe and depth let the response test how deep the server's cache reaches. Both refer to the last part of the
	// prompt that the server has received before. probe is the offset of the middle of that part. depth is how deep
	// that part lies in the cache, as a multiple of the cache size that the engine states. If the cached tokens in the
	// response extend to the probe offset, the cache reaches that deep. Both fields are 0 if the response cannot show
	// this.
	probe int
	depth float64
}

// minProbe and minProbeDivisor set the minimum size at which part of a prompt can be detected in the number of cached
// tokens that an engine reports. The part needs at least minProbe bytes, which exceeds any engine's cache block. It
// also needs at least 1/minProbeDivisor of the prompt, which covers the error from counting bytes instead of tokens.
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

// CachedShare returns the fraction of a prompt, from 0 to 1, that the server's response is expected to report as
// cached. It returns 0 if the server has never reported cached tokens for this API operation.
func (c *Cache) CachedShare(f Forecast, operation string) float64 {
	if f.size == 0 || !slices.Contains(c.reportsIn, operation) {
		return 0
	}
	return float64(f.size-f.Uncached) / float64(f.size)
}

// Usage holds the token counts that a response reports.
type Usage struct {
	// Operation is the name of the API operation that was called.
	Operation             string
	Input, Output, Cached int64
}

// Learn updates the Model's statistics by comparing a response's token usage with the Forecast for its prompt.
func (c *Cache) Learn(f Forecast, u Usage, m *Model) {
	bytesPerToken := float64(f.size) / float64(u.Input)
	if u.Input == 0 || bytesPerToken < minBytesPerToken || bytesPerToken > maxBytesPerToken {
		return
	}
	m.bytes += float64(f.size) - m.bytes/usageWindow
	m.input += float64(u.Input) - m.input/usageWindow
	m.output += float64(u.Output) - m.output/usageWindow
	m.responses += 1 - m.responses/usageWindow

	// Most engines report cached tokens only with a flag, or only in some of their APIs. Otherwise they report 0 or
	// omit the count. A count of 0 therefore means nothing until the server has reported a higher count for this
	// operation.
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
