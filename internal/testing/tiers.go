package gangwaytesting

import (
	"os"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// AllVariants is false in make test and make check, which leave variants and repetitions of scenarios to make
// test-all. Every other way to run a test includes them.
func AllVariants() bool { return os.Getenv("GANGWAY_VARIANTS") != "skip" }

// Variant marks a test or subtest as a variant or repetition of a scenario that make test has in another form.
func Variant(t testing.TB) {
	t.Helper()
	if !AllVariants() {
		t.Skip("left to make test-all") // hack/phases counts the tests with this reason.
	}
}

// NeedsNewestKubernetes skips a test if the API server is too old for the kind of an object.
func NeedsNewestKubernetes(t testing.TB, c client.Client, obj client.Object) {
	t.Helper()
	if _, err := c.IsObjectNamespaced(obj); meta.IsNoMatchError(err) {
		Variant(t)
		t.Skipf("this Kubernetes has no %T; make e2e-newest runs the test", obj)
	}
}
