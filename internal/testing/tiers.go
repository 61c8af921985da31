package gangwaytesting

import (
	"os"
	"testing"
)

// AllVariants reports whether to run the variants and repetitions of test scenarios. It is false in make test, make
// test-full and make check, which leave them to make test-all. It is true for every other way to run a test.
func AllVariants() bool { return os.Getenv("GANGWAY_VARIANTS") != "skip" }

// Variant skips the test or subtest unless AllVariants is true. Call it in a variant or repetition of a scenario that
// make test or make test-full already covers in another form.
func Variant(t testing.TB) {
	t.Helper()
	if !AllVariants() {
		t.Skip("left to make test-all") // hack/phases counts the tests that are skipped with this message.
	}
}
