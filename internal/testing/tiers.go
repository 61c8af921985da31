package gangwaytesting

import (
	"os"
	"testing"

	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// AllVariants is false in make test, make test-full and make check, which leave variants and repetitions of scenarios
// to make test-all. Every other way to run a test includes them.
func AllVariants() bool { return os.Getenv("GANGWAY_VARIANTS") != "skip" }

// Variant marks a test or subtest as a variant or repetition of a scenario that make test or make test-full has in another form.
func Variant(t testing.TB) {
	t.Helper()
	if !AllVariants() {
		t.Skip("left to make test-all") // hack/phases counts the tests with this reason.
	}
}

// NeedsKubernetes skips a test if the API server is older than a version such as "1.37".
func NeedsKubernetes(t testing.TB, config *rest.Config, minimum string) {
	t.Helper()
	server, err := discovery.NewDiscoveryClientForConfigOrDie(config).ServerVersion()
	if err != nil {
		t.Fatal(err)
	}
	if version.MustParseGeneric(server.GitVersion).LessThan(version.MustParseGeneric(minimum)) {
		Variant(t)
		t.Skipf("it needs Kubernetes %s, and this is %s; make e2e-newest runs it", minimum, server.GitVersion)
	}
}
