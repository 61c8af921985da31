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
	// Checkpoints are checkpointStep apart, and in a long prompt 1/checkpointDivisor of its size so far. 1 GB has fewer than 700.
	checkpointStep, checkpointDivisor = 1 << 10, 64
	// shortPreamble is the size up to which tools and system prompts are cheap enough to compute on every server.
	shortPreamble = 2 << 10
)

// Prompt has the hashes of ever longer prefixes of a prompt. It holds none of its text.
type Prompt struct {
	// marks are the prefixes that can select a server by their hash.
	marks []mark
	// checkpoints are the fewer prefixes that a Memory keeps.
	checkpoints []mark
	size        int
	// session is the hash of the name that the client has given to the conversation, or 0.
	session uint64
}

// sizeAfter returns the size of what follows a number of checkpoints.
func (p *Prompt) sizeAfter(checkpoints int) int {
	if checkpoints == 0 {
		return p.size
	}
	return p.size - p.checkpoints[checkpoints-1].size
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
	named := h.hashOfName(cmp.Or(r.Text(payload.PromptCacheKey), session(header)))
	if named == 0 && len(r.Data) < minStep {
		return nil
	}
	// The checkpoints share the array of the marks.
	h.marks = make([]mark, 0, min(len(r.Data)/minStep+8, maxMarks)*3/2)
	preamble, opening := h.addPrompt(o, r)
	if named == 0 && h.size < minStep {
		return nil
	}
	p := &Prompt{size: h.size, session: named, checkpoints: appendCheckpoints(h.marks[len(h.marks):], h.marks)}
	if named != 0 && opening <= shortPreamble {
		// Nothing is lost if other conversations begin alike, and the name also holds when a client drops old messages.
		p.marks = []mark{{hash: named}}
	} else {
		p.marks = h.marks[min(preamble, len(h.marks)-1):]
	}
	return p
}

// appendCheckpoints thins out marks. Prompts that start alike keep the same ones.
func appendCheckpoints(checkpoints, marks []mark) []mark {
	next := 0
	for _, m := range marks {
		if m.size >= next {
			checkpoints = append(checkpoints, m)
			next = m.size + max(min(m.size, checkpointStep), m.size/checkpointDivisor)
		}
	}
	return checkpoints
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

// hashOfName returns that of a conversation, or 0 if it has no name. It leaves the hasher as it is.
func (h *hasher) hashOfName(name string) uint64 {
	if name == "" {
		return 0
	}
	digest := h.digest
	_, _ = digest.WriteString(name)
	return digest.Sum64()
}

// addPrompt appends all parts of a prompt. preamble is the number of marks at its start that are never a key. opening is the size
// up to the end of the first message after these, which stays the same when a conversation grows.
func (h *hasher) addPrompt(o *inference.Operation, r *payload.Request) (preamble, opening int) {
	for _, m := range [...]payload.Member{payload.Tools, payload.System, payload.Instructions} {
		h.add(r.Raw(m))
	}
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
			} else if opening == 0 {
				opening = h.size
			}
			start = end
		}
		h.add(text[start:])
	}
	return preamble, cmp.Or(opening, h.size)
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
