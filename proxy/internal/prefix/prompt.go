package prefix

import (
	"bytes"
	"cmp"
	"net/http"

	"github.com/cespare/xxhash/v2"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

const (
	// minStep is the distance of the first marks in a message, about 64 tokens. A shorter prompt is not worth a cache.
	minStep = 256
	// Later marks are 1/stepDivisor of the message so far apart, so that their number grows with its logarithm.
	stepDivisor = 32
	// After maxMarks, only the ends of messages are marked.
	maxMarks = 256
	// shortPreamble is the size up to which tools and system prompts are cheap enough to compute on every server.
	shortPreamble = 2 << 10
)

// Prompt has the hashes of ever longer prefixes of a prompt. It holds none of its text.
type Prompt struct {
	marks []mark
	// named says that the client has chosen the key, and so expects to use it again.
	named bool
}

// mark is a prefix. Its place depends only on the bytes before it, so it stays when a conversation grows.
type mark struct {
	hash uint64
	size int
}

// Of returns the Prompt of a request, or nil if it has none that is worth a cache.
func Of(o *inference.Operation, header http.Header, r *payload.Request) *Prompt {
	var h hasher
	h.digest.Reset()
	// Each LoRA adapter has its own cache.
	_, _ = h.digest.WriteString(r.Model)
	if key := cmp.Or(r.Text(payload.PromptCacheKey), session(header)); key != "" {
		h.write([]byte(key))
		return &Prompt{marks: h.marks, named: true}
	}
	h.marks = make([]mark, 0, min(len(r.Data)/minStep+4, maxMarks))
	for _, m := range [...]payload.Member{payload.Tools, payload.System, payload.Instructions} {
		h.add(r.Raw(m))
	}
	// preamble counts the marks that are never a key.
	preamble := 0
	if h.size <= shortPreamble {
		preamble = len(h.marks)
	}
	for _, m := range o.Prompt {
		// The bracket is where the next turn has a comma.
		text, start := bytes.TrimRight(r.Raw(m), "] \t\r\n"), 0
		for _, end := range r.Elements(m) {
			leading := preamble == len(h.marks)
			h.add(text[start:end])
			if leading && h.size <= shortPreamble && isSystem(text[start:end]) {
				preamble = len(h.marks)
			}
			start = end
		}
		h.add(text[start:])
	}
	if h.size < minStep {
		return nil
	}
	return &Prompt{marks: h.marks[min(preamble, len(h.marks)-1):]}
}

// sessionHeaders are those in which agents name their conversation, in the canonical form of net/http.
var sessionHeaders = [...]string{
	"X-Claude-Code-Session-Id",
	"Session-Id", "Session_id", // Codex and pi
	"X-Session-Affinity", "X-Session-Id", "X-Opencode-Session", // opencode, Crush and pi
}

// session returns the name of a conversation, or "". A subagent of Claude Code has its own in the session of its parent.
func session(header http.Header) string {
	for _, name := range sessionHeaders {
		if values := header[name]; len(values) > 0 && values[0] != "" {
			return values[0] + header.Get("X-Claude-Code-Agent-Id")
		}
	}
	return ""
}

// isSystem needs no parser: inside of a text, these quotes would be escaped.
func isSystem(message []byte) bool {
	return bytes.Contains(message, []byte(`"system"`)) || bytes.Contains(message, []byte(`"developer"`))
}

type hasher struct {
	digest xxhash.Digest
	size   int
	marks  []mark
}

// add appends a message.
func (h *hasher) add(text []byte) {
	for done := 0; done < len(text); {
		end := len(text)
		if len(h.marks) < maxMarks {
			end = min(end, done+max(minStep, done/stepDivisor))
		}
		h.write(text[done:end])
		done = end
	}
}

func (h *hasher) write(text []byte) {
	_, _ = h.digest.Write(text)
	h.size += len(text)
	h.marks = append(h.marks, mark{h.digest.Sum64(), h.size})
}
