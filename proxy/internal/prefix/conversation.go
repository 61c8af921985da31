package prefix

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Conversation returns a hash that is the same for all turns of a conversation, or 0 for a request that belongs to none, such as
// an embedding. The body can be nil.
//
// Unless the client names the conversation, the first message of its user stands for it. The system prompt does not count: many
// conversations share it, and some clients put the time into it.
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
	// After a long preamble, the name can be one that an application uses for all requests with that preamble.
	if name != "" && preamble <= shortPreamble {
		return digest.Sum64()
	}
	for key, value := range r.Strings(message) {
		switch string(key) {
		case "role", "type", "ttl", "id", "status":
			// Between turns, clients turn a text into a list of parts, and move Anthropic's cache_control.
		default:
			writeEnds(&digest, value)
		}
	}
	return digest.Sum64()
}

// writeEnds hashes a long text only by its ends and its length. A question stands before or after its document.
func writeEnds(digest *xxhash.Digest, text []byte) {
	const end = 4 << 10
	if len(text) > 2*end {
		_, _ = digest.Write(text[:end])
		_, _ = digest.WriteString(strconv.Itoa(len(text)))
		text = text[len(text)-end:]
	}
	_, _ = digest.Write(text)
}

// firstUserMessage returns a zero Span if there is none. preamble is the size of what the model reads before the message.
func firstUserMessage(r *payload.Request) (message payload.Span, preamble int) {
	for _, m := range openers {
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
