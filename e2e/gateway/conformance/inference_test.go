//go:build inference

package conformance

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	inference "sigs.k8s.io/gateway-api-inference-extension/conformance"
	"sigs.k8s.io/gateway-api-inference-extension/conformance/tests"
	"sigs.k8s.io/gateway-api-inference-extension/version"
	"sigs.k8s.io/gateway-api/conformance/utils/suite"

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
		runInferenceSuite(t, options)
	})
}

// runInferenceSuite replaces inference.RunConformanceWithOptions, which asks for the report too early. The suite of
// Gateway API 1.7 has its results only after the cleanup of the test that ran it.
func runInferenceSuite(t *testing.T, options suite.ConformanceOptions) {
	suite.RegisterConformanceProfile(inference.GatewayLayerProfile)
	s, err := suite.NewConformanceTestSuite(options)
	if err != nil {
		t.Fatal(err)
	}
	inference.SetupConformanceTestSuite(t.Context(), t, s, options, tests.ConformanceTests)
	t.Run("tests", func(t *testing.T) {
		if err := s.Run(t, tests.ConformanceTests); err != nil {
			t.Fatal(err)
		}
	})
	if options.ReportOutputPath == "" {
		return
	}
	results, err := s.Report()
	if err != nil {
		t.Fatal(err)
	}
	report := inference.GatewayAPIInferenceExtensionConformanceReport{GatewayAPIInferenceExtensionVersion: version.BundleVersion, ConformanceReport: *results}
	if err := report.WriteReport(t.Logf, options.ReportOutputPath); err != nil {
		t.Fatal(err)
	}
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
