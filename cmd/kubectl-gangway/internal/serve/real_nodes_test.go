package serve

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
)

const (
	quickStart = qwen + " --dry-run "
	largeGuide = "meta-llama/Llama-3.3-70B-Instruct --gpus=4 --dry-run "
	cuda12     = "--image=vllm/vllm-openai:v0.32.0-cu129"
	localSSD   = "--host-path=/mnt/stateful_partition/kube-ephemeral-ssd/models"
)

// warnings has a part of each note on a node.
var warnings = []string{"not start", "Pending", "the disk of", "boot disk", "RuntimeClass", "NVIDIA driver"}

func (w *world) addRealNode(node *corev1.Node) *corev1.Node {
	w.Helper()
	node.Labels["test"] = w.namespace
	taints := node.DeepCopy().Spec.Taints
	w.must(server.Client.Create(w.Context(), node))
	w.Cleanup(func() { w.must(server.Client.Delete(context.Background(), node)) })
	node.Spec.Taints = taints // The API server has added the taint of a node that is not Ready.
	w.must(server.Client.Update(w.Context(), node))
	return node
}

func TestRealNodesGetAManifestOrAWayOut(t *testing.T) {
	newWorld(t).create(`{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: nvidia}, handler: nvidia}`)
	for _, tt := range []struct{ node, command, note, wayOut string }{
		{"gke", quickStart, "", ""},
		{"gke", quickStart + "--host-path=/mnt/models ", "so /mnt/models is not writable; use --host-path=/var/lib/models", "--host-path=/var/lib/models"},
		{"gke", largeGuide, "has only 43.8 GiB of ephemeral storage; store the weights on a volume with --claim", "--claim=models"},
		{"gke", largeGuide + "--host-path=/mnt/models ", "use --claim=NAME instead", "--host-path= --claim=models"},
		{"gke", largeGuide + "--host-path=/var/lib/models ", "131.4 GiB in addition to about 23.3 GiB for the image", "--host-path= --claim=models"},
		{"gke", quickStart + "--host-path=/mnt/disks/a ", "is stored in RAM on node gke", "--host-path=/var/lib/models"},
		{"gke-local-ssd", largeGuide, "", ""},
		{"gke-local-ssd", largeGuide + "--host-path=/var/lib/models ", localSSD, localSSD},
		{"gke-mps", quickStart + "--restricted ", "requires hostIPC", "--restricted=false"},
		{"eks", quickStart + "--cpu", "", ""},
		{"eks", quickStart + "--gpu-memory=45Gi --image=registry.example/llm:v1", "", ""},
		{"eksctl", quickStart + "--gpu-memory=45Gi", "", ""},
		{"eksctl", "Qwen/QwQ-32B --dry-run --gpu-memory=45Gi ", "for the image, but the disk of node eksctl has space for only 71 GiB", "--claim=models"},
		{"eksctl", largeGuide + "--gpu-memory=45Gi ", "--claim=NAME", "--claim=models"},
		{"aks", largeGuide + "--tolerate=sku --host-path=/mnt/models", "", ""},
		{"operator-580", largeGuide, "", ""},
		{"operator-550", largeGuide, cuda12, cuda12},
		{"operator-550", quickStart + "--engine=sglang ", "--engine=vllm " + cuda12, "--engine=vllm " + cuda12},
		{"operator-550", quickStart + "--image=registry.example/llm:v1", "", ""},
		{"k3s", largeGuide, "add --runtime-class=nvidia", "--runtime-class=nvidia"},
		{"k3s", quickStart + "--cpu", "", ""},
		{"talos", largeGuide, "add --runtime-class=nvidia", "--runtime-class=nvidia"},
		{"talos", quickStart + "--runtime-class=nvidia --host-path=/variants ", "read-only", "--host-path=/var/lib/models"},
	} {
		t.Run(tt.node, func(t *testing.T) {
			w := newWorld(t)
			t.Setenv("HF_TOKEN", token)
			node := w.addRealNode(nodefixtures.Node(t, tt.node))
			if tt.note != "" {
				w.onOwnNodes(tt.command).succeeds(tt.note)
			}
			mended := w.onOwnNodes(tt.command + tt.wayOut).succeeds().lacks(warnings...)
			if !mended.admits(node) {
				t.Errorf("the manifest does not admit the node:\n%s", mended.stdout.String())
			}
		})
	}
}

