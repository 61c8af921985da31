package usage

import (
	"bytes"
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
	// mediaTokens is for an image or a sound, which is a run of base64 of at least mediaSize.
	mediaTokens, mediaSize = 1500, 4 << 10
	// tokensPerSecond is assumed for an answer that was never seen.
	tokensPerSecond = 50
	// maxGuess limits the output of a response without counts, which can be an image.
	maxGuess = 4096
	// maxBackground limits what an answer in the background costs. Servers accept limits that no model reaches.
	maxBackground = 128 << 10
)

// Estimate is what a request says about its tokens.
type Estimate struct {
	text, media int64
	// choices is the number of answers, and output the limit for each, or 0 if there is none.
	choices, output int64
	// prompts has the sizes of a batch that gets answers. documents is the number of inputs of a request that gets none.
	prompts   texts
	documents int64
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
		return Estimate{media: 1, choices: 1, seconds: likelySeconds(o, int64(len(p.Data)), p.Data)}
	}
	e := Estimate{background: o.Stores && p.Bool(payload.Background)}
	media, sizeOfMedia := findMedia(p.Data)
	e.text, e.media = int64(p.TextSize())-sizeOfMedia, media
	if o.Dialect == inference.Ollama {
		// For SGLang's streams the estimate is final, so it leaves out what is no prompt.
		e.text -= int64(payload.TextSize(p.Raw(payload.Options)) + payload.TextSize(p.Raw(payload.Model)))
		e.text = max(0, e.text)
	}
	if o.Work != inference.Generates {
		// A reranker reads its query with each document.
		e.documents = max(1, o.Sequences(p))
		_, mediaOfQuery := findMedia(p.Raw(payload.Query))
		query := int64(payload.TextSize(p.Raw(payload.Query))) - mediaOfQuery
		e.text += min(query*(e.documents-1), maxCount)
		return e
	}
	e.choices = min(o.Sequences(p), maxCount)
	if m, ok := o.BatchMember(p); ok && e.choices > 1 && p.Batch(m) > 1 {
		for _, prompt := range gjson.ParseBytes(p.Raw(m)).ForEach {
			e.prompts.add(promptSize(prompt))
		}
	}
	for _, place := range o.Limits {
		limit, ok := place.Int(p)
		if ok && limit <= 0 { // For llama.cpp, -1 is no limit.
			e.output = 0
			break
		}
		// Only llama.cpp obeys this one, so on the paths that other servers have too, it promises no short answer.
		if mayBeIgnored := place.Member == payload.NPredict && (o.AtProviders || o.UsageOnRequest); !mayBeIgnored || e.output > 0 {
			e.output = max(e.output, limit)
		}
	}
	return e
}

// promptSize measures one prompt of a batch, which is a text or a list.
func promptSize(prompt gjson.Result) int64 {
	if prompt.Type == gjson.String {
		return int64(len(prompt.Str))
	}
	return int64(payload.TextSize([]byte(prompt.Raw)))
}

// findMedia returns the number of images and sounds in JSON, and their size without escapes.
func findMedia(data []byte) (count, size int64) {
	// Each run of mediaSize includes one of these places.
	for at := mediaSize - 1; at < len(data); at += mediaSize {
		start := at
		for start > 0 && isBase64(data[start-1]) {
			start--
		}
		for at < len(data) && isBase64(data[at]) {
			at++
		}
		run := data[start:at]
		if len(run) < mediaSize || !announcesMedia(data[:start]) || escapesOtherScripts(run) {
			continue
		}
		if unescaped := payload.UnescapedSize(run); unescaped >= mediaSize {
			count, size = count+1, size+int64(unescaped)
		}
	}
	return count, size
}

// isBase64 includes the backslash, with which some encoders escape slashes.
func isBase64(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '/' <= c && c <= '9' || c == '+' || c == '=' || c == '\\'
}

// escapesOtherScripts tells escaped text without spaces, such as Chinese, from base64 with an escaped + or =.
func escapesOtherScripts(run []byte) bool {
	return bytes.Count(run, []byte(`\u`)) > bytes.Count(run, []byte(`\u00`))
}

func announcesMedia(before []byte) bool {
	before = bytes.TrimRight(before, "\": \t\r\n")
	return bytes.HasSuffix(before, []byte(";base64,")) || bytes.HasSuffix(before, []byte("data"))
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

func (e Estimate) input() int64 { return (e.text+bytesPerToken-1)/bytesPerToken + e.media*mediaTokens }

// backgroundOutput is the cost of an answer that the data plane does not see.
func (e Estimate) backgroundOutput() int64 { return min(cmp.Or(e.output, maxGuess), maxBackground) }
