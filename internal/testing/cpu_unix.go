//go:build unix

package gangwaytesting

import (
	"syscall"
	"testing"
	"time"
)

// CPUTime returns how much this process has used. Unlike the elapsed time, it hardly depends on other work.
func CPUTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // It cannot fail for this process.
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// ReportCPU reports the CPU time of an iteration, given CPUTime before the first.
func ReportCPU(b *testing.B, before time.Duration) {
	b.ReportMetric((CPUTime()-before).Seconds()*1000/float64(b.N), "cpu-ms/op")
}
