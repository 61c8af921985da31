package gateway

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Two models come to fill a node. The weights are in a bucket, which the fake engine does not read.
func TestServeChangesAModelOnAFullNode(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	n := newNewcomer(t, "http://hub.invalid")
	addReservedNode(t, n.namespace, corev1.ResourceList{gpu: resource.MustParse("2")})
	facts := t.TempDir()
	for name, content := range map[string]string{
		"config.json":       `{"architectures": ["LlamaForCausalLM"], "model_type": "llama", "num_hidden_layers": 8, "num_attention_heads": 8, "hidden_size": 64}`,
		"model.safetensors": "weights",
	} {
		if err := os.WriteFile(filepath.Join(facts, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	serve := func(args string, code int, texts ...string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), filepath.Join(root, "bin/kubectl-gangway"), slices.Concat([]string{
			"serve", "--namespace=" + n.namespace, "--like=" + facts, "--image=" + fakeEngineImage, "--gpu-memory=24Gi", "--requests=cpu=10m,memory=10Mi",
			"--node-selector=" + reservedFor + "=" + n.namespace, "--tolerate=" + reservedFor, "--timeout=4m", n.gatewayFlag(),
		}, strings.Fields(args))...)
		cmd.Env = n.env
		output, err := cmd.CombinedOutput()
		t.Logf("%s\n%s", args, output)
		if cmd.ProcessState.ExitCode() != code || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(string(output), text) }) {
			t.Fatalf("%s: %v; want the exit code %d, and %q", args, err, code, texts)
		}
	}
	awaitOnlyPodWith := func(flag string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the only Pod has "+flag, func(context.Context) error {
			var has []bool
			for _, pod := range listPods(t, client.InNamespace(n.namespace), client.MatchingLabels{podmeta.LabelModelServing: "first"}) {
				has = append(has, slices.Contains(slices.Concat(pod.Spec.Containers[0].Command, pod.Spec.Containers[0].Args), flag))
			}
			return gangwaytesting.Equal([]bool{true}, has)
		})
	}
	generation := func() int64 {
		t.Helper()
		var ms workloadv1alpha1.ModelServing
		if err := k8s.Get(t.Context(), client.ObjectKey{Namespace: n.namespace, Name: "first"}, &ms); err != nil {
			t.Fatal(err)
		}
		return ms.Generation
	}

	serve("s3://models/first", 0, "ms/first created")
	serve("s3://models/second", 0, "ms/second created")
	serve("s3://models/first", 0, "ms/first unchanged")

	const change = "s3://models/first --context-length=1024 --overwrite"
	before := generation()
	serve(change+" --dry-run", 0, "note: ms/first was not changed", "maxSurge: 1")
	serve(change, 1, "would wait for GPUs", "ms/second is using 1", "add --allow-downtime")
	if generation() != before {
		t.Error("the refused change was written")
	}
	serve(change+" --allow-downtime", 0, "ms/first configured")
	awaitOnlyPodWith("--max-model-len=1024")
	serve(change+" --allow-downtime", 0, "ms/first unchanged")
}
