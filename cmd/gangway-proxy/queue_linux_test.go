package main

import (
	"bytes"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func withSlots(slots int) func(*ir.Snapshot) {
	return func(s *ir.Snapshot) {
		s.Backends[0].Balancing = &balancing.Settings{Queue: balancing.Queue{RequestsPerServer: slots, MaxWaiting: 2000, Timeout: time.Hour}}
	}
}

// withSlotsFromFlag is `queue: {}` for a server whose container states a size.
func withSlotsFromFlag(server net.Addr, slots int) func(*ir.Snapshot) {
	return func(s *ir.Snapshot) {
		withSlots(slots)(s)
		settings := s.Backends[0].Balancing
		settings.Queue.FollowsEngines = true
		settings.Sizing = &balancing.Sizing{Flags: map[string]demand.Size{server.String(): {Slots: slots, Origin: demand.VLLMFlag}}}
	}
}

// BenchmarkQueueWithRoom compares the CPU time of small requests that need not wait.
func BenchmarkQueueWithRoom(b *testing.B) {
	const turns, clients, each = 31, 8, 100
	backend := httptest.NewServer(http.HandlerFunc(respond))
	b.Cleanup(backend.Close)
	launch := launcher(b, backend.Listener.Addr())
	plain, queued := launch("plain", nil), launch("queued", withSlots(4*clients))
	following := launch("following", withSlotsFromFlag(backend.Listener.Addr(), 4*clients))
	var ratios, followingRatios []float64
	for range turns {
		fixed := queued.cpuPer(b, clients, each, (*client).ask)
		ratios = append(ratios, fixed/plain.cpuPer(b, clients, each, (*client).ask))
		followingRatios = append(followingRatios, following.cpuPer(b, clients, each, (*client).ask)/fixed)
	}
	b.ReportMetric(median(ratios), "queue/none")
	b.ReportMetric(median(followingRatios), "following/fixed")
	b.ReportMetric(0, "ns/op")
}

// BenchmarkQueueAtItsLimits fills the queue of a data plane with a memory limit, and measures the refusal of further requests.
func BenchmarkQueueAtItsLimits(b *testing.B) {
	const limitMiB, requests, probes = 256, 1000, 200
	backend := httptest.NewServer(http.HandlerFunc(respond))
	b.Cleanup(backend.Close)
	launch := launcher(b, backend.Listener.Addr())
	for name, size := range map[string]int{"connections": 1 << 10, "bodies": 100 << 10} {
		b.Run(name, func(b *testing.B) {
			c, padding := launch(name, withSlots(1), limitMemory(b, limitMiB)...), bytes.Repeat([]byte(" "), size)
			all := c.connect(b, 1+requests)
			defer disconnect(all)
			if _, err := all[0].post("?1"); err != nil {
				b.Fatal(err)
			}
			for _, client := range all[1:] {
				client.body = prompt + string(padding)
				if err := client.send(""); err != nil {
					b.Fatal(err)
				}
				client.body = ""
			}
			var times []float64
			for range probes {
				start := time.Now()
				if status, err := upload(c.address, padding, false); status != http.StatusTooManyRequests {
					b.Fatalf("status %d: %v", status, err)
				}
				times = append(times, time.Since(start).Seconds()*1000)
			}
			peak := procMiB(b, c.pid, "status", "VmHWM")
			if peak > limitMiB {
				b.Errorf("%.0f MiB were resident", peak)
			}
			b.ReportMetric(peak, "MiB-peak")
			b.ReportMetric(median(times), "ms-median")
			b.ReportMetric(slices.Max(times), "ms-max")
			b.ReportMetric(0, "ns/op")
		})
	}
}
