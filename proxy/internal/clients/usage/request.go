package usage

import (
	"cmp"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

const (
	// bytesPerToken is usual for English text.
	bytesPerToken = 4
	// templateTokens is for what the chat template adds to a prompt.
	templateTokens = 64
	// mediaTokens is for an image, a sound, a video or a file, and mediaSize is a text of as many tokens.
	mediaTokens = 1500
	mediaSize   = mediaTokens * bytesPerToken
	// tokensPerSecond is assumed for an answer that was never seen.
	tokensPerSecond = 50
	// maxGuess limits the output of a response without counts, which can be an image.
	maxGuess = 4096
	// maxBackground limits what an answer in the background costs. Servers accept limits that no model reaches.
	maxBackground = 128 << 10
)

// Estimate is what a request says about its tokens.
type Estimate struct {
	// text is the size of the prompt, with mediaSize for each of its media.
	text int64
	// choices is the number of answers, and output the limit for each, or 0 if there is none.
	choices, output int64
	// prompts has the sizes of a batch that gets answers. documents is the number of inputs of a request that gets none.
	prompts   texts
	documents int64
	prefix    sharedPrefix
	// parts is the number of requests in which a list was sent, or 0.
	parts int64
	// background says that the server goes on after its response, and the client fetches the answer later.
	background bool
	// seconds is the likely duration of a sound to transcribe, and 0 for all other requests.
	seconds float64
}

// OfSize returns the Estimate for a body that cannot be read. Its server may understand it.
func OfSize(o *inference.Operation, size int64) Estimate {
	return Estimate{text: max(0, size), choices: 1, seconds: likelySeconds(o, size, nil)}
}

// OfRequest returns the Estimate for a request.
func OfRequest(o *inference.Operation, p *payload.Request) Estimate {
	if p.Form {
		return Estimate{text: mediaSize, choices: 1, seconds: likelySeconds(o, int64(len(p.Data)), p.Data[p.File.Start:p.File.End])}
	}
	e := Estimate{background: o.Stores && p.Bool(payload.Background)}
	e.text = int64(p.WeightedSize(mediaSize))
	if o.Dialect == inference.Ollama {
		// For SGLang's streams the estimate is final, so it leaves out what is no prompt.
		e.text -= int64(p.WeightedSizeOf(p.Span(payload.Options), mediaSize) + payload.TextSize(p.Raw(payload.Model)))
		e.text = max(0, e.text)
	}
	if o.Work != inference.Generates {
		// A reranker reads its query with each document.
		e.documents = max(1, o.Sequences(p))
		query := int64(p.WeightedSizeOf(p.Span(payload.Query), mediaSize))
		e.text += min(query*(e.documents-1), maxCount)
		return e
	}
	e.choices = min(o.Sequences(p), maxCount)
	if m, ok := o.BatchField(p); ok && e.choices > 1 && p.Batch(m) > 1 {
		list := gjson.ParseBytes(p.Raw(m))
		if m == payload.Prompt {
			e.prefix = sharedPrefixOf(list)
		}
		for _, prompt := range list.ForEach {
			e.prompts.add(promptSize(p, m, prompt))
		}
	}
	for _, place := range o.Limits {
		limit, ok := place.Int(p)
		if ok && limit <= 0 { // For llama.cpp, -1 is no limit.
			e.output = 0
			break
		}
		// Only llama.cpp obeys this one, so on the paths that other servers have too, it promises no short answer.
		if mayBeIgnored := place.Field == payload.NPredict && (o.AtProviders || o.UsageOnRequest); !mayBeIgnored || e.output > 0 {
			e.output = max(e.output, limit)
		}
	}
	return e
}

// promptSize measures one prompt of a batch, which is a text, a list, or an object with media.
func promptSize(p *payload.Request, batch payload.Field, prompt gjson.Result) int64 {
	if prompt.Type == gjson.String {
		return int64(len(prompt.Str))
	}
	start := p.Span(batch).Start + prompt.Index
	return int64(p.WeightedSizeOf(payload.Span{Start: start, End: start + len(prompt.Raw)}, mediaSize))
}

// Likely returns what to reserve. output is for each answer that has no lower limit: agents allow answers far longer than
// they get, and would lock themselves out.
func (e Estimate) Likely(output int64) int64 {
	if e.background {
		output = e.backgroundOutput()
	} else if e.output > 0 {
		output = min(output, e.output)
	}
	return e.Prompt() + e.choices*output
}

// Prompt returns the part of Likely that is for the input.
func (e Estimate) Prompt() int64 { return e.input() + templateTokens }

func (e Estimate) input() int64 { return (e.text + bytesPerToken - 1) / bytesPerToken }

// backgroundOutput is the cost of an answer that the data plane does not see.
func (e Estimate) backgroundOutput() int64 { return min(cmp.Or(e.output, maxGuess), maxBackground) }
