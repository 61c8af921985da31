package genai

import (
	"cmp"
	"hash/maphash"
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// stream holds the content that the events of a response have delivered so far.
type stream struct {
	splitter sse.Splitter
	blocks   map[blockKey]*block
	// order lists the blocks in the order in which they began.
	order []*block
	// finishReasons holds the finish reason of each choice, by the choice's index.
	finishReasons map[int64]value

	// hasDeltas holds the indexes of the items whose content has arrived incrementally, in delta events.
	hasDeltas map[int64]bool
	// awaitsItem is true if some of an item's events were skipped, and the item's final event has not arrived yet.
	// Those events are skipped because the final event repeats them.
	awaitsItem bool
	// extraSize is the number of bytes that addExtra has used for unrecognized event fields.
	extraSize int

	template template
	// added counts the pieces of text that the current event has added. The last piece was lastText, and it was added
	// to lastBlock.
	added     int
	lastText  string
	lastBlock *block
}

// blockKey identifies a part of a message: the choice, the API's one or two indexes within it, and the kind of part.
type blockKey struct {
	choice, index, subindex int64
	kind                    blockKind
}

type blockKind string

const (
	textBlock      blockKind = "text"
	reasoningBlock blockKind = "reasoning"
	summaryBlock   blockKind = "summary"
	refusalBlock   blockKind = "refusal"
	toolCallBlock  blockKind = "tool_call"
	// partBlock is a part that arrived in one event, and is already encoded.
	partBlock blockKind = "part"
	// unknownBlock collects the data of events from unknown APIs, and the unrecognized fields of a chat completion's
	// deltas.
	unknownBlock blockKind = "unknown"
)

type block struct {
	blockKey
	id, name, text []byte
}

// blockOverhead is the number of bytes charged for a block and its map entries, in addition to its text.
const blockOverhead = 256

// block returns the block for key, and creates it if necessary. It returns nil if there is no space for a new block.
func (o *Output) block(key blockKey) *block {
	s := &o.stream
	if n := len(s.order); n > 0 && s.order[n-1].blockKey == key {
		return s.order[n-1]
	}
	if b := s.blocks[key]; b != nil || !o.addEntry() {
		return b
	}
	if s.blocks == nil {
		s.blocks, s.hasDeltas = map[blockKey]*block{}, map[int64]bool{}
	}
	if key.kind != partBlock {
		s.hasDeltas[key.index] = true
	}
	b := &block{blockKey: key}
	s.blocks[key], s.order = b, append(s.order, b)
	return b
}

// addEntry reserves memory for a new block or finish reason, and reports whether it succeeded. Their number is limited,
// because a server could invent any number of indexes.
func (o *Output) addEntry() bool {
	hasSpace := (len(o.stream.order)+len(o.stream.finishReasons))*minItemSize < o.limit && o.allocate(blockOverhead)
	o.truncated = o.truncated || !hasSpace
	return hasSpace
}

func (o *Output) addText(key blockKey, text string) {
	if text == "" || o.truncated {
		return
	}
	if b := o.block(key); b != nil {
		b.text = o.extend(b.text, text)
		o.stream.added, o.stream.lastText, o.stream.lastBlock = o.stream.added+1, text, b
	}
}

// addPart adds an encoded part. It is kept whole or shortened as JSON, because a plain cut would make the record invalid.
func (o *Output) addPart(key blockKey, p part) {
	if o.truncated {
		return
	}
	encoded, left := p.String(), o.limit-o.length
	if len(encoded) > left {
		if left < minShortenedSize {
			o.truncated = true
			return
		}
		encoded, o.encoder.truncated = shorten(encoded, left, wrapPart), true
	}
	key.kind = partBlock
	if b := o.block(key); b != nil && len(b.text) == 0 {
		b.text = o.extend(nil, encoded)
	}
}

// addParts adds the parts of an item that arrived in one event.
func (o *Output) addParts(index int64, parts []part) {
	for _, p := range parts {
		o.addPart(blockKey{index: index, subindex: int64(len(o.stream.order))}, p)
	}
}

var extraSeed = maphash.MakeSeed()

// addExtra adds p, a part with an event's unrecognized fields, unless p is the zero part. Some servers repeat the same
// citations in every event, so equal parts are added only once. Other servers repeat all text so far, so these parts
// can use only a quarter of the limit.
func (o *Output) addExtra(choice, index int64, p part) {
	if p == (part{}) {
		return
	}
	s := &o.stream
	key := blockKey{choice: choice, index: index, subindex: int64(maphash.String(extraSeed, p.text)), kind: partBlock} //nolint:gosec // It is a hash.
	switch size := len(p.text) + blockOverhead; {
	case s.blocks[key] != nil:
	case s.extraSize+size > o.limit/4:
		o.encoder.omitted |= omittedStreamEvents
	default:
		s.extraSize += size
		o.addPart(key, p)
	}
}

// addToolCall adds a piece of a streamed tool call. It keeps the first ID and ignores a repeated name, because some
// servers repeat both in every chunk.
func (o *Output) addToolCall(key blockKey, id, name, arguments value) {
	key.kind = toolCallBlock
	if o.truncated {
		return
	}
	// Some providers give all calls the same index, or none. A new ID together with a name then starts another call.
	if b := o.stream.blocks[key]; b != nil && len(b.id) > 0 && id.text() != "" && id.text() != string(b.id) && name.text() != "" {
		delete(o.stream.blocks, key)
		b.subindex, o.stream.template.block = -1, nil
	}
	b := o.block(key)
	if b == nil {
		return
	}
	if len(b.id) == 0 {
		b.id = o.extend(b.id, id.text())
	}
	if string(b.name) != name.text() {
		b.name = o.extend(b.name, name.text())
	}
	o.addText(key, arguments.text())
}

func (o *Output) end(choice int64, reason value) {
	s := &o.stream
	if _, hasEnded := s.finishReasons[choice]; reason.text() == "" || !hasEnded && !o.addEntry() {
		return
	}
	if s.finishReasons == nil {
		s.finishReasons = map[int64]value{}
	}
	s.finishReasons[choice] = value(`"` + reason.text()[:min(len(reason.text()), minStringSize)] + `"`)
}

// messages returns one message for each choice.
func (s *stream) messages(e *encoder, isComplete bool) (messages []message) {
	if s.awaitsItem {
		e.omitted |= omittedStreamEvents
	}
	parts := map[int64][]part{}
	for choice := range s.finishReasons {
		parts[choice] = nil
	}
	for _, b := range s.order {
		parts[b.choice] = appendPart(parts[b.choice], b.part(e))
	}
	isUnknownAPI := len(s.order) == 1 && s.order[0].kind == unknownBlock
	for _, choice := range slices.Sorted(maps.Keys(parts)) {
		reason := s.finishReasons[choice]
		if isUnknownAPI {
			reason = cmp.Or(reason, value(endOf(isComplete)))
		}
		messages = append(messages, message{role: assistant, parts: parts[choice], finishReason: e.finishReason(reason, parts[choice])})
	}
	return messages
}

func (b *block) part(e *encoder) part {
	quoted := func(text []byte) value { return value(`"` + string(text) + `"`) }
	switch b.kind {
	case toolCallBlock:
		return e.toolCallPart(quoted(b.id), quoted(b.name), cmp.Or(emptyArguments(b.text), quoted(b.text)))
	case partBlock:
		return part{head: string(view(b.text))}
	case unknownBlock:
		return e.plainPart(string(view(b.text)))
	case summaryBlock:
		return e.textPart(string(reasoningBlock), string(view(b.text)))
	default:
		return e.textPart(string(b.kind), string(view(b.text)))
	}
}

// emptyArguments returns {} if text is empty, and "" otherwise. Anthropic's API streams no arguments for a tool without
// parameters.
func emptyArguments(text []byte) value {
	if len(text) == 0 {
		return "{}"
	}
	return ""
}
