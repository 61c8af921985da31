package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// minGCPercent is the lowest GOGC value that the proxy sets. It is below Go's default because a large heap consists
	// mostly of buffers for open streams, which are cheap for the garbage collector.
	minGCPercent = 50
	// minGarbage is how many bytes a small heap may grow between two garbage collections. With only minGCPercent, a
	// proxy Pod with few open requests would collect after every hundred requests, and spend a sixth of its CPU time
	// doing so.
	minGarbage = 8 << 20
	// minHeap is the smallest heap size that Go's garbage collector assumes. It treats a smaller heap as if it had this
	// size.
	minHeap = 4 << 20
)

// gcPercent returns the GOGC value for a heap with the given number of live bytes.
func gcPercent(live uint64) int {
	return max(minGCPercent, int(100*minGarbage/max(live, minHeap)))
}

// paceCollector adjusts GOGC to the size of the live heap, now and after each garbage collection. Go's memory limit
// still takes precedence. current is the value that paceCollector set last time.
func paceCollector(current int) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := gcPercent(live[0].Value.Uint64())
	if percent != current { // Setting GOGC briefly stops all goroutines.
		debug.SetGCPercent(percent)
	}
	// Nothing refers to this pointer, so the next collection frees it and calls paceCollector again.
	runtime.AddCleanup(new(*byte), paceCollector, percent)
}
