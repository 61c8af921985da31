// Package nodefixtures provides test data for Gangway's diagnoses: Nodes as clouds and Kubernetes distributions create
// them, and the error messages that node problems produce.
package nodefixtures

import (
	_ "embed"
	"maps"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"sigs.k8s.io/yaml"
)

//go:embed nodes.yaml
var nodesFile []byte

// Node returns the entry of nodes.yaml with the key kind, which also becomes the Node's name.
func Node(t testing.TB, kind string) *corev1.Node {
	t.Helper()
	var nodes map[string]*corev1.Node
	if err := yaml.Unmarshal(nodesFile, &nodes); err != nil || nodes[kind] == nil {
		t.Fatalf("read the node %q: %v", kind, err)
	}
	node := nodes[kind]
	capacity := maps.Clone(node.Status.Allocatable)
	maps.Copy(capacity, node.Status.Capacity)
	node.Name, node.Status.Capacity = kind, capacity
	return node
}

// Slice returns a ResourceSlice with one GPU on the given node, as NVIDIA's DRA driver publishes it.
func Slice(node string) *resourcev1.ResourceSlice {
	return &resourcev1.ResourceSlice{
		Name: node,
		Spec: resourcev1.ResourceSliceSpec{
			Driver: "gpu.nvidia.com", NodeName: &node, Pool: resourcev1.ResourcePool{Name: node, ResourceSliceCount: 1},
			Devices: []resourcev1.Device{{Name: "gpu-0"}},
		},
	}
}
