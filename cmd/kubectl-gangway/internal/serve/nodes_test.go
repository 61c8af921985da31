package serve

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// addNode adds a node for the time of a test. Only the flag of onOwnNodes keeps serve from the nodes of all tests.
func (w *world) addNode(name string, gpus corev1.ResourceName, count int64, labelsOfGPUs string) *corev1.Node {
	w.Helper()
	set, err := labels.ConvertSelectorToLabelsMap(labelsOfGPUs + ",test=" + w.namespace)
	w.must(err)
	resources := corev1.ResourceList{
		gpus: *resource.NewQuantity(count, resource.DecimalSI), "cpu": resource.MustParse("64"), "memory": resource.MustParse("64Gi"), "pods": resource.MustParse("110"),
	}
	node := &corev1.Node{Name: name, Labels: set, Status: corev1.NodeStatus{Capacity: resources, Allocatable: resources}}
	w.must(createReadyNode(w.Context(), node))
	w.Cleanup(func() { w.must(server.Client.Delete(context.Background(), node)) })
	return node
}

func (w *world) onOwnNodes(args string) *call {
	return w.serve(append([]string{"--node-selector=test=" + w.namespace}, strings.Fields(args)...)...)
}

// admits reports whether the scheduler would let the Pods of the printed manifest use a node.
func (c *call) admits(node *corev1.Node) bool {
	c.Helper()
	matches, err := nodeaffinity.GetRequiredNodeAffinity(&corev1.Pod{Spec: c.admitted().Spec.Template.Roles[0].EntryTemplate.Spec}).Match(node)
	c.must(err)
	return matches
}

func TestGPUMemoryKeepsPodsOffSmallerGPUs(t *testing.T) {
	const large = "openai/gpt-oss-120b --gpu-memory=80Gi --dry-run"
	w := newWorld(t)
	l4 := w.addNode("l4", "nvidia.com/gpu", 4, "nvidia.com/gpu.memory=23034")
	atZero := w.onOwnNodes(large).succeeds("assumes that an autoscaler adds nodes").lacks("must wait")
	h100 := w.addNode("h100", "nvidia.com/gpu", 8, "nvidia.com/gpu.memory=81559")
	for _, c := range []*call{atZero, w.onOwnNodes(large).succeeds().lacks("autoscaler")} {
		if c.admits(l4) || !c.admits(h100) {
			t.Errorf("want the H100 and not the L4:\n%s", c.stdout.String())
		}
	}
}

func TestGenerationOfTheGPUs(t *testing.T) {
	const sparse = "org/sparse --dry-run"
	w := newWorld(t)
	serveFacts(w.hub, facts{Name: "org/sparse", Tag: "text-generation", Files: map[string]float64{"model.safetensors": 10}, Config: map[string]any{
		"model_type": "deepseek_v32", "architectures": []string{"DeepseekV32ForCausalLM"}, "index_topk": 2048,
	}})
	a100 := w.addNode("a100", "nvidia.com/gpu", 8, "nvidia.com/gpu.memory=81920,nvidia.com/gpu.compute.major=8,nvidia.com/gpu.compute.minor=0")
	w.onOwnNodes(sparse).succeeds("require compute capability 9.0 or higher, but the GPUs have 8.0")
	w.addNode("silent", "nvidia.com/gpu", 8, "nvidia.com/gpu.memory=81920")
	if w.onOwnNodes(sparse).succeeds("the nodes do not report theirs").admits(a100) {
		t.Error("the manifest admits the A100")
	}
	h200 := w.addNode("h200", "nvidia.com/gpu", 8, "cloud.google.com/gke-accelerator=nvidia-h200-141gb")
	if c := w.onOwnNodes(sparse).succeeds().lacks("compute capability"); c.admits(a100) || !c.admits(h200) {
		t.Errorf("want the H200 and not the A100:\n%s", c.stdout.String())
	}
}

func TestPartsOfGPUs(t *testing.T) {
	const shared = "nvidia.com/gpu.memory=81559,nvidia.com/gpu.replicas=2"
	for name, tt := range map[string]struct {
		resource   corev1.ResourceName
		labels     string
		has, lacks []string
	}{
		"mig":     {"nvidia.com/mig-3g.40gb", "nvidia.com/mig-3g.40gb.memory=40192", []string{"nvidia.com/mig-3g.40gb: 1", "1 x 39.3 GiB", "vllm/vllm-openai:"}, []string{"--gpu-memory-utilization"}},
		"mps":     {"nvidia.com/gpu", shared + ",nvidia.com/gpu.sharing-strategy=mps", []string{"- --gpu-memory-utilization=0.46", "1 x 39.8 GiB", "maxSurge"}, []string{"time-sliced"}},
		"renamed": {"nvidia.com/gpu.shared", shared, []string{"nvidia.com/gpu.shared: 1", "does not partition their memory"}, []string{"maxSurge"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.addNode(name, tt.resource, 4, tt.labels)
			w.onOwnNodes(qwen + " --dry-run").succeeds(tt.has...).lacks(tt.lacks...).admitted()
			w.onOwnNodes(qwen + " --dry-run --gpus=2").fails("cannot be combined")
		})
	}
}

