package sizing

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Pool is a set of GPU nodes on which a model can run.
type Pool struct {
	Resource corev1.ResourceName
	// Memory is the memory of one GPU that is available to an engine, in bytes.
	Memory float64
	// GPUsPerNode and Nodes are the maximum number of GPUs per node, and of nodes, that one replica can use.
	GPUsPerNode, Nodes int
	// GPU describes the smallest GPUs in the pool.
	GPU gpulabels.GPU
	// LeastMiB is the minimum GPU memory that the Pods' selectors accept. Only FitNodes sets it.
	LeastMiB int
	// Claim selects the GPUs if they are allocated through DRA. Resource then only names their vendor.
	Claim DeviceClaim
	// IsAssumed is true if no such node is known, so an autoscaler would have to add them. NeedsUnavailableNodes is
	// true if the pool includes nodes that are cordoned or not Ready.
	IsAssumed, NeedsUnavailableNodes bool
	// LacksKernels is true if the GPUs are too old for the model. MayLackKernels is true if their generation is unknown
	// and might be too old.
	LacksKernels, MayLackKernels bool

	kinds    []*nodeKind
	hardware *Hardware
	// schedulableGPUs holds the GPU count of each node that accepts new Pods.
	schedulableGPUs []int
}

// Vendor returns NVIDIA or AMD, even if the pool's resource is a slice or a share of a GPU.
func (p Pool) Vendor() corev1.ResourceName { return VendorOf(p.Resource) }

// ShareUnderMPS returns the fraction of the whole GPU's memory that vLLM may request without exceeding a Pod's memory
// limit under NVIDIA MPS.
func (p Pool) ShareUnderMPS() float64 {
	return math.Floor(1000*usableShare/float64(p.GPU.Shares)) / 1000
}

// SharesMemory reports whether other Pods can use the memory of a GPU that is allocated to a Pod.
func (p Pool) SharesMemory() bool {
	return p.GPU.Sharing == gpulabels.TimeSlicing || slices.ContainsFunc(p.kinds, func(k *nodeKind) bool { return k.sharesMemory })
}

// Taints returns the keys of the taints that reserve the pool's nodes for GPU Pods. For nodes that do not exist yet, it
// returns the GPU resource name, which is the usual key.
func (p Pool) Taints() (keys []string) {
	if p.IsAssumed {
		return []string{string(p.Resource)}
	}
	for _, k := range p.kinds {
		for _, node := range k.nodes {
			for _, taint := range node.Spec.Taints {
				if isForGPUs(taint) {
					keys = append(keys, taint.Key)
				}
			}
		}
	}
	return keys
}

// FitNodes returns the best layout that the nodes allow, and node affinity terms that select its nodes in addition to
// the user's NodeSelector. It considers the nodes' total capacity instead of their free GPUs, so that the choice is
// repeatable. Nodes with an Obstacle are used only if the other nodes cannot run the model, starting with the obstacle
// that is easiest to fix.
func FitNodes(m *model.Model, nodes []corev1.Node, h Hardware, constraints Constraints) (Layout, []gpulabels.Term, error) {
	for {
		l, terms, err := newNodeFinder(m, nodes, h).chooseLayoutInQueue(m, constraints)
		canRun := err == nil && !l.Pool.IsAssumed && !l.Pool.LacksKernels && l.FitsRequest(m, cmp.Or(constraints.Context, leastContext))
		if canRun || !h.findsObstacle(nodes) {
			return l, terms, err
		}
		h.Obstacles = h.Obstacles[:len(h.Obstacles)-1]
	}
}

func (f nodeFinder) chooseLayout(m *model.Model, constraints Constraints) (Layout, []gpulabels.Term, error) {
	kinds, hint := f.kinds()
	kinds = f.withoutSmallShares(m, kinds, constraints)
	if len(kinds) == 0 && hint != nil {
		return Layout{}, nil, hint
	}
	kinds, err := f.withAssumed(kinds)
	if err != nil {
		return Layout{}, nil, err
	}
	capable := slices.DeleteFunc(slices.Clone(kinds), func(k *nodeKind) bool { return f.lacksKernels(k.gpu) })
	if len(capable) > 0 && len(capable) < len(kinds) {
		kinds, hint = capable, fmt.Errorf("GPUs below compute capability %.1f are excluded because they cannot run the kernels for %s", f.needs.Capability, f.needs.For)
	}
	if slices.ContainsFunc(kinds, func(k *nodeKind) bool { return k.gpu.IsPart() }) {
		hint = cmp.Or(hint, errors.New("GPU slices and shared GPUs cannot be combined"))
	}
	l, err := Fit(m, f.pools(kinds), constraints)
	switch {
	case err != nil && hint != nil:
		return Layout{}, nil, fmt.Errorf("%w; %w", err, hint)
	case err != nil:
		return Layout{}, nil, err
	}
	l.Pool.LeastMiB = f.leastMiB(m, l, constraints)
	if l.Pool.UsesDRA() {
		claim, term := f.deviceClaim(l.Pool)
		l.Pool.Claim = claim
		return l, []gpulabels.Term{term}, nil
	}
	return l, f.selector(l.Pool), nil
}

