package upstream

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const (
	plainResponse  = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
	streamResponse = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nKeep-Alive: timeout=5, max=100\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n"
)

// closer is a server that closes connections at the worst time: when a request has arrived. Its time, and that of its
// client, moves only in pass.
type closer struct {
	response string
	// A request on a connection that was idle for idle is dropped. Without one, the connection is closed after delay more.
	idle, delay time.Duration
	// lastWords are sent for a dropped request.
	lastWords            string
	connections, dropped atomic.Int32
	now                  atomic.Int64
	// closeAt has the time for each idle connection.
	closeAt sync.Map
}

// run runs a client on the clock of synctest. The server is outside, because waiting for a socket stops that clock.
func (s *closer) run(t *testing.T, settings routing.Cluster, client func(*testing.T, *Cluster)) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			s.connections.Add(1)
			go s.serve(c)
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		c := cluster(settings, nil, routing.Server{Address: l.Addr().String()})
		defer c.servers[0].port.CloseIdle()
		client(t, c)
	})
}

// pass lets time pass, in which the server closes idle connections.
func (s *closer) pass(d time.Duration) {
	for ; d > 0; d -= time.Millisecond {
		time.Sleep(time.Millisecond)
		synctest.Wait()
		now := time.Duration(s.now.Add(int64(time.Millisecond)))
		for c, at := range s.closeAt.Range {
			if at.(time.Duration) <= now {
				s.closeAt.Delete(c)
				_ = c.(net.Conn).Close()
			}
		}
	}
}

func (s *closer) serve(c net.Conn) {
	defer c.Close()
	for reader := bufio.NewReader(c); ; {
		r, err := http.ReadRequest(reader)
		if err != nil {
			return
		}
		now := time.Duration(s.now.Load())
		if at, reused := s.closeAt.Load(c); reused && now >= at.(time.Duration)-s.delay {
			s.dropped.Add(1)
			_, _ = io.WriteString(c, s.lastWords)
			return
		}
		if _, err := io.Copy(io.Discard, r.Body); err != nil {
			return
		}
		s.closeAt.Store(c, now+s.idle+s.delay)
		_, _ = io.WriteString(c, s.response)
	}
}

// try sends a request such as "POST /v1/completions" with a body of this size, and returns the body of the response.
func try(t *testing.T, c *Cluster, request string, size int) (string, error) {
	t.Helper()
	method, path, _ := strings.Cut(request, " ")
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	r := httptest.NewRequestWithContext(ctx, method, path, http.NoBody)
	r.ContentLength = int64(size)
	if size > 0 {
		content := body.New(strings.NewReader(strings.Repeat("x", size)), int64(size), &body.Budget{Each: 1 << 20, Total: 1 << 20})
		defer content.Close()
		if size <= body.Small {
			_ = content.Load() // As the proxy does.
		}
		r.Body = content
	}
	response, err := roundTrip(c, r)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return string(text), err
}

func succeed(t *testing.T, c *Cluster, request string, size int) {
	t.Helper()
	if got, err := try(t, c, request, size); got != "ok" || err != nil {
		t.Errorf("%s: response %q: %v", request, got, err)
	}
}

func TestWhichRequestsAreSentAgainAfterAStaleConnection(t *testing.T) {
	for _, tc := range []struct {
		request, lastWords string
		size               int
		model, again       bool
	}{
		{request: "GET /", again: true},
		{request: "PUT /file", size: 10, again: true},
		{request: "POST /v1/chat/completions", size: 10, model: true, again: true},
		{request: "POST /openai/v1/embeddings", size: 1 << 20, model: true, again: true},
		{request: "POST /v1/embeddings", size: 1<<20 + 1, model: true},
		{request: "POST /v1/chat/completions", size: 10},
		{request: "POST /v1/load_lora_adapter", size: 10, model: true},
		{request: "POST /v1/threads/1/messages", size: 10, model: true},
		{request: "POST /v1/responses", size: 10, model: true},
		{request: "GET /", lastWords: "HTTP/1.1 2"},
	} {
		s := &closer{response: plainResponse, delay: time.Minute, lastWords: tc.lastWords}
		var err error
		s.run(t, routing.Cluster{Model: tc.model}, func(t *testing.T, c *Cluster) {
			succeed(t, c, "GET /", 0)
			_, err = try(t, c, tc.request, tc.size)
		})
		if s.dropped.Load() == 0 || (err == nil) != tc.again {
			t.Errorf("%+v: %d requests were dropped, and the last has the error %v", tc, s.dropped.Load(), err)
		}
	}
}

