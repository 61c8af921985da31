// Package capacity estimates whether a set of Pods fits on a cluster's nodes, within their ResourceQuotas and within
// their Volcano queues. If the Pods do not fit, it explains which resource is lacking and which workloads are using it.
//
// The estimate considers the requests for every resource, DRA devices, node selectors, required node affinity, taints,
// and nodes that are cordoned or not Ready. It is not a scheduler, and it errs in only one direction: the constraints
// that it ignores can reduce the capacity, but never add to it. So "does not fit" is reliable, and "fits" is correct
// unless a constraint in Estimate.NotCounted prevents scheduling.
package capacity

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// Cluster is a snapshot of a cluster's nodes, the Pods that run on them, and its quotas, queues and DRA devices.
type Cluster struct {
	Nodes  []Node
	Limits Limits
	DRA    *DRA `json:"-"`
	// IsPartial is true if the nodes may run other Pods that the caller is not permitted to list. Less capacity may
	// then be free than the Cluster shows.
	IsPartial bool
	// fromClaims contains the extended resources that at least one Pod gets from a DRA driver. Nodes do not list the
	// devices of such a driver in their status.
	fromClaims map[corev1.ResourceName]bool

	// The released field contains the Pods whose DRA devices the Without method has freed. That includes the fake Pods
	// that represent ResourceClaims.
	released sets.Set[*corev1.Pod]
	// assumed lists, for each node, the free DRA devices that pending Pods are assumed to take.
	assumed map[string][]*dra.Device
	// pools holds the DRA devices that the Pods of a query can get, by resource. It is set only in the copy that
	// newQuery returns. hasUnreadClaims is true if those devices may be allocated to ResourceClaims that could not be
	// read.
	pools           map[corev1.ResourceName]pool
	hasUnreadClaims bool
}

// Node is a node together with the Pods that occupy its resources, including terminating Pods.
type Node struct {
	*corev1.Node
	Pods []*corev1.Pod
	// Allocatable is what the node offers, and Free is what remains after its Pods' requests. Free is negative for an
	// overcommitted resource.
	Allocatable, Free Amounts
}

// New builds a Cluster from nodes and Pods. It ignores Pods that have finished or are not scheduled, and keeps pointers
// into both slices.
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

// NewNode builds a Node from a node and the Pods that are assigned to it. It ignores Pods that have finished, and keeps
// pointers into pods.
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

// IsHolding reports whether a Pod occupies resources on a node, which means that it is scheduled and has not finished.
func IsHolding(pod *corev1.Pod) bool { return pod.Spec.NodeName != "" && !isFinished(pod) }

func isFinished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

func isTerminating(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil }

// Without returns a copy of the cluster as it would be if the Pods for which gone returns true were deleted.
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

// OnNodes returns a copy of the cluster that has only the nodes for which keep returns true, and no quotas or queues.
func (c *Cluster) OnNodes(keep func(name string) bool) *Cluster {
	part := new(*c)
	part.Nodes, part.Limits = slices.DeleteFunc(slices.Clone(c.Nodes), func(n Node) bool { return !keep(n.Name) }), Limits{}
	return part
}

// isPartial reports whether some Pods or ResourceClaims could not be read, so that less capacity may be free than c
// shows.
func (c *Cluster) isPartial() bool { return c.IsPartial || c.hasUnreadClaims }

// IsUsable reports whether the node accepts new Pods, which means that it is Ready and not cordoned.
func (n *Node) IsUsable() bool { return !n.Spec.Unschedulable && n.isReady() }

func (n *Node) isReady() bool {
	return !slices.ContainsFunc(n.Status.Conditions, func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status != corev1.ConditionTrue
	})
}
