package model

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine"
)

// Precision holds the bytes per value of the model's data type, its KV cache and its recurrent state, as set by the
// engine's flags. A field is 0 if no flag sets it.
type Precision struct{ Model, Cache, State float64 }

// Cache describes the layout of the KV cache on one GPU, including the recurrent state of layers such as Mamba.
//
// vLLM divides the cache memory into equal blocks. It sorts the layers of each kind into groups of the same size, and
// pads the last group of each kind with dummy layers. A block holds either a run of tokens or one sequence's state, for
// one group.
type Cache struct {
	// Full, Sliding and State are the full-attention, sliding-window and recurrent layers. The size of a Full or
	// Sliding layer is in bytes per token, and the size of a State layer is in bytes per sequence.
	Full, Sliding, State Layers

	// DraftFull, DraftSliding and DraftState are the layers of a draft model that cannot share blocks with the model's layers.
	DraftFull, DraftSliding, DraftState Layers

	window, draftWindow int
	// keepsTails is true if the draft model's sliding-window layers cache only the last tokens of each engine step, as
	// in DFlash.
	keepsTails bool
	// extraStates is the number of additional recurrent states that a request keeps for its speculative tokens.
	extraStates              int
	readsEncoder, compresses bool
	// tokenStep is the granularity of the block size: the number of tokens in a block is a multiple of it.
	tokenStep float64
}

// Layers holds the number of layers of one kind, and the cache size of each layer in bytes per token or per sequence.
type Layers struct {
	Count int
	Bytes float64
}

// guessMargin is the factor by which a guessed cache size is increased, because layers of an unknown kind may store
// more than the estimate accounts for.
const guessMargin = 1.5

// Cache returns the KV cache layout on each GPU when tensor parallelism divides the model among tensorSize GPUs.
func (s Shape) Cache(tensorSize int, p Precision) Cache {
	p.Model = cmp.Or(p.Model, 2)
	numberBytes := cmp.Or(p.Cache, s.cacheNumberBytes, p.Model)
	if numberBytes == 1 && s.full.isLatent && s.full.indexBytes > 0 {
		numberBytes = 656.0 / 576 // The sparse attention kernels add scales, and keep the positional part in 16 bits.
	}
	margin := 1.0
	if s.IsGuess {
		margin = guessMargin
	}
	tokensOf := func(a attention) Layers {
		bytes := float64(max(a.heads/tensorSize, 1))*float64(a.numbers)*numberBytes + a.indexBytes
		return Layers{a.layers, margin * bytes}
	}
	c := Cache{
		Full: tokensOf(s.full), Sliding: tokensOf(s.sliding), State: Layers{s.state.layers, margin * s.state.bytes(tensorSize, p)},
		window: s.window, readsEncoder: s.readsEncoder, compresses: s.compresses, tokenStep: 64,
	}
	if s.full.isLatent && c.HasState() {
		c.tokenStep = 128
	}
	return c
}

// Cache returns the KV cache layout on each GPU, including what speculative decoding adds. The draft model's layers
// take their blocks from the same pool as the model's layers, so they also change how many layers share a block (see
// GroupSize).
func (m *Model) Cache(tensorSize int, p Precision) Cache {
	s, speculation := m.Shape, m.Speculation
	s.state.steps += float64(speculation.Tokens) // A convolution must be able to roll back to any of the proposed tokens.
	if speculation.UsesOwnLayers {
		s.full.layers += max(s.MTPLayers, 1)
	}
	c := s.Cache(tensorSize, p)
	c.extraStates = speculation.ExtraStates
	if s.IsKnown() {
		c.addDraft(m.DraftCache(tensorSize, p))
	}
	return c
}

// DraftCache returns the KV cache layout for the draft model alone. It is empty if the draft model's layers are unknown.
func (m *Model) DraftCache(tensorSize int, p Precision) Cache {
	d := m.Draft
	if d == nil || !d.Shape.IsKnown() || d.Method == engine.MethodMTP { // Multi-token prediction (MTP) layers either count as the model's own layers, or read the model's cache.
		return Cache{}
	}
	if d.IsUndivided {
		tensorSize = 1
	}
	s := d.Shape
	s.state.steps += float64(m.Speculation.Tokens)
	c := s.Cache(tensorSize, p)
	c.keepsTails = d.Method == engine.MethodDFlash || d.Method == engine.MethodDSpark
	return c
}

