package sizing

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

const (
	// cpuContext is the default context window on CPUs. It is short, because a CPU takes minutes to process a long
	// prompt.
	cpuContext = 8192
	// cpuSequences and cpuTokensInFlight are vLLM's defaults on CPUs for the number of concurrent sequences and
	// scheduled tokens.
	cpuSequences, cpuTokensInFlight = 128, 4096
	// processGiB is the memory for vLLM's processes, excluding the weights and the KV cache.
	processGiB = 3
)

// CPU holds the memory estimate and Kueue placement for a model that runs without a GPU.
type CPU struct {
	CacheGiB, TotalGiB int
	// Sequences is the number of concurrent requests that fit if the model has recurrent state. It is 0 for other
	// models.
	Sequences int
	// Assignments are the flavors of the model's Kueue queue that can run the model. Terms are node affinity terms that
	// exclude the other flavors.
	Assignments []kueueflavors.Assignment
	Terms       []gpulabels.Term
}

// FitCPU estimates the memory that a model needs without a GPU, and returns an error if no eligible node has that much.
// The check is skipped if no eligible node is known.
func FitCPU(m *model.Model, nodes []corev1.Node, h Hardware, constraints Constraints) (CPU, error) {
	l := Layout{Tensor: 1, Settings: constraints.Settings}
	c, tokens := l.Cache(m), capToContext(m, cmp.Or(constraints.Context, cpuContext))
	bytes := c.RequestBytes(tokens, cpuTokensInFlight) + l.draftCache(m, tokens) + l.stateBytes(m) + c.BlockBytes()
	cache, weights := max(math.Ceil(cmp.Or(constraints.Settings.CacheBytes, bytes)/GiB), 1), math.Ceil((constraints.Settings.weights(m)+DraftBytes(m))/GiB)
	total, largest := weights+cache+processGiB, 0.0
	cpu := CPU{CacheGiB: int(cache), TotalGiB: int(total), Sequences: l.sequences(c, cache*GiB, cpuSequences)}
	if h.Queue != nil {
		var err error
		if cpu.Assignments, cpu.Terms, err = h.chooseCPUFlavors(nodes, total*GiB); err != nil {
			return CPU{}, err
		}
	}
	for i := range nodes {
		isOffered := h.Queue == nil || slices.ContainsFunc(cpu.Assignments, func(a kueueflavors.Assignment) bool { return selectsNode(a, &nodes[i]) })
		if h.selects(&nodes[i]) && isOffered {
			largest = max(largest, nodes[i].Status.Allocatable.Memory().AsApproximateFloat64())
		}
	}
	if largest > 0 && total*GiB > largest {
		return CPU{}, fmt.Errorf("%s does not fit: %s of weights + %s of KV cache + %d GiB for the engine = %s, but the largest node has %s; use a smaller model",
			m.Model, Size(weights*GiB), Size(cache*GiB), processGiB, Size(total*GiB), Size(largest))
	}
	return cpu, nil
}
