package inference

import (
	"bytes"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// This file detects aborted responses. An engine that aborts a response ends it like a complete response, with status 200.
// vLLM aborts responses when it is stopped, paused or put into sleep mode, and SGLang when it is paused or loads new
// weights. Both also abort a response on request.
//
// The engines' translations to the Anthropic, Cohere and Ollama APIs do not mark a response as aborted.

// AsksToAbort reports whether a POST to path can make an engine abort the responses to other requests.
func AsksToAbort(path string) bool {
	return slices.ContainsFunc([]string{"/abort_request", "/abort_requests", "/close_session", "/cancel"}, func(end string) bool {
		return strings.HasSuffix(path, end)
	})
}

// MayShowAbort reports whether a stream event may signal an abort even though MayFail does not flag it. This applies to
// the Responses API, which reports an abort as "cancelled".
func (o *Operation) MayShowAbort(event []byte) bool {
	return o.Stores && bytes.Contains(event, []byte("cancelled"))
}

// ShowsAbort reports whether the data of a stream event says that the engine aborted the response, or one of its
// choices.
func (o *Operation) ShowsAbort(data []byte) bool {
	if o.Stores {
		return o.MayShowAbort(data) && pythonjson.Get(data, "response.status").Str == "cancelled"
	}
	return o.Dialect == OpenAI && hasAbortReason(data)
}

// LacksStopReason reports whether the stream events end an Anthropic API response with a null stop_reason. In that API,
// this is the only sign that vLLM aborted the response.
func (o *Operation) LacksStopReason(events []byte) bool {
	return o.Dialect == Anthropic && bytes.Contains(events, []byte(`"delta":{"stop_reason":null`))
}

// IsAbortedWhole reports whether the complete body of a non-streaming response shows that vLLM aborted it.
func (o *Operation) IsAbortedWhole(response []byte) bool {
	if o.Dialect == Anthropic {
		return pythonjson.Get(response, "type").Str == "message" && pythonjson.Get(response, "stop_reason").Type == gjson.Null
	}
	return new(AbortFinder).Find(o, response)
}

var abortValue = []byte(`"abort"`)

// hasAbortReason reports whether text contains the finish_reason "abort", either in a choice or in the format of
// SGLang's /generate. Generated text cannot cause a false match, because its quotes are escaped.
func hasAbortReason(text []byte) bool {
	const space = " \t\r\n"
	for from := 0; ; {
		// Skip the start of the word, because a search is faster if its first letter is rare.
		i := bytes.Index(text[from:], abortValue[2:])
		if i < 0 {
			return false
		}
		from += i + len(abortValue[2:])
		name, isAbort := bytes.CutSuffix(text[:from], abortValue)
		name = bytes.TrimRight(name, space+":")
		if outer, isType := bytes.CutSuffix(name, []byte(`"type"`)); isType {
			name = bytes.TrimRight(outer, space+":{")
		}
		if isAbort && bytes.HasSuffix(name, []byte(`"finish_reason"`)) {
			return true
		}
	}
}

// AbortFinder detects an abort in a non-streaming response whose body is read in chunks. Its zero value is ready for
// use.
type AbortFinder struct {
	// last holds the most recent relevant bytes, so that a match can span two chunks.
	last [48]byte
	// depth, inString and escaped track the JSON parsing state in a Responses API body.
	depth             int32
	inString, escaped bool
}

// Find reads the next chunk of the response to the operation, and reports whether it shows an abort.
func (f *AbortFinder) Find(o *Operation, part []byte) bool {
	switch {
	case o.Work != Generates || o.Dialect != OpenAI:
		return false
	case o.Stores:
		return f.findStatus(part)
	}
	var buffer [2 * len(f.last)]byte
	seam := append(append(buffer[:0], f.last[:]...), part[:min(len(part), len(f.last))]...)
	f.remember(part)
	return hasAbortReason(seam) || hasAbortReason(part)
}

func (f *AbortFinder) remember(part []byte) {
	part = part[max(0, len(part)-len(f.last)):]
	kept := copy(f.last[:], f.last[len(part):])
	copy(f.last[kept:], part)
}

// findStatus reads the next chunk of a Responses API body, and reports whether its status shows an abort: "cancelled"
// in vLLM, "failed" in SGLang. It checks only top-level fields, because the client controls the metadata, and output
// items have their own status.
func (f *AbortFinder) findStatus(part []byte) bool {
	for i, c := range part {
		isQuote := c == '"' && !f.escaped
		f.escaped = f.inString && c == '\\' && !f.escaped
		switch {
		case isQuote:
			f.inString = !f.inString
		case f.inString:
		case c == '{', c == '[':
			f.depth++
		case c == '}', c == ']':
			f.depth--
		}
		if f.depth != 1 || c <= ' ' {
			continue
		}
		f.remember(part[i : i+1])
		if isQuote && (bytes.HasSuffix(f.last[:], []byte(`"status":"cancelled"`)) || bytes.HasSuffix(f.last[:], []byte(`"status":"failed"`))) {
			return true
		}
	}
	return false
}
