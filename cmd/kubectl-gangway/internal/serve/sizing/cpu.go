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
	// cpuContext is short, since a CPU takes minutes to read a long prompt.
	cpuContext = 8192
	// cpuSequences and cpuTokensInFlight are vLLM's defaults.
	cpuSequences, cpuTokensInFlight = 128, 4096
	// processGiB is for vLLM's processes, without the weights and the cache.
	processGiB = 3
)

// CPU is the memory of a model that runs without a GPU.
type CPU struct {
	CacheGiB, TotalGiB int
	// Sequences is how many requests of a model with a state have room at once. It is 0 for other models.
	Sequences int
	// Assignments are the flavors of the model's queue that can run it, and Terms exclude the other flavors.
	Assignments []kueueflavors.Assignment
	Terms       []gpulabels.Term
}

// FitCPU refuses a model for which no node has the memory. Without any nodes, it cannot tell.
func FitCPU(m *model.Model, nodes []corev1.Node, h Hardware, wish Constraints) (CPU, error) {
	l := Layout{Tensor: 1, Settings: wish.Settings}
	c, tokens := l.Cache(m), limited(m, cmp.Or(wish.Context, cpuContext))
	bytes := c.RequestBytes(tokens, cpuTokensInFlight) + l.draftCache(m, tokens) + l.stateBytes(m) + c.BlockBytes()
	cache, weights := max(math.Ceil(cmp.Or(wish.Settings.CacheBytes, bytes)/GiB), 1), math.Ceil((wish.Settings.weights(m)+DraftBytes(m))/GiB)
	total, largest := weights+cache+processGiB, 0.0
	cpu := CPU{CacheGiB: int(cache), TotalGiB: int(total), Sequences: l.sequences(c, cache*GiB, cpuSequences)}
	if h.Queue != nil {
		var err error
		if cpu.Assignments, cpu.Terms, err = h.placeCPUInQueue(nodes, total*GiB); err != nil {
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
