package payload

import (
	"bytes"
	"slices"
)

// This file determines which strings in a request are media: images, audio, video and files. Load balancing, queuing
// and usage accounting all rely on the result.
//
// A string's position in the request decides, because an engine reads base64 as text wherever it does not expect media.
// Otherwise a client could pay for one image, and have the model read a book in a tool description.

// maxMedia is the maximum length of Request.Media. Any further media count as text.
const maxMedia = 1024

// MediaIn returns the Media within a range of the body.
func (r *Request) MediaIn(within Span) []Span {
	first, _ := slices.BinarySearchFunc(r.Media, within.Start, func(s Span, start int) int { return s.Start - start })
	end := first
	for end < len(r.Media) && within.contains(r.Media[end]) {
		end++
	}
	return r.Media[first:end]
}

// HasURLs reports whether the request may refer to media that the engine has to fetch, instead of containing them
// inline.
func (r *Request) HasURLs() bool {
	return r.ReferencesMedia || slices.ContainsFunc(r.Media, func(s Span) bool { return !isEncoded(r.Data[s.Start+1 : s.End-1]) })
}

// valueContext says what an engine expects of a JSON value, given its position in the request. Array items have the
// same context as their array.
type valueContext uint8

const (
	// inText is the context of a value that contains no media at any depth.
	inText valueContext = iota
	inRequest
	// inPart is the context of a message, a content part or a tool result. A string in this context is text.
	inPart
	// inNamedParts is the context of an object in which each field is a content part.
	inNamedParts
	// inMedia is the context of a string with base64 or a link, or of an object that wraps such a string.
	inMedia
	// inTensors is the context of base64-encoded embeddings, or of an object with such a string in each field.
	inTensors
	// inFile is the context of a base64-encoded file, which may turn out to be plain text.
	inFile

	// The remaining contexts are the fields of a content part, which are evaluated together when the object ends.
	atType
	atData
	atURL
	atID
)

// of returns the context of the named field of an object whose context is c. name must be unquoted and unescaped.
func (c valueContext) of(name []byte) valueContext {
	switch c {
	case inRequest:
		return contextInRequest(name)
	case inPart:
		return contextInPart(name)
	case inNamedParts:
		return inPart
	case inMedia:
		return contextInMedia(name)
	case inTensors:
		return inTensors
	}
	return inText
}

func contextInRequest(name []byte) valueContext {
	switch string(name) {
	case "tools", "functions", "tool_choice", "response_format", "text", "chat_template_kwargs", "metadata":
		return inText // These fields accept any JSON, and a chat template can render it as text.
	case "instances":
		return inRequest
	}
	if known := contextInPart(name); known != inText {
		return known
	}
	return inPart // Each API has its own names for its input: messages, input, prompt, query, text_1 and so on.
}

func contextInPart(name []byte) valueContext {
	switch string(name) {
	case "content", "output", "outputs", "source", "file", "reasoning", "messages", "parts", "multi_modal_data", "kwargs_data":
		return inPart
	case "variables":
		return inNamedParts
	case "image_url", "audio_url", "video_url", "file_url", "input_audio", "input_video", "image", "images", "audio", "video", "mask",
		"ref_audio", "image_data", "audio_data", "video_data", "multimodal_data", "inline_data", "inlineData":
		return inMedia
	case "image_embeds", "audio_embeds", "video_embeds", "prompt_embeds":
		return inTensors
	case "file_data":
		return inFile
	case "type":
		return atType
	case "data", "result":
		return atData
	case "url":
		return atURL
	case "file_id", "uuid":
		return atID
	}
	return inText
}

func contextInMedia(name []byte) valueContext {
	switch string(name) {
	case "url", "data", "image_url":
		return inMedia
	case "id", "file_id":
		return atID
	}
	return inText
}

// partFields collects the fields of a content part that can only be interpreted together. They can appear in any order.
type partFields struct {
	kind, data, url, id Span
	// earlierMedia is the number of media found before the object began.
	earlierMedia int
}

// noteString handles a string value according to its context: it records the string as media, or saves it for notePart.
func (s *scanner) noteString(value Span) {
	switch text := s.textOf(value); s.context {
	case inMedia:
		s.addMediaIf(isLink(text) || isEncoded(text), value)
	case inTensors:
		s.addMediaIf(isEncoded(text), value)
	case inFile:
		s.addMediaIf(isEncoded(text) && !encodesText(text), value)
	case atType:
		s.part.kind = value
	case atData:
		s.part.data = value
	case atURL:
		s.part.url = value
	case atID:
		s.part.id = value
	}
}

// notePart runs at the end of an object, and records its data, URL or ID as media if the object is a media part.
func (s *scanner) notePart() {
	p := &s.part
	if p.data == (Span{}) && p.url == (Span{}) && p.id == (Span{}) {
		return
	}
	kind := ""
	if p.kind != (Span{}) {
		kind = nameOf(s.data[p.kind.Start:p.kind.End])
	}
	for _, value := range [...]Span{p.data, p.url} {
		s.addMediaIf(value != (Span{}) && isMediaOfType(kind, s.textOf(value)), value)
	}
	// An ID refers to media that the server already has. Some clients also give each message an ID, which is not media.
	isMessage := kind == "message" || kind == "text" || string(s.within) == `"messages"` || s.context == inRequest
	if p.id != (Span{}) && len(s.media) == p.earlierMedia && !isMessage {
		s.addMediaIf(isLink(s.textOf(p.id)), p.id)
	}
}

// isMediaOfType reports whether text is media, given the type of its content part. It distinguishes an image source
// from a plain-text document, which the Anthropic API puts in the same field.
func isMediaOfType(kind string, text []byte) bool {
	switch kind {
	case "url", "image", "audio", "video", "image_generation_call", "prompt_embeds":
		return isLink(text) || isEncoded(text)
	case "base64", "":
		return isEncoded(text) && !encodesText(text)
	}
	return false
}

func (s *scanner) addMediaIf(isMedia bool, value Span) {
	if isMedia && len(s.media) < maxMedia {
		s.media = append(s.media, value)
	}
}

// foundMedia returns the sorted value for Request.Media, after the whole body has been scanned.
func (s *scanner) foundMedia() []Span {
	slices.SortFunc(s.media, func(a, b Span) int { return a.Start - b.Start })
	if s.request.Has(Messages) {
		// In a chat request, the template renders every field of the documents as text, so they contain no media. In
		// contrast, a reranker's documents can be images.
		return slices.DeleteFunc(s.media, s.request.Span(Documents).contains)
	}
	return s.media
}

// textOf returns the bytes of a JSON string without its quotes. It does not decode escapes.
func (s *scanner) textOf(value Span) []byte { return s.data[value.Start+1 : value.End-1] }

// noteLink checks a string-valued field for a reference to media, for Request.ReferencesMedia. outer is the key of the
// enclosing field, or nil. The valueContext is ignored here, because an overlooked link can crash a decode server.
func (s *scanner) noteLink(outer, name []byte, value Span) {
	if outer == nil || len(outer) > longestKey {
		return
	}
	var isURL bool
	switch string(name) {
	case "image_url", "audio_url", "video_url":
		isURL = true
	case "url":
		isURL = slices.Contains([]string{"image_url", "audio_url", "video_url", "source"}, nameOf(outer))
	case "uuid":
		s.linksMedia = s.linksMedia || nameOf(outer) == "content"
	}
	s.linksMedia = s.linksMedia || isURL && !bytes.HasPrefix(s.textOf(value), []byte("data:"))
}
