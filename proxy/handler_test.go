package proxy

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/websocket"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

func TestChatCompletions(t *testing.T) {
	b := newBed(t, snapshot(backend(t, modelserver.New(modelserver.Options{Models: []string{"llm"}, ServedBy: "pod-0"}))))
	for name, c := range map[string]*http.Client{
		"HTTP/1.1":           b.client(t),
		"HTTP/2 without TLS": b.client(t, (*http.Protocols).SetUnencryptedHTTP2),
	} {
		for _, stream := range []bool{false, true} {
			r, err := modelserver.Request(t.Context(), c, http.MethodPost, "http://llm.example.com/v1/chat/completions", modelserver.ChatBody("llm", "one two", stream))
			if err != nil {
				t.Fatal(err)
			}
			want := `"content":"one two"`
			if stream {
				want = "data: [DONE]"
			}
			if r.Code != http.StatusOK || r.ServedBy != "pod-0" || !strings.Contains(string(r.Body), want) {
				t.Errorf("%s with stream=%v: %d of %q: %s", name, stream, r.Code, r.ServedBy, r.Body)
			}
		}
	}
}

// TestTokensArriveAtOnce has a server that sends a token only when the client has received the one before.
func TestTokensArriveAtOnce(t *testing.T) {
	received := make(chan struct{})
	tokens := func(contentType string) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", contentType)
			for i := range 3 {
				_, _ = fmt.Fprintf(w, "%d\n", i)
				if err := http.NewResponseController(w).Flush(); err != nil {
					t.Error(err)
				}
				select {
				case <-received:
				case <-r.Context().Done():
					return
				}
			}
		})
	}
	for _, contentType := range []string{"text/event-stream", "application/json"} {
		b := newBed(t, snapshot(backend(t, tokens(contentType))))
		for name, c := range map[string]*http.Client{"HTTP/1.1": b.client(t), "HTTP/2": b.client(t, (*http.Protocols).SetUnencryptedHTTP2)} {
			c.Timeout = waitLimit
			response, err := c.Get("http://llm.example.com/") //nolint:noctx // The client has a time-out.
			if err != nil {
				t.Fatal(err)
			}
			lines := bufio.NewScanner(response.Body)
			for i := range 3 {
				hasLine := lines.Scan()
				if !hasLine || lines.Text() != fmt.Sprint(i) {
					t.Fatalf("%s, %s: token %d is %q: %v", name, contentType, i, lines.Text(), lines.Err())
				}
				received <- struct{}{}
			}
			_ = response.Body.Close()
		}
	}
}

func TestAClientThatDisconnectsCancelsTheRequest(t *testing.T) {
	cancelled := make(chan struct{})
	b := newBed(t, snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
		cancelled <- struct{}{}
	}))))
	for name, c := range map[string]*http.Client{"HTTP/1.1": b.client(t), "HTTP/2": b.client(t, (*http.Protocols).SetUnencryptedHTTP2)} {
		response, err := c.Post("http://llm.example.com/", "text/plain", strings.NewReader("question")) //nolint:noctx // Cancelled by Close.
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		select {
		case <-cancelled:
		case <-time.After(waitLimit):
			t.Fatalf("%s: the request continues without its client", name)
		}
	}
}

func TestResponsesWithoutABackend(t *testing.T) {
	closing := backend(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	hanging := backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }))
	route := func(path, backend string) *ir.Route {
		return &ir.Route{Name: path, Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: path}}, Backends: []ir.WeightedBackend{{Backend: backend, Weight: 1}}}
	}
	timeout, attempt := route("/time-out", "hanging"), route("/attempt", "hanging")
	timeout.RequestTimeout, attempt.BackendTimeout = 50*time.Millisecond, 50*time.Millisecond
	fixed := &ir.Route{Name: "fixed", Match: ir.Match{Path: ir.Value{Kind: ir.Exact, Value: "/fixed"}}, Status: 500}
	redirect := &ir.Route{Name: "redirect", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/redirect"}}, Redirect: &ir.Redirect{Scheme: "https", Status: 302}}
	redirect.ResponseHeaders = &ir.HeaderChanges{Set: []ir.Header{{Name: "x-new", Value: "1"}}}
	s := withRoutes([]*ir.Route{route("/empty", "empty"), route("/invalid", ""), route("/closing", "closing"), timeout, attempt, fixed, redirect})
	s.Backends = []ir.Backend{{Name: "closing", Protocol: ir.HTTP1}, {Name: "empty", Protocol: ir.HTTP1}, {Name: "hanging", Protocol: ir.HTTP1}}
	s.Endpoints = []ir.Endpoints{{Backend: "closing", Addresses: []ir.Endpoint{closing}}, {Backend: "hanging", Addresses: []ir.Endpoint{hanging}}}
	b := newBed(t, s)
	c := b.client(t)
	for path, want := range map[string]int{
		"/other": 404, "/empty": 503, "/invalid": 500, "/closing": 502, "/time-out": 504, "/attempt": 504, "/fixed": 500, "/redirect/a?b": 302,
	} {
		r, body := do(t, c, "GET http://llm.example.com"+path)
		if r.StatusCode != want {
			t.Errorf("%s: status %d, want %d: %s", path, r.StatusCode, want, body)
		}
		if want == 302 && (r.Header.Get("Location") != "https://llm.example.com/redirect/a?b" || r.Header.Get("X-New") != "1") {
			t.Errorf("%s: headers %v", path, r.Header)
		}
	}
}

