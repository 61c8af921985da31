package sizing

import (
	"cmp"
	"fmt"
	"math"
	"sort"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	// usableShare is the fraction of a GPU's memory that vLLM uses at least, unless a flag overrides it.
	usableShare = 0.92
	// engineBytes is the engine's overhead on each GPU for activations, CUDA graphs and buffers. A vision encoder
	// doubles it.
	engineBytes = 1.5 * GiB
	// unknownCacheShare is the KV cache size to assume for a model with unknown dimensions, as a fraction of its
	// weights.
	unknownCacheShare = 0.1
	// leastSequences is the number of concurrent sequences that a model with recurrent state should be able to run.
	// Sizing adds GPUs until they fit.
	leastSequences = 8
	// unknownSequences is the number of concurrent sequences to allow for a model that has recurrent state and unknown
	// dimensions.
	unknownSequences = 16
)

// Settings holds the values of the user's engine flags that affect memory use. A field is 0 if its flag is not set.
type Settings struct {
	// Tensor, Pipeline and Data are the tensor-, pipeline- and data-parallel sizes. If one is set, all are.
	Tensor, Pipeline, Data int
	// CopiesExperts is true if each data-parallel rank holds all experts, instead of a subset.
	CopiesExperts bool
	// CacheParts is the number of GPUs across which a request's tokens are split in the KV cache.
	CacheParts int
	// ContextParts is the number of GPUs among which a prompt is divided for prefill. Data includes this factor.
	ContextParts int

	// Share is the fraction of a GPU's memory that the engine uses. If SparesEngine is true, as in SGLang, the fraction
	// covers only the weights and the KV cache, and excludes the engine's overhead.
	Share        float64
	SparesEngine bool
	// CacheBytes is a fixed KV cache size per GPU. OffloadedBytes is the size of the weights that are offloaded to host
	// memory, per GPU.
	CacheBytes, OffloadedBytes float64
	Precision                  model.Precision
	// HostCacheBytes is the size of the KV cache that each data-parallel rank offloads to host memory.
	HostCacheBytes float64
	// TableBytes is the size of the n-gram embedding tables that are certain to stay out of GPU memory.
	TableBytes float64
	// WeightBits is the number of bits to which the engine quantizes the weights while it loads them.
	WeightBits  int
	SkipsVision bool

	// Sequences is the maximum number of concurrent sequences, and BatchTokens is the maximum number of tokens in an
	// engine step.
	Sequences, BatchTokens int
}

// weights returns the total GPU memory that one copy of the model's weights uses when it is loaded with these settings.
func (s Settings) weights(m *model.Model) float64 {
	bytes := m.MemoryBytes - s.TableBytes
	switch {
	case m.Shape.IsQuantized:
		return bytes
	case s.WeightBits > 0:
		const spared = 0.2 // The embeddings are not quantized, and the scales add overhead.
		return bytes * (spared + (1-spared)*float64(s.WeightBits)/16)
	}
	return bytes * cmp.Or(s.Precision.Model, 2) / 2
}

// memory breaks down the bytes that a layout needs on its fullest GPU.
type memory struct{ weights, cache, engine float64 }

func (m memory) total() float64 { return m.weights + m.cache + m.engine }

// FitsRequest reports whether the layout has enough memory for a request with the given number of tokens, capped at the
// model's context window.
func (l Layout) FitsRequest(m *model.Model, tokens int) bool {
	return l.needs(m, tokens).cache <= l.cacheCapacity(m)
}

// Context returns the length in tokens of the longest request that fits the layout, or 0 if the model's dimensions are
// unknown.
func (l Layout) Context(m *model.Model) int {
	if !m.Shape.IsKnown() {
		return 0
	}
	return sort.Search(m.Shape.Context, func(tokens int) bool { return !l.FitsRequest(m, tokens+1) })
}

// Sequences returns how many concurrent requests fit if the model has recurrent state, up to vLLM's default for the
// layout's GPUs. It returns 0 for other models.
//
// At startup, vLLM requires only one cache block per sequence, while the estimate counts at least two. The engine
// therefore still starts if its cache is only half as large as estimated.
func (l Layout) Sequences(m *model.Model) int {
	if !m.Shape.IsKnown() && m.Shape.Support.HasState {
		return unknownSequences
	}
	return l.sequences(l.Cache(m), l.cacheCapacity(m)/l.stageShare(m), l.DefaultSequences())
}