func TestPodsKeepOffEqualGPUsOnWhichTheyWouldNotStart(t *testing.T) {
	oldGKE, oldTalos := nodefixtures.Node(t, "gke"), nodefixtures.Node(t, "talos")
	oldGKE.Name, oldGKE.Labels["cloud.google.com/gke-nodepool"] = "old", "old"
	oldGKE.Annotations["cloud.google.com/cuda.driver-version.major"] = "535"
	oldTalos.Labels["extensions.talos.dev/nvidia-container-toolkit-lts"] = "570.211.01-v1.18.2"
	for _, tt := range []struct {
		bad              *corev1.Node
		good, flag, note string
	}{
		{nodefixtures.Node(t, "operator-550"), "operator-580", "", "driver 580 or later, but node operator-550 has 550"},
		{nodefixtures.Node(t, "eks"), "eksctl", "--gpu-memory=45Gi", "use nodes with 38.6 GiB of free disk space"},
		{oldGKE, "gke", "", "node old has 535"},
		{oldTalos, "operator-580", "", "node talos has 570"},
	} {
		t.Run(tt.bad.Name, func(t *testing.T) {
			w := newWorld(t)
			w.addRealNode(tt.bad)
			w.onOwnNodes(quickStart + tt.flag).succeeds(tt.note)
			good := w.addRealNode(nodefixtures.Node(t, tt.good))
			c := w.onOwnNodes(quickStart + tt.flag).succeeds().lacks(warnings...)
			if c.admits(tt.bad) || !c.admits(good) {
				t.Errorf("want only %s:\n%s", tt.good, c.stdout.String())
			}
			w.onOwnNodes(quickStart + tt.flag + " --nodes=2").succeeds(tt.note)
		})
	}
}

func TestAWrongFolderIsALesserObstacleThanAnOldDriver(t *testing.T) {
	w := newWorld(t)
	old, talos := w.addRealNode(nodefixtures.Node(t, "operator-550")), w.addRealNode(nodefixtures.Node(t, "talos"))
	c := w.onOwnNodes(quickStart + "--host-path=/mnt/models").succeeds("read-only").lacks("has 550")
	if c.admits(old) || !c.admits(talos) {
		t.Errorf("want only the node with the new driver:\n%s", c.stdout.String())
	}
}

func TestCompiledCodeStaysOutOfAFolderWithNoexec(t *testing.T) {
	w := newWorld(t)
	w.addRealNode(nodefixtures.Node(t, "gke-local-ssd"))
	w.onOwnNodes(quickStart+"--host-path=/var/lib/models").succeeds("TRITON_CACHE_DIR", "noexec").admitted()
	w.onOwnNodes(quickStart + localSSD).succeeds().lacks("TRITON_CACHE_DIR")
}

func TestCompatibilityLibraries(t *testing.T) {
	const flag = "--env=VLLM_ENABLE_CUDA_COMPATIBILITY=1"
	w := newWorld(t)
	w.addRealNode(nodefixtures.Node(t, "operator-550"))
	w.onOwnNodes(quickStart + flag).succeeds("has 550")
	w.addNode("570", "nvidia.com/gpu", 1, "nvidia.com/gpu.memory=46068,nvidia.com/cuda.driver.major=570")
	w.onOwnNodes(quickStart).succeeds(flag)
	w.onOwnNodes(quickStart + flag).succeeds().lacks(warnings...)
}

func TestBadRuntimeClass(t *testing.T) {
	w := newWorld(t)
	w.serve(qwen, "--runtime-class=NVIDIA GPU").fails(`--runtime-class="NVIDIA GPU" is invalid`)
	w.serve(qwen, "--runtime-class=absent", "--wait=false").fails(`RuntimeClass "absent" not found`, "kubectl get runtimeclasses")
}

func TestNodesThatOfferNoGPUs(t *testing.T) {
	w := newWorld(t)
	w.addRealNode(nodefixtures.Node(t, "pool-at-zero"))
	w.onOwnNodes(quickStart).fails("--gpu-memory if an autoscaler")
	w.onOwnNodes(quickStart + "--gpu-memory=80Gi").succeeds("driver 580 or later and about 38.6 GiB of free disk").lacks("not start")
}
