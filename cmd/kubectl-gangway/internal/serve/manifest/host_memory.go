package manifest

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

// modelsShare is the fraction of a node's allocatable memory that is divided among its GPUs. The remainder is left for
// DaemonSets and sidecars.
const modelsShare = 0.9

// nodeMemory describes the host memory of the nodes that a Pod can be scheduled to. It is zero if no such node is known.
type nodeMemory struct {
	// share is the Pod's part of a node's memory, in proportion to the GPUs that the Pod uses. If every Pod stays within its share, a
	// lack of memory never leaves GPUs idle. If the nodes differ, this is the smallest share.
	share        float64
	node         string
	hasOtherGPUs bool
	// largest is the allocatable memory of the largest node.
	largest float64
	all     []nodeCapacity
}

// nodeCapacity is a node's allocatable memory, and the number of Pods that its GPUs can run.
type nodeCapacity struct {
	memory float64
	pods   int
}

// podsThatFit returns how many Pods with the given memory request fit on the nodes when the nodes are empty.
func (n nodeMemory) podsThatFit(request float64) (pods int) {
	for _, node := range n.all {
		pods += min(node.pods, int(node.memory/request))
	}
	return pods
}

func (n nodeMemory) describeShare() string {
	return fmt.Sprintf("a Pod's share of the memory on node %s is %s", n.node, sizing.Size(n.share))
}

func (c *Choices) nodeMemory(cluster Cluster) (n nodeMemory) {
	p, nodes := c.Layout.Pool, cluster.Nodes
	switch {
	case p.IsAssumed:
		return n
	case p.UsesDRA():
		nodes = p.MatchingNodes()
	}
	for _, s := range c.candidateNodes(nodes) {
		memory, gpus := s.Status.Allocatable.Memory().AsApproximateFloat64(), c.gpusOn(s)
		share := modelsShare * memory * float64(c.GPUsOfPod()) / float64(gpus)
		if memory > 0 && (n.node == "" || share < n.share) {
			n.share, n.node, n.hasOtherGPUs = share, s.Name, gpus > c.GPUsOfPod()
		}
		n.largest = max(n.largest, memory)
		n.all = append(n.all, nodeCapacity{memory, gpus / c.GPUsOfPod()})
	}
	return n
}

// gpusOn returns the number of GPUs on a node. It includes GPUs and slices of other types, because their Pods need host
// memory too.
func (c *Choices) gpusOn(s candidateNode) (gpus int) {
	for name, units := range s.Status.Allocatable {
		if sizing.VendorOf(name) != "" {
			gpus += int(units.Value())
		}
	}
	if p := c.Layout.Pool; p.UsesDRA() {
		return max(gpus, p.DevicesInUse(s.Name))
	}
	return gpus
}

// memoryBudget is the host memory that a Pod may use. It is zero if the amount is unknown.
type memoryBudget struct {
	bytes float64
	// reason says where the number comes from, and fix says how to raise it.
	reason, fix string
}

// memoryBudget returns the host memory that a Pod may use. This is the user's memory request if there is one, and
// otherwise the Pod's share of a node. A memory limit can only lower that share, or replace it if it is unknown.
func (c *Choices) memoryBudget(n nodeMemory) memoryBudget {
	if request, has := memoryIn(c.Requests); has {
		return memoryBudget{request, "--requests=memory is " + sizing.Size(request), "raise the request"}
	}
	if limit, has := memoryIn(c.Limits); has && (n.node == "" || limit < n.share) {
		return memoryBudget{limit, "--limits=memory is " + sizing.Size(limit), "raise the limit"}
	}
	if n.node == "" {
		return memoryBudget{}
	}
	fix := "select nodes with more memory with --node-selector"
	if n.hasOtherGPUs {
		fix += ", take a larger share with --requests=memory"
	}
	return memoryBudget{n.share, n.describeShare(), fix}
}

func memoryIn(resources map[string]string) (bytes float64, has bool) {
	quantity, err := resource.ParseQuantity(resources["memory"])
	return quantity.AsApproximateFloat64(), err == nil
}
