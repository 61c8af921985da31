package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"
)

const (
	rounds = 5
	// Small requests follow each other on each connection.
	connections, requestsEach = 32, 400
	// Streams have the pace of a model.
	streams, eventsEach, eventInterval = 200, 100, 20 * time.Millisecond

	prompt = `{"model":"llm","messages":[{"role":"user","content":"What is a gangway?"}]}`
	event  = `data: {"id":"chatcmpl-1","object":"chat.completion.chunk","model":"llm","choices":[{"index":0,"delta":{"content":"token"}}]}` + "\n\n"
)

// BenchmarkCost compares the CPU time and the memory of processes. They take turns, so that other load affects all alike.
func BenchmarkCost(b *testing.B) {
	backend := httptest.NewServer(http.HandlerFunc(respond))
	b.Cleanup(backend.Close)
	contenders := startContenders(b, backend.Listener.Addr())
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 3, ' ', 0)
	defer table.Flush()
	fmt.Fprint(table, "median (÷ nginx)")
	for _, c := range contenders {
		fmt.Fprint(table, "\t", c.name)
	}
	fmt.Fprintln(table)
	for _, m := range []struct {
		name, unit string
		rounds     int
		measure    func(*contender) float64
	}{
		{"µs of CPU per small request", "request", rounds, func(c *contender) float64 { return c.cpuPer(b, connections, requestsEach, (*client).ask) }},
		{"µs of CPU per streamed event", "event", rounds, func(c *contender) float64 { return c.cpuPer(b, streams, eventsEach, (*client).listen) }},
		{"MiB with 200 open streams", "memory200", 1, func(c *contender) float64 { return c.memoryWith(b, 200) }},
		{"MiB with 2,000 open streams", "memory2000", 1, func(c *contender) float64 { return c.memoryWith(b, 2000) }},
	} {
		values := make([][]float64, len(contenders))
		for range m.rounds {
			for i, c := range contenders {
				values[i] = append(values[i], m.measure(c))
			}
		}
		fmt.Fprint(table, m.name)
		for _, v := range values {
			fmt.Fprintf(table, "\t%.1f (%.2f)", median(v), median(v)/median(values[0]))
		}
		fmt.Fprintln(table)
		b.ReportMetric(median(values[len(values)-1])/median(values[0]), m.unit+"/nginx")
	}
	b.ReportMetric(0, "ns/op")
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// respond sends one response, or the number of events in the query. After a single event, the stream stays open.
func respond(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	events, err := strconv.Atoi(r.URL.RawQuery)
	if err != nil {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, strings.TrimPrefix(event, "data: "))
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	for i := range events {
		if i > 0 {
			<-time.After(eventInterval)
		}
		_, _ = io.WriteString(w, event)
		w.(http.Flusher).Flush()
	}
	if events == 1 {
		<-r.Context().Done()
	}
}

// cpuPer returns the microseconds for a unit of work, of which each of some clients does a number.
func (c *contender) cpuPer(b *testing.B, clients, each int, work func(*client, int) error) float64 {
	b.Helper()
	all := c.connect(b, clients)
	defer disconnect(all)
	before := c.cpu(b)
	var group errgroup.Group
	for _, client := range all {
		group.Go(func() error { return work(client, each) })
	}
	if err := group.Wait(); err != nil {
		b.Fatalf("%s: %v", c.name, err)
	}
	return float64((c.cpu(b) - before).Microseconds()) / float64(clients*each)
}

func (c *contender) memoryWith(b *testing.B, open int) float64 {
	b.Helper()
	all := c.connect(b, open)
	defer disconnect(all)
	for _, client := range all {
		client.prepareChat(true)
		body, err := client.post("?1")
		if err == nil {
			_, err = io.CopyN(io.Discard, body, int64(len(event)))
		}
		if err != nil {
			b.Fatalf("%s: %v", c.name, err)
		}
	}
	return c.memory(b)
}

// client is one connection.
type client struct {
	net.Conn
	responses *bufio.Reader
	// path, headers and body are those of its requests.
	path, headers, body string
}

func (c *contender) connect(b *testing.B, n int) (all []*client) {
	b.Helper()
	for range n {
		conn, err := net.Dial("tcp", c.address)
		if err != nil {
			b.Fatal(err)
		}
		_ = conn.SetDeadline(time.Now().Add(2 * time.Minute))
		all = append(all, &client{Conn: conn, responses: bufio.NewReader(conn), path: "/v1/chat/completions", body: prompt})
	}
	return all
}

func disconnect(all []*client) {
	for _, c := range all {
		_ = c.Close()
	}
}

func (c *client) send(query string) error {
	_, err := fmt.Fprintf(c, "POST %s%s HTTP/1.1\r\nHost: llm.example.com\r\nUser-Agent: bench\r\n"+
		"Content-Type: application/json\r\nContent-Length: %d\r\n%s\r\n%s", c.path, query, len(c.body), c.headers, c.body)
	return err
}

func (c *client) post(query string) (io.Reader, error) {
	if err := c.send(query); err != nil {
		return nil, err
	}
	r, err := http.ReadResponse(c.responses, nil)
	if err != nil {
		return nil, err
	}
	if r.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("status %s", r.Status)
	}
	return r.Body, nil
}

func (c *client) receive(query string, size int) error {
	body, err := c.post(query)
	if err != nil {
		return err
	}
	n, err := io.Copy(io.Discard, body)
	if err == nil && n != int64(size) {
		return fmt.Errorf("the response has %d bytes, want %d", n, size)
	}
	return err
}

func (c *client) ask(requests int) (err error) {
	for i := 0; i < requests && err == nil; i++ {
		err = c.receive("", len(event)-len("data: "))
	}
	return err
}

func (c *client) listen(events int) error {
	return c.receive("?"+strconv.Itoa(events), events*len(event))
}