// startsWith reports whether vLLM can start with the given number of sequences. It exits at startup unless the KV cache
// has at least one block for each sequence.
func (l Layout) startsWith(m *model.Model, sequences int) bool {
	return !m.Shape.IsKnown() || float64(sequences)*l.Cache(m).BlockBytes()*l.stageShare(m) <= l.cacheCapacity(m)
}

// DefaultSequences returns vLLM's default --max-num-seqs for the layout's GPUs.
func (l Layout) DefaultSequences() int {
	if l.isLarge() {
		return 1024
	}
	return 256
}

// sequences returns how many sequences fit into a cache of the given size, or 0 if the model has no recurrent state.
// The count is at least 1, and the "most" argument is its upper limit. A count above leastSequences is rounded down to
// a multiple of leastSequences, so that a small change in the estimate does not change the manifest. The count is also
// capped at the user's batch size, because vLLM does not accept more sequences than there are tokens in a step.
func (l Layout) sequences(c model.Cache, bytes float64, most int) int {
	if !c.HasState() {
		return 0
	}
	most = min(most, cmp.Or(l.Settings.BatchTokens, most))
	n := int(min(max(bytes/c.SequenceBytes(), 1), float64(most)))
	if n > leastSequences {
		n -= n % leastSequences
	}
	return n
}

// isLarge reports whether the GPUs have enough memory for vLLM to use its larger default batch limits.
func (l Layout) isLarge() bool { return l.Pool.Memory >= 70*GiB }

// Cache returns the KV cache layout on one GPU, as if there were a single pipeline stage with all layers.
func (l Layout) Cache(m *model.Model) model.Cache {
	c := m.Cache(l.Tensor, l.Settings.Precision)
	c.Full.Bytes /= float64(max(l.Settings.CacheParts, 1))
	return c
}

// TokensInFlight returns the maximum number of tokens that the engine has scheduled at once: one batch per pipeline
// stage, plus one batch that it schedules ahead.
func (l Layout) TokensInFlight() int { return (l.Pipeline + 1) * l.BatchTokens() }

// BatchTokens returns the maximum number of tokens in an engine step: the user's setting, or else vLLM's default for
// the layout's GPUs.
func (l Layout) BatchTokens() int {
	batch := 2048
	switch {
	case l.Pool.Memory >= 160*GiB:
		batch = 16384
	case l.isLarge():
		batch = 8192
	}
	return cmp.Or(l.Settings.BatchTokens, batch)
}

// ranks returns the number of GPUs that the engine uses. The user's parallel sizes can leave some of the replica's GPUs
// idle.
func (l Layout) ranks() int { return l.Tensor * l.Pipeline * max(l.Data, 1) }

// usable returns how many bytes of one GPU's memory are available to the engine.
func (l Layout) usable(m *model.Model) float64 {
	switch s := l.Settings; {
	case s.CacheBytes > 0:
		return l.Pool.Memory
	case s.Share > 0 && s.SparesEngine:
		return min(s.Share*l.Pool.Memory+l.engine(m), l.Pool.Memory)
	default:
		return cmp.Or(s.Share, usableShare) * l.Pool.Memory
	}
}

// cacheCapacity returns the bytes available for the KV cache on the fullest GPU. It is negative if the engine cannot
// start at all.
func (l Layout) cacheCapacity(m *model.Model) float64 {
	left := l.usable(m) - l.weights(m) - l.engine(m)
	if fixed := l.Settings.CacheBytes; fixed > 0 && fixed <= left {
		return fixed
	}
	return left - l.Settings.CacheBytes
}

func (l Layout) needs(m *model.Model, tokens int) memory {
	n := memory{weights: l.weights(m), cache: l.draftCache(m, tokens), engine: l.engine(m)}
	if !m.Shape.IsKnown() {
		n.cache += unknownCacheShare * m.MemoryBytes / float64(l.Tensor*l.Pipeline)
		return n
	}
	c := l.Cache(m)
	n.cache += (c.RequestBytes(capToContext(m, tokens), l.TokensInFlight()) + l.stateBytes(m) + c.BlockBytes()) * l.stageShare(m) // vLLM reserves one block.
	return n
}

