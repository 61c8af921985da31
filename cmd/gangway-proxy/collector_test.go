package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"runtime/metrics"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestOnlyASmallHeapMayGrowByMoreThanHalf(t *testing.T) {
	for live, want := range map[uint64]int{0: 200, 4 << 20: 200, 8 << 20: 100, 16 << 20: 50, 1 << 30: 50} {
		if got := gcPercent(live); got != want {
			t.Errorf("GOGC is %d for %d live bytes, want %d", got, live, want)
		}
	}
}

// The test runs again in a process of its own, since it needs a small heap and changes the collector for good.
func TestTheCollectorFollowsTheHeap(t *testing.T) {
	const isChild = "GANGWAY_TEST_OWN_HEAP"
	if os.Getenv(isChild) == "" {
		cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), isChild+"=1", "GOGC=")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		return
	}
	isAtMinimum := func(want bool) func(context.Context) error {
		return func(context.Context) error {
			runtime.GC()
			sample := []metrics.Sample{{Name: "/gc/gogc:percent"}}
			metrics.Read(sample)
			if percent := sample[0].Value.Uint64(); (percent == minGCPercent) != want {
				return fmt.Errorf("GOGC is %d", percent)
			}
			return nil
		}
	}
	limitResources()
	buffers := make([]byte, 32<<20)
	gangwaytesting.Eventually(t, "a large heap is collected early", isAtMinimum(true))
	runtime.KeepAlive(buffers)
	gangwaytesting.Eventually(t, "a small heap gets room again", isAtMinimum(false))
}
