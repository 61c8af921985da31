// Package capacity estimates whether a set of Pods has room on the nodes of a cluster, in their ResourceQuotas and in
// their Volcano queues. If not, it says what is lacking, and who holds it.
//
// It counts the requests of every resource, DRA devices, node selectors, required node affinity, taints, and nodes that are cordoned
// or not Ready. It is no scheduler, and errs in one direction only: whatever it leaves out can take room away, but adds
// none. So "does not fit" is reliable, and "fits" holds unless something in Estimate.NotCounted stands in the way.
package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Cluster is the nodes, with the Pods that run on them.
type Cluster struct {
	Nodes  []Node
	Limits Limits
	DRA    *DRA `json:"-"`
	// IsPartial is set if the nodes can have further Pods, which the reader may not see. Less may be free than is known.
	IsPartial bool
	// fromClaims are the extended resources that some Pod gets from a DRA driver, whose devices no node lists.
	fromClaims map[corev1.ResourceName]bool

	// released are the holders of DRA devices that Without has removed.
	released sets.Set[*corev1.Pod]
	// promised are the free DRA devices of each node that waiting Pods are assumed to take.
	promised map[string][]*dra.Device
	// Only the copy that ask returns has pools. hasUnreadClaims means that their devices may have unknown holders.
	pools           map[corev1.ResourceName]pool
	hasUnreadClaims bool
}

// Node is a node with the Pods that hold its resources. A terminating Pod still holds them.
type Node struct {
	*corev1.Node
	Pods []*corev1.Pod
	// Allocatable is what the node offers, and Free is what its Pods leave. An amount that is overcommitted is negative.
	Allocatable, Free Amounts
}

// New returns a cluster. It ignores Pods that have finished or have no node, and keeps pointers into both slices.
func New(nodes []corev1.Node, pods []corev1.Pod) *Cluster {
	c := &Cluster{Nodes: make([]Node, len(nodes)), fromClaims: map[corev1.ResourceName]bool{}}
	byName := make(map[string]*Node, len(nodes))
	for i := range nodes {
		c.Nodes[i] = NewNode(&nodes[i], nil)
		byName[nodes[i].Name] = &c.Nodes[i]
	}
	for i := range pods {
		pod := &pods[i]
		if node := byName[pod.Spec.NodeName]; node != nil && IsHolding(pod) {
			node.add(pod)
		}
		if claim := pod.Status.ExtendedResourceClaimStatus; claim != nil {
			for _, mapping := range claim.RequestMappings {
				c.fromClaims[corev1.ResourceName(mapping.ResourceName)] = true
			}
		}
	}
	return c
}

// NewNode returns a node with the Pods that are assigned to it. It ignores Pods that have finished, and keeps pointers into the slice.
func NewNode(node *corev1.Node, pods []corev1.Pod) Node {
	allocatable := amountsOf(node.Status.Allocatable)
	n := Node{Node: node, Allocatable: allocatable, Free: maps.Clone(allocatable)}
	for i := range pods {
		n.add(&pods[i])
	}
	return n
}

func (n *Node) add(pod *corev1.Pod) {
	if !isFinished(pod) {
		n.Pods = append(n.Pods, pod)
		n.Free.add(Requests(pod), -1)
	}
}

// IsHolding reports whether a Pod holds resources of a node.
func IsHolding(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" && !isFinished(pod) }

func isFinished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

func isTerminating(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil }

// Without returns the cluster as it would be if some Pods had gone.
func (c *Cluster) Without(gone func(*corev1.Pod) bool) *Cluster {
	after := new(*c)
	after.Nodes, after.Limits = slices.Clone(c.Nodes), c.Limits.Without(gone)
	for i := range after.Nodes {
		node := &after.Nodes[i]
		if !slices.ContainsFunc(node.Pods, gone) {
			continue
		}
		before := node.Pods
		node.Pods, node.Free = nil, maps.Clone(node.Free)
		for _, pod := range before {
			if gone(pod) {
				node.Free.add(Requests(pod), 1)
			} else {
				node.Pods = append(node.Pods, pod)
			}
		}
	}
	after.release(gone)
	return after
}

// OnNodes returns the cluster with only some of its nodes, and without its limits.
func (c *Cluster) OnNodes(keep func(name string) bool) *Cluster {
	part := new(*c)
	part.Nodes, part.Limits = slices.DeleteFunc(slices.Clone(c.Nodes), func(n Node) bool { return !keep(n.Name) }), Limits{}
	return part
}

// isPartial reports whether less may be free than is known.
func (c *Cluster) isPartial() bool { return c.IsPartial || c.hasUnreadClaims }

// IsUsable reports whether a node takes new Pods: it is Ready, and not cordoned.
func (n *Node) IsUsable() bool { return !n.Spec.Unschedulable && n.isReady() }

func (n *Node) isReady() bool {
	return !slices.ContainsFunc(n.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status != corev1.ConditionTrue
	})
}
