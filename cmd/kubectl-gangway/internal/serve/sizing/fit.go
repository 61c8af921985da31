// Package sizing estimates how many GPUs a model needs, and how to divide it among them.
//
// A layout fits if each GPU has room for its part of the weights, for the engine's own needs, and for the cache of one
// long request. A model with a state also needs that of a few sequences. Of those that fit, the one with the fewest nodes and then the fewest GPUs wins. The engine gives all
// further memory to its cache.
package sizing

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/words"
)

// A model gets more GPUs until usefulContext fits. It is refused if not even leastContext does.
const usefulContext, leastContext = 16384, 4096

// Layout is how one replica of a model runs.
type Layout struct {
	Pool Pool
	// Nodes is the number of Pods, and GPUs what they have together.
	Nodes, GPUs int
	// Tensor, Pipeline and Data are the parallel sizes.
	Tensor, Pipeline, Data int
	// IsExpertParallel says that each GPU is a data-parallel rank, and that only the experts are divided.
	IsExpertParallel bool
	Settings         Settings
	// Assignments are the flavors of the model's queue that can run a replica.
	Assignments []kueueflavors.Assignment

	// quotaReplicas is how many replicas the Assignments have GPU quota for. It is meaningless if isUncovered is true, which means that the
	// queue does not cover the GPU resource.
	quotaReplicas int
	isUncovered   bool
	// hasFewSequences reports whether the layout is only expected to hold the state of one request.
	hasFewSequences bool
}

// Constraints are the values that the user has specified. A field is 0 if the choice is free.
type Constraints struct {
	Settings Settings
	// NoPipeline says why the engine cannot divide the layers of the model among stages. It is empty if the engine can.
	NoPipeline string

	GPUs, Nodes, Context int
	ExpertParallel       bool
	// Replicas is how many the nodes should hold.
	Replicas int
}

// Fit returns the smallest layout that fits. If the user has fixed the GPUs, it returns one also if it does not fit, because
// flags of the engine can save memory.
func Fit(m *model.Model, pools []Pool, wish Constraints) (Layout, error) {
	candidates := layouts(m, pools, wish)
	if len(candidates) == 0 && wish.ExpertParallel {
		return Layout{}, fmt.Errorf("the nodes cannot provide multiple GPUs for one replica that evenly divide its %s, because %s: "+
			"change or omit --gpus, --nodes and --expert-parallel",
			describeExperts(m), describe(slices.MaxFunc(pools, compareTotals)))
	}
	if len(candidates) == 0 && wish.NoPipeline != "" && wish.GPUs+wish.Nodes > 0 {
		return Layout{}, fmt.Errorf("%s cannot run on %s, because %s, "+
			"its attention heads must be divided evenly, and %s: change or omit --gpus and --nodes",
			m.Model, wish, wish.NoPipeline, describe(slices.MaxFunc(pools, compareTotals)))
	}
	if len(candidates) == 0 {
		return Layout{}, fmt.Errorf("the nodes cannot provide %s for one replica in an even split, because %s: change or omit --gpus, --nodes and the parallel sizes",
			wish, describe(slices.MaxFunc(pools, compareTotals)))
	}
	if l, fits := wish.firstFit(m, candidates); fits {
		return wish.withoutAddedStages(m, candidates, l), nil
	}
	largest := slices.MaxFunc(candidates, func(a, b Layout) int {
		return cmp.Compare(a.usable(m)*float64(a.GPUs), b.usable(m)*float64(b.GPUs))
	})
	if wish.GPUs > 0 {
		return largest, nil
	}
	lower := "--context-length"
	if m.Speculation.ExtraStates > 0 && largest.Cache(m).HasState() {
		lower += " or number of speculative tokens"
	}
	if wish.Settings.Sequences > 0 && largest.Cache(m).HasState() {
		lower += " or number of sequences"
	}
	return Layout{}, fmt.Errorf("%s does not fit: %s, and %s; use a quantized or smaller model, a lower %s, or more nodes, or override the estimate with --gpus",
		m.Model, largest.Arithmetic(m, cmp.Or(wish.Context, leastContext)), describe(largest.Pool), lower)
}

