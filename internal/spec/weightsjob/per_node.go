package weightsjob

// PerNode has the lists of an Observed. Copies of an Observed share it, so the setters replace it.
type PerNode struct {
	Jobs  []Observed
	Nodes []Node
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
func (o *Observed) SetNodeJobs(jobs []Observed) { o.PerNode = &PerNode{Jobs: jobs, Nodes: o.Nodes()} }

// SetNodes replaces the Nodes.
func (o *Observed) SetNodes(nodes []Node) { o.PerNode = &PerNode{Jobs: o.NodeJobs(), Nodes: nodes} }