// addDraft adds a draft model's cache layout d to c. Draft layers are merged with the model's layers of the same kind
// and size, and are otherwise stored in the Draft fields.
func (c *Cache) addDraft(d Cache) {
	hasOnlyFull := c.Sliding.Count+c.State.Count+d.Sliding.Count+d.State.Count == 0
	if hasOnlyFull && d.Full.Count > 0 { // All layers then form one group, even if their sizes differ.
		count := c.Full.Count + d.Full.Count
		c.Full = Layers{count, (c.Full.total() + d.Full.total()) / float64(count)}
		return
	}
	merge := func(own *Layers, other Layers, isSameKind bool) (rest Layers) {
		if !isSameKind || own.Bytes != other.Bytes {
			return other
		}
		own.Count += other.Count
		return Layers{}
	}
	c.DraftFull, c.DraftState = merge(&c.Full, d.Full, true), merge(&c.State, d.State, true)
	c.DraftSliding = merge(&c.Sliding, d.Sliding, c.Sliding.Count > 0 && c.window == d.window && !d.keepsTails)
	c.draftWindow, c.keepsTails = d.window, d.keepsTails
}

func (l Layers) total() float64 { return float64(l.Count) * l.Bytes }

// HasState reports whether each sequence needs a recurrent state, in which case memory limits the number of concurrent
// sequences.
func (c Cache) HasState() bool { return c.State.Count+c.DraftState.Count > 0 }

// GroupSize returns the number of layers that share one KV cache block in vLLM.
func (c Cache) GroupSize() int {
	// vLLM ignores a draft model's sliding-window layers when it chooses the group size.
	counts := []int{c.Full.Count, c.Sliding.Count, c.State.Count, c.DraftFull.Count, c.DraftState.Count}
	counts = slices.DeleteFunc(counts, func(n int) bool { return n == 0 })
	if len(counts) == 0 {
		return 1
	}
	least, most := slices.Min(counts), slices.Max(counts)
	if 2*most < 3*least {
		return most
	}
	return least
}

// pageBytes returns the size of a page, which is one layer's part of a KV cache block. A page is large enough to hold a
// recurrent state.
func (c Cache) pageBytes() float64 {
	var step float64
	for _, l := range []Layers{c.Full, c.Sliding, c.DraftFull, c.DraftSliding} {
		if l.Count > 0 {
			step = max(step, c.tokenStep*l.Bytes)
		}
	}
	if !c.HasState() {
		return step
	}
	var state float64
	for _, l := range []Layers{c.State, c.DraftState} {
		if l.Count > 0 {
			state = max(state, l.Bytes)
		}
	}
	if step == 0 {
		return state
	}
	return math.Ceil(state/step) * step
}

// BlockBytes returns the size of one KV cache block. For a model with recurrent state, vLLM exits if there are fewer
// blocks than --max-num-seqs.
func (c Cache) BlockBytes() float64 { return float64(c.GroupSize()) * c.pageBytes() }

// RequestBytes returns the maximum cache size of a request with the given number of tokens. tokensInFlight is how many
// tokens the engine may have scheduled at once, which sliding-window layers keep in addition to their window. vLLM
// budgets three recurrent states per request because of prefix caching, and speculative tokens add more.
func (c Cache) RequestBytes(tokens, tokensInFlight int) float64 {
	if c.compresses {
		tokens += 3 * min(tokens, tokensInFlight) // Until tokens are merged, each has several 32-bit vectors.
	}
	if c.readsEncoder {
		tokens += tokensInFlight / 2 // The encoder's output may fill a whole engine step, and two steps are in flight.
	}
	full := c.blocks(c.Full, tokens) + c.blocks(c.DraftFull, tokens)
	sliding := c.blocks(c.Sliding, min(tokens, c.window+tokensInFlight))
	draftSliding := c.blocks(c.DraftSliding, min(tokens, c.draftWindow+tokensInFlight))
	if c.keepsTails {
		const tails = 3 // One sliding window is for the processed tokens, and one is for each of the two engine steps in flight.
		draftSliding = min(draftSliding, tails*(c.blocks(c.DraftSliding, c.draftWindow)+c.groups(c.DraftSliding)))
	}
	return c.BlockBytes() * (full + sliding + draftSliding + c.stateBlocks(3))
}

// SequenceBytes returns the minimum cache size of a running request: its recurrent states, plus one block per group of
// attention layers for its first tokens.
func (c Cache) SequenceBytes() float64 {
	return c.BlockBytes() * (c.groups(c.Full) + c.groups(c.Sliding) + c.groups(c.DraftFull) + c.groups(c.DraftSliding) + c.stateBlocks(1))
}

// stateBlocks returns the number of cache blocks for a request with the given number of recurrent states, plus the
// extra states for its speculative tokens.
func (c Cache) stateBlocks(states int) float64 {
	return float64(states+c.extraStates) * (c.groups(c.State) + c.groups(c.DraftState))
}

func (c Cache) groups(l Layers) float64 { return math.Ceil(float64(l.Count) / float64(c.GroupSize())) }

func (c Cache) blocks(l Layers, tokens int) float64 {
	if l.Count == 0 || l.Bytes == 0 {
		return 0
	}
	return c.groups(l) * math.Ceil(float64(tokens)*l.Bytes/c.pageBytes())
}
