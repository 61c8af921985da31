package serve

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

const (
	// lessMiB is what NVIDIA's DRA driver reports for an H100 with 81559 MiB once dynamic MIG is enabled.
	lessMiB  = 81152
	stranded = "new Pods of the model stay Pending"
)

// gpuWorld offers GPUs through one of the two mechanisms, so that a scenario can run under both.
type gpuWorld struct {
	*world
	usesDRA bool
}

func underBothMechanisms(t *testing.T, scenario func(gpuWorld)) {
	t.Helper()
	t.Run("plugin", func(t *testing.T) { scenario(gpuWorld{world: newWorld(t)}) })
	t.Run("dra", func(t *testing.T) { scenario(gpuWorld{world: newDRAWorld(t), usesDRA: true}) })
}

// addGPUs adds a node with plenty of host memory.
func (w gpuWorld) addGPUs(name string, p nvidia.Product, count int) *corev1.Node {
	w.Helper()
	var node *corev1.Node
	if w.usesDRA {
		node = w.addDRANode(nvidia.Slice(name, p, count))
	} else {
		memory, capability := resource.MustParse(p.Memory), strings.Split(p.ComputeCapability, ".")
		node = w.addNode(name, "nvidia.com/gpu", int64(count), fmt.Sprintf(
			"kubernetes.io/hostname=%s,nvidia.com/gpu.product=%s,nvidia.com/gpu.memory=%d,nvidia.com/gpu.compute.major=%s,nvidia.com/gpu.compute.minor=%s",
			name, strings.ReplaceAll(p.Name, " ", "-"), memory.Value()>>20, capability[0], capability[1]))
	}
	w.setMemory(node, "4000Gi")
	return node
}

func (w *world) changeDevices(node *corev1.Node, change func([]resourcev1.Device) []resourcev1.Device) {
	w.Helper()
	slice := nvidia.Slice(node.Name, nvidia.H100, 0)
	w.must(server.Client.Get(w.Context(), client.ObjectKeyFromObject(slice), slice))
	slice.Spec.Devices = change(slice.Spec.Devices)
	slice.Spec.Pool.Generation++
	w.must(server.Client.Update(w.Context(), slice))
}

func (w *world) label(node *corev1.Node, key, value string) {
	w.Helper()
	node.Labels[key] = value
	w.must(server.Client.Update(w.Context(), node))
}

func (w gpuWorld) reportMemory(node *corev1.Node, mib int) {
	w.Helper()
	if !w.usesDRA {
		w.label(node, "nvidia.com/gpu.memory", strconv.Itoa(mib))
		return
	}
	w.changeDevices(node, func(all []resourcev1.Device) []resourcev1.Device {
		for i := range all {
			all[i].Capacity["memory"] = resourcev1.DeviceCapacity{Value: resource.MustParse(fmt.Sprint(mib, "Mi"))}
		}
		return all
	})
}

func (w *world) onlyModel() *workloadv1alpha1.ModelServing {
	w.Helper()
	var all workloadv1alpha1.ModelServingList
	w.must(server.Client.List(w.Context(), &all, client.InNamespace(w.namespace)))
	w.must(gangwaytesting.Equal(1, len(all.Items)))
	return &all.Items[0]
}

// wantGPUOn checks whether a new Pod of the stored model can get a GPU on a node.
func (w *world) wantGPUOn(node *corev1.Node, want bool) {
	w.Helper()
	pod := &corev1.Pod{Spec: podSpecOf(w.onlyModel())}
	got, err := nodeaffinity.GetRequiredNodeAffinity(pod).Match(node)
	w.must(err)
	template := &resourcev1.ResourceClaimTemplate{}
	for _, claim := range pod.Spec.ResourceClaims {
		w.must(server.Client.Get(w.Context(), client.ObjectKey{Namespace: w.namespace, Name: *claim.ResourceClaimTemplateName}, template))
		catalog, err := nodeinventory.Catalog(w.Context(), server.Client)
		w.must(err)
		request := template.Spec.Spec.Devices.Requests[0].Exactly
		selected, err := catalog.Select(request.DeviceClassName, request.Selectors)
		w.must(err)
		got = got && slices.ContainsFunc(selected, func(d *dra.Device) bool { return d.Node == node.Name })
	}
	if got != want {
		w.Errorf("a Pod can get a GPU on %s: %t, want %t; it has %v, %v and %v", node.Name, got, want, pod.Spec.NodeSelector, pod.Spec.Affinity, template.Spec)
	}
}

// repeats runs a command again, and checks that it writes nothing.
func (w *world) repeats(command string) *call {
	w.Helper()
	version, templates := w.onlyModel().ResourceVersion, w.templates()
	c := w.onOwnNodes(command).succeeds("unchanged")
	w.must(gangwaytesting.Equal(version, w.onlyModel().ResourceVersion))
	w.must(gangwaytesting.Equal(templates, w.templates()))
	return c
}

