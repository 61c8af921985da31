package payload

import (
	"bytes"
	"slices"
)

// This file says which strings of a request are media: images, sounds, videos and files. The pick, the queue and the bill all
// take them from here.
//
// The place of a string decides, since an engine reads base64 as text wherever it expects no media. Otherwise a client could
// pay for one image, and have the model read a book in the description of a tool.

// maxMedia limits Request.Media. Further media count as text.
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

// HasURLs reports whether an engine may fetch some media of the request from elsewhere.
func (r *Request) HasURLs() bool {
	return r.ReferencesMedia || slices.ContainsFunc(r.Media, func(s Span) bool { return !isEncoded(r.Data[s.Start+1 : s.End-1]) })
}

// valueContext says what an engine expects of a value. The items of an array have the place of the array.
type valueContext uint8

const (
	// inText has no media at any depth.
	inText valueContext = iota
	inRequest
	// inPart is a message, a part of its content, or the result of a tool. A string there is text.
	inPart
	// inNamedParts is an object with a part under each name.
	inNamedParts
	// inMedia is a string with base64 or a link, or an object around that string.
	inMedia
	// inTensors is base64, or an object with base64 under each name.
	inTensors
	// inFile is base64 that can have a text.
	inFile

	// The members at the following places are judged together, as a part.
	atType
	atData
	atURL
	atID
)

// of returns the place of a member of an object. The name has no quotes and no escapes.
func (p valueContext) of(name []byte) valueContext {
	switch p {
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
		return inText // These take any JSON, and a chat template can print it.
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

// partFields has the members of an object whose meaning depends on each other. They come in any order.
type partFields struct {
	kind, data, url, id Span
	// earlierMedia is the number of media before the object.
	earlierMedia int
}

// noteString looks at any string that is no key.
func (s *scanner) noteString(value Span) {
	switch text := s.textOf(value); s.place {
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

// notePart looks at an object that has ended.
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
	// An ID stands for media that the server has already. Some clients also give one to each message.
	isMessage := kind == "message" || kind == "text" || string(s.within) == `"messages"` || s.place == inRequest
	if p.id != (Span{}) && len(s.media) == p.earlierMedia && !isMessage {
		s.addMediaIf(isLink(s.textOf(p.id)), p.id)
	}
}

// isMediaOfType tells the source of an image from a document in plain text, which Anthropic's API has in the same member.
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

// foundMedia returns Request.Media at the end of the body.
func (s *scanner) foundMedia() []Span {
	slices.SortFunc(s.media, func(a, b Span) int { return a.Start - b.Start })
	if s.request.Has(Messages) {
		// The documents of a reranker can be images, but a chat template prints all members of the documents of a chat.
		return slices.DeleteFunc(s.media, s.request.Span(Documents).contains)
	}
	return s.media
}

// textOf returns a string without its quotes.
func (s *scanner) textOf(value Span) []byte { return s.data[value.Start+1 : value.End-1] }

// noteLink sets Request.ReferencesMedia for a member whose value is a string. outer is the key of the member that it is within, or
// nil. A link that is overlooked can crash a decode server, so the place does not matter here.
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