func TestRequestsAndResponsesAreChanged(t *testing.T) {
	path := "/api"
	route := ir.Route{
		Name:            "all",
		Match:           ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/v1"}},
		RequestHeaders:  &ir.HeaderChanges{Set: []ir.Header{{Name: "x-set", Value: "100%"}}, Remove: []string{"x-old"}},
		ResponseHeaders: &ir.HeaderChanges{Add: []ir.Header{{Name: "x-route", Value: "1"}}},
		Rewrite:         &ir.Rewrite{Host: "new.example.com", Path: &ir.PathChange{Prefix: &path}},
		Backends: []ir.WeightedBackend{{
			Backend: "llm", Weight: 1,
			RequestHeaders:  &ir.HeaderChanges{Add: []ir.Header{{Name: "x-set", Value: "b"}}},
			ResponseHeaders: &ir.HeaderChanges{Add: []ir.Header{{Name: "x-route", Value: "2"}}},
		}},
	}
	b := newBed(t, withRoutes([]*ir.Route{&route}, backend(t, http.HandlerFunc(echo))))
	r, body := do(t, b.client(t), "GET http://llm.example.com/v1/a%2Fb/../c%20d?x=1;y=%zz", "X-Old: 1", "X-Set: a", "X-Same: 1", "User-Agent: test")
	want := "GET new.example.com /api/c%20d?x=1;y=%zz \nUser-Agent: test\r\nX-Forwarded-For: 127.0.0.1\r\nX-Forwarded-Host: llm.example.com\r\nX-Forwarded-Proto: http\r\nX-Same: 1\r\nX-Set: 100%\r\nX-Set: b\r\n"
	if diff := cmp.Diff(want, body); diff != "" {
		t.Errorf("request (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"1", "2"}, r.Header["X-Route"]); diff != "" {
		t.Errorf("header of the response (-want +got):\n%s", diff)
	}
}

func TestCopiesOfRequests(t *testing.T) {
	copied := make(chan string, 10)
	mirror := backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		w := httptest.NewRecorder()
		echo(w, r)
		first, _, _ := strings.Cut(w.Body.String(), "\n")
		copied <- first
	}))
	s := withRoutes([]*ir.Route{{
		Name: "all", Match: all, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}},
		Mirrors: []ir.Mirror{{Backend: "mirror", Numerator: 1, Denominator: 1}, {Backend: "mirror", Numerator: 0, Denominator: 1}},
	}}, backend(t, http.HandlerFunc(echo)))
	s.Backends = append(s.Backends, ir.Backend{Name: "mirror", Protocol: ir.HTTP1})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "mirror", Addresses: []ir.Endpoint{mirror}})
	b := newBed(t, s)
	clients := []*http.Client{b.client(t), b.client(t, (*http.Protocols).SetUnencryptedHTTP2)}
	for i, want := range []string{"GET llm.example.com /a ", "POST llm.example.com /b body", "GET llm.example.com /a ", "POST llm.example.com /b body"} {
		method, path, body := strings.Fields(want)[0], strings.Fields(want)[2], strings.Join(strings.Fields(want)[3:], "")
		r, err := modelserver.Request(t.Context(), clients[i/2], method, "http://llm.example.com"+path, body)
		if err != nil {
			t.Fatal(err)
		}
		if got, _, _ := strings.Cut(string(r.Body), "\n"); got != want {
			t.Errorf("request %q, want %q", got, want)
		}
		if got := <-copied; got != want {
			t.Errorf("copy %q, want %q", got, want)
		}
	}
	b.Close()
	if len(copied) != 0 {
		t.Errorf("%d more copies", len(copied))
	}
}

