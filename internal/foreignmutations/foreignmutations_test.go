package foreignmutations

import (
	"runtime"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestReadingTakesNoMemory(t *testing.T) {
	sent := &corev1.Service{UID: "a"}
	stored := &corev1.Service{UID: "a", Labels: map[string]string{"team": "chat"}}
	m := NewTracker()
	if err := m.Record(sent, stored); err != nil {
		t.Fatal(err)
	}
	heap := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	const reads = 50_000
	before := heap()
	for range reads {
		m.last(stored)
	}
	grown := heap() - before
	if _, known := m.last(stored); !known || grown > 8*reads {
		t.Errorf("after %d reads the heap has %d bytes more, and the write is known: %t", reads, grown, known)
	}
}
