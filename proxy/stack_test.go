//go:build !race

// The race detector makes all stacks larger.

package proxy

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// serverWithoutGoroutines begins a stream for each request, and leaves its connection to the test.
func serverWithoutGoroutines(t *testing.T, begun chan<- net.Conn) ir.Endpoint {
	return backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		if r.Method != http.MethodPost {
			return
		}
		c, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		t.Cleanup(func() { _ = c.Close() })
		fmt.Fprint(c, "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n")
		begun <- c
	}))
}

// An open stream has a goroutine with 8 KiB of stack, and net/http has one with 2 or 4 KiB that waits for the client to leave.
// One call that is too deep doubles the first stack for the rest of the stream.
func TestAnOpenStreamKeepsASmallStack(t *testing.T) {
	chunk := func(delta string) string {
		return eventOf(`{"id":"chatcmpl-1","object":"chat.completion.chunk","created":1,"model":"chat","choices":[{"index":0,"delta":` + delta + `,"finish_reason":null}]}`)
	}
	opening, lastToken := chunk(`{"role":"assistant","content":""}`)+chunk(`{"content":"a"}`), chunk(`{"content":"z"}`)
	const streams, limit = 100, 14 << 10
	for name, tc := range map[string]struct {
		// The server sends first before the client has the headers, and later after that.
		body, first, later string
		change             func(*ir.Snapshot)
	}{
		"a model":                   {streamedChat, opening, lastToken, func(*ir.Snapshot) {}},
		"a token after the headers": {streamedChat, ": ping\n\n", opening + lastToken, func(*ir.Snapshot) {}},
		"a large prompt":            {strings.Replace(streamedChat, "hi", strings.Repeat("hi", 20<<10), 1), opening, lastToken, func(*ir.Snapshot) {}},
		"limits, a queue and keep-alives": {streamedChat, opening, lastToken, func(s *ir.Snapshot) {
			queued(s, func(s *balancing.Settings) { s.Queue.RequestsPerServer, s.KeepAlive = 4*streams, waitLimit })
			addTokenPolicy(s, tokenpolicy.Config{TokensPerHour: 1e12}, "alice")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			begun := make(chan net.Conn, 1)
			s := modelWith("", []ir.Endpoint{serverWithoutGoroutines(t, begun)})
			tc.change(s)
			b := newBed(t, s)
			var clients []net.Conn
			openMore := func() (stacks int64) {
				for range streams {
					c := b.begin(t, "80", chatText(tc.body, asAlice))
					server := <-begun
					fmt.Fprintf(server, "%x\r\n%s\r\n", len(tc.first), tc.first)
					answer := bufio.NewReader(expectStatus(t, c, http.StatusOK).Body)
					fmt.Fprintf(server, "%x\r\n%s\r\n", len(tc.later), tc.later)
					awaitLine(t, answer, strings.TrimSpace(lastToken))
					clients = append(clients, c)
				}
				runtime.GC() // It frees the stacks of the goroutines that have ended.
				var stats runtime.MemStats
				runtime.ReadMemStats(&stats)
				return int64(stats.StackInuse)
			}
			// A new goroutine begins with the average size of all stacks, so only the later streams count.
			before := openMore()
			each := (openMore() - before) / streams
			if t.Logf("a stream has %d bytes of stack", each); each >= limit {
				t.Errorf("want less than %d", limit)
			}
			for _, c := range clients {
				_ = c.Close()
			}
		})
	}
}
