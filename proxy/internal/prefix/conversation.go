package prefix

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Conversation returns a hash that is the same for all turns of a conversation, or 0 for a request that is not part of
// a conversation, such as an embedding request. The body r can be nil.
//
// Unless the client names the conversation, the first user message identifies it. The system prompt is ignored, because
// many conversations share it and some clients put the current time into it.
func Conversation(o *inference.Operation, header http.Header, r *payload.Request) uint64 {
	if name := session(header); name != "" {
		return xxhash.Sum64String(name)
	}
	if r == nil || r.Form || o.Prompt == nil {
		return 0
	}
	message, preamble := firstUserMessage(r)
	name := r.Text(payload.PromptCacheKey)
	if name == "" && message.End == 0 {
		return 0
	}
	var digest xxhash.Digest
	digest.Reset()
	_, _ = digest.WriteString(name)
	_, _ = digest.WriteString(cmp.Or(r.Text(payload.SafetyIdentifier), r.Text(payload.User)))
	// The prompt_cache_key identifies the conversation without a message only if the preamble (tools and system prompt)
	// is short. An application may use one key for all requests that share a long preamble.
	if name != "" && preamble <= shortPreamble {
		return digest.Sum64()
	}
	for key, value := range r.Strings(message) {
		switch string(key) {
		case "role", "type", "ttl", "id", "status":
			// Skip these fields. Between turns, clients convert a text into a list of parts, and move Anthropic's
			// cache_control.
		default:
			writeEnds(&digest, value)
		}
	}
	return digest.Sum64()
}

// writeEnds adds text to the hash. For a long text, it hashes only the start, the end and the length, because a
// question comes either before or after its document.
func writeEnds(digest *xxhash.Digest, text []byte) {
	const end = 4 << 10
	if len(text) > 2*end {
		_, _ = digest.Write(text[:end])
		_, _ = digest.WriteString(strconv.Itoa(len(text)))
		text = text[len(text)-end:]
	}
	_, _ = digest.Write(text)
}

// firstUserMessage returns the position of the first user message in the body, or a zero Span if there is none.
// preamble is the size of everything that the model reads before that message.
func firstUserMessage(r *payload.Request) (message payload.Span, preamble int) {
	for _, m := range preambleFields {
		preamble += len(r.Raw(m))
	}
	if input := r.Raw(payload.Input); len(input) > 0 && input[0] == '"' {
		return r.Span(payload.Input), preamble
	}
	for _, m := range [...]payload.Field{payload.Messages, payload.Input} {
		list, offset := r.Span(m).Start, 0
		for _, end := range r.Elements(m) {
			message = payload.Span{Start: list + offset, End: list + end}
			if isOfUser(r, message) {
				return message, preamble + offset
			}
			offset = end
		}
	}
	return payload.Span{}, preamble
}

func isOfUser(r *payload.Request, message payload.Span) bool {
	for key, value := range r.Strings(message) {
		if string(key) == "role" {
			return string(value) == "user"
		}
	}
	return false
}