func TestAServerThatClosesAfterEachStream(t *testing.T) {
	for _, model := range []bool{true, false} {
		s := &closer{response: streamResponse, delay: 5 * time.Millisecond}
		s.run(t, routing.Cluster{Model: model}, func(t *testing.T, c *Cluster) {
			for i := range 100 {
				succeed(t, c, "POST /v1/chat/completions", 10)
				s.pass(time.Duration(i%8) * time.Millisecond)
			}
		})
		if n := s.dropped.Load(); n > 2 {
			t.Errorf("model=%t: %d connections were reused after the server had closed others", model, n)
		}
	}
}

// The pauses are the input: they end around the time at which the server closes.
func TestRequestsArriveWhenTheServerClosesIdleConnections(t *testing.T) {
	const idle = 2 * time.Second
	for i := range 60 {
		s := &closer{response: plainResponse, idle: idle, delay: 20 * time.Millisecond}
		s.run(t, routing.Cluster{Model: i%2 == 0}, func(t *testing.T, c *Cluster) {
			succeed(t, c, "POST /v1/completions", 10)
			for range 3 {
				s.pass(idle + time.Duration(i/2-5)*time.Millisecond)
				succeed(t, c, "POST /v1/completions", 10)
			}
		})
	}
}

func TestWhenConnectionsAreReused(t *testing.T) {
	with := func(header string) string { return strings.Replace(plainResponse, "\r\n", "\r\n"+header+"\r\n", 1) }
	for name, tc := range map[string]struct {
		response    string
		idle, pause time.Duration
		connections int32
	}{
		"within the idle time":     {plainResponse, time.Minute, 800 * time.Millisecond, 1},
		"after the idle time":      {plainResponse, 10 * time.Millisecond, 20 * time.Millisecond, 2},
		"near that of the server":  {with("Keep-Alive: max=9, Timeout=1"), time.Minute, 800 * time.Millisecond, 2},
		"after a stream":           {streamResponse, time.Minute, 0, 1},
		"after Connection: close":  {with("Connection: close"), time.Minute, 0, 2},
		"after a surplus response": {plainResponse + "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nno", time.Minute, 0, 2},
	} {
		t.Run(name, func(t *testing.T) {
			s := &closer{response: tc.response, idle: time.Minute}
			s.run(t, routing.Cluster{IdleTimeout: tc.idle}, func(t *testing.T, c *Cluster) {
				succeed(t, c, "GET /", 0)
				s.pass(tc.pause)
				succeed(t, c, "GET /", 0)
			})
			if n := s.connections.Load(); n != tc.connections {
				t.Errorf("%d connections, want %d", n, tc.connections)
			}
		})
	}
}

func TestConnectionsWithTLSAndHTTP2AreReusedAndReplaced(t *testing.T) {
	for _, http2 := range []bool{false, true} {
		var requests, connections atomic.Int32
		s := httptest.NewUnstartedServer(nil)
		s.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1) == 3 {
				s.CloseClientConnections()
			}
			if n, _ := io.Copy(io.Discard, r.Body); n == 10 {
				_, _ = io.WriteString(w, "ok")
			}
		})
		s.Config.ConnContext = func(ctx context.Context, _ net.Conn) context.Context {
			connections.Add(1)
			return ctx
		}
		s.EnableHTTP2 = http2
		s.StartTLS()
		t.Cleanup(s.Close)
		settings := routing.Cluster{Model: true, HTTP2: http2, IdleTimeout: time.Minute, TLS: &tls.Config{InsecureSkipVerify: true, NextProtos: s.TLS.NextProtos}}
		c := cluster(settings, nil, routing.Server{Address: s.Listener.Addr().String()})
		for range 3 {
			succeed(t, c, "POST /v1/completions", 10)
		}
		if requests.Load() != 4 || connections.Load() != 2 {
			t.Errorf("HTTP2=%t: %d requests on %d connections", http2, requests.Load(), connections.Load())
		}
	}
}
