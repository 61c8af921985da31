package usage

import (
	"bytes"
	"cmp"
	"encoding/json"
	"strings"
	"time"

	"github.com/tidwall/gjson"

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
	// maxOptions is the size of the largest stream_options that are kept.
	maxOptions = 4 << 10
)

// Estimate is what a request says about its tokens.
type Estimate struct {
	text, media int64
	// choices is the number of answers, and output the limit for each, or 0 if there is none.
	choices, output int64
	// background says that the server goes on after its response, and the client fetches the answer later.
	background bool
}

// OfSize returns the Estimate for a body that cannot be read. Its server may understand it.
func OfSize(size int64) Estimate { return Estimate{text: max(0, size), choices: 1} }

// OfRequest returns the Estimate for a request to a path.
func OfRequest(path string, p *payload.Request) Estimate {
	if p.Form {
		return Estimate{media: 1, choices: 1}
	}
	var e Estimate
	e.text, e.media = splitMedia(p.Data)
	switch lastSegment(path) {
	case "embeddings", "embedding", "embed", "rerank", "reranking", "score", "pooling", "classify", "moderations",
		"tokenize", "detokenize", "count_tokens", "speech":
		return e
	case "responses":
		e.background = p.Bool(payload.Background)
	}
	n, _ := p.Int(payload.N)
	bestOf, _ := p.Int(payload.BestOf)
	e.choices = min(max(1, n, bestOf)*prompts(p.Raw(payload.Prompt)), maxCount)
	// Servers differ in which of them wins.
	for _, m := range [...]payload.Member{payload.MaxTokens, payload.MaxCompletionTokens, payload.MaxOutputTokens, payload.NPredict} {
		limit, ok := p.Int(m)
		if ok && limit <= 0 { // For llama.cpp, -1 is no limit.
			e.output = 0
			break
		}
		e.output = max(e.output, limit)
	}
	return e
}

func lastSegment(path string) string {
	path = strings.TrimRight(path, "/")
	return path[strings.LastIndexByte(path, '/')+1:]
}

// prompts returns the size of a batch. A list of numbers is the tokens of one prompt.
func prompts(prompt []byte) (n int64) {
	if bytes.HasPrefix(prompt, []byte("[")) {
		gjson.ParseBytes(prompt).ForEach(func(_, item gjson.Result) bool {
			n++
			return item.Type != gjson.Number
		})
	}
	return max(1, n)
}

// splitMedia returns the size of a body without its images and sounds, and their number.
func splitMedia(data []byte) (text, media int64) {
	text = int64(len(data))
	// Each run of mediaSize includes one of these places.
	for at := mediaSize - 1; at < len(data); at += mediaSize {
		start := at
		for start > 0 && isBase64(data[start-1]) {
			start--
		}
		for at < len(data) && isBase64(data[at]) {
			at++
		}
		if before := bytes.TrimRight(data[:start], `": `); at-start >= mediaSize && announcesMedia(before) {
			text, media = text-int64(at-start), media+1
		}
	}
	return text, media
}

// isBase64 includes the backslash, with which some encoders escape slashes.
func isBase64(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '/' <= c && c <= '9' || c == '+' || c == '=' || c == '\\'
}

func announcesMedia(before []byte) bool {
	return bytes.HasSuffix(before, []byte(";base64,")) || bytes.HasSuffix(before, []byte("data"))
}

// AtMost returns what to reserve: a token has at least one byte. output is for an answer without a limit.
func (e Estimate) AtMost(output int64) int64 {
	if e.output > 0 {
		output = e.output
	}
	return e.text + e.media*mediaTokens + templateTokens + e.choices*output
}

// Complete returns the tokens of a request that a server has worked on for some time. What the Result lacks gets its
// likely value.
func (e Estimate) Complete(r Result, worked time.Duration) Tokens {
	t := r.Tokens
	if !r.HasInput {
		t.Input = (e.text+bytesPerToken-1)/bytesPerToken + e.media*mediaTokens
	}
	if e.choices > 1 {
		t.Output = max(t.Output, r.Events) // llama.cpp reports only one of the answers.
	}
	if reported := r.HasInput && r.Output > 0; e.background && r.Size > 0 && !reported {
		t.Output = max(t.Output, min(cmp.Or(e.output, maxGuess), maxBackground))
		return t
	}
	if r.HasOutput || r.HasInput && r.Complete || r.Stream && !r.Complete || e.choices == 0 {
		return t
	}
	if t.Output = r.Size / bytesPerToken; r.Size == 0 {
		t.Output = int64(worked.Seconds() * tokensPerSecond)
	}
	if e.output > 0 {
		t.Output = min(t.Output, e.choices*e.output)
	} else {
		t.Output = min(t.Output, maxGuess)
	}
	return t
}

// AskForUsage returns a request whose stream will end with the usage, or nil if the request needs no change.
func AskForUsage(path string, p *payload.Request) *payload.Request {
	// The other APIs always report it, and refuse the option.
	if p.Form || lastSegment(path) != "completions" || !p.Bool(payload.Stream) {
		return nil
	}
	value := []byte(`{"include_usage":true}`)
	var options map[string]json.RawMessage
	if raw := p.Raw(payload.StreamOptions); len(raw) > 0 && len(raw) <= maxOptions && json.Unmarshal(raw, &options) == nil && options != nil {
		if string(options["include_usage"]) == "true" {
			return nil
		}
		options["include_usage"] = json.RawMessage("true")
		value, _ = json.Marshal(options) // They were just parsed.
	}
	return p.With(payload.Edit{Member: payload.StreamOptions, Value: value})
}
