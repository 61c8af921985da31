//go:build unix

package gangwaytesting

import (
	"syscall"
	"testing"
	"time"
)

// CPUTime returns the user and system CPU time that this process has used. Unlike the elapsed time, it hardly depends
// on other work on the machine.
func CPUTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // Getrusage cannot fail for the calling process.
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// ReportCPU reports a benchmark's CPU time per iteration. before is the result of CPUTime before the first iteration.
func ReportCPU(b *testing.B, before time.Duration) {
	b.ReportMetric((CPUTime()-before).Seconds()*1000/float64(b.N), "cpu-ms/op")
}
