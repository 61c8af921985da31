package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// minGCPercent is below Go's default because a large heap is mostly buffers of open streams, which cost the collector little.
	minGCPercent = 50
	// minGarbage is how much a small heap may grow between two collections. By minGCPercent alone, a data plane with few open
	// requests would collect after every hundred of them, and spend a sixth of its CPU time on that.
	minGarbage = 8 << 20
	// minHeap is the size that Go's collector assumes for any smaller heap.
	minHeap = 4 << 20
)

// gcPercent returns the GOGC for a heap with so many live bytes.
func gcPercent(live uint64) int {
	return max(minGCPercent, int(100*minGarbage/max(live, minHeap)))
}

// paceCollector sets GOGC now, and again after each collection. The memory limit still has precedence. current is the value
// that it has set last.
func paceCollector(current int) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := gcPercent(live[0].Value.Uint64())
	if percent != current { // Setting it stops all goroutines for a moment.
		debug.SetGCPercent(percent)
	}
	// Nothing refers to this pointer, so the next collection frees it.
	runtime.AddCleanup(new(*byte), paceCollector, percent)
}
