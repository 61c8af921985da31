package sizing

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func node(name corev1.ResourceName, gpus int64, labels map[string]string, taints ...string) corev1.Node {
	n := corev1.Node{Status: corev1.NodeStatus{Allocatable: corev1.ResourceList{name: *resource.NewQuantity(gpus, resource.DecimalSI)}}}
	n.Labels = labels
	for _, key := range taints {
		n.Spec.Taints = append(n.Spec.Taints, corev1.Taint{Key: key, Effect: corev1.TaintEffectNoSchedule})
	}
	return n
}

func TestPools(t *testing.T) {
	const label = "nvidia.com/gpu.memory"
	of80 := map[string]string{label: "81920"}
	for name, tt := range map[string]struct {
		nodes    []corev1.Node
		hardware Hardware
		want     []Pool
		err      string
	}{
		"no GPUs":           {nodes: []corev1.Node{node("cpu", 4, nil)}, err: "add --cpu"},
		"no label":          {nodes: []corev1.Node{node(NVIDIA, 4, nil)}, err: "--gpu-memory=80Gi"},
		"a taint of a team": {nodes: []corev1.Node{node(NVIDIA, 4, of80, "team")}, err: "--tolerate=team"},
		"the user knows better": {
			nodes: []corev1.Node{node(NVIDIA, 4, nil, "team")}, hardware: Hardware{GPUMemory: 24 * GiB, Tolerated: []string{"team"}},
			want: []Pool{{Resource: NVIDIA, Memory: 24 * GiB, GPUsPerNode: 4, Nodes: 1}},
		},
		"the usual taints": {
			nodes: []corev1.Node{node(NVIDIA, 4, of80, "nvidia.com/gpu"), node(NVIDIA, 4, of80, corev1.TaintNodeUnschedulable)},
			want:  []Pool{{Resource: NVIDIA, Memory: 80 * GiB, GPUsPerNode: 4, Nodes: 2, IsTainted: true}},
		},
		"other GPUs beside them": {
			nodes: []corev1.Node{node(NVIDIA, 4, of80), node(NVIDIA, 4, nil)},
			want:  []Pool{{Resource: NVIDIA, Memory: 80 * GiB, GPUsPerNode: 4, Nodes: 1, Label: label, LabelValue: "81920"}},
		},
		"time slicing": {
			nodes: []corev1.Node{node(NVIDIA, 4, map[string]string{label: "81920", "nvidia.com/gpu.replicas": "4"})},
			want:  []Pool{{Resource: NVIDIA, Memory: 80 * GiB, GPUsPerNode: 1, Nodes: 1}},
		},
		"AMD": {
			nodes: []corev1.Node{node(AMD, 8, map[string]string{"amd.com/gpu.vram": "192G"})},
			want:  []Pool{{Resource: AMD, Memory: 192 * GiB, GPUsPerNode: 8, Nodes: 1}},
		},
	} {
		got, err := Pools(tt.nodes, tt.hardware)
		if (err == nil) != (tt.err == "") || err != nil && !strings.Contains(err.Error(), tt.err) {
			t.Errorf("%s: the error is %v, want %q", name, err, tt.err)
		}
		if err := gangwaytesting.Equal(tt.want, got); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
