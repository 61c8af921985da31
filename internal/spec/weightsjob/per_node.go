package weightsjob

import (
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// PerNode holds the slices of an Observed: the per-node downloads and the nodes. Copies of an Observed share it, so the
// setters replace it instead of modifying it.
type PerNode struct {
	Jobs  []Observed
	Nodes []Node
	// DRA describes the Nodes' DRA devices and the claims that hold them. It can be nil.
	DRA *capacity.DRA
}

// NodeJobs returns the state of each per-node download, with its Job, JobPod and Log set.
func (o *Observed) NodeJobs() []Observed {
	if o.PerNode == nil {
		return nil
	}
	return o.PerNode.Jobs
}

// Nodes returns the cluster's nodes. They are read only when a download Job is about to be created and a node has to be
// chosen for it.
func (o *Observed) Nodes() []Node {
	if o.PerNode == nil {
		return nil
	}
	return o.PerNode.Nodes
}

// SetNodeJobs replaces the per-node downloads, without affecting copies of o.
func (o *Observed) SetNodeJobs(jobs []Observed) {
	o.PerNode = new(ptr.Deref(o.PerNode, PerNode{}))
	o.PerNode.Jobs = jobs
}

// SetNodes replaces the list of nodes, without affecting copies of o.
func (o *Observed) SetNodes(nodes []Node) {
	o.PerNode = new(ptr.Deref(o.PerNode, PerNode{}))
	o.PerNode.Nodes = nodes
}
