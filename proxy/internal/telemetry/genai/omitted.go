package genai

import "strings"

// omissions is a set of the kinds of content that were deliberately not recorded.
type omissions uint16

const (
	// omittedBinaryData is a long base64 string in a field whose meaning is unknown.
	omittedBinaryData omissions = 1 << iota
	omittedCompressedResponse
	omittedCredentials
	omittedEmbeddings
	omittedEncryptedReasoning
	// omittedErrorDetails is anything in an error besides its message and its codes.
	omittedErrorDetails
	omittedLogprobs
	omittedMedia
	// omittedMediaMetadata is the JSON around generated media, which can contain a revised prompt.
	omittedMediaMetadata
	// omittedScores is the result of reranking, classification or moderation.
	omittedScores
	omittedSignatures
	omittedStreamEvents
	// omittedURLParts is the user, query or fragment of a URL, or the path of a server's URL.
	omittedURLParts
)

// omissionNames lists the encoded names in the order of the constants, which is alphabetical.
const omissionNames = `"binary_data","compressed_response","credentials","embeddings","encrypted_reasoning","error_details",` +
	`"logprobs","media","media_metadata","scores","signatures","stream_events","url_parts"`

// MaxOmittedSize is the maximum length of [Content.Omitted].
const MaxOmittedSize = len("[" + omissionNames + "]")

// String returns a JSON array, or "" for an empty set.
func (set omissions) String() string {
	if set == 0 {
		return ""
	}
	var names []string
	for i, name := range strings.Split(omissionNames, ",") {
		if set&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return arrayOf(names)
}

// omit removes the named fields, which are not recorded, from o. If any of them had a value, it adds kind to the
// omissions.
func (e *encoder) omit(kind omissions, o *object, names ...string) {
	for _, name := range names {
		if !o.take(name).isEmpty() {
			e.omitted |= kind
		}
	}
}

// maxBookkeepingSize is the maximum size of a field's value that is dropped from the record as mere bookkeeping, such
// as an ID or a status. The limit prevents a client from hiding a prompt in a field that is normally an identifier.
const maxBookkeepingSize = minStringSize

// isBookkeeping reports whether a field only identifies, orders or controls the caching of the object that contains it.
func isBookkeeping(m objectField) bool {
	switch m.name {
	case "type", "id", "status", "index", "cache_control":
		return len(m.value) <= maxBookkeepingSize
	}
	return false
}

// isResponseMetadata reports whether a field of a response, choice or event is metadata that contains no model output.
func isResponseMetadata(m objectField) bool {
	switch m.name {
	case "id", "object", "model", "usage", "finish_reason", "stop_reason", "incomplete_details": // The record stores these in separate attributes or fields.
		return true
	case "role", "system_fingerprint", "service_tier", "obfuscation", "item_id", "provider", "native_finish_reason":
		return len(m.value) <= maxBookkeepingSize
	case "stop_sequence", "matched_stop", "metadata", "timings", "metrics", "kv_transfer_params", "billing":
		return true
	}
	return m.value.isNumber() || m.value == "true" || m.value == "false" || isBookkeeping(m)
}

// repeatsRequest reports whether the Responses API copies a field from the request into the response.
func repeatsRequest(m objectField) bool {
	switch m.name {
	case "instructions", "tools", "tool_choice", "text", "reasoning", "truncation", "user", "previous_response_id", "conversation",
		"prompt", "prompt_cache_key", "prompt_cache_retention", "safety_identifier":
		return true
	}
	return false
}

// omitErrorDetails adds omittedErrorDetails to the omissions if an error body or event contains more than the record
// keeps, which is the start of the message and the codes.
func (e *encoder) omitErrorDetails(body value, message string) {
	o := e.object(body)
	if inner := o.take("error"); inner.isObject() {
		o = append(o, e.object(inner)...)
	}
	o.takeString("message")
	o.drop(func(m objectField) bool {
		isCode := m.name == "code" || m.name == "param" || m.name == "error_type" || m.name == "request_id"
		return isResponseMetadata(m) || isCode && len(m.value) <= maxBookkeepingSize
	})
	// If the body has an unknown format, message is the whole body.
	if len(message) > MaxErrorMessage || len(o) > 0 && len(message) < len(body) {
		e.omitted |= omittedErrorDetails
	}
}
