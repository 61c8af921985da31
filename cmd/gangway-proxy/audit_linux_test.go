package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// BenchmarkAuditLog compares a proxy that has an audit log with one that has none, and a large request with a small one.
func BenchmarkAuditLog(b *testing.B) {
	backend := httptest.NewServer(http.HandlerFunc(respondToWorkload))
	b.Cleanup(backend.Close)
	endpoint := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(io.Discard, r.Body) }))
	b.Cleanup(endpoint.Close)
	program := filepath.Join(b.TempDir(), "gangway-proxy")
	commandOutput(b, "go", "build", "-o", program, ".")
	// With Reject, a request fails the benchmark if it has no record.
	flags := [][]string{nil, {"--audit-log-endpoint=" + endpoint.URL, "--audit-log-on-failure=Reject"}}
	start := func(b *testing.B, name string, side int) *contender {
		return startGangway(b, name, program, backend.Listener.Addr(), guardChat, slices.Clone(flags[side])...)
	}

	openStreams := workload{name: "1000-streams", unit: "MiB", rounds: 1, measure: func(c *contender, b *testing.B) float64 { return c.memoryWith(b, 1000) }}
	for _, load := range append(slices.Clone(workloads[:len(workloads)-1]), openStreams) {
		b.Run(load.name, func(b *testing.B) {
			load.comparePairs(b, "on/off", func(side int) *contender { return start(b, "keys", side) })
		})
	}

	bodies := map[string]string{"32KiB": conversationOf(32 << 10), "320KiB": conversationOf(320 << 10)}
	bySize := workload{unit: "µs", warmUp: 1, rounds: 8, measure: func(c *contender, b *testing.B) float64 {
		return c.cpuPer(b, 2, 40, func(client *client, n int) error {
			client.body = bodies[c.name]
			return client.chat("", n)
		})
	}}
	b.Run("size", func(b *testing.B) {
		bySize.comparePairs(b, "320KiB/32KiB", func(side int) *contender { return start(b, []string{"32KiB", "320KiB"}[side], 1) })
	})
}

// conversationOf returns a chat of about this size, in messages of 1 KiB that need escapes.
func conversationOf(size int) string {
	message := `{"role":"user","content":"` + strings.Repeat(`A \"gangway\" leads to a ship.\n`, 31) + `"},`
	return strings.Replace(prompt, `"messages":[`, `"messages":[`+strings.Repeat(message, size/len(message)), 1)
}
