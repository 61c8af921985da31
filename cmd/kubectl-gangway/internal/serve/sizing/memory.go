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
	// usableShare is the part of a GPU's memory that vLLM takes at least, unless it is told otherwise.
	usableShare = 0.92
	// engineBytes are for activations, graphs and buffers on each GPU. An encoder for images takes as much again.
	engineBytes = 1.5 * GiB
	// unknownCacheShare stands for the cache of a model without a known shape, as a part of its weights.
	unknownCacheShare = 0.1
	// A model with a state gets more GPUs until leastSequences can run at once.
	leastSequences = 8
	// unknownSequences is for a model with a state and without a known shape.
	unknownSequences = 16
)

// Settings are what the user's flags of the engine say about memory. A field is 0 if there is no such flag.
type Settings struct {
	// Tensor, Pipeline and Data are the parallel sizes. If one is set, all are.
	Tensor, Pipeline, Data int
	// CopiesExperts says that each data-parallel rank has all experts, and not a part of them.
	CopiesExperts bool
	// CacheParts is the number of GPUs among which the tokens of a request are divided.
	CacheParts int
	// ContextParts is the number of GPUs among which a prompt is divided for prefill. Data includes this factor.
	ContextParts int

	// Share is the part of a GPU's memory that the engine takes. With SparesEngine, it is only for the weights and the cache.
	Share        float64
	SparesEngine bool
	// CacheBytes is the size of the cache on each GPU, and OffloadedBytes are the weights of each that stay on the host.
	CacheBytes, OffloadedBytes float64
	Precision                  model.Precision
	// HostCacheBytes is the cache that each data-parallel rank keeps on its hosts.
	HostCacheBytes float64
	// TableBytes are the tables of n-grams that are certain to stay off the GPUs.
	TableBytes float64
	// WeightBits is the size to which the engine quantizes the weights while it loads them.
	WeightBits  int
	SkipsVision bool

	// Sequences is the most that run at once, and BatchTokens the most tokens in a step.
	Sequences, BatchTokens int
}

// weights returns what they take once they are loaded.
func (s Settings) weights(m *model.Model) float64 {
	bytes := m.MemoryBytes - s.TableBytes
	switch {
	case m.Shape.IsQuantized:
		return bytes
	case s.WeightBits > 0:
		const spared = 0.2 // The embeddings keep their bits, and the scales take some.
		return bytes * (spared + (1-spared)*float64(s.WeightBits)/16)
	}
	return bytes * cmp.Or(s.Precision.Model, 2) / 2
}

// memory is what the fullest GPU of a layout needs, in bytes.
type memory struct{ weights, cache, engine float64 }

func (n memory) total() float64 { return n.weights + n.cache + n.engine }

// FitsRequest reports whether the layout has room for a request of that many tokens, or for the longest that the model takes.
func (l Layout) FitsRequest(m *model.Model, tokens int) bool {
	return l.needs(m, tokens).cache <= l.room(m)
}

// Context returns the number of tokens in the longest request that has room, or 0 if that is not known.
func (l Layout) Context(m *model.Model) int {
	if !m.Shape.IsKnown() {
		return 0
	}
	return sort.Search(m.Shape.Context, func(tokens int) bool { return !l.FitsRequest(m, tokens+1) })
}

// Sequences returns how many requests of a model with a state have room at once, up to vLLM's default for such GPUs. It is 0
// for other models.
//
// vLLM asks only for one block for each sequence, and a sequence takes at least two. So the engine also starts if its cache
// is half as large as the estimate.
func (l Layout) Sequences(m *model.Model) int {
	if !m.Shape.IsKnown() && m.Shape.Support.HasState {
		return unknownSequences
	}
	return l.sequences(l.Cache(m), l.room(m)/l.stageShare(m), l.DefaultSequences())
}

// startsWith reports whether the KV cache has at least one block for each of the given number of sequences. Otherwise, vLLM exits at
// startup.
func (l Layout) startsWith(m *model.Model, sequences int) bool {
	return !m.Shape.IsKnown() || float64(sequences)*l.Cache(m).BlockBytes()*l.stageShare(m) <= l.room(m)
}

// DefaultSequences returns vLLM's --max-num-seqs for such GPUs.
func (l Layout) DefaultSequences() int {
	if l.isLarge() {
		return 1024
	}
	return 256
}

// sequences rounds down, so that a small change of the estimate changes no manifest. vLLM refuses more sequences than a step has tokens.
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

// isLarge reports whether vLLM has its larger defaults for the GPUs.
func (l Layout) isLarge() bool { return l.Pool.Memory >= 70*GiB }

// Cache returns what one GPU would keep if it had all layers.
func (l Layout) Cache(m *model.Model) model.Cache {
	c := m.Cache(l.Tensor, l.Settings.Precision)
	c.Full.Bytes /= float64(max(l.Settings.CacheParts, 1))
	return c
}

// TokensInFlight returns how many tokens the engine has scheduled at most. It is one step ahead of its last stage.
func (l Layout) TokensInFlight() int { return (l.Pipeline + 1) * l.BatchTokens() }

// BatchTokens returns the greatest number of tokens in a step.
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

// ranks returns the number of GPUs that work. The user's parallel sizes can leave some of the GPUs idle.
func (l Layout) ranks() int { return l.Tensor * l.Pipeline * max(l.Data, 1) }

// usable returns the bytes that the engine takes of one GPU.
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

// room returns the bytes for the cache on the fullest GPU. It is negative if the engine cannot start at all.
func (l Layout) room(m *model.Model) float64 {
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
	n.cache += (c.RequestBytes(limited(m, tokens), l.TokensInFlight()) + l.stateBytes(m) + c.BlockBytes()) * l.stageShare(m) // vLLM reserves a block.
	return n
}

// stateBytes returns what further sequences need beside one long request.
func (l Layout) stateBytes(m *model.Model) float64 {
	switch c := l.Cache(m); {
	case !c.HasState():
		return 0
	case l.Settings.Sequences == 0:
		return float64(l.expectedSequences()-1) * c.SequenceBytes()
	case m.Shape.IsGuess: // A block can be larger than it seems.
		return float64(l.Settings.Sequences) * c.SequenceBytes()
	default: // With less, vLLM would exit.
		return float64(l.Settings.Sequences) * c.BlockBytes()
	}
}

// expectedSequences returns the number of requests whose state must fit if the user has not set a number.
func (l Layout) expectedSequences() int {
	if l.hasFewSequences {
		return 1
	}
	return leastSequences
}

// HasFewSequences reports whether the states of speculative tokens leave memory for fewer requests than a layout usually holds.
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

// layerShare returns the part of the layers that the fullest stage of the pipeline has.
func (l Layout) layerShare(m *model.Model) float64 {
	layers := float64(cmp.Or(m.Shape.Layers, l.Pipeline))
	return math.Ceil(layers/float64(l.Pipeline)) / layers
}

// stageShare returns the part of a block that the fullest stage has. The layers of a group are spread over the whole model.
func (l Layout) stageShare(m *model.Model) float64 {
	group := float64(l.Cache(m).GroupSize())
	const tolerance = 1e-9 // A whole number of layers must not be rounded up.
	return math.Ceil(group*l.layerShare(m)-tolerance) / group
}

func limited(m *model.Model, tokens int) int { return min(tokens, cmp.Or(m.Shape.Context, tokens)) }

// Arithmetic shows the estimate for a request of that many tokens; 0 stands for the usual length. It counts each GPU as if it
// were the fullest one.
func (l Layout) Arithmetic(m *model.Model, tokens int) string {
	tokens = limited(m, cmp.Or(tokens, usefulContext))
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
