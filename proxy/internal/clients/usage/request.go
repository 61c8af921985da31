package usage

import (
	"cmp"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

const (
	// bytesPerToken is the typical size of a token in English text.
	bytesPerToken = 4
	// templateTokens is the allowance for the tokens that a chat template adds to a prompt.
	templateTokens = 64
	// mediaTokens is the assumed cost of one image, audio clip, video or file. mediaSize is the size in bytes of a text
	// with that many tokens.
	mediaTokens = 1500
	mediaSize   = mediaTokens * bytesPerToken
	// tokensPerSecond is the generation speed that is assumed if the proxy never saw the response.
	tokensPerSecond = 50
	// maxGuess caps the estimated output tokens of a response without token counts, if the request sets no limit. Size
	// alone can mislead, because the response can be an image.
	maxGuess = 4096
	// maxBackground caps the estimated output tokens of a background response, because servers accept token limits that
	// no model reaches.
	maxBackground = 128 << 10
)

// Estimate holds what can be derived from a request alone about the tokens that it will use.
type Estimate struct {
	// text is the size of the prompt in bytes, where each media item counts as mediaSize.
	text int64
	// choices is the number of completions to generate. output is the token limit for each completion, or 0 if there is
	// no limit.
	choices, output int64
	// prompts holds the prompt sizes of a batch that generates text. documents is the number of inputs of a request
	// that does not generate text, such as an embedding or rerank request.
	prompts   texts
	documents int64
	prefix    sharedPrefix
	// parts is the number of requests that were sent for a split list of prompts, or 0 if the request was not split.
	parts int64
	// background is true if the server continues to generate after it responds, and the client fetches the result
	// later.
	background bool
	// seconds is the estimated duration of the audio to transcribe or translate, or 0 for other requests.
	seconds float64
}

// OfSize returns an Estimate based only on the size of a request body. It is used if the proxy cannot read the body,
// because the server may still understand it.
func OfSize(o *inference.Operation, size int64) Estimate {
	return Estimate{text: max(0, size), choices: 1, seconds: likelySeconds(o, size, nil)}
}

// OfRequest returns an Estimate based on the prompts and token limits in a parsed request body.
func OfRequest(o *inference.Operation, p *payload.Request) Estimate {
	if p.Form {
		return Estimate{text: mediaSize, choices: 1, seconds: likelySeconds(o, int64(len(p.Data)), p.Data[p.File.Start:p.File.End])}
	}
	e := Estimate{background: o.Stores && p.Bool(payload.Background)}
	e.text = int64(p.WeightedSize(mediaSize))
	if o.Dialect == inference.Ollama {
		// SGLang reports no counts in Ollama streams, so this estimate is what the client pays. Exclude the fields that
		// are not part of the prompt.
		e.text -= int64(p.WeightedSizeOf(p.Span(payload.Options), mediaSize) + payload.TextSize(p.Raw(payload.Model)))
		e.text = max(0, e.text)
	}
	if o.Work != inference.Generates {
		// A reranker processes the query once for each document.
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
	for _, limitField := range o.Limits {
		limit, ok := limitField.Int(p)
		if ok && limit <= 0 { // For llama.cpp, -1 means that there is no limit.
			e.output = 0
			break
		}
		// Only llama.cpp honors n_predict. On API paths that other servers also offer, this field alone does not
		// guarantee a short response.
		if mayBeIgnored := limitField.Field == payload.NPredict && (o.AtProviders || o.UsageOnRequest); !mayBeIgnored || e.output > 0 {
			e.output = max(e.output, limit)
		}
	}
	return e
}

// promptSize returns the size in bytes of one prompt in a batch. The prompt can be a string, an array, or an object
// with media. Each media item counts as mediaSize bytes.
func promptSize(p *payload.Request, batch payload.Field, prompt gjson.Result) int64 {
	if prompt.Type == gjson.String {
		return int64(len(prompt.Str))
	}
	start := p.Span(batch).Start + prompt.Index
	return int64(p.WeightedSizeOf(payload.Span{Start: start, End: start + len(prompt.Raw)}, mediaSize))
}

// Likely returns the number of tokens to reserve for the request. The output argument is the number of output tokens to
// reserve for each choice, unless the request sets a lower limit. A higher limit is ignored, because agents allow far
// longer responses than they get and would lock themselves out. For a background request, backgroundOutput replaces
// that argument.
func (e Estimate) Likely(output int64) int64 {
	if e.background {
		output = e.backgroundOutput()
	} else if e.output > 0 {
		output = min(output, e.output)
	}
	return e.Prompt() + e.choices*output
}

// Prompt returns the estimated input tokens, including the chat template. The total that the Likely method returns
// includes these tokens.
func (e Estimate) Prompt() int64 { return e.input() + templateTokens }

func (e Estimate) input() int64 { return (e.text + bytesPerToken - 1) / bytesPerToken }

// backgroundOutput returns the output tokens to charge for a background response, whose generation the proxy does not
// see.
func (e Estimate) backgroundOutput() int64 { return min(cmp.Or(e.output, maxGuess), maxBackground) }
