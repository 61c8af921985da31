//go:build !kind

package e2e

import (
	"maps"
	"os/exec"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
)

// The test is not parallel, because other tests count the GPUs of the cluster.
func TestServeOnRealNodes(t *testing.T) {
	gangwaytesting.Variant(t)
	hub := startHubOfServe(t)
	class := &nodev1.RuntimeClass{Name: "nvidia", Handler: "nvidia"}
	create(t, class)
	defer remove(t, class)
	// says is in the output without flags. The way out consists of flags, and of a node that is added before or after them.
	for _, tt := range []struct{ node, says, flags, addedBefore, addedAfter string }{
		{node: "gke"},
		{node: "gke-mps", says: "hostIPC: true"},
		{node: "eks", says: "--gpu-memory", flags: "--gpu-memory=45Gi", addedBefore: "eksctl"},
		{node: "aks", says: "--tolerate=sku", flags: "--tolerate=sku"},
		{node: "operator-550", says: "--image=vllm/vllm-openai:v0.32.0-cu129", flags: "--image=vllm/vllm-openai:v0.32.0-cu129"},
		{node: "operator-550", says: "upgrade the driver", addedBefore: "operator-580"},
		{node: "operator-mps", says: "hostIPC: true"},
		{node: "k3s", says: "--runtime-class=nvidia", flags: "--runtime-class=nvidia"},
		{node: "talos", says: "--runtime-class=nvidia", flags: "--runtime-class=nvidia"},
		{node: "pool-at-zero", says: "--gpu-memory", flags: "--gpu-memory=45Gi", addedAfter: "eksctl"},
	} {
		t.Run(tt.node, func(t *testing.T) {
			p := newPool(t)
			create(t, httpGateway(p.namespace, "llm"))
			p.addRealNode(tt.node)
			mustContain(t, p.serve(hub, "--dry-run"), tt.says)
			p.addRealNode(tt.addedBefore)
			mustContain(t, p.serve(hub, tt.flags), "ms/model created")
			p.addRealNode(tt.addedAfter)

			pod := p.awaitOnlyPod("model")
			if want := p.nodes[len(p.nodes)-1].Name; pod.Spec.NodeName != want {
				t.Errorf("the Pod is on node %s, want %s", pod.Spec.NodeName, want)
			}
			if hasClass := pod.Spec.RuntimeClassName != nil; hasClass != strings.Contains(tt.flags, "--runtime-class") {
				t.Errorf("with the flags %q, the Pod has a RuntimeClass: %t", tt.flags, hasClass)
			}
			hasOwnShm := slices.ContainsFunc(pod.Spec.Containers[0].VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == "/dev/shm" })
			if hasOwnShm == strings.HasSuffix(tt.node, "-mps") {
				t.Errorf("the Pod mounts its own /dev/shm: %t", hasOwnShm)
			}
		})
	}
}

// addRealNode does nothing for an empty kind.
func (p *pool) addRealNode(kind string) {
	p.Helper()
	if kind == "" {
		return
	}
	like := nodefixtures.Node(p, kind)
	p.addNodes(1, "", func(node *corev1.Node) {
		maps.Copy(node.Labels, like.Labels)
		node.Labels[poolTaint] = p.namespace
		node.Annotations, node.Status, node.Spec.Taints = like.Annotations, like.Status, append(node.Spec.Taints, like.Spec.Taints...)
	})
}

// serve returns the output of the command for a model of the quick start's size, also after a refusal.
func (p *pool) serve(hub, flags string) string {
	return p.serveModel(hub, "org/8b", "--name=model "+flags)
}

func (p *pool) serveModel(hub, model, flags string) string {
	cmd := exec.CommandContext(p.Context(), repositoryPath("bin/kubectl-gangway"), append([]string{
		"serve", model, "--kubeconfig=" + kubeconfig, "--namespace=" + p.namespace, "--gateway=" + p.namespace + "/llm",
		"--allow-unauthenticated", "--wait=false", "--node-selector=" + poolTaint + "=" + p.namespace, "--tolerate=" + poolTaint,
	}, strings.Fields(flags)...)...)
	cmd.Env = []string{"HF_ENDPOINT=" + hub, "HOME=" + p.TempDir()}
	out, _ := cmd.CombinedOutput()
	return string(out)
}

// awaitOnlyPod lets the download of a model succeed, and returns its Pod once that is Ready.
func (p *pool) awaitOnlyPod(model string) corev1.Pod {
	p.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	if err := k8s.Get(p.Context(), client.ObjectKey{Namespace: p.namespace, Name: model}, ms); err != nil {
		p.Fatal(err)
	}
	finishDownload(p.T, ms, firstCommit)
	waitStatus(p.T, ms, model+" is available", func(s *workloadv1alpha1.ModelServingStatus) bool { return s.AvailableReplicas == 1 })
	return mustPods(p.T, ms, nil)[0]
}
