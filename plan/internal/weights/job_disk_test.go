package weights

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/gangway-serving/gangway/internal/engine/images"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

const nvidiaGPU = "nvidia.com/gpu"

func nodeWithDisk(name, disk, gpus string) weightsjob.Node {
	node := &corev1.Node{}
	node.Name, node.Labels = name, map[string]string{corev1.LabelHostname: name}
	node.Status.Allocatable = corev1.ResourceList{corev1.ResourceEphemeralStorage: resource.MustParse(disk), nvidiaGPU: resource.MustParse(gpus)}
	return weightsjob.Node{Node: node}
}

// besideASystemNode returns a model with the pinned image and without a claim.
func besideASystemNode(t *testing.T, others ...weightsjob.Node) *model {
	m := newModel(t)
	m.Spec.ClaimName, m.Claim = "", nil
	m.Pod.Spec = corev1.PodSpec{Containers: []corev1.Container{{
		Name: "vllm", Image: images.VLLM.Name, Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{nvidiaGPU: resource.MustParse("1")}},
	}}}
	m.Nodes = append(slices.Clone(others), nodeWithDisk("system", "17Gi", "0"))
	return m
}

// wantPlacement creates the Job, and checks the GPUs that it requests and the nodes that can take it.
func (m *model) wantPlacement(gpus int64, nodes ...string) {
	m.t.Helper()
	m.pass("Create", ReasonDownloading)
	pod := &corev1.Pod{Spec: m.Job.Spec.Template.Spec}
	requested := pod.Spec.Containers[0].Resources.Limits[nvidiaGPU]
	var got []string
	for _, node := range m.Nodes {
		isSelected, _ := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node.Node)
		if isSelected && requested.Cmp(node.Status.Allocatable[nvidiaGPU]) <= 0 {
			got = append(got, node.Name)
		}
	}
	want(m.t, nodes, got)
	want(m.t, gpus, requested.Value())
	// The nodes are read only while a Job is due.
	m.Nodes = nil
	m.pass("", ReasonDownloading)
}

func TestAJobAvoidsDisksThatCannotHoldItsImage(t *testing.T) {
	large := nodeWithDisk("large", "70Gi", "0")
	besideASystemNode(t, large, nodeWithDisk("unknown", "0", "0")).wantPlacement(0, "large", "unknown")
	besideASystemNode(t, nodeWithDisk("only-gpu", "17Gi", "1")).wantPlacement(0, "only-gpu")

	// GKE offers Pods less than half of a boot disk, and images can use the rest.
	onGKE := nodeWithDisk("gke", "17Gi", "0")
	onGKE.Status.Capacity = corev1.ResourceList{corev1.ResourceEphemeralStorage: resource.MustParse("45Gi")}
	besideASystemNode(t, onGKE).wantPlacement(0, "gke")

	m := besideASystemNode(t, large)
	m.Spec.Image = "python"
	m.wantPlacement(0, "large", "system")

	for mode, nodes := range map[corev1.PersistentVolumeAccessMode][]string{corev1.ReadWriteMany: {"large"}, corev1.ReadWriteOnce: {"large", "system"}} {
		m = besideASystemNode(t, large)
		m.Spec.ClaimName, m.Claim = "models", &corev1.PersistentVolumeClaim{}
		m.Claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{mode}
		m.wantPlacement(0, nodes...)
	}
}

func TestAJobStartsAPoolAtZero(t *testing.T) {
	m := besideASystemNode(t)
	m.wantPlacement(1)
	m.JobPod = &corev1.Pod{}
	m.JobPod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "Insufficient nvidia.com/gpu"}}
	m.Now = m.Now.Add(weightsjob.StartGrace)
	m.pass("", ReasonJobCannotStart, "disk", "Insufficient", "weights.image")
	// Other Pods may have taken the GPUs of a new node, on which the next Job needs none.
	m.Now = m.Now.Add(maxStartDelay)
	m.pass("Delete", ReasonJobCannotStart)
}
