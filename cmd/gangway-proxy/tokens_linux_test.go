package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
)

const (
	countedEvents = 500
	countedEvent  = `data: {"id":"chatcmpl-8f4c1f0a5d3e4b7f9a2c6e1d0b3a5c7e","object":"chat.completion.chunk","created":1767225600,"model":"llm",` +
		`"choices":[{"index":0,"delta":{"content":" token"},"logprobs":null,"finish_reason":null}]` + eventEnd
	eventEnd = `,"kv_transfer_params":null}` + "\n\n"
	// runningUsage is what vLLM adds to each event for continuous_usage_stats.
	runningUsage = `,"usage":{"prompt_tokens":9,"total_tokens":259,"completion_tokens":250,"completion_tokens_details":null}`
	usageEvent   = `data: {"choices":[],"usage":{"prompt_tokens":9,"completion_tokens":500}}` + "\n\n"
)

// BenchmarkTokenCost compares the CPU time of data planes that count tokens with that of one that only forwards.
func BenchmarkTokenCost(b *testing.B) {
	backend := httptest.NewServer(http.HandlerFunc(respondWithUsage))
	b.Cleanup(backend.Close)
	collector := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(io.Discard, r.Body) }))
	b.Cleanup(collector.Close)
	launch := launcher(b, backend.Listener.Addr())
	plain := launch("plain", func(s *ir.Snapshot) { s.Backends[0].Model = false })
	counting := []*contender{launch("model", nil), launch("policy", guardChat), launch("traces", nil, "--tracing-endpoint="+collector.URL)}
	for _, load := range []struct {
		name, query           string
		rounds, clients, each int
	}{{"paced", "1ms", 15, 10, 1}, {"backlog", "0s", 21, 4, 10}, {"small", "", 21, 8, 100}} {
		b.Run(load.name, func(b *testing.B) {
			measure := func(c *contender) float64 {
				return c.cpuPer(b, load.clients, load.each, func(c *client, n int) error { return c.chat(load.query, n) })
			}
			ratios := map[string][]float64{}
			for range load.rounds {
				base := measure(plain)
				ratios["plain-µs"] = append(ratios["plain-µs"], base)
				for _, c := range counting {
					ratios[c.name+"/plain"] = append(ratios[c.name+"/plain"], measure(c)/base)
				}
			}
			for unit, values := range ratios {
				b.ReportMetric(median(values), unit)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// respondWithUsage sends a stream if the query has the time between its events.
func respondWithUsage(w http.ResponseWriter, r *http.Request) {
	interval, err := time.ParseDuration(r.URL.RawQuery)
	if err != nil {
		_, _ = io.Copy(io.Discard, r.Body)
		_, _ = io.WriteString(w, strings.TrimPrefix(usageEvent, "data: "))
		return
	}
	streamWithUsage(w, r, countedEvents, interval)
}

func streamWithUsage(w http.ResponseWriter, r *http.Request, events int, interval time.Duration) {
	request, _ := io.ReadAll(r.Body)
	w.Header().Set("Content-Type", "text/event-stream")
	event := countedEvent
	if strings.Contains(string(request), "continuous_usage_stats") {
		event = strings.Replace(event, eventEnd, runningUsage+eventEnd, 1)
	}
	for range events {
		time.Sleep(interval)
		_, _ = io.WriteString(w, event)
		w.(http.Flusher).Flush()
	}
	if strings.Contains(string(request), "include_usage") {
		_, _ = io.WriteString(w, usageEvent)
	}
}

// prepareChat gives the requests of a new client the key, and the member stream.
func (c *client) prepareChat(stream bool) {
	c.headers, c.body = "Authorization: Bearer "+apiKey+"\r\n", fmt.Sprintf(`{"stream":%t,%s`, stream, c.body[1:])
}

func (c *client) chat(interval string, requests int) (err error) {
	c.prepareChat(interval != "")
	size := countedEvents * len(countedEvent)
	if interval == "" {
		size = len(usageEvent) - len("data: ")
	}
	for i := 0; i < requests && err == nil; i++ {
		err = c.receive("?"+interval, size)
	}
	return err
}
