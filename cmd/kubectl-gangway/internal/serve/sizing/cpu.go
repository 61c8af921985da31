package sizing

import (
	"cmp"
	"fmt"
	"math"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

const (
	// cpuContext is short, since a CPU takes minutes to read a long prompt.
	cpuContext = 8192
	// processGiB is for vLLM's processes, without the weights and the cache.
	processGiB = 3
)

// CPU is the memory of a model that runs without a GPU.
type CPU struct{ CacheGiB, TotalGiB int }

// FitCPU refuses a model for which no node has the memory. Without any nodes, it cannot tell.
func FitCPU(m *model.Model, nodes []corev1.Node, h Hardware, context int) (CPU, error) {
	tokens := limited(m, cmp.Or(context, cpuContext))
	cache, weights := max(math.Ceil(m.Shape.CacheBytes(tokens, 1)/GiB), 1), math.Ceil(m.MemoryBytes/GiB)
	total, largest := weights+cache+processGiB, 0.0
	for i := range nodes {
		if h.selects(&nodes[i]) {
			largest = max(largest, nodes[i].Status.Allocatable.Memory().AsApproximateFloat64())
		}
	}
	if largest > 0 && total*GiB > largest {
		return CPU{}, fmt.Errorf("%s does not fit: %s of weights + %s of cache + %d GiB for the engine = %s, where the largest node has %s; use a smaller model",
			m.Model, Size(weights*GiB), Size(cache*GiB), processGiB, Size(total*GiB), Size(largest))
	}
	return CPU{CacheGiB: int(cache), TotalGiB: int(total)}, nil
}
