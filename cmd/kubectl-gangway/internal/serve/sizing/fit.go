// Package sizing estimates how many GPUs a model needs, how to split the model across them, and which nodes can run it.
//
// A layout fits if each GPU has enough memory for its part of the weights, for the engine's overhead, and for the KV
// cache of one long request. A model with recurrent state (such as Mamba) also needs memory for the state of a few
// sequences. Among equally suitable layouts that fit, the one with the fewest nodes and then the fewest GPUs wins. The
// engine uses all remaining memory for its KV cache.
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

// usefulContext is the context window, in tokens, that sizing adds GPUs to reach. A model is rejected if not even
// leastContext tokens fit.
const usefulContext, leastContext = 16384, 4096

// Layout describes how one replica of a model is spread over nodes and GPUs.
type Layout struct {
	Pool Pool
	// Nodes is the number of Pods in a replica, and GPUs is their total number of GPUs.
	Nodes, GPUs int
	// Tensor, Pipeline and Data are the tensor-, pipeline- and data-parallel sizes.
	Tensor, Pipeline, Data int
	// IsExpertParallel is true if each GPU is a data-parallel rank, and only the experts are split across GPUs.
	IsExpertParallel bool
	Settings         Settings
	// Assignments are the flavors of the model's Kueue queue that can run a replica.
	Assignments []kueueflavors.Assignment

	// quotaReplicas is how many replicas the Assignments have GPU quota for. It is meaningless if isUncovered is true, which means that the
	// queue does not cover the GPU resource.
	quotaReplicas int
	isUncovered   bool
	// hasFewSequences is true if the layout only needs to hold the recurrent state of one request, instead of
	// leastSequences requests.
	hasFewSequences bool
}

// Constraints holds the sizing choices that the user has made. A zero field leaves that choice to the estimate.
type Constraints struct {
	Settings Settings
	// NoPipeline is the reason why the engine cannot use pipeline parallelism for the model, or "" if it can.
	NoPipeline string

	GPUs, Nodes, Context int
	ExpertParallel       bool
	// Replicas is the number of replicas that the nodes should be able to run.
	Replicas int
}

// Fit returns a layout that fits the model. Among the most suitable layouts, it chooses the smallest. If the user has
// set the number of GPUs, Fit returns a layout even if the model does not fit, because engine flags can save memory.
func Fit(m *model.Model, pools []Pool, constraints Constraints) (Layout, error) {
	candidates := layouts(m, pools, constraints)
	if len(candidates) == 0 && constraints.ExpertParallel {
		return Layout{}, fmt.Errorf("the nodes cannot provide multiple GPUs for one replica that evenly divide its %s, because %s: "+
			"change or omit --gpus, --nodes and --expert-parallel",
			describeExperts(m), describe(slices.MaxFunc(pools, compareTotals)))
	}
	if len(candidates) == 0 && constraints.NoPipeline != "" && constraints.GPUs+constraints.Nodes > 0 {
		return Layout{}, fmt.Errorf("%s cannot run on %s, because %s, "+
			"its attention heads must be divided evenly, and %s: change or omit --gpus and --nodes",
			m.Model, constraints, constraints.NoPipeline, describe(slices.MaxFunc(pools, compareTotals)))
	}
	if len(candidates) == 0 {
		return Layout{}, fmt.Errorf("the nodes cannot provide %s for one replica in an even split, because %s: change or omit --gpus, --nodes and the parallel sizes",
			constraints, describe(slices.MaxFunc(pools, compareTotals)))
	}
	if l, fits := constraints.firstFit(m, candidates); fits {
		return constraints.withoutAddedStages(m, candidates, l), nil
	}
	largest := slices.MaxFunc(candidates, func(a, b Layout) int {
		return cmp.Compare(a.usable(m)*float64(a.GPUs), b.usable(m)*float64(b.GPUs))
	})
	if constraints.GPUs > 0 {
		return largest, nil
	}
	lower := "--context-length"
	if m.Speculation.ExtraStates > 0 && largest.Cache(m).HasState() {
		lower += " or number of speculative tokens"
	}
	if constraints.Settings.Sequences > 0 && largest.Cache(m).HasState() {
		lower += " or number of sequences"
	}
	return Layout{}, fmt.Errorf("%s does not fit: %s, and %s; use a quantized or smaller model, a lower %s, or more nodes, or override the estimate with --gpus",
		m.Model, largest.Arithmetic(m, cmp.Or(constraints.Context, leastContext)), describe(largest.Pool), lower)
}

