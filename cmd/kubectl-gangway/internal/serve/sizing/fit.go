// Package sizing estimates how many GPUs a model needs, and how to divide it among them.
//
// A layout fits if each GPU has room for its part of the weights, for the engine's own needs, and for the cache of one
// long request. Of those that fit, the one with the fewest nodes and then the fewest GPUs wins. The engine gives all
// further memory to its cache.
package sizing

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	// usableShare is the part of a GPU's memory that vLLM takes by default.
	usableShare = 0.92
	// engineBytes are for activations, graphs and buffers on each GPU. An encoder for images takes as much again.
	engineBytes = 1.5 * GiB
	// A model gets more GPUs until usefulContext fits. It is refused if not even leastContext does.
	usefulContext, leastContext = 16384, 4096
	// unknownCacheShare stands for the cache of a model without a known shape, as a part of its weights.
	unknownCacheShare = 0.1
)

// Layout is how one replica of a model runs.
type Layout struct {
	Pool Pool
	// Nodes is the number of Pods, and GPUs what they have together.
	Nodes, GPUs int
	// Tensor and Pipeline are the parallel sizes.
	Tensor, Pipeline int
	// IsExpertParallel says that each GPU is a data-parallel rank, and that only the experts are divided. Both sizes are then 1.
	IsExpertParallel bool
}

// Wish has what the user has fixed. A field is 0 if the choice is free.
type Wish struct {
	GPUs, Nodes, Context int
	ExpertParallel       bool
}

// Fit returns the smallest layout that fits. If the user has fixed the GPUs, it returns one also if it does not fit, because
// flags of the engine can save memory.
func Fit(m *model.Model, pools []Pool, wish Wish) (Layout, error) {
	candidates := layouts(m, pools, wish)
	if len(candidates) == 0 && wish.ExpertParallel {
		return Layout{}, fmt.Errorf("the nodes cannot give one replica several GPUs with equal parts of its %s, since %s: change or leave out --gpus, --nodes and --expert-parallel",
			describeExperts(m), describe(slices.MaxFunc(pools, compareTotals)))
	}
	if len(candidates) == 0 {
		return Layout{}, fmt.Errorf("the nodes cannot give one replica %s in equal parts, since %s: change or leave out --gpus, --nodes and the parallel sizes",
			wish, describe(slices.MaxFunc(pools, compareTotals)))
	}
	contexts := []int{usefulContext, leastContext}
	if wish.Context > 0 {
		contexts = []int{wish.Context}
	}
	for _, tokens := range contexts {
		if i := slices.IndexFunc(candidates, func(l Layout) bool { return l.Holds(m, tokens) }); i >= 0 {
			return candidates[i], nil
		}
	}
	largest := slices.MaxFunc(candidates, func(a, b Layout) int { return cmp.Compare(a.usable(), b.usable()) })
	if wish.GPUs > 0 {
		return largest, nil
	}
	return Layout{}, fmt.Errorf("%s does not fit: %s, and %s; use a quantized or smaller model, a lower --context-length, or more nodes, or insist with --gpus",
		m.Model, largest.Arithmetic(m, contexts[len(contexts)-1]), describe(largest.Pool))
}

// layouts returns those that the nodes and the user allow, the smallest first.
func layouts(m *model.Model, pools []Pool, wish Wish) (all []Layout) {
	for _, pool := range pools {
		for nodes := 1; nodes <= pool.Nodes; nodes++ {
			for each := 1; each <= pool.GPUsPerNode; each++ {
				// Several nodes are taken whole. Within one node, odd numbers would leave GPUs that no other model can use.
				isUsual := each == pool.GPUsPerNode || (nodes == 1 || wish.Nodes > 0) && each&(each-1) == 0
				isWished := wish.GPUs == nodes*each || wish.GPUs == 0 && isUsual
				if isWished && cmp.Or(wish.Nodes, nodes) == nodes {
					all = append(all, divide(m, pool, nodes, each))
				}
			}
		}
	}
	if wish.ExpertParallel {
		all = slices.DeleteFunc(all, func(l Layout) bool { return l.GPUs == 1 || m.Experts.Count%l.GPUs != 0 })
		for i := range all {
			all[i].Tensor, all[i].Pipeline, all[i].IsExpertParallel = 1, 1, true
		}
	}
	all = slices.DeleteFunc(all, func(l Layout) bool { return m.Shape.IsKnown() && l.Pipeline > m.Shape.Layers })
	slices.SortStableFunc(all, wish.prefer)
	return all
}

