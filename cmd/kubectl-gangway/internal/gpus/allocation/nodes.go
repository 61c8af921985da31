package allocation

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// nodesOfCluster returns the nodes that have GPUs, grouped by GPU type. A node with two types appears in both lists.
func nodesOfCluster(in Input, idle map[modelinfo.ID]bool) map[Type][]Node {
	byType := map[Type][]Node{}
	for i := range in.Cluster.Nodes {
		node := &in.Cluster.Nodes[i]
		holders := holdersOf(in.DRA, node.Pods, idle)
		var takenFromDRA int64
		for resource := range node.Status.Capacity {
			if _, isHeld := holders[resource]; !isHeld && capacity.IsGPU(resource) {
				holders[resource] = nil
			}
		}
		for resource, list := range holders {
			n := newNode(node.Name, list)
			installed, healthy := node.Status.Capacity[resource], node.Status.Allocatable[resource]
			// Pods keep their GPUs while a device plugin restarts, and the node then reports none.
			total, free := max(installed.Value(), healthy.Value(), n.Held), max(node.Free[resource], 0)
			switch {
			case dra.Replaces(in.DRA.Devices(), node.Name, resource):
				// If both the device plugin and DRA offer a GPU, count it once: here if the device plugin has allocated it, and
				// otherwise in addDevices.
				total, free, takenFromDRA = n.Held, 0, takenFromDRA+n.Held
			case healthy.Value() < installed.Value():
				n.Obstacle = "unhealthy"
			}
			n.count(node, total, free, in.AllPods)
			// The kubelet keeps listing a resource after its device plugin has stopped offering it, so skip resources
			// without any GPUs.
			if *n.Total > 0 {
				t := typeOf(resource, node.Node)
				byType[t] = append(byType[t], n)
			}
		}
		addDevices(byType, in, node.Name, node, takenFromDRA, idle)
	}
	return byType
}

// nodesOfPods returns the nodes that Pods with GPUs are bound to, grouped by GPU type. It replaces nodesOfCluster when
// the user may not list nodes.
func nodesOfPods(in Input, idle map[modelinfo.ID]bool) map[Type][]Node {
	podsByNode := map[string][]*corev1.Pod{}
	for i := range in.Pods {
		if pod := &in.Pods[i]; pod.Spec.NodeName != "" {
			podsByNode[pod.Spec.NodeName] = append(podsByNode[pod.Spec.NodeName], pod)
		}
	}
	byType := map[Type][]Node{}
	for name, pods := range podsByNode {
		addDevices(byType, in, name, nil, 0, idle)
		for resource, list := range holdersOf(in.DRA, pods, idle) {
			t := typeOf(resource, &corev1.Node{})
			byType[t] = append(byType[t], newNode(name, list))
		}
	}
	return byType
}

// holdersOf returns one Holder for each Pod that requests a GPU resource from a device plugin, grouped by resource.
func holdersOf(dra *capacity.DRA, pods []*corev1.Pod, idle map[modelinfo.ID]bool) map[corev1.ResourceName][]Holder {
	holders := map[corev1.ResourceName][]Holder{}
	for _, pod := range pods {
		if !hasGPULimit(pod) {
			continue
		}
		for resource, gpus := range capacity.Requests(pod) {
			if gpus > 0 && capacity.IsGPU(resource) && !dra.Provides(pod, resource) {
				holders[resource] = append(holders[resource], newHolder(pod, gpus, idle))
			}
		}
	}
	return holders
}

func newHolder(pod *corev1.Pod, gpus int64, idle map[modelinfo.ID]bool) Holder {
	h := Holder{ID: capacity.OwnerOf(pod), GPUs: gpus}
	h.IsIdle = idle[h.ID]
	if !capacity.IsPlaceholder(pod) {
		h.Pods = 1
	}
	if pod.DeletionTimestamp != nil {
		h.Stopping = gpus
	}
	return h
}

// hasGPULimit reports whether any of a Pod's containers has a GPU limit. A container cannot request a GPU without a
// limit, so this check avoids the costly summing of requests for most Pods in a cluster.
func hasGPULimit(pod *corev1.Pod) bool {
	for _, containers := range [][]corev1.Container{pod.Spec.Containers, pod.Spec.InitContainers} {
		for i := range containers {
			for resource := range containers[i].Resources.Limits {
				if capacity.IsGPU(resource) {
					return true
				}
			}
		}
	}
	return false
}

func newNode(name string, holders []Holder) Node {
	n := Node{Name: name, Holders: sumByOwner(holders)}
	for _, h := range holders {
		n.Held += h.GPUs
	}
	return n
}

// count records the node's GPU total, its taints, and any node condition that makes its GPUs unusable. It records the
// free and unavailable GPUs only if all holders are known.
func (n *Node) count(node *capacity.Node, total, free int64, hasAllHolders bool) {
	n.Total = &total
	switch {
	case node.Spec.Unschedulable:
		n.Obstacle, free = "cordoned", 0
	case !node.IsUsable():
		n.Obstacle, free = "not Ready", 0
	case node.Free[corev1.ResourcePods] <= 0 && free > 0:
		n.Obstacle, free = "too many Pods", 0
	}
	if hasAllHolders {
		n.Free, n.Unavailable = new(free), new(*n.Total-n.Held-free)
	}
	for _, taint := range node.Spec.Taints {
		// Kubernetes' built-in taints would only repeat the Obstacle.
		isRepetition := n.Obstacle != "" && strings.HasPrefix(taint.Key, "node.kubernetes.io/")
		if taint.Effect != corev1.TaintEffectPreferNoSchedule && !isRepetition {
			n.Taints = append(n.Taints, taint.Key)
		}
	}
}
