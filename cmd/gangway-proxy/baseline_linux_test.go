package main

import (
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
)

var baseline = flag.String("baseline", "7954f2c", "the commit for BenchmarkCostAgainstBaseline; the default is the last release")

// BenchmarkCostAgainstBaseline compares the CPU time, and the time to the first token, with those of an earlier commit.
func BenchmarkCostAgainstBaseline(b *testing.B) {
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RawQuery == "first" {
			respondAfterAPrompt(w, r)
		} else {
			respondWithUsage(w, r)
		}
	}))
	b.Cleanup(backend.Close)
	dir := b.TempDir()
	archive, before, now := filepath.Join(dir, "source.tar"), filepath.Join(dir, "before"), filepath.Join(dir, "now")
	for _, args := range [][]string{
		{"git", "-C", "../..", "archive", "--output", archive, *baseline},
		{"tar", "-xf", archive, "-C", dir},
		{"go", "-C", dir, "build", "-o", before, "./cmd/gangway-proxy"},
		{"go", "build", "-o", now, "."},
	} {
		if out, err := exec.Command(args[0], args[1:]...).CombinedOutput(); err != nil {
			b.Fatalf("%v: %v: %s", args, err, out)
		}
	}
	cpu := func(interval string, clients, each int) func(*contender, *testing.B) float64 {
		return func(c *contender, b *testing.B) float64 {
			return c.cpuPer(b, clients, each, func(c *client, n int) error { return c.chat(interval, n) })
		}
	}
	for _, load := range []struct {
		name    string
		change  func(*ir.Snapshot)
		measure func(*contender, *testing.B) float64
	}{
		{"service", func(s *ir.Snapshot) { s.Backends[0].Model = false }, cpu("", 8, 250)},
		{"model", nil, cpu("", 8, 250)},
		{"events", nil, cpu("1ms", 10, 1)},
		{"backlog", nil, cpu("0s", 4, 10)},
		{"first-token", nil, (*contender).firstToken},
	} {
		b.Run(load.name, func(b *testing.B) {
			var contenders []*contender
			// The baseline runs twice, which shows the noise.
			for _, program := range []string{before, before, now} {
				contenders = append(contenders, startGangway(b, load.name, program, backend.Listener.Addr(), load.change))
			}
			var noise, ratios []float64
			for round := range 51 {
				var times [3]float64
				for turn := range times {
					i := (round + turn) % len(times)
					times[i] = load.measure(contenders[i], b)
				}
				noise, ratios = append(noise, times[1]/times[0]), append(ratios, 2*times[2]/(times[0]+times[1]))
			}
			b.ReportMetric(median(ratios), "now/before")
			b.ReportMetric(median(noise), "before/before")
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
