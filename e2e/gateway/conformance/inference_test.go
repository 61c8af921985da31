//go:build inference

package conformance

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	inference "sigs.k8s.io/gateway-api-inference-extension/conformance"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

func TestInferenceExtension(t *testing.T) {
	root, err := cluster.RepositoryRoot()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(root)
	t.Setenv("KUBECONFIG", startCluster(t, cluster.Options{StateDir: filepath.Join(root, ".cluster-conformance")}))
	extension := output(t, "go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/gateway-api-inference-extension")
	kubectl(t, "apply", "--server-side", "--filename="+filepath.Join(extension, "config/crd/bases"))
	kubectl(t, "wait", "--for=condition=Established", "crd/inferencepools.inference.networking.k8s.io")

	t.Run("picker", testPicker)
	t.Run("conformance", func(t *testing.T) {
		options := inference.DefaultOptions(t)
		options.GatewayClassName, options.CleanupBaseResources = className, false
		options.Implementation = implementation(t, root, options.Implementation.Version)
		inference.RunConformanceWithOptions(t, options)
	})
}

func kubectl(t *testing.T, args ...string) string {
	t.Helper()
	return output(t, "bin/assets/kubectl", args...)
}

func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v", cmd, err)
	}
	return strings.TrimSpace(string(out))
}