func TestOwnShareUnderMPS(t *testing.T) {
	w := newWorld(t)
	w.addNode("mps", "nvidia.com/gpu", 2, "nvidia.com/gpu.memory=81559,nvidia.com/gpu.replicas=2,nvidia.com/gpu.sharing-strategy=mps")
	w.onOwnNodes(qwen+" --dry-run --gpu-memory=80Gi").succeeds("- --gpu-memory-utilization=0.46", "1 x 39.8 GiB").lacks("no nodes with such GPUs")
	w.onOwnNodes(qwen+" --dry-run -- --gpu-memory-utilization=0.4").succeeds().lacks("not start", "=0.46")
	w.onOwnNodes(qwen + " --dry-run -- --gpu-memory-utilization=0.9").succeeds("lower --gpu-memory-utilization to 0.46")
}

// hold runs a Pod of a model that takes all GPUs of a node.
func (w *world) hold(node *corev1.Node, model string) {
	w.Helper()
	gpus := corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": node.Status.Allocatable["nvidia.com/gpu"]}}
	pod := &corev1.Pod{
		Namespace: w.namespace, Name: model, Labels: map[string]string{podmeta.LabelModelServing: model},
		Spec: corev1.PodSpec{NodeName: node.Name, Containers: []corev1.Container{{Name: "vllm", Image: "vllm", Resources: gpus}}},
	}
	w.must(server.Client.Create(w.Context(), pod))
	w.Cleanup(func() { w.must(server.Client.Delete(context.Background(), pod, client.GracePeriodSeconds(0))) })
}

func TestFullCluster(t *testing.T) {
	const now = qwen + " --wait=false"
	w := newWorld(t)
	node := w.addNode("full", "nvidia.com/gpu", 2, "nvidia.com/gpu.memory=81559")
	w.onOwnNodes(now).succeeds("created").lacks("must wait")
	w.onOwnNodes(now+" --name=turns --served-name=turns --share-gpus").succeeds("created").lacks("downtime", "maxSurge")
	w.onOwnNodes(qwen + " --dry-run --name=many --replicas=3").succeeds("the nodes have capacity for only 2 of the 3 replicas").lacks("the model must wait")
	manifest := w.onOwnNodes(qwen + " --dry-run").succeeds("maxSurge: 1").stdout.String()

	w.hold(node, "turns")
	w.onOwnNodes(now).succeeds("unchanged")
	w.must(gangwaytesting.Equal(manifest, w.onOwnNodes(qwen+" --dry-run").succeeds("the model must wait for GPUs").stdout.String()))
	w.onOwnNodes(now+" --name=late --served-name=late").
		succeeds("note: the model must wait for GPUs", "0 of 2 nvidia.com/gpu free", "ms/turns is using 2", "scale down ms/turns", "ms/late created").lacks("nodeSelector")
	w.onOwnNodes(qwen + " --dry-run --name=next --share-gpus").succeeds().lacks("must wait")
	w.onOwnNodes(qwen + " --dry-run --name=next --cpu").succeeds().lacks("must wait")
	w.onOwnNodes(qwen + " --dry-run --name=next --cpu --requests=cpu=100").succeeds("must wait for CPU")
}

func TestPoolsOfGKEThatHaveNoNodesYet(t *testing.T) {
	w := newWorld(t)
	whole := w.addNode("whole", "nvidia.com/gpu", 8, "cloud.google.com/gke-accelerator=nvidia-h100-80gb")
	c := w.onOwnNodes(qwen + " --dry-run").succeeds()
	if !c.admits(whole) {
		t.Errorf("the manifest does not admit the only node:\n%s", c.stdout.String())
	}
	for key, value := range map[string]string{"cloud.google.com/gke-gpu-partition-size": "1g.10gb", "cloud.google.com/gke-max-shared-clients-per-gpu": "4"} {
		divided := whole.DeepCopy()
		divided.Labels[key] = value
		if c.admits(divided) {
			t.Errorf("the manifest admits a node with %s=%s", key, value)
		}
	}
}