// withoutSmallShares removes the node kinds on which MPS gives an engine less GPU memory than the user specified,
// although the whole GPUs have that much. These kinds are kept only if no other kind remains and the model fits into an
// MPS share. Otherwise, the user presumably means whole GPUs, which an autoscaler may add.
func (f nodeFinder) withoutSmallShares(m *model.Model, kinds []*nodeKind, constraints Constraints) []*nodeKind {
	large := slices.DeleteFunc(slices.Clone(kinds), func(k *nodeKind) bool {
		return k.gpu.MiB > 0 && f.memoryOf(k) < gpulabels.MinReportedMemoryFraction*f.GPUMemory
	})
	if len(large) > 0 || len(kinds) == 0 {
		return large
	}
	if l, err := Fit(m, f.pools(kinds), constraints); err != nil || !l.FitsRequest(m, cmp.Or(constraints.Context, leastContext)) {
		return nil
	}
	return kinds
}

// withAssumed adds the kinds of nodes that an autoscaler would create, if kinds is empty or a Kueue flavor has no
// nodes.
func (f nodeFinder) withAssumed(kinds []*nodeKind) ([]*nodeKind, error) {
	switch {
	case f.Queue != nil:
		assumed, whyNone := f.assumeInQueue(len(kinds) > 0)
		if len(kinds)+len(assumed) == 0 {
			return nil, whyNone
		}
		return append(kinds, assumed...), nil
	case len(kinds) > 0:
		return kinds, nil
	}
	assumed, err := f.assume()
	if err != nil {
		return nil, err
	}
	return []*nodeKind{assumed}, nil
}

// assumedClass returns the DeviceClass of nodes that do not exist yet, or "" if they would use a device plugin.
func (f nodeFinder) assumedClass() string {
	if f.assumesDRA(f.nodes) {
		return dra.ClassGPU
	}
	return ""
}

// assume returns the kind of node that an autoscaler would add. It returns an error unless GPUMemory or the
// NodeSelector specifies the GPUs' memory, or if the two conflict.
func (f nodeFinder) assume() (*nodeKind, error) {
	resource, selector := cmp.Or(f.Resource, NVIDIA), labels.Set(f.NodeSelector)
	gpu := gpulabels.Read(resource, selector)
	switch stated := float64(gpu.MiB) * mib; {
	case stated > 0 && stated < gpulabels.MinReportedMemoryFraction*f.GPUMemory:
		return nil, fmt.Errorf("--node-selector=%s selects GPUs with %s, but --gpu-memory specifies %s: remove one of them", selector, Size(stated), Size(f.GPUMemory))
	case stated > 0 || f.GPUMemory > 0:
		return &nodeKind{resource: resource, gpu: gpu, class: f.assumedClass()}, nil
	}
	which := "no node"
	if len(selector) > 0 {
		which += " with " + selector.String()
	}
	if f.Mechanism == DRA {
		return nil, fmt.Errorf("%s offers GPUs through DRA: %w", which, ErrNoGPUs)
	}
	return nil, fmt.Errorf("%s offers %s: %w", which, cmp.Or(f.Resource, NVIDIA+" or "+AMD), ErrNoGPUs)
}

// ErrNoGPUs is wrapped by the error for a cluster without known GPUs. Its text is the advice at the end of that error.
var ErrNoGPUs = errors.New("add --cpu to run a small model without a GPU, or --gpu-memory if an autoscaler adds such nodes")

