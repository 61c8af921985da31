//go:build kind

package e2e

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The container runtime mounts what kubectl gangway serve writes for oci://. An image of the fake engine stands for the weights.
func TestWeightsInAnImage(t *testing.T) {
	other, gateway := routedModel(t, "gangway")
	c := startGateway(t, gateway, map[string]string{})
	like := t.TempDir()
	if err := errors.Join(
		os.WriteFile(filepath.Join(like, "config.json"), []byte(`{"architectures": ["LlamaForCausalLM"]}`), 0o600),
		os.WriteFile(filepath.Join(like, "model.safetensors"), []byte("weights"), 0o600),
	); err != nil {
		t.Fatal(err)
	}
	serve := exec.CommandContext(t.Context(), repositoryPath("bin/kubectl-gangway"), "serve", "oci://"+imageName(2)+"//usr/local/bin", "--like="+like,
		"--cpu", "--image="+imageName(1), "--requests=cpu=10m,memory=64Mi", "--allow-unauthenticated", "--timeout=5m",
		"--gateway="+gateway.Name, "--namespace="+other.Namespace, "--kubeconfig="+kubeconfig)
	if out, err := serve.CombinedOutput(); err != nil {
		t.Fatalf("serve: %v: %s", err, out)
	}

	ms := &workloadv1alpha1.ModelServing{}
	if err := k8s.Get(t.Context(), client.ObjectKey{Namespace: other.Namespace, Name: "llm"}, ms); err != nil {
		t.Fatal(err)
	}
	waitRouted(t, c, ms.Status.Address)
	// The container has no shell, but its node sees the files of its process.
	node := mustPods(t, ms, nil)[0].Spec.NodeName
	if out, err := exec.CommandContext(t.Context(), "docker", "exec", node, "sh", "-c", "ls /proc/*/root/mnt/weights/usr/local/bin/vllm").CombinedOutput(); err != nil {
		t.Errorf("no container has the files of the image: %v: %s", err, out)
	}
}
