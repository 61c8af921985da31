package main

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/routing"
)

type longPrompt struct {
	name, text string
	size       int
	stream     bool
}

var (
	prose       = strings.Repeat("A gangway leads from the quay to the deck of a ship. ", 9) + `\"Mind the gap.\"\n`
	longPrompts = []longPrompt{
		{"100KB", prose, 100e3, false},
		{"100KB/stream", prose, 100e3, true},
		{"100KB/quoted", `{\"name\": \"a gangway\", \"length\": 12}\n`, 100e3, false},
		{"1MB", prose, 1e6, false},
		{"10MB", prose, 10e6, false},
		{"32MB", prose, 32e6, false},
	}
)

func (p longPrompt) body() string {
	const messages = 20
	message := `,{"role":"user","content":"` + strings.Repeat(p.text, p.size/messages/len(p.text)) + `"}`
	return fmt.Sprintf(`{"messages":[%s],"stream":%t,"model":"llm"}`, strings.Repeat(message, messages)[1:], p.stream)
}

// BenchmarkLongPrompts compares the CPU time of a data plane that routes by model and picks by prefix with that of one
// that only forwards.
func BenchmarkLongPrompts(b *testing.B) {
	var servers []ir.Endpoint
	var address *net.TCPAddr
	for range 8 {
		backend := httptest.NewServer(http.HandlerFunc(respond))
		b.Cleanup(backend.Close)
		address = backend.Listener.Addr().(*net.TCPAddr)
		servers = append(servers, ir.Endpoint{Address: address.IP.String(), Port: int32(address.Port)})
	}
	launch := launcher(b, address)
	plain := launch("plain", func(s *ir.Snapshot) { s.Backends[0].Model, s.Endpoints[0].Addresses = false, servers })
	reading := launch("reading", func(s *ir.Snapshot) {
		routeByModel(s)
		s.Endpoints[0].Addresses = servers
	})
	for _, load := range longPrompts {
		const clients = 4
		body := load.body()
		b.Run(load.name, func(b *testing.B) {
			measure := func(c *contender) float64 {
				return c.cpuPer(b, clients, max(1, 15e6/load.size), func(c *client, n int) error {
					c.body = body
					return c.ask(n)
				})
			}
			var times, ratios []float64
			for range rounds {
				base, own := measure(plain), measure(reading)
				times, ratios = append(times, own), append(ratios, own/base)
			}
			b.ReportMetric(median(times)*1000/float64(len(body)), "µs/KB")
			b.ReportMetric(median(ratios), "CPU/plain")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// routeByModel adds a route for the model llm.
func routeByModel(s *ir.Snapshot) {
	host := &s.Tables[0].Hosts[0]
	byModel := *host.Routes[0]
	byModel.Name, byModel.Match.Headers = "ai/named/0/0", []ir.NamedValue{{Name: routing.ModelHeader, Value: ir.Value{Kind: ir.Exact, Value: "llm"}}}
	host.Routes = []*ir.Route{&byModel, host.Routes[0]}
}