// pools returns the candidate pools: pools that consist of a single node kind, and pools that combine a kind with kinds
// of equal or larger GPUs, so that more replicas fit.
func (f nodeFinder) pools(kinds []*nodeKind) (pools []Pool) {
	for i, k := range kinds {
		pool := f.poolOf(k)
		if len(k.nodes) == 0 {
			pool.GPUsPerNode, pool.Nodes, pool.IsAssumed = 8, 8, true
			pools = append(pools, pool.limitToOnePart())
			continue
		}
		pools = append(pools, pool.byGPUsPerNode(pool.schedulableGPUs)...)
		if len(pool.schedulableGPUs) < len(k.nodes) {
			closed := pool
			closed.NeedsUnavailableNodes = true
			pools = append(pools, closed.byGPUsPerNode(k.gpusOfNodes(func(*corev1.Node) bool { return true }))...)
		}
		if len(pool.schedulableGPUs) > 0 && k.gpu.MiB > 0 {
			pools = append(pools, f.widened(pool, slices.Concat(kinds[:i], kinds[i+1:]))...)
		}
	}
	return pools
}

// poolOf returns a pool that consists of one node kind. The caller must set GPUsPerNode and Nodes.
func (f nodeFinder) poolOf(k *nodeKind) Pool {
	memory := f.memoryOf(k)
	selectsGeneration := k.class != "" && len(k.nodes) == 0 // The DRA claim then checks the compute capability; see assumedConditions.
	return Pool{
		Resource: k.resource, Memory: min(memory, cmp.Or(f.GPUMemory, memory)), GPU: k.gpu, kinds: []*nodeKind{k}, schedulableGPUs: k.gpusOfNodes(acceptsPods),
		LacksKernels: f.lacksKernels(k.gpu), MayLackKernels: f.mayLackKernels(k.resource, k.gpu) && !selectsGeneration, Claim: DeviceClaim{Class: k.class},
		hardware: &f.Hardware,
	}
}

func (k *nodeKind) gpusOfNodes(counts func(*corev1.Node) bool) (gpus []int) {
	for _, node := range k.nodes {
		if counts(node) {
			gpus = append(gpus, k.gpusOf(node))
		}
	}
	return gpus
}

// byGPUsPerNode returns one copy of p for each distinct GPU count in gpusOfNodes. Each copy counts the nodes that have
// at least that many GPUs.
func (p Pool) byGPUsPerNode(gpusOfNodes []int) (pools []Pool) {
	sorted := slices.Sorted(slices.Values(gpusOfNodes))
	for i, gpus := range sorted {
		if i == 0 || gpus > sorted[i-1] {
			p.GPUsPerNode, p.Nodes = gpus, len(sorted)-i
			pools = append(pools, p.limitToOnePart())
		}
	}
	return pools
}

// limitToOnePart limits a replica to a single device if the pool consists of GPU slices or shares. A process can see
// only one MIG slice, and two shares may belong to the same GPU.
func (p Pool) limitToOnePart() Pool {
	if p.GPU.IsPart() {
		p.GPUsPerNode, p.Nodes = 1, 1
	}
	return p
}

// widened adds the compatible node kinds to p one at a time, and returns the pool after each addition. In these pools,
// a replica stays on one node, so that all of its GPUs are identical.
func (f nodeFinder) widened(p Pool, others []*nodeKind) (pools []Pool) {
	first, taken := p.kinds[0], map[string][]*dra.Device{}
	f.take(first, taken)
	for _, k := range others {
		if k.resource != first.resource || k.class != first.class || k.isShared != first.isShared || k.gpu.MiB < first.gpu.MiB || !f.canSubstitute(k.gpu, first) {
			continue
		}
		if open := f.take(k, taken); len(open) > 0 {
			p.kinds, p.schedulableGPUs = append(slices.Clip(p.kinds), k), slices.Concat(p.schedulableGPUs, open)
			p.GPUsPerNode, p.Nodes = slices.Max(p.schedulableGPUs), 1
			pools = append(pools, p.limitToOnePart())
		}
	}
	return pools
}

// take returns how many GPUs of kind k each schedulable node can provide in addition to the DRA devices in the taken
// map. It adds the new DRA devices to that map. This avoids counting memory twice with dynamic MIG, where slices of
// different kinds overlap.
func (f nodeFinder) take(k *nodeKind, taken map[string][]*dra.Device) (open []int) {
	if k.class == "" {
		return k.gpusOfNodes(acceptsPods)
	}
	for _, node := range k.nodes {
		if packed := f.Devices.Pack(k.devices[node.Name], taken[node.Name]); acceptsPods(node) && len(packed) > 0 {
			open, taken[node.Name] = append(open, len(packed)), append(taken[node.Name], packed...)
		}
	}
	return open
}
