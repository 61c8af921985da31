package main

import (
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
)

var earlierProgram = flag.String("earlier", "", "the gangway-proxy of another commit, for BenchmarkAgainstEarlier")

// BenchmarkAgainstEarlier compares this data plane with that of another commit. They take turns.
func BenchmarkAgainstEarlier(b *testing.B) {
	if *earlierProgram == "" {
		b.Skip("name a program with -earlier")
	}
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RawQuery == "first" {
			respondAfterAPrompt(w, r)
		} else {
			respondWithUsage(w, r)
		}
	}))
	b.Cleanup(backend.Close)
	launch := launcher(b, backend.Listener.Addr())
	cpu := func(interval string, clients, each int) func(*contender) float64 {
		return func(c *contender) float64 {
			return c.cpuPer(b, clients, each, func(c *client, n int) error { return c.chat(interval, n) })
		}
	}
	for _, load := range []struct {
		name    string
		change  func(*ir.Snapshot)
		measure func(*contender) float64
	}{
		{"request without a model", func(s *ir.Snapshot) { s.Backends[0].Model = false }, cpu("", 8, 200)},
		{"request to a model", nil, cpu("", 8, 200)},
		{"events", nil, cpu("1ms", 10, 1)},
		{"events with a policy", guardChat, cpu("1ms", 10, 1)},
		{"events without pauses", nil, cpu("0s", 4, 10)},
		{"first token", nil, func(c *contender) float64 { return c.firstToken(b) }},
	} {
		pair := [...]*contender{startGangway(b, "earlier", *earlierProgram, backend.Listener.Addr(), load.change), launch("this", load.change)}
		b.Run(load.name, func(b *testing.B) {
			var ratios, earlier []float64
			for round := range 41 {
				var got [2]float64
				for _, i := range [...]int{round % 2, 1 - round%2} {
					got[i] = load.measure(pair[i])
				}
				ratios, earlier = append(ratios, got[1]/got[0]), append(earlier, got[0])
			}
			b.ReportMetric(median(ratios), "this/earlier")
			b.ReportMetric(median(earlier), "earlier-µs")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// respondAfterAPrompt sends the headers at once, as vLLM does, and its only event after a moment.
func respondAfterAPrompt(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	w.Header().Set("Content-Type", "text/event-stream")
	w.(http.Flusher).Flush()
	time.Sleep(time.Millisecond)
	_, _ = io.WriteString(w, countedEvent)
}

// firstToken returns the median of the microseconds from a request to its first event.
func (c *contender) firstToken(b *testing.B) float64 {
	b.Helper()
	clients := c.connect(b, 1)
	defer disconnect(clients)
	var times []float64
	for range 51 {
		start := time.Now()
		if err := clients[0].receive("?first", len(countedEvent)); err != nil {
			b.Fatal(err)
		}
		times = append(times, float64(time.Since(start).Microseconds()))
	}
	return median(times)
}
