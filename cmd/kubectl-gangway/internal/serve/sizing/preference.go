package sizing

import "cmp"

// compareLayouts orders layouts from best to worst. Size matters only among layouts with the same flaws.
func (c Constraints) compareLayouts(a, b Layout) int {
	return cmp.Or(c.compareFlaws(a, b), cmp.Compare(a.Nodes, b.Nodes), cmp.Compare(a.GPUs, b.GPUs),
		cmp.Compare(len(a.Pool.kinds), len(b.Pool.kinds)), cmp.Compare(a.Pool.Memory, b.Pool.Memory))
}

func (c Constraints) compareFlaws(a, b Layout) int {
	flawsOfB := c.flaws(b)
	for i, hasFlaw := range c.flaws(a) {
		switch {
		case hasFlaw == flawsOfB[i]:
		case hasFlaw:
			return 1
		default:
			return -1
		}
	}
	return 0
}

// flaws reports which drawbacks a layout has, ordered from the most to the least serious.
func (c Constraints) flaws(l Layout) [9]bool {
	p := l.Pool
	return [...]bool{
		l.isUncovered,           // Kueue will probably not admit the model.
		p.IsAssumed,             // The nodes may never exist.
		p.NeedsUnavailableNodes, // The model cannot start right now.
		p.MayLackKernels,        // The model may never start.
		!p.IsAssumed && l.Replicas() < c.Replicas,
		len(l.Assignments) > 0 && l.quotaReplicas < c.Replicas,
		p.GPU.MiB == 0,    // The nodes do not confirm the GPU memory that the user specified.
		p.SharesMemory(),  // Other Pods can use the GPU's memory.
		isOutdated(p.GPU), // The model is slow, and can overflow in float16.
	}
}

// Replicas returns how many replicas the pool's nodes could run if they were empty. Nodes that do not accept new Pods
// are not counted.
func (l Layout) Replicas() int {
	pods := 0
	for _, gpus := range l.Pool.schedulableGPUs {
		pods += gpus / l.gpusOfPod()
	}
	return pods / l.Nodes
}

// HasCapacityForSurge reports whether the nodes could run one more than the given number of replicas. It returns false for shared GPUs,
// because the new replica could get the GPU whose memory the old replica still uses.
func (l Layout) HasCapacityForSurge(replicas int) bool {
	return l.Replicas() > replicas && !l.Pool.SharesMemory()
}
