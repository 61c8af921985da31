//go:build unix

package queue

import (
	"fmt"
	"runtime"
	"sync"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// BenchmarkBacklog reports the time and the memory for each waiting request, with its goroutine. Each one that is served
// waits again.
func BenchmarkBacklog(b *testing.B) {
	for _, size := range []struct{ waiting, clients int }{{2000, 10}, {20000, 10}, {2000, 2000}, {20000, 20000}} {
		for _, sessions := range []bool{false, true} {
			b.Run(fmt.Sprintf("waiting=%d/clients=%d/sessions=%t", size.waiting, size.clients, sessions), func(b *testing.B) {
				const servers, slots = 8, 4
				all, c := New(1), newCluster(servers)
				settings := balancing.Queue{RequestsPerServer: slots, MaxWaiting: size.waiting, Timeout: time.Hour}
				all.Configure(map[string]Backend{"llm": {Queue: settings, Servers: c, Load: c.counts.Of("llm")}})
				before, running := memoryInUse(), make(chan *Ticket, size.waiting+servers*slots)
				var wg sync.WaitGroup
				send := func(r Request) {
					t := all.Enter("llm", r)
					wg.Go(func() {
						if t.Admitted() || t.Wait(b.Context(), 0) == nil {
							running <- t
						}
					})
				}
				for i := range cap(running) {
					r := Request{Client: fmt.Sprint(i % size.clients), Slot: true}
					if sessions {
						r.Session = idOf(1 + i%servers)
					}
					send(r)
				}
				for waiting := 0; waiting < size.waiting; runtime.Gosched() {
					all.mu.Lock()
					waiting = all.backends["llm"].waiting
					all.mu.Unlock()
				}
				memory, cpu := memoryInUse()-before, gangwaytesting.CPUTime()
				for b.Loop() {
					t := <-running
					t.Leave()
					send(t.Request)
				}
				gangwaytesting.ReportCPU(b, cpu)
				b.ReportMetric(memory/float64(size.waiting), "bytes/waiting")
				all.Stop()
				wg.Wait()
			})
		}
	}
}

func memoryInUse() float64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc + stats.StackInuse)
}