// firstFit returns the first candidate that holds a useful context window, or else the smallest acceptable one. Speculative tokens
// multiply the state of each request, so a model with them may run fewer requests at once rather than be refused.
func (w Constraints) firstFit(m *model.Model, candidates []Layout) (_ Layout, fits bool) {
	contexts, fewSequences := []int{usefulContext, leastContext}, []bool{false}
	if w.Context > 0 {
		contexts = []int{w.Context}
	}
	if m.Speculation.ExtraStates > 0 {
		fewSequences = append(fewSequences, true)
	}
	for _, hasFewSequences := range fewSequences {
		for _, tokens := range contexts {
			for _, l := range candidates {
				l.hasFewSequences = hasFewSequences
				if l.FitsRequest(m, tokens) {
					return l, true
				}
			}
		}
	}
	return Layout{}, false
}

// layouts returns those that the nodes and the user allow, the smallest first.
func layouts(m *model.Model, pools []Pool, wish Constraints) (all []Layout) {
	for _, pool := range pools {
		for nodes := 1; nodes <= pool.Nodes; nodes++ {
			for each := 1; each <= pool.GPUsPerNode; each++ {
				// Several nodes are taken whole. Within one node, odd numbers would leave GPUs that no other model can use.
				isUsual := each == pool.GPUsPerNode || (nodes == 1 || wish.Nodes > 0) && each&(each-1) == 0
				isWished := wish.GPUs == nodes*each || wish.GPUs == 0 && isUsual
				if !isWished || cmp.Or(wish.Nodes, nodes) != nodes {
					continue
				}
				if l, isOffered := wish.divide(m, pool, nodes, each).withAssignments(); isOffered {
					all = append(all, l)
				}
			}
		}
	}
	all = slices.DeleteFunc(all, func(l Layout) bool { return !l.isAccepted(m) })
	slices.SortStableFunc(all, wish.prefer)
	return all
}

// divide keeps tensor parallelism within a node, where the links are fast. A pipeline takes the rest.
func (w Constraints) divide(m *model.Model, pool Pool, nodes, gpusOfNode int) Layout {
	l := Layout{Pool: pool, Nodes: nodes, GPUs: nodes * gpusOfNode, Tensor: 1, Pipeline: 1, Data: 1, Settings: w.Settings}
	switch {
	case w.Settings.Tensor > 0:
		l.Tensor, l.Pipeline, l.Data = w.Settings.Tensor, w.Settings.Pipeline, w.Settings.Data
	case w.ExpertParallel:
		l.Data, l.IsExpertParallel, l.Settings.CopiesExperts = l.GPUs, true, false
	case w.NoPipeline != "":
		l.Tensor = l.GPUs
	default:
		l.Tensor = gpusOfNode
		for gpusOfNode%l.Tensor != 0 || !m.Divides(l.Tensor) {
			l.Tensor--
		}
		l.Pipeline = l.GPUs / l.Tensor
	}
	return l
}

// isAccepted reports whether the engines can divide the model in this way. The user answers for sizes of their own.
func (l Layout) isAccepted(m *model.Model) bool {
	switch {
	case l.Settings.Tensor > 0:
		return true
	case l.IsExpertParallel:
		return l.GPUs > 1 && m.Experts.Count%l.GPUs == 0
	}
	return m.Divides(l.Tensor) && (!m.Shape.IsKnown() || l.Pipeline <= m.Shape.Layers)
}

func (w Constraints) String() string {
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
	return fmt.Sprintf("the largest set of identical nodes has %s with %s each", words.Count(p.Nodes, "node"), words.Count(p.GPUsPerNode, "GPU"))
}

// Size returns a number of bytes for people.
func Size(bytes float64) string {
	if bytes < GiB {
		return fmt.Sprintf("%.0f MiB", bytes/(1<<20))
	}
	return fmt.Sprintf("%g GiB", math.Round(10*bytes/GiB)/10)
}