// firstFit returns the first candidate that fits the user's context window. If the user has not set one, it tries
// usefulContext and then leastContext. Speculative tokens multiply each request's recurrent state, so as a last resort,
// a model that uses them may run fewer concurrent requests instead of being rejected.
func (c Constraints) firstFit(m *model.Model, candidates []Layout) (_ Layout, fits bool) {
	contexts, fewSequences := []int{usefulContext, leastContext}, []bool{false}
	if c.Context > 0 {
		contexts = []int{c.Context}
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

// layouts returns all layouts that the pools and the user's constraints allow, in order of preference.
func layouts(m *model.Model, pools []Pool, constraints Constraints) (all []Layout) {
	for _, pool := range pools {
		for nodes := 1; nodes <= pool.Nodes; nodes++ {
			for each := 1; each <= pool.GPUsPerNode; each++ {
				// Unless the user has set the number of GPUs or nodes, a multi-node replica uses whole nodes. Unless
				// the user has set the number of GPUs, a replica that uses only some of a node's GPUs must use a power
				// of two, because other counts would leave GPUs that no other model can use.
				isUsual := each == pool.GPUsPerNode || (nodes == 1 || constraints.Nodes > 0) && each&(each-1) == 0
				isRequested := constraints.GPUs == nodes*each || constraints.GPUs == 0 && isUsual
				if !isRequested || cmp.Or(constraints.Nodes, nodes) != nodes {
					continue
				}
				if l, isOffered := constraints.divide(m, pool, nodes, each).withAssignments(); isOffered {
					all = append(all, l)
				}
			}
		}
	}
	all = slices.DeleteFunc(all, func(l Layout) bool { return !l.isAccepted(m) })
	slices.SortStableFunc(all, constraints.compareLayouts)
	return all
}

// divide chooses the parallel sizes for a replica with the given nodes and GPUs per node. By default, tensor
// parallelism stays within a node, where the interconnect is fast, and pipeline parallelism covers the remaining GPUs.
func (c Constraints) divide(m *model.Model, pool Pool, nodes, gpusOfNode int) Layout {
	l := Layout{Pool: pool, Nodes: nodes, GPUs: nodes * gpusOfNode, Tensor: 1, Pipeline: 1, Data: 1, Settings: c.Settings}
	switch {
	case c.Settings.Tensor > 0:
		l.Tensor, l.Pipeline, l.Data = c.Settings.Tensor, c.Settings.Pipeline, c.Settings.Data
	case c.ExpertParallel:
		l.Data, l.IsExpertParallel, l.Settings.CopiesExperts = l.GPUs, true, false
	case c.NoPipeline != "":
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

// isAccepted reports whether the engines can split the model with the layout's parallel sizes. Sizes that the user has
// set are not checked.
func (l Layout) isAccepted(m *model.Model) bool {
	switch {
	case l.Settings.Tensor > 0:
		return true
	case l.IsExpertParallel:
		return l.GPUs > 1 && m.Experts.Count%l.GPUs == 0
	}
	return m.Divides(l.Tensor) && (!m.Shape.IsKnown() || l.Pipeline <= m.Shape.Layers)
}

func (c Constraints) String() string {
	switch {
	case c.Nodes == 0:
		return words.Count(c.GPUs, "GPU")
	case c.GPUs == 0:
		return words.Count(c.Nodes, "node")
	}
	return words.Count(c.GPUs, "GPU") + " on " + words.Count(c.Nodes, "node")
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

// Size formats a number of bytes in MiB or GiB for messages.
func Size(bytes float64) string {
	if bytes < GiB {
		return fmt.Sprintf("%.0f MiB", bytes/(1<<20))
	}
	return fmt.Sprintf("%g GiB", math.Round(10*bytes/GiB)/10)
}
