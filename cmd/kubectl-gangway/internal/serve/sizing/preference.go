package sizing

import "cmp"

// prefer orders layouts, the best first.
func (w Wish) prefer(a, b Layout) int {
	return cmp.Or(cmp.Compare(a.Nodes, b.Nodes), cmp.Compare(a.GPUs, b.GPUs), cmp.Compare(a.Pool.Memory, b.Pool.Memory))
}

// HasRoomForSurge reports whether the nodes could run a further replica beside some.
func (l Layout) HasRoomForSurge(replicas int) bool {
	pods := l.Pool.Nodes * (l.Pool.GPUsPerNode / (l.GPUs / l.Nodes))
	return pods/l.Nodes > replicas
}
