package manifest

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine/images"
	"github.com/gangway-serving/gangway/internal/words"
)

// chooseNodes returns the best GPU layout that the cluster's nodes allow. It also records the node selector terms and
// whether a surge fits, and adds notes about the chosen nodes.
func (c *Choices) chooseNodes(cluster Cluster, size sizing.Constraints) (l sizing.Layout, err error) {
	hardware := c.Hardware
	hardware.HasOwnShare, size.Replicas = size.Settings.Share > 0 && c.isVLLM(), c.replicas()
	hardware.Obstacles = c.obstacles()
	l, c.terms, err = sizing.FitNodes(c.Model, cluster.Nodes, hardware, size)
	if err != nil {
		return l, c.explainQueue(c.explainFailure(err, cluster))
	}
	c.Hardware.Assigned = l.Assignments
	if err := c.checkAssumedDevices(l.Pool, cluster); err != nil {
		return l, err
	}
	c.noteHiddenDevices(l.Pool, cluster)
	c.HasSurge = l.HasCapacityForSurge(c.replicas())
	c.explainNodes(l, cluster)
	c.explainGeneration(l.Pool)
	c.explainMemory(l)
	c.adaptToSharedGPU(l.Pool, size.Settings.Share)
	return l, nil
}

func (c *Choices) explainNodes(l sizing.Layout, cluster Cluster) {
	p := l.Pool
	switch {
	case c.needsExtendedResource(p, cluster): // noteDRA adds this note later, because it depends on the scheduler.
	case p.IsAssumed && p.UsesDRA():
		c.note("no nodes with such GPUs were found, so serve assumes nodes that offer up to %d GPUs through DRA; "+
			"most autoscalers cannot add the first such node; to change the assumption, use --node-selector, --dra=false, --gpus and --nodes", p.GPUsPerNode)
		c.noteNeedsOfImage(images.Find(c.imageFor(p.Vendor())))
	case p.IsAssumed:
		c.note("no nodes with such GPUs were found, so serve assumes that an autoscaler adds nodes with up to %d x %s; "+
			"to change that, use --node-selector, --gpu-vendor, --gpus and --nodes", p.GPUsPerNode, p.Resource)
		c.noteNeedsOfImage(images.Find(c.imageFor(p.Vendor())))
	case p.NeedsUnavailableNodes:
		c.note("the model must wait because nodes that it needs are cordoned or not Ready")
	case l.Replicas() < c.replicas():
		c.note("the nodes have capacity for only %d of the %s, so the others must wait until you or an autoscaler add nodes",
			l.Replicas(), words.Count(c.replicas(), "replica"))
	}
	c.LacksNodes = l.Replicas() < c.replicas()
	if p.GPU.MiB == 0 && !p.IsAssumed && len(c.Hardware.NodeSelector) == 0 {
		c.note("the nodes do not report their GPU memory; if some have less than %s, select the others with --node-selector", sizing.Size(c.Hardware.GPUMemory))
	}
}

// noteNeedsOfImage adds a note with the driver version and disk space that the engine's image needs. It is used for
// nodes that cannot be checked because they do not exist yet.
func (c *Choices) noteNeedsOfImage(image images.Image) {
	if image.Driver > 0 {
		c.note("these nodes need NVIDIA driver %d or later and about %s of free disk space", image.Driver, sizing.Size(c.bytesOnDisk(image.DiskBytes)))
	}
}

func (c *Choices) explainGeneration(p sizing.Pool) {
	switch needs := sizing.NeedsOf(c.Model); {
	case p.LacksKernels:
		c.note("the model will probably not start: the engine's kernels for %s require compute capability %.1f or higher, but the GPUs have %.1f; use newer GPUs",
			needs.For, needs.Capability, p.GPU.Capability)
	case p.MayLackKernels:
		c.note("the engine's kernels for %s require compute capability %.1f or higher, and the nodes do not report theirs; "+
			"if some have older GPUs, select the others with --node-selector", needs.For, needs.Capability)
	}
}

// explainMemory adds a note if the Pods get only a slice of a GPU, or if the model would not fit in slightly less GPU memory.
func (c *Choices) explainMemory(l sizing.Layout) {
	const tightShare = 0.99
	gpu := l.Pool.GPU
	if gpu.Slice != "" {
		c.note("each replica gets the %s, not a whole GPU; to use whole GPUs, pass their memory to --gpu-memory, or select their nodes with --node-selector", gpu.Slice)
	}
	if gpu.MiB > 0 && float64(l.Pool.LeastMiB) > tightShare*float64(gpu.MiB) {
		c.note("the model needs %d of the %d MiB that each GPU reports, so new Pods stay Pending if a driver upgrade lowers that amount; "+
			"for more headroom, raise --gpus or lower --context-length", l.Pool.LeastMiB, gpu.MiB)
	}
}

