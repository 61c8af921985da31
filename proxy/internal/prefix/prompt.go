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
	// After maxMarks, they are no closer than checkpoints.
	maxMarks = 256
	// Checkpoints are checkpointStep apart, and in a long prompt 1/checkpointDivisor of its size so far. 1 GB has fewer than 700.
	checkpointStep, checkpointDivisor = 1 << 10, 64
	// shortPreamble is the size up to which tools and system prompts are cheap enough to compute on every server.
	shortPreamble = 2 << 10
	// mediaSize is about 1,000 tokens.
	mediaSize = 4 << 10
)

// Prompt has the hashes of ever longer prefixes of a prompt. It holds none of its text. Its sizes stand for tokens: they are the
// bytes of text, and mediaSize for each image, sound or file.
type Prompt struct {
	// marks are the prefixes that can select a server by their hash.
	marks []mark
	// checkpoints are the fewer prefixes that a Cache keeps.
	checkpoints []mark
	size        int
	// session is the hash of the name that the client has given to the conversation, or 0.
	session uint64
}

// Size returns the size of the whole prompt.
func (p *Prompt) Size() int { return p.size }

// Conversation returns a hash that stays the same as a conversation grows, or 0 for a nil Prompt.
func (p *Prompt) Conversation() uint64 {
	switch {
	case p == nil:
		return 0
	case p.session != 0 || len(p.marks) == 0:
		return p.session
	}
	return p.marks[0].hash
}

// sizeAfter returns the size of what follows a number of checkpoints.
func (p *Prompt) sizeAfter(checkpoints int) int {
	if checkpoints == 0 {
		return p.size
	}
	return p.size - p.checkpoints[checkpoints-1].size
}

// toCompute is sizeAfter, but counts no prefix that is too short to be worth a cache. Otherwise a system prompt of a few words
// would draw all conversations to one of several idle servers.
func (p *Prompt) toCompute(checkpoints int) int {
	if left := p.sizeAfter(checkpoints); p.size-left >= minStep {
		return left
	}
	return p.size
}

// step returns the size of what a checkpoint adds to the one before it.
func (p *Prompt) step(checkpoint int) int { return p.sizeAfter(checkpoint) - p.sizeAfter(checkpoint+1) }

// withoutHashes returns a prompt that takes as much room, and that no other one can continue.
func (p *Prompt) withoutHashes() *Prompt { return &Prompt{size: p.size, session: p.session} }

// mark is a prefix. Its place depends only on the bytes before it, so it stays when a conversation grows.
type mark struct {
	hash uint64
	size int
}

// separators are the members by which engines keep caches apart, or which can change the start of what they make of a prompt.
var separators = [...]payload.Field{
	payload.CacheSalt, payload.ExtraKey, payload.LoRAPath, payload.LoRA,
	payload.ChatTemplate, payload.ChatTemplateKwargs, payload.ReasoningEffort, payload.Reasoning, payload.MMProcessorKwargs,
}

// openers are the members that come before the messages or the text. The media of SGLang's and Ollama's own APIs have their places
// anywhere in the text, so nothing of that is expected in a cache unless they are the same.
var openers = [...]payload.Field{
	payload.Tools, payload.System, payload.Instructions, payload.Documents,
	payload.ImageData, payload.AudioData, payload.VideoData, payload.Images,
}

// TextSize returns that of a body, in which media weigh what they do in a Prompt.
func TextSize(r *payload.Request) int { return r.WeightedSize(mediaSize) }

// Of returns the Prompt of a request, or nil if it has none that is worth a cache.
func Of(o *inference.Operation, header http.Header, r *payload.Request) *Prompt {
	h := hasher{request: r}
	h.digest.Reset()
	// Each LoRA adapter has its own cache.
	_, _ = h.digest.WriteString(r.Model)
	// A conversation keeps its name when a separator changes, since most templates then change only the end of the prompt.
	named := h.hashOfName(cmp.Or(r.Text(payload.PromptCacheKey), session(header)))
	for _, m := range separators {
		if r.Has(m) {
			_, _ = h.digest.WriteString(m.String())
			_, _ = h.digest.Write(r.Raw(m))
		}
	}
	if named == 0 && len(r.Data) < minStep && len(r.Media) == 0 {
		return nil
	}
	// The checkpoints share the array of the marks.
	h.marks = make([]mark, 0, min(len(r.Data)/minStep+8, maxMarks)*3/2)
	preamble, opening := h.addPrompt(o)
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
			next = m.size + checkpointDistance(m.size)
		}
	}
	return checkpoints
}

func checkpointDistance(size int) int { return max(min(size, checkpointStep), size/checkpointDivisor) }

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
	request *payload.Request
	digest  xxhash.Digest
	size    int
	marks   []mark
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
func (h *hasher) addPrompt(o *inference.Operation) (preamble, opening int) {
	r := h.request
	for _, m := range openers {
		if s := r.Span(m); s.End > 0 {
			h.add(afterAttribution(r.Data, s.Start, s.End), s.End)
		}
	}
	if h.size <= shortPreamble {
		preamble = len(h.marks)
	}
	for _, m := range o.Prompt {
		first := r.Span(m).Start
		start := first
		for i, size := range r.Elements(m) {
			leading, end := preamble == len(h.marks), first+size
			hashedFrom := start
			if i == 0 {
				hashedFrom = afterAttribution(r.Data, start, end)
			}
			h.add(hashedFrom, end)
			if leading && h.size <= shortPreamble && isSystem(r.Data[start:end]) {
				preamble = len(h.marks)
			} else if opening == 0 {
				opening = h.size
			}
			start = end
		}
		// The bracket is where the next turn has a comma.
		h.add(start, first+len(bytes.TrimRight(r.Raw(m), "] \t\r\n")))
	}
	return preamble, cmp.Or(opening, h.size)
}

// afterAttribution returns the start of a range, or the end of the line with which Claude Code begins its system prompt. That line
// changes with each request, so vLLM drops it.
func afterAttribution(data []byte, start, end int) int {
	const line, maxBefore = `"x-anthropic-billing-header`, 128
	i := bytes.Index(data[start:min(end, start+maxBefore+len(line))], []byte(line))
	if i < 0 {
		return start
	}
	start += i + len(line)
	return start + max(0, bytes.IndexAny(data[start:end], `"\`))
}

// add appends the message in a range of the body.
func (h *hasher) add(start, end int) {
	data := h.request.Data
	for _, s := range h.request.MediaIn(payload.Span{Start: start, End: end}) {
		h.addText(data[start:s.Start])
		h.write(data[s.Start:s.End], mediaSize)
		start = s.End
	}
	h.addText(data[start:end])
}

func (h *hasher) addText(text []byte) {
	for done := 0; done < len(text); {
		step := max(minStep, done/stepDivisor)
		if len(h.marks) >= maxMarks {
			step = max(step, checkpointDistance(h.size))
		}
		end := min(len(text), done+step)
		h.write(text[done:end], end-done)
		done = end
	}
}

func (h *hasher) write(data []byte, size int) {
	_, _ = h.digest.Write(data)
	h.size += size
	h.marks = append(h.marks, mark{h.digest.Sum64(), h.size})
}
