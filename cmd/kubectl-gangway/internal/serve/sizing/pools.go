package sizing

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// The resources of GPUs.
const (
	NVIDIA corev1.ResourceName = "nvidia.com/gpu"
	AMD    corev1.ResourceName = "amd.com/gpu"
)

// GiB is the unit of memory. It is also what the makers of GPUs call a GB.
const GiB = 1 << 30

// memoryLabels have the memory of one GPU, as the vendors' operators write it: NVIDIA's in MiB, and AMD's as in 192G.
var memoryLabels = map[corev1.ResourceName][]string{
	NVIDIA: {"nvidia.com/gpu.memory"},
	AMD:    {"amd.com/gpu.vram", "beta.amd.com/gpu.vram"},
}

// Pool is a set of nodes with the same GPUs.
type Pool struct {
	Resource corev1.ResourceName
	// Memory is that of one GPU, in bytes.
	Memory      float64
	GPUsPerNode int
	// Nodes is their number. For a pool that IsAssumed, it is the most that a model may take.
	Nodes     int
	IsAssumed bool
	// Label and LabelValue select these nodes. They are empty if the cluster has no other GPUs of the vendor.
	Label, LabelValue string
	// IsTainted says that nodes have a taint with the name of the Resource.
	IsTainted bool
}

// Hardware is what the user says about the nodes.
type Hardware struct {
	// Resource limits the choice to one vendor.
	Resource corev1.ResourceName
	// GPUMemory overrides what the nodes state, in bytes.
	GPUMemory    float64
	NodeSelector map[string]string
	// Tolerated are keys of taints.
	Tolerated []string
}

// Pools returns the pools on which a model may run. It looks at what the nodes have, and not at what is free, so that the
// choice is the same tomorrow. With GPUMemory and without such nodes it assumes some, as an autoscaler would add them.
func Pools(nodes []corev1.Node, h Hardware) ([]Pool, error) {
	var pools []Pool
	var obstacle error
	for _, resource := range []corev1.ResourceName{NVIDIA, AMD} {
		if h.Resource != "" && h.Resource != resource {
			continue
		}
		found, err := poolsOf(resource, nodes, h)
		pools, obstacle = append(pools, found...), cmp.Or(obstacle, err)
	}
	switch {
	case len(pools) > 0:
		return pools, nil
	case obstacle != nil:
		return nil, obstacle
	case h.GPUMemory > 0:
		return []Pool{{Resource: cmp.Or(h.Resource, NVIDIA), Memory: h.GPUMemory, GPUsPerNode: 8, Nodes: 8, IsAssumed: true}}, nil
	}
	which := "no node"
	if len(h.NodeSelector) > 0 {
		which += " with " + labels.Set(h.NodeSelector).String()
	}
	return nil, fmt.Errorf("%s offers %s: add --cpu to run a small model without a GPU, or --gpu-memory if an autoscaler adds such nodes",
		which, cmp.Or(h.Resource, NVIDIA+" or "+AMD))
}

// poolsOf also returns why it has left out a node, if the user can change that.
func poolsOf(resource corev1.ResourceName, nodes []corev1.Node, h Hardware) (pools []Pool, obstacle error) {
	counts, memories, isTainted := map[Pool]int{}, map[float64]bool{}, false
	for i := range nodes {
		node := &nodes[i]
		gpus := node.Status.Allocatable[resource]
		if gpus.Value() <= 0 || !h.selects(node) {
			continue
		}
		pool := Pool{Resource: resource, GPUsPerNode: int(min(gpus.Value(), 1024)), Memory: h.GPUMemory}
		if shares, _ := strconv.Atoi(node.Labels["nvidia.com/gpu.replicas"]); shares > 1 {
			pool.GPUsPerNode = 1 // With time slicing, two units of the resource can be the same GPU.
		}
		if pool.Memory == 0 {
			pool.Label, pool.LabelValue, pool.Memory = statedMemory(node, resource)
		}
		memories[pool.Memory] = true
		switch taint := h.untolerated(node); {
		case taint != "":
			obstacle = fmt.Errorf("the nodes with GPUs have taints, such as %s on %s: add --tolerate=%[1]s if you may use them", taint, node.Name)
		case pool.Memory == 0:
			obstacle = cmp.Or(obstacle, fmt.Errorf("no node states the memory of its GPUs in the label %s: add it for one GPU, as in --gpu-memory=80Gi",
				memoryLabels[resource][0]))
		default:
			counts[pool]++
			isTainted = isTainted || slices.ContainsFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == string(resource) })
		}
	}
	for _, pool := range slices.SortedFunc(maps.Keys(counts), comparePools) {
		pool.Nodes, pool.IsTainted = counts[pool], isTainted
		if len(memories) == 1 {
			pool.Label, pool.LabelValue = "", ""
		}
		pools = append(pools, pool)
	}
	return pools, obstacle
}

func comparePools(a, b Pool) int {
	return cmp.Or(cmp.Compare(a.Memory, b.Memory), cmp.Compare(a.GPUsPerNode, b.GPUsPerNode), cmp.Compare(a.Label, b.Label))
}

func (h Hardware) selects(node *corev1.Node) bool {
	return labels.SelectorFromSet(h.NodeSelector).Matches(labels.Set(node.Labels))
}

// untolerated returns the key of a taint that reserves a node for others. Those of Kubernetes, as in a drain, pass.
func (h Hardware) untolerated(node *corev1.Node) string {
	for _, taint := range node.Spec.Taints {
		isForGPUs := taint.Key == string(NVIDIA) || taint.Key == string(AMD)
		passes := taint.Effect == corev1.TaintEffectPreferNoSchedule || strings.HasPrefix(taint.Key, "node.kubernetes.io/")
		if !isForGPUs && !passes && !slices.Contains(h.Tolerated, taint.Key) {
			return taint.Key
		}
	}
	return ""
}

func statedMemory(node *corev1.Node, resource corev1.ResourceName) (label, value string, bytes float64) {
	for _, label := range memoryLabels[resource] {
		value := node.Labels[label]
		text := value
		if resource == NVIDIA {
			text += "Mi"
		}
		if bytes, err := ParseMemory(text); err == nil {
			return label, value, bytes
		}
	}
	return "", "", 0
}

// ParseMemory reads the memory of a GPU, such as 80, 80GB, 80Gi or 81559Mi.
func ParseMemory(text string) (bytes float64, err error) {
	digits := strings.TrimRight(text, "GMiBgmb ")
	units := map[string]float64{"": GiB, "g": GiB, "m": 1 << 20}
	n, err := strconv.ParseFloat(digits, 64)
	bytes = n * units[strings.Trim(strings.ToLower(text[len(digits):]), "ib ")]
	if isPlausible := bytes >= GiB && bytes <= 4096*GiB; err != nil || !isPlausible {
		return 0, errors.New("use the memory of one GPU, such as 24Gi or 80Gi")
	}
	return bytes, nil
}
