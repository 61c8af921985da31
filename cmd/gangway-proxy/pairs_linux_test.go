package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// BenchmarkPrefillDecode compares the CPU time of data planes that call two servers with that of one which calls one. All route
// by model and count tokens.
func BenchmarkPrefillDecode(b *testing.B) {
	start := func(h http.HandlerFunc) *httptest.Server {
		s := httptest.NewServer(h)
		b.Cleanup(s.Close)
		return s
	}
	prefill := start(respondWithHandOver).Listener.Addr()
	decode := start(func(w http.ResponseWriter, r *http.Request) {
		if long := r.ContentLength > 64<<10; long {
			respond(w, r)
		} else {
			respondWithUsage(w, r)
		}
	}).Listener.Addr()
	launch := launcher(b, decode)
	plain, paired := launch("plain", routeByModel), []*contender{}
	for _, protocol := range []string{balancing.VLLM, balancing.SGLang} {
		paired = append(paired, launch(protocol, func(s *ir.Snapshot) {
			routeByModel(s)
			disaggregate(s, protocol, []string{prefill.String()}, []string{decode.String()})
		}))
	}
	compare := func(name string, rounds int, measure func(*testing.B, *contender) float64) {
		b.Run(name, func(b *testing.B) {
			results := map[string][]float64{}
			for range rounds {
				base := measure(b, plain)
				results["plain-µs"] = append(results["plain-µs"], base)
				for _, c := range paired {
					own := measure(b, c)
					results[c.name+"-µs"], results[c.name+"/plain"] = append(results[c.name+"-µs"], own), append(results[c.name+"/plain"], own/base)
				}
			}
			for unit, values := range results {
				b.ReportMetric(median(values), unit)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
	for _, load := range longPrompts {
		body := load.body()
		compare(load.name, rounds, func(b *testing.B, c *contender) float64 {
			return c.cpuPer(b, 2, max(1, 10e6/load.size), func(c *client, n int) error {
				c.body = body
				return c.ask(n)
			})
		})
	}
	// What a request without events costs is left out.
	compare("event", 3*rounds, func(b *testing.B, c *contender) float64 {
		chat := func(interval string) float64 {
			return c.cpuPer(b, 10, 1, func(c *client, n int) error { return c.chat(interval, n) })
		}
		return (chat("1ms") - chat("")) / countedEvents
	})
}

// respondWithHandOver names a block for each 16 tokens, as vLLM does.
func respondWithHandOver(w http.ResponseWriter, r *http.Request) {
	size, _ := io.Copy(io.Discard, r.Body)
	answer := `{"usage":{"prompt_tokens":9},"kv_transfer_params":{"do_remote_prefill":true,"remote_block_ids":[1` + strings.Repeat(",1234", int(size)/64) + `]}}`
	w.Header().Set("Content-Length", strconv.Itoa(len(answer)))
	_, _ = io.WriteString(w, answer)
}