func TestCopiesNeedMemory(t *testing.T) {
	copied := make(chan string, 10)
	mirror := backend(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { copied <- r.URL.Path }))
	s := withRoutes([]*ir.Route{{
		Name: "all", Match: all, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}}, Mirrors: []ir.Mirror{{Backend: "mirror", Numerator: 1, Denominator: 1}},
	}}, backend(t, http.HandlerFunc(echo)))
	s.Backends = append(s.Backends, ir.Backend{Name: "mirror", Protocol: ir.HTTP1})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "mirror", Addresses: []ir.Endpoint{mirror}})
	b := newBed(t, s, func(o *Options) { o.BodyBufferBudget = maxBuffered })
	post := func(path string) {
		t.Helper()
		if r, err := modelserver.Request(t.Context(), b.client(t), http.MethodPost, "http://llm.example.com"+path, "body"); err != nil || !strings.Contains(string(r.Body), path+" body") {
			t.Fatalf("response %v: %v", r, err)
		}
	}
	other := body.New(io.LimitReader(zeros{}, maxBuffered), maxBuffered, &b.limits.bodies)
	if err := other.Load(); err != nil {
		t.Fatal(err)
	}
	post("/first")
	_ = other.Close()
	post("/second")
	if got := <-copied; got != "/second" {
		t.Errorf("%s was copied", got)
	}
}

// TestCopiesEnd has a server that never responds to a copy, and one for WebSockets.
func TestCopiesEnd(t *testing.T) {
	t.Parallel()
	ended := make(chan struct{})
	echoing := websocket.Handler(func(c *websocket.Conn) { _, _ = io.Copy(c, c) })
	mirror := backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") != "" {
			t.Error("the mirror got a copy of a WebSocket")
			return
		}
		<-r.Context().Done()
		close(ended)
	}))
	s := withRoutes([]*ir.Route{{
		Name: "all", Match: all, RequestTimeout: shortTimeout, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}},
		Mirrors: []ir.Mirror{{Backend: "mirror", Numerator: 1, Denominator: 1}},
	}}, backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") != "" {
			echoing.ServeHTTP(w, r)
		}
	})))
	s.Backends = append(s.Backends, ir.Backend{Name: "mirror", Protocol: ir.HTTP1})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "mirror", Addresses: []ir.Endpoint{mirror}})
	b := newBed(t, s)
	echoes(t, b.webSocket(t))
	do(t, b.client(t), "GET http://llm.example.com/")
	select {
	case <-ended:
	case <-time.After(waitLimit):
		t.Error("the copy continues after the time-out of the route")
	}
}

func TestWebSocket(t *testing.T) {
	t.Parallel()
	route := ir.Route{Name: "all", Match: all, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}}, RequestTimeout: shortTimeout}
	b := newBed(t, withRoutes([]*ir.Route{&route}, backend(t, websocket.Handler(func(c *websocket.Conn) { _, _ = io.Copy(c, c) }))))
	c := b.webSocket(t)
	// The time-out of the route ends with the handshake.
	gangwaytesting.Consistently(t, shortTimeout*3/2, "the WebSocket is open", func(context.Context) error {
		echoes(t, c)
		return nil
	})
}

// TestAResponseCanComeBeforeTheEndOfTheRequest has a server that refuses a large request with a long explanation.
func TestAResponseCanComeBeforeTheEndOfTheRequest(t *testing.T) {
	const size = 1 << 20
	b := newBed(t, snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", strconv.Itoa(size))
		w.WriteHeader(http.StatusRequestEntityTooLarge)
		_, _ = io.CopyN(w, zeros{}, size)
		w.(http.Flusher).Flush()
		// Soon after the handler, net/http resets the connection, and what was not sent yet is lost.
		<-t.Context().Done()
	}))))
	for name, c := range map[string]*http.Client{"HTTP/1.1": b.client(t), "HTTP/2": b.client(t, (*http.Protocols).SetUnencryptedHTTP2)} {
		c.Timeout = waitLimit
		for range 10 {
			response, err := c.Post("http://llm.example.com/", "text/plain", io.LimitReader(zeros{}, 64<<20)) //nolint:noctx // The client has a time-out.
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			n, err := io.Copy(io.Discard, response.Body)
			_ = response.Body.Close()
			if response.StatusCode != http.StatusRequestEntityTooLarge || n != size || err != nil {
				t.Fatalf("%s: status %s with %d bytes: %v", name, response.Status, n, err)
			}
		}
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) { return len(p), nil }

func TestRequestsAreNotRepeated(t *testing.T) {
	var requests atomic.Int32
	closing := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		requests.Add(1)
		panic(http.ErrAbortHandler)
	})
	b := newBed(t, snapshot(backend(t, closing), backend(t, closing)))
	r, err := modelserver.Request(t.Context(), b.client(t), http.MethodPost, "http://llm.example.com/", "question")
	if err != nil || r.Code != http.StatusBadGateway || requests.Load() != 1 {
		t.Errorf("%d requests, status %d: %v", requests.Load(), r.Code, err)
	}
}