// divide keeps tensor parallelism within a node, where the links are fast. A pipeline takes the rest.
func divide(m *model.Model, pool Pool, nodes, gpusOfNode int) Layout {
	tensor := gpusOfNode
	for gpusOfNode%tensor != 0 || !m.Shape.Divides(tensor) {
		tensor--
	}
	gpus := nodes * gpusOfNode
	return Layout{Pool: pool, Nodes: nodes, GPUs: gpus, Tensor: tensor, Pipeline: gpus / tensor}
}

// Holds reports whether the layout has room for a request of that many tokens, or for the longest that the model takes.
func (l Layout) Holds(m *model.Model, tokens int) bool {
	weights, cache, engine := l.needs(m, tokens)
	return weights+cache+engine <= l.usable()
}

// Context returns the number of tokens in the longest request that has room, or 0 if that is not known.
func (l Layout) Context(m *model.Model) int {
	if !m.Shape.IsKnown() {
		return 0
	}
	return sort.Search(m.Shape.Context, func(tokens int) bool { return !l.Holds(m, tokens+1) })
}

func (l Layout) usable() float64 { return usableShare * l.Pool.Memory * float64(l.GPUs) }

// needs returns bytes for all GPUs together, as if each were the fullest one.
func (l Layout) needs(m *model.Model, tokens int) (weights, cache, engine float64) {
	engine = engineBytes * float64(l.GPUs)
	if m.Shape.HasVision {
		engine *= 2
	}
	if !m.Shape.IsKnown() {
		return m.MemoryBytes, unknownCacheShare * m.MemoryBytes, engine
	}
	if l.IsExpertParallel {
		ranks := float64(l.GPUs)
		return m.MemoryBytes + min(m.Experts.OtherBytes, m.MemoryBytes)*(ranks-1), m.Shape.CacheBytes(limited(m, tokens), 1) * ranks, engine
	}
	layersOfStage := float64(m.Shape.Layers) / float64(l.Pipeline)
	unevenness := math.Ceil(layersOfStage) / layersOfStage
	cache = m.Shape.CacheBytes(limited(m, tokens), l.Tensor) * float64(l.Tensor)
	return m.MemoryBytes * unevenness, cache * unevenness, engine
}

func limited(m *model.Model, tokens int) int { return min(tokens, cmp.Or(m.Shape.Context, tokens)) }

// Arithmetic shows the estimate for a request of that many tokens; 0 stands for the usual length.
func (l Layout) Arithmetic(m *model.Model, tokens int) string {
	tokens = limited(m, cmp.Or(tokens, usefulContext))
	weights, cache, engine := l.needs(m, tokens)
	ofCache := fmt.Sprintf("of cache for %d tokens", tokens)
	if !m.Shape.IsKnown() {
		ofCache = "as a guess for the cache"
	} else if l.IsExpertParallel {
		ofCache += " on each rank"
	}
	return fmt.Sprintf("%s of weights + %s %s + %s for the engine = %s, where %d x %s give %s",
		Size(weights), Size(cache), ofCache, Size(engine), Size(weights+cache+engine), l.GPUs, Size(l.Pool.Memory), Size(l.usable()))
}

func (w Wish) String() string {
	switch {
	case w.Nodes == 0:
		return words.Count(w.GPUs, "GPU")
	case w.GPUs == 0:
		return words.Count(w.Nodes, "node")
	}
	return words.Count(w.GPUs, "GPU") + " on " + words.Count(w.Nodes, "node")
}

func compareTotals(a, b Pool) int { return cmp.Compare(a.Nodes*a.GPUsPerNode, b.Nodes*b.GPUsPerNode) }

func describeExperts(m *model.Model) string {
	if m.Experts.Count == 0 {
		return "experts"
	}
	return words.Count(m.Experts.Count, "expert")
}

func describe(p Pool) string {
	return fmt.Sprintf("the largest set of equal nodes has %s with %s each", words.Count(p.Nodes, "node"), words.Count(p.GPUsPerNode, "GPU"))
}

// Size returns a number of bytes for people.
func Size(bytes float64) string {
	if bytes < GiB {
		return fmt.Sprintf("%.0f MiB", bytes/(1<<20))
	}
	return fmt.Sprintf("%g GiB", math.Round(10*bytes/GiB)/10)
}
