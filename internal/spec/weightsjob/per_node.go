package weightsjob

import (
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// PerNode has the lists of an Observed. Copies of an Observed share it, so the setters replace it.
type PerNode struct {
	Jobs  []Observed
	Nodes []Node
	// DRA describes the Nodes' DRA devices and the claims that hold them. It can be nil.
	DRA *capacity.DRA
}

// NodeJobs have the Job, JobPod and Log of each download to one node.
func (o *Observed) NodeJobs() []Observed {
	if o.PerNode == nil {
		return nil
	}
	return o.PerNode.Jobs
}

// Nodes lists the nodes of the cluster. It is set only while a Job that has a choice of nodes is due.
func (o *Observed) Nodes() []Node {
	if o.PerNode == nil {
		return nil
	}
	return o.PerNode.Nodes
}

// SetNodeJobs replaces the NodeJobs.
func (o *Observed) SetNodeJobs(jobs []Observed) {
	o.PerNode = new(ptr.Deref(o.PerNode, PerNode{}))
	o.PerNode.Jobs = jobs
}

// SetNodes replaces the Nodes.
func (o *Observed) SetNodes(nodes []Node) {
	o.PerNode = new(ptr.Deref(o.PerNode, PerNode{}))
	o.PerNode.Nodes = nodes
}
