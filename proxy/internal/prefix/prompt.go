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
	// minStep is the distance in bytes between the first marks (hashed prefixes) in a message, about 64 tokens. A
	// shorter prompt is not worth caching.
	minStep = 256
	// stepDivisor spaces out the later marks in a message. Their distance is 1/stepDivisor of the message so far, so
	// that their number grows logarithmically with its length.
	stepDivisor = 32
	// maxMarks is the number of marks after which further marks are spaced at least as widely as checkpoints.
	maxMarks = 256
	// Checkpoints (the prefixes that a Cache stores) are checkpointStep bytes apart. In a long prompt, their distance
	// is 1/checkpointDivisor of the size so far. A prompt of 1 GB has fewer than 700 checkpoints.
	checkpointStep, checkpointDivisor = 1 << 10, 64
	// shortPreamble is the size in bytes up to which tools and system prompts are cheap enough to compute on every
	// server.
	shortPreamble = 2 << 10
	// mediaSize is the size that each image, audio clip or file counts as. It corresponds to about 1,000 tokens.
	mediaSize = 4 << 10
)

// Prompt holds the hashes of increasingly long prefixes of a prompt, but none of its text. Its sizes approximate
// tokens: text counts by its bytes, and each image, audio clip or file counts as mediaSize.
type Prompt struct {
	// marks are the prefixes whose hashes can select the prompt's home server, which is the same in all proxy Pods (see
	// Forks).
	marks []mark
	// checkpoints are the more widely spaced prefixes that a Cache stores.
	checkpoints []mark
	size        int
	// session is the hash of the name that the client gave to the conversation, or 0 if it has no name.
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

// sizeAfter returns the size of the part of the prompt that follows the given number of checkpoints.
func (p *Prompt) sizeAfter(checkpoints int) int {
	if checkpoints == 0 {
		return p.size
	}
	return p.size - p.checkpoints[checkpoints-1].size
}

// toCompute returns how much of the prompt a server must compute if it has the given number of checkpoints cached.
// Unlike sizeAfter, it ignores a cached prefix that is shorter than minStep. Otherwise a system prompt of a few words
// would draw all conversations to one of several idle servers.
func (p *Prompt) toCompute(checkpoints int) int {
	if left := p.sizeAfter(checkpoints); p.size-left >= minStep {
		return left
	}
	return p.size
}

// step returns the size of the part of the prompt between a checkpoint and the previous checkpoint.
func (p *Prompt) step(checkpoint int) int { return p.sizeAfter(checkpoint) - p.sizeAfter(checkpoint+1) }

// withoutHashes returns a copy of the prompt without its prefixes. The copy occupies the same cache space, but no other
// prompt can match it.
func (p *Prompt) withoutHashes() *Prompt { return &Prompt{size: p.size, session: p.session} }

// mark is the hash and the size of one prefix of a prompt. Its position depends only on the bytes before it, so it
// stays the same when a conversation grows.
type mark struct {
	hash uint64
	size int
}

// cacheKeyFields lists the request fields that are hashed before the prompt, because engines use them to separate
// caches, or because they can change the start of the rendered prompt.
var cacheKeyFields = [...]payload.Field{
	payload.CacheSalt, payload.ExtraKey, payload.LoRAPath, payload.LoRA,
	payload.ChatTemplate, payload.ChatTemplateKwargs, payload.ReasoningEffort, payload.Reasoning, payload.MMProcessorKwargs,
}

// preambleFields lists the request fields that the model reads before the messages or the text. It includes the media
// fields of SGLang's and Ollama's native APIs. Such media can be placed anywhere in the text, so none of the text is
// expected to be cached unless the media are the same.
var preambleFields = [...]payload.Field{
	payload.Tools, payload.System, payload.Instructions, payload.Documents,
	payload.ImageData, payload.AudioData, payload.VideoData, payload.Images,
}

// TextSize returns the size of a request body, with each media item counted as it is in a Prompt.
func TextSize(r *payload.Request) int { return r.WeightedSize(mediaSize) }

// Of returns the Prompt of a request, or nil if the request has no prompt that is worth caching.
func Of(o *inference.Operation, header http.Header, r *payload.Request) *Prompt {
	h := hasher{request: r}
	h.digest.Reset()
	// Each LoRA adapter has its own cache.
	_, _ = h.digest.WriteString(r.Model)
	// Hash the conversation's name before the cacheKeyFields, so that the name's hash stays the same if one of these
	// fields changes. With most chat templates, such a change affects only the end of the prompt.
	named := h.hashOfName(cmp.Or(r.Text(payload.PromptCacheKey), session(header)))
	for _, m := range cacheKeyFields {
		if r.Has(m) {
			_, _ = h.digest.WriteString(m.String())
			_, _ = h.digest.Write(r.Raw(m))
		}
	}
	if named == 0 && len(r.Data) < minStep && len(r.Media) == 0 {
		return nil
	}
	// Reserve extra capacity, because the checkpoints are stored in the same array as the marks.
	h.marks = make([]mark, 0, min(len(r.Data)/minStep+8, maxMarks)*3/2)
	preamble, opening := h.addPrompt(o)
	if named == 0 && h.size < minStep {
		return nil
	}
	p := &Prompt{size: h.size, session: named, checkpoints: appendCheckpoints(h.marks[len(h.marks):], h.marks)}
	if named != 0 && opening <= shortPreamble {
		// Use the conversation's name as the only key. Nothing is lost if other conversations have the same short
		// start, and the name also stays the same when a client drops old messages.
		p.marks = []mark{{hash: named}}
	} else {
		p.marks = h.marks[min(preamble, len(h.marks)-1):]
	}
	return p
}

// appendCheckpoints appends a sparse subset of marks to checkpoints. Prompts with the same start get the same
// checkpoints.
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

// sessionHeaders lists the headers in which coding agents send the name of their conversation, in net/http's canonical
// form.
var sessionHeaders = [...]string{
	"X-Claude-Code-Session-Id",
	"Session-Id", "Session_id", // Sent by Codex and pi.
	"X-Session-Affinity", "X-Session-Id", "X-Opencode-Session", // Sent by opencode, Crush and pi.
}

// session returns the conversation's name from the request headers, or "" if there is none. A Claude Code subagent gets
// its own name within its parent's session.
func session(header http.Header) string {
	for _, name := range sessionHeaders {
		if values := header[name]; len(values) > 0 && values[0] != "" {
			return values[0] + header.Get("X-Claude-Code-Agent-Id")
		}
	}
	return ""
}

// isSystem reports whether a JSON message has the system or developer role. It does not need to parse the message,
// because these quotes would be escaped inside a string.
func isSystem(message []byte) bool {
	return bytes.Contains(message, []byte(`"system"`)) || bytes.Contains(message, []byte(`"developer"`))
}

type hasher struct {
	request *payload.Request
	digest  xxhash.Digest
	size    int
	marks   []mark
}

// hashOfName returns the hash of a conversation's name, or 0 if name is empty. It does not change the hasher's state.
func (h *hasher) hashOfName(name string) uint64 {
	if name == "" {
		return 0
	}
	digest := h.digest
	_, _ = digest.WriteString(name)
	return digest.Sum64()
}

// addPrompt hashes all parts of the prompt. The result preamble is the number of leading marks (hashed prefixes) that
// cover a short preamble of tools and system prompts. These marks are never used as a hash key. The result opening is
// the prompt's size up to the end of the first message after these marks. That size stays the same when a conversation
// grows.
func (h *hasher) addPrompt(o *inference.Operation) (preamble, opening int) {
	r := h.request
	for _, m := range preambleFields {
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
		// Leave out the list's closing bracket, because the conversation's next request has a comma in that position.
		h.add(start, first+len(bytes.TrimRight(r.Raw(m), "] \t\r\n")))
	}
	return preamble, cmp.Or(opening, h.size)
}

// afterAttribution returns the offset from which to hash data[start:end]. That is start, unless the range begins with
// the billing line that Claude Code puts at the start of its system prompt. That line changes with each request, so
// vLLM drops it, and it is skipped here too.
func afterAttribution(data []byte, start, end int) int {
	const line, maxBefore = `"x-anthropic-billing-header`, 128
	i := bytes.Index(data[start:min(end, start+maxBefore+len(line))], []byte(line))
	if i < 0 {
		return start
	}
	start += i + len(line)
	return start + max(0, bytes.IndexAny(data[start:end], `"\`))
}

// add hashes the message in the given range of the request body.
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