// memoryShareFlag returns the flag that sets the fraction of GPU memory that the engine uses.
func (c *Choices) memoryShareFlag() string {
	if c.isVLLM() {
		return "--gpu-memory-utilization"
	}
	return "--mem-fraction-static"
}

// adaptToSharedGPU handles a GPU that is shared through time-slicing or MPS. It adds a flag or a note, so that the
// engine does not ask for GPU memory that other Pods use. ownShare is the memory fraction from the user's engine flags,
// or 0 if they do not set one.
func (c *Choices) adaptToSharedGPU(p sizing.Pool, ownShare float64) {
	flag := c.memoryShareFlag()
	switch gpu := p.GPU; {
	case gpu.Sharing == gpulabels.TimeSlicing && ownShare == 0:
		c.note("the GPUs are time-sliced, which does not partition their memory, so the model starts only on a GPU that no other Pod uses; "+
			"to use only part of the memory, end the command with: -- %s=0.3", flag)
	case gpu.Sharing == gpulabels.TimeSlicing:
		c.note("the GPUs are time-sliced, so the model starts only if the other Pods on its GPU leave %g of the memory free", ownShare)
	case gpu.Sharing != gpulabels.MPS || gpu.Shares == 0:
	case !c.isVLLM(): // SGLang needs no flag, because its fraction applies to the free memory. vLLM's fraction applies to the whole GPU.
	case ownShare == 0:
		c.add(fmt.Sprintf("MPS gives a Pod 1/%d of a GPU's memory.", gpu.Shares), fmt.Sprint(flag, "=", p.ShareUnderMPS()))
	case ownShare*float64(gpu.Shares) >= 1:
		c.note("the model will probably not start: MPS gives a Pod 1/%d of a GPU's memory; lower %s to %g", gpu.Shares, flag, p.ShareUnderMPS())
	}
}

// HostIPC reports whether the Pods use their node's IPC namespace, which MPS requires. GKE's MPS daemon is reachable
// only that way. NVIDIA's device plugin mounts the daemon's /dev/shm, and without hostIPC, Gangway would mount an
// emptyDir over that directory.
func (c *Choices) HostIPC() bool { return c.Layout.Pool.GPU.Sharing == gpulabels.MPS && c.allowsHost }

func (c *Choices) noteHostIPC() {
	if c.HostIPC() {
		c.note("the Pods use hostIPC for MPS, so they share /dev/shm with other Pods on their node")
	}
}

// NodeSelector returns the Pods' nodeSelector: the labels from --node-selector, plus the exact label matches that
// select the chosen nodes. If an existing model's selectors are kept, it returns that model's nodeSelector.
func (c *Choices) NodeSelector() map[string]string {
	if c.kept != nil {
		return c.kept.NodeSelector
	}
	selector := map[string]string{}
	if len(c.terms) == 1 {
		for _, r := range c.terms[0] {
			if isEquality(r) {
				selector[r.Key] = r.Values[0]
			}
		}
	}
	maps.Copy(selector, c.Hardware.NodeSelector)
	return selector
}

func isEquality(r corev1.NodeSelectorRequirement) bool {
	return r.Operator == corev1.NodeSelectorOpIn && len(r.Values) == 1
}

// NodeAffinity returns the terms of the Pods' required node affinity. They cover what a nodeSelector cannot express:
// alternative sets of nodes, ranges of values, and labels that a node must not have.
func (c *Choices) NodeAffinity() []gpulabels.Term {
	if c.kept != nil {
		return affinityOf(c.kept)
	}
	terms := c.terms
	if len(terms) == 1 {
		terms = []gpulabels.Term{slices.DeleteFunc(slices.Clone(terms[0]), isEquality)}
	}
	// An empty term matches all nodes here, but no nodes in Kubernetes, so omit the affinity.
	if slices.ContainsFunc(terms, func(t gpulabels.Term) bool { return len(t) == 0 }) {
		return nil
	}
	return terms
}

// Tolerated returns the keys of the taints that the Pods tolerate.
func (c *Choices) Tolerated() []string {
	keys := slices.Concat(c.Hardware.Tolerated, c.Layout.Pool.Taints())
	for _, f := range kueueflavors.Of(c.Hardware.Assigned) {
		for _, taint := range f.Taints {
			keys = append(keys, taint.Key)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(keys)))
}
