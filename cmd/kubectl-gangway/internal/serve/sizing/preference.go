package sizing

import "cmp"

// prefer orders layouts, the best first. Size decides only among layouts with the same flaws.
func (w Constraints) prefer(a, b Layout) int {
	return cmp.Or(w.compareFlaws(a, b), cmp.Compare(a.Nodes, b.Nodes), cmp.Compare(a.GPUs, b.GPUs),
		cmp.Compare(len(a.Pool.kinds), len(b.Pool.kinds)), cmp.Compare(a.Pool.Memory, b.Pool.Memory))
}

func (w Constraints) compareFlaws(a, b Layout) int {
	flawsOfB := w.flaws(b)
	for i, hasFlaw := range w.flaws(a) {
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

// flaws has the gravest first.
func (w Constraints) flaws(l Layout) [9]bool {
	p := l.Pool
	return [...]bool{
		l.isUncovered,           // Kueue probably does not admit the model.
		p.IsAssumed,             // The nodes may never exist.
		p.NeedsUnavailableNodes, // The model does not start now.
		p.MayLackKernels,        // It may never start.
		!p.IsAssumed && l.Replicas() < w.Replicas,
		len(l.Assignments) > 0 && l.quotaReplicas < w.Replicas,
		p.GPU.MiB == 0,    // Only the user says how large the GPUs are.
		p.SharesMemory(),  // Other Pods can take the memory.
		isOutdated(p.GPU), // The model is slow, and can overflow in float16.
	}
}

// Replicas returns how many the nodes of the pool hold if they are empty. Those that take no new Pods do not count.
func (l Layout) Replicas() int {
	pods := 0
	for _, gpus := range l.Pool.open {
		pods += gpus / l.gpusOfPod()
	}
	return pods / l.Nodes
}

// HasCapacityForSurge reports whether the nodes could run one more than the given number of replicas. It returns false for shared GPUs,
// because the new replica could get the GPU whose memory the old replica still uses.
func (l Layout) HasCapacityForSurge(replicas int) bool {
	return l.Replicas() > replicas && !l.Pool.SharesMemory()
}
