package gangwaytesting

import (
	"os"
	"testing"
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
