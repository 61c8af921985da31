// Package invariantexceptions counts how often the exceptions to a simulation's invariants apply. An exception that
// applies to most checks has effectively disabled its invariant, and an exception that never applies can be deleted.
// The soak test prints the counts.
package invariantexceptions

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// Exception is one reason for which a simulation skips a check. It is safe for concurrent use.
type Exception struct {
	reason          string
	checks, applied atomic.Int64
}

var (
	mu  sync.Mutex
	all []*Exception
)

// New registers an exception. Call it once for each exception, in a package-level variable, so that an exception that is never
// reached also appears in the report.
func New(reason string) *Exception {
	mu.Lock()
	defer mu.Unlock()
	e := &Exception{reason: reason}
	all = append(all, e)
	return e
}

// Applies counts one check, counts the exception as applied if condition is true, and returns condition.
func (e *Exception) Applies(condition bool) bool {
	e.checks.Add(1)
	if condition {
		e.applied.Add(1)
	}
	return condition
}

// Report logs one line for each exception when the test and its subtests have finished.
func Report(t testing.TB) {
	t.Cleanup(func() { t.Log("exceptions:\n" + table()) })
}

func table() string {
	mu.Lock()
	defer mu.Unlock()
	sorted := slices.SortedFunc(slices.Values(all), func(a, b *Exception) int { return strings.Compare(a.reason, b.reason) })
	var b strings.Builder
	for _, e := range sorted {
		applied, checks := e.applied.Load(), e.checks.Load()
		fmt.Fprintf(&b, "%7.3f%% %9d of %-10d %s\n", 100*float64(applied)/float64(max(1, checks)), applied, checks, e.reason)
	}
	return b.String()
}
