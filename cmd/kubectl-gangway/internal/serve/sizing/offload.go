package sizing

import (
	"math"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// vLLM copies every prompt's KV cache to host memory as soon as it is computed, so the newest part of the offloaded
// cache only duplicates what is still in GPU memory. The offloaded cache is therefore sized in multiples of the GPU
// cache. To compare multiples, run make bench-offload.
const (
	// LeastOffloadMultiple is the smallest ratio of offloaded KV cache to GPU cache that is worth the host memory.
	LeastOffloadMultiple = 1.5
	// BestOffloadMultiple is the ratio of offloaded KV cache to GPU cache beyond which more host memory helps little.
	BestOffloadMultiple = 4
)

// HostMemory calculates how much host memory a Pod needs. The offloaded KV cache sizes in its methods are per
// data-parallel rank.
type HostMemory struct {
	Layout Layout
	// OtherGiB is the host memory that the Pod needs regardless of its number of GPUs.
	OtherGiB int
}

// hostGiBOfGPU is the host memory for the processes that drive one GPU.
const hostGiBOfGPU = 6

// PodGiB returns the memory that a Pod needs if the offloaded cache has the given size.
func (h HostMemory) PodGiB(cacheBytes float64) int {
	l := h.Layout
	offloadedByGPU := l.Settings.OffloadedBytes + cacheBytes/l.gpusOfEngine()
	return (hostGiBOfGPU+int(math.Ceil(offloadedByGPU/GiB)))*l.gpusOfPod() + h.OtherGiB
}

// CacheOfPod returns the part of an offloaded cache that each Pod allocates. A Pod with several data-parallel ranks has several caches.
func (h HostMemory) CacheOfPod(cacheBytes float64) float64 {
	return cacheBytes / h.Layout.gpusOfEngine() * float64(h.Layout.gpusOfPod())
}

// LargestCache returns the largest offloaded cache, in whole GiB per GPU, that is no larger than wanted and fits into a Pod's memory.
func (h HostMemory) LargestCache(wanted, podBytes float64) float64 {
	l := h.Layout
	free := (podBytes - float64(h.PodGiB(0))*GiB) / float64(l.gpusOfPod())
	return max(0, math.Floor(min(wanted/l.gpusOfEngine(), free)/GiB)) * GiB * l.gpusOfEngine()
}

// RoundUp returns the smallest offloaded cache, in whole GiB per GPU, that has at least the given size.
func (h HostMemory) RoundUp(cacheBytes float64) float64 {
	gpus := h.Layout.gpusOfEngine()
	return math.Ceil(cacheBytes/gpus/GiB) * GiB * gpus
}

// GPUCache returns the size of an offloaded cache that holds as many tokens as the GPUs do. The result is zero or negative if the
// model does not fit. If sharesCopies is true and all GPUs hold the same cache, the engine stores only one copy per node.
func (l Layout) GPUCache(m *model.Model, sharesCopies bool) float64 {
	s := l.Settings
	isIdentical := m.Shape.HasOnlyLatentAttention() && m.Draft == nil && l.Pipeline == 1 && s.ContextParts <= 1 && s.CacheParts <= 1
	if sharesCopies && isIdentical {
		return l.cacheCapacity(m) * math.Ceil(float64(l.Tensor)/float64(l.gpusOfPod()))
	}
	return l.cacheCapacity(m) * l.gpusOfEngine()
}

// Engines returns the number of data-parallel ranks, each of which offloads its own cache.
func (l Layout) Engines() int { return max(l.Data/max(l.Settings.ContextParts, 1), 1) }

// gpusOfEngine returns the number of GPUs among which vLLM divides one offloaded cache.
func (l Layout) gpusOfEngine() float64 {
	return float64(l.Tensor * l.Pipeline * max(l.Settings.ContextParts, 1))
}

func (l Layout) gpusOfPod() int { return l.GPUs / l.Nodes }
