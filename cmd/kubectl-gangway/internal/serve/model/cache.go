package model

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine"
)

// Precision has the bytes of a number where flags of the engine set them. The other fields are 0.
type Precision struct{ Model, Cache, State float64 }

// Cache is what one GPU keeps of the requests.
//
// vLLM divides the memory into equal blocks. It sorts the layers of each kind into groups of one size, and fills up the last
// group of a kind with layers that are not there. A block holds some tokens, or the state of one sequence, for one group.
type Cache struct {
	// Full and Sliding have the bytes of a token, and State has the bytes of a sequence.
	Full, Sliding, State Layers

	// DraftFull, DraftSliding and DraftState are the layers of a draft model that cannot share blocks with the model's layers.
	DraftFull, DraftSliding, DraftState Layers

	window, draftWindow int
	// keepsTails reports whether the sliding layers of the draft model keep only the end of each step, as in DFlash.
	keepsTails bool
	// extraStates is the number of states that a request keeps for speculative tokens.
	extraStates              int
	readsEncoder, compresses bool
	// tokenStep divides the number of tokens in a block.
	tokenStep float64
}

// Layers are those of one kind, with the bytes in each.
type Layers struct {
	Count int
	Bytes float64
}

// guessMargin makes up for what the layers of an unknown kind may keep beside what is known.
const guessMargin = 1.5

// Cache returns the part on each of the GPUs among which tensor parallelism divides the model.
func (s Shape) Cache(tensorSize int, p Precision) Cache {
	p.Model = cmp.Or(p.Model, 2)
	numberBytes := cmp.Or(p.Cache, s.cacheNumberBytes, p.Model)
	if numberBytes == 1 && s.full.isLatent && s.full.indexBytes > 0 {
		numberBytes = 656.0 / 576 // The kernels for sparse attention add scales, and keep 16 bits of the positions.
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

// Cache returns the KV cache layout on each GPU, including what speculative decoding adds. The draft model's layers take their
// blocks from the same pool as the model's layers, so they also change the size of the groups.
func (m *Model) Cache(tensorSize int, p Precision) Cache {
	s, speculation := m.Shape, m.Speculation
	s.state.steps += float64(speculation.Tokens) // A convolution must be able to go back to any of the proposed tokens.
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
	if d == nil || !d.Shape.IsKnown() || d.Method == engine.MethodMTP { // MTP layers count as the model's own, or read its cache.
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

// addDraft merges layers of the same kind and size, and keeps the others apart.
func (c *Cache) addDraft(d Cache) {
	hasOnlyFull := c.Sliding.Count+c.State.Count+d.Sliding.Count+d.State.Count == 0
	if hasOnlyFull && d.Full.Count > 0 { // All layers then form one group, whatever their sizes are.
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

// HasState reports whether each sequence takes a state, so that the memory limits the number of sequences.
func (c Cache) HasState() bool { return c.State.Count+c.DraftState.Count > 0 }

// GroupSize returns the number of layers that share a block.
func (c Cache) GroupSize() int {
	// vLLM ignores the sliding layers of a draft model here.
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

// pageBytes returns the part of a block that one layer has. A page is large enough for a state.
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

// BlockBytes returns the size of a block. vLLM exits if a model with a state has fewer blocks than --max-num-seqs.
func (c Cache) BlockBytes() float64 { return float64(c.GroupSize()) * c.pageBytes() }

// RequestBytes returns the most that a request of that many tokens takes. Sliding layers keep the tokens that are in flight
// beside their window. For the prefix cache, vLLM counts three states, and speculative tokens add their own.
func (c Cache) RequestBytes(tokens, tokensInFlight int) float64 {
	if c.compresses {
		tokens += 3 * min(tokens, tokensInFlight) // Until they are merged, they have several vectors of 32 bits.
	}
	if c.readsEncoder {
		tokens += tokensInFlight / 2 // The encoder may fill a whole step, and two steps are in flight.
	}
	full := c.blocks(c.Full, tokens) + c.blocks(c.DraftFull, tokens)
	sliding := c.blocks(c.Sliding, min(tokens, c.window+tokensInFlight))
	draftSliding := c.blocks(c.DraftSliding, min(tokens, c.draftWindow+tokensInFlight))
	if c.keepsTails {
		const tails = 3 // One window is for the processed tokens, and one for each of the two steps in flight.
		draftSliding = min(draftSliding, tails*(c.blocks(c.DraftSliding, c.draftWindow)+c.groups(c.DraftSliding)))
	}
	return c.BlockBytes() * (full + sliding + draftSliding + c.stateBlocks(3))
}

// SequenceBytes returns the least that a running request takes: its states, and a block for its first tokens.
func (c Cache) SequenceBytes() float64 {
	return c.BlockBytes() * (c.groups(c.Full) + c.groups(c.Sliding) + c.groups(c.DraftFull) + c.groups(c.DraftSliding) + c.stateBlocks(1))
}

// stateBlocks returns the number of blocks for a request's states, including the extra states for its speculative tokens.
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