func TestAChangeInReportedMemoryDoesNotStrandAModel(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		node := w.addGPUs("h100", nvidia.H100, 2)
		w.onOwnNodes(qwenNow).succeeds("created").lacks("headroom")
		for _, mib := range []int{lessMiB, 76500, 81920} {
			w.reportMemory(node, mib)
			w.wantGPUOn(node, true)
			w.repeats(qwenNow).lacks(stranded)
		}
		// A DRA claim names the product, so it can accept as little as the 19 GiB that the model needs. A node affinity cannot.
		w.reportMemory(node, 20<<10)
		w.wantGPUOn(node, w.usesDRA)
		w.reportMemory(node, 18<<10)
		w.wantGPUOn(node, false)
	})
}

func TestPodsGetNoGPUOnWhichTheirFlagsDoNotFit(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		const command = qwenNow + "--context-length=27500 "
		node := w.addGPUs("l4", nvidia.L4, 2)
		w.onOwnNodes(command).succeeds("1 GPU with", "for more headroom, raise --gpus", "created")
		w.reportMemory(node, 22500)
		w.wantGPUOn(node, false)
		w.repeats(command).succeeds(stranded, "--overwrite")
		w.onOwnNodes(command+"--overwrite").succeeds("2 GPUs", "configured").lacks("headroom", stranded, "Mi -> (not set)")
		w.wantGPUOn(node, true)
	})
}

// This model's weights nearly fill the GPU, so a few percent less memory leaves too little KV cache for --max-num-seqs.
func TestPodsGetNoGPUThatIsTooSmallForTheirSequences(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		all := popularModels(w.T)
		f := all[slices.IndexFunc(all, func(f facts) bool { return f.Name == "Qwen/Qwen3.8-27B" })]
		f.Name, f.Files = "org/hybrid", map[string]float64{"model.safetensors": 244}
		serveFacts(w.hub, f)
		large := nvidia.H100
		large.Memory = "280000Mi"
		node := w.addGPUs("large", large, 1)
		const command = "org/hybrid --wait=false "
		w.onOwnNodes(command).succeeds("created")
		sequences := valueOf(engineOf(w.onlyModel()).Args, "--max-num-seqs", "")
		w.reportMemory(node, 270000)
		w.wantGPUOn(node, true)
		w.repeats(command)

		w.reportMemory(node, 260500)
		w.onOwnNodes(command + "--dry-run --gpus=1").succeeds().lacks("probably not start")
		w.onOwnNodes(command + "--dry-run --gpus=1 -- --max-num-seqs=" + sequences).succeeds("probably not start")
		w.wantGPUOn(node, false)
	})
}

func TestNodesThatReportSlightlyDifferentMemoryRunOneReplica(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		a, b := w.addGPUs("a", nvidia.H100, 1), w.addGPUs("b", nvidia.H100, 1)
		w.reportMemory(b, lessMiB)
		w.onOwnNodes(qwenNow + "--nodes=2").succeeds("on 2 nodes")
		w.wantGPUOn(a, true)
		w.wantGPUOn(b, true)
	})
}

func TestMemoryLabelsOfOtherLabellersMayChange(t *testing.T) {
	const karpenter = "karpenter.k8s.aws/instance-gpu-"
	for _, tt := range []struct {
		resource                          corev1.ResourceName
		others, key, was, similar, larger string
	}{
		{"amd.com/gpu", "", "amd.com/gpu.vram", "192G", "191G", "256G"},
		{"nvidia.com/mig-3g.40gb", "", "nvidia.com/mig-3g.40gb.memory", "40448", "40192", "81152"},
		{"nvidia.com/gpu", karpenter + "name=a10g,", karpenter + "memory", "24576", "22888", "45776"},
	} {
		t.Run(tt.key, func(t *testing.T) {
			w := newWorld(t)
			node := w.addNode("gpus", tt.resource, 1, tt.others+tt.key+"="+tt.was)
			w.onOwnNodes(qwenNow).succeeds("created")
			w.label(node, tt.key, tt.similar)
			w.wantGPUOn(node, true)
			w.repeats(qwenNow)
			w.label(node, tt.key, tt.larger)
			w.wantGPUOn(node, false)
		})
	}
}

// The lower amounts would change the size of the offloaded cache, and make the A100 the smallest GPU.
func TestACommandCanBeRepeatedAfterTheReportedMemoryHasChanged(t *testing.T) {
	underBothMechanisms(t, func(w gpuWorld) {
		const command = qwenNow + "--kv-offload=auto "
		h100, a100 := w.addGPUs("h100", nvidia.H100, 8), w.addGPUs("a100", nvidia.A100, 8)
		w.onOwnNodes(command).succeeds("227 GiB of host memory", "created")
		w.reportMemory(h100, lessMiB)
		w.reportMemory(a100, 81050)
		w.repeats(command).succeeds("227 GiB of host memory", "keeps its earlier sizing")
		for _, flag := range []string{"--gpus=2", "--context-length=8192", "--kv-offload=200Gi", "--gpu-memory=141Gi --requests=memory=999Gi", "--node-selector=kubernetes.io/hostname=h100"} {
			w.onOwnNodes(command+flag).fails("differs in", "--overwrite")
		}
		w.onOwnNodes(command + "--overwrite").succeeds("configured")
		w.repeats(command).lacks("earlier sizing")
		w.reportMemory(a100, 80640)
		w.repeats(command)
	})
}
