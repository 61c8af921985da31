package proxy

import (
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// bytesOfResponse returns all that a client receives from a handler of net/http, which is also given its connection.
func bytesOfResponse(t *testing.T, requestLine string, handle func(http.ResponseWriter, *http.Request, net.Conn)) string {
	t.Helper()
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header()["Date"] = nil
		handle(w, r, r.Context().Value(connKey{}).(net.Conn))
	}))
	s.Config.ConnContext = func(ctx context.Context, c net.Conn) context.Context { return context.WithValue(ctx, connKey{}, c) }
	s.Start()
	defer s.Close()
	conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", s.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, requestLine+"\r\nHost: a\r\nConnection: close\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	received, err := io.ReadAll(conn)
	if err != nil {
		t.Fatal(err)
	}
	return string(received)
}

// countedWrites is a connection that counts its writes.
type countedWrites struct {
	net.Conn
	count *int
}

func (c countedWrites) Write(p []byte) (int, error) {
	*c.count++
	return c.Conn.Write(p)
}

func TestResponderSendsTheBytesOfNetHTTP(t *testing.T) {
	const get = "GET / HTTP/1.1"
	parts := []struct {
		size  int
		flush bool
	}{{1, true}, {26, true}, {0, true}, {smallBuffer, true}, {smallBuffer + 1, true}, {2, false}, {3, true}, {4, true}, {5, false}}
	for name, tc := range map[string]struct {
		requestLine string
		status      int
		header      http.Header
		ownChunks   int
	}{
		"stream":   {get, http.StatusOK, nil, 3},
		"trailer":  {get, http.StatusOK, http.Header{"Trailer": {"Sum"}, "Sum": {"1"}}, 3},
		"length":   {get, http.StatusOK, http.Header{"Content-Length": {"1066"}}, 0},
		"identity": {get, http.StatusOK, http.Header{"Transfer-Encoding": {"identity"}}, 0},
		"no body":  {get, http.StatusNoContent, nil, 0},
		"HEAD":     {"HEAD / HTTP/1.1", http.StatusOK, nil, 0},
		"HTTP/1.0": {"GET / HTTP/1.0", http.StatusOK, nil, 0},
	} {
		t.Run(name, func(t *testing.T) {
			respond := func(o responder) {
				maps.Copy(o.w.Header(), tc.header)
				o.writeHeader(tc.status)
				for i, part := range parts {
					if err := o.write([]byte(strings.Repeat(string(rune('g'+i)), part.size)), part.flush); err != nil {
						t.Errorf("part %d: %v", i, err)
					}
				}
			}
			want := bytesOfResponse(t, tc.requestLine, func(w http.ResponseWriter, r *http.Request, _ net.Conn) {
				respond(newResponder(&request.Request{}, w, r, nil, 0))
			})
			var ownChunks int
			got := bytesOfResponse(t, tc.requestLine, func(w http.ResponseWriter, r *http.Request, conn net.Conn) {
				respond(newResponder(&request.Request{}, w, r, countedWrites{conn, &ownChunks}, 0))
			})
			if got != want || ownChunks != tc.ownChunks {
				t.Errorf("got %q with %d chunks of its own, want %q with %d", got, ownChunks, want, tc.ownChunks)
			}
		})
	}
}

// failingWrites is a connection whose writes fail after two bytes.
type failingWrites struct{ net.Conn }

func (c failingWrites) Write(p []byte) (int, error) {
	n, _ := c.Conn.Write(p[:2])
	return n, io.ErrShortWrite
}

func TestFailedChunkEndsTheRequest(t *testing.T) {
	got := bytesOfResponse(t, "GET / HTTP/1.1", func(w http.ResponseWriter, r *http.Request, conn net.Conn) {
		o := newResponder(&request.Request{}, w, r, failingWrites{conn}, 0)
		o.writeHeader(http.StatusOK)
		if err := o.write(nil, true); err != nil {
			t.Error(err)
		}
		if err := o.write([]byte("event"), true); !errors.Is(err, request.ErrDisconnected) {
			t.Errorf("the write returns %v, want %v", err, request.ErrDisconnected)
		}
		if r.Context().Err() == nil {
			t.Error("the context of the request has not ended")
		}
	})
	if !strings.HasSuffix(got, "\r\n\r\n5\r") {
		t.Errorf("got %q, want nothing after the start of the chunk", got)
	}
}

func TestEventsReachAClientWithTLS(t *testing.T) {
	const event, count = "data: token\n\n", 200 // They take more than one read.
	s := snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		for range count {
			_, _ = io.WriteString(w, event)
			w.(http.Flusher).Flush()
		}
	})))
	b := newBed(t, s)
	s.Listeners = append(s.Listeners, ir.Listener{Port: 443, Chains: []ir.Chain{{Secrets: []string{"tls"}, Table: "http"}}})
	b.certificate(t, s, "tls", "llm.example.com")
	b.apply(t, s)
	if _, body := do(t, b.client(t), "GET https://llm.example.com/"); body != strings.Repeat(event, count) {
		t.Errorf("the client has received %q", body)
	}
}