// stateBytes returns the cache memory that other concurrent sequences need in addition to one long request. It is 0 for
// a model without recurrent state.
func (l Layout) stateBytes(m *model.Model) float64 {
	switch c := l.Cache(m); {
	case !c.HasState():
		return 0
	case l.Settings.Sequences == 0:
		return float64(l.expectedSequences()-1) * c.SequenceBytes()
	case m.Shape.IsGuess: // Blocks may be larger than estimated.
		return float64(l.Settings.Sequences) * c.SequenceBytes()
	default: // vLLM exits unless the cache has at least one block per sequence.
		return float64(l.Settings.Sequences) * c.BlockBytes()
	}
}

// expectedSequences returns the number of requests whose recurrent state must fit if the user has not set a number of
// sequences.
func (l Layout) expectedSequences() int {
	if l.hasFewSequences {
		return 1
	}
	return leastSequences
}

// HasFewSequences reports whether the layout was accepted with fewer concurrent requests than usual, because
// speculative tokens need extra recurrent states.
func (l Layout) HasFewSequences() bool { return l.hasFewSequences }

func (l Layout) engine(m *model.Model) float64 {
	if m.Shape.HasVision && !l.Settings.SkipsVision {
		return 2 * engineBytes
	}
	return engineBytes
}

func (l Layout) weights(m *model.Model) float64 {
	ofRank := l.Settings.weights(m)
	if m.Experts.Exist && l.Data > 1 && !l.Settings.CopiesExperts {
		other := min(m.Experts.OtherBytes, ofRank)
		ofRank = other + (ofRank-other)/float64(l.Data)
	}
	return max(ofRank*l.layerShare(m)/float64(l.Tensor)-l.Settings.OffloadedBytes, 0) + l.draftWeights(m)
}

// layerShare returns the fraction of the model's layers that the fullest pipeline stage holds.
func (l Layout) layerShare(m *model.Model) float64 {
	layers := float64(cmp.Or(m.Shape.Layers, l.Pipeline))
	return math.Ceil(layers/float64(l.Pipeline)) / layers
}

// stageShare returns the fraction of a KV cache block that the fullest pipeline stage holds. The layers that share a
// block are spread over the whole model.
func (l Layout) stageShare(m *model.Model) float64 {
	group := float64(l.Cache(m).GroupSize())
	const tolerance = 1e-9 // Floating-point error must not round up a whole number of layers.
	return math.Ceil(group*l.layerShare(m)-tolerance) / group
}

func capToContext(m *model.Model, tokens int) int {
	return min(tokens, cmp.Or(m.Shape.Context, tokens))
}

// Arithmetic explains the memory estimate to the user as a sum, for a request with the given number of tokens, or
// usefulContext if tokens is 0. It counts every GPU as if it needed as much memory as the fullest GPU.
func (l Layout) Arithmetic(m *model.Model, tokens int) string {
	tokens = capToContext(m, cmp.Or(tokens, usefulContext))
	n, fixed := l.needs(m, tokens), l.Settings.CacheBytes
	all := func(bytes float64) string { return Size(bytes * float64(l.ranks())) }
	ofCache := fmt.Sprintf("of KV cache for %d tokens", tokens)
	if l.Cache(m).HasState() {
		ofCache += " and the state of " + words.Count(cmp.Or(l.Settings.Sequences, l.expectedSequences()), "sequence")
		if extra := m.Speculation.ExtraStates; extra > 0 {
			ofCache += " with " + words.Count(extra, "speculative token")
		}
	}
	switch {
	case !m.Shape.IsKnown():
		ofCache = "as a guess for the KV cache"
	case l.Data > 1:
		ofCache += " on each rank"
	}
	if fixed > 0 {
		ofCache = fmt.Sprintf("of KV cache that you set (for %s %s)", all(n.cache), ofCache)
		n.cache = fixed
	}
	return fmt.Sprintf("%s of weights + %s %s + %s for the engine = %s, where %d x %s provide %s",
		all(n.weights), all(n.cache), ofCache, all(n.engine), all(n.total()), l.ranks(), Size(l.Pool.Memory), all(l.usable(m)))
}
