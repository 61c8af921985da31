package proxy

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// TestRetries has a server that fails some times. Each request that arrives there must be complete.
func TestRetries(t *testing.T) {
	t.Parallel()
	respond := func(status int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }
	}
	hang := func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }
	closing := func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
	small, large := strings.Repeat("a", maxBuffered), strings.Repeat("a", maxBuffered+1)
	for name, tc := range map[string]struct {
		failure  http.HandlerFunc
		failures int32
		body     io.Reader
		status   int
		requests int32
	}{
		"a status of the list":              {respond(503), 2, nil, 200, 3},
		"too many failures":                 {respond(503), 3, nil, 503, 3},
		"another status":                    {respond(500), 1, nil, 500, 1},
		"a closed connection":               {closing, 2, nil, 200, 3},
		"no response in time":               {hang, 1, nil, 200, 2},
		"never a response in time":          {hang, 3, nil, 504, 3},
		"a body":                            {respond(503), 2, strings.NewReader(small), 200, 3},
		"a body that is too large":          {respond(503), 1, strings.NewReader(large), 503, 1},
		"a large body, a closed connection": {closing, 1, strings.NewReader(large), 502, 1},
		"a body of unknown length":          {respond(503), 1, io.MultiReader(strings.NewReader(small)), 200, 2},
		"a large body of unknown length":    {respond(503), 1, io.MultiReader(strings.NewReader(large)), 503, 1},
	} {
		t.Run(name, func(t *testing.T) {
			timeout := waitLimit
			if strings.HasSuffix(name, "in time") {
				timeout = shortTimeout
				t.Parallel()
			}
			var requests atomic.Int32
			b := newBed(t, withRetry(timeout, &ir.Retry{Attempts: 2, Statuses: []int{502, 503}, Backoff: time.Millisecond}, backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				body, err := io.ReadAll(r.Body)
				if err != nil || tc.status == http.StatusOK && tc.body != nil && string(body) != small {
					t.Errorf("the request has a body of %d bytes: %v", len(body), err)
				}
				attempt := requests.Add(1)
				if attempt <= tc.failures {
					tc.failure(w, r)
				}
			}))))
			request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm.example.com/", tc.body)
			if err != nil {
				t.Fatal(err)
			}
			response, err := b.client(t).Do(request)
			if err != nil {
				t.Fatal(err)
			}
			_ = response.Body.Close()
			if response.StatusCode != tc.status || requests.Load() != tc.requests {
				t.Errorf("status %d after %d requests, want %d after %d", response.StatusCode, requests.Load(), tc.status, tc.requests)
			}
		})
	}
}

// withRetry returns a configuration in which each attempt has a timeout.
func withRetry(timeout time.Duration, r *ir.Retry, endpoints ...ir.Endpoint) *ir.Snapshot {
	s := snapshot(endpoints...)
	s.Tables[0].Hosts[0].Routes[0].Retry = r
	s.Tables[0].Hosts[0].Routes[0].BackendTimeout = timeout
	return s
}

func TestARetryGoesToAnotherServer(t *testing.T) {
	// Without open requests, it would be the best one.
	failing := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })
	b := newBed(t, withRetry(waitLimit, &ir.Retry{Attempts: 2, Statuses: []int{503}, Backoff: time.Microsecond},
		backend(t, failing), backend(t, failing), backend(t, http.HandlerFunc(echo))))
	for range 20 {
		if r, _ := do(t, b.client(t), "GET http://llm.example.com/"); r.StatusCode != http.StatusOK {
			t.Fatalf("status %d", r.StatusCode)
		}
	}
}

func TestARequestWaitsForAServerThatStarts(t *testing.T) {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	if err := syscall.Bind(fd, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	address, err := syscall.Getsockname(fd)
	if err != nil {
		t.Fatal(err)
	}
	registry := prometheus.NewRegistry()
	s := withRetry(waitLimit, &ir.Retry{Attempts: 20_000, Backoff: time.Millisecond}, ir.Endpoint{Address: "127.0.0.1", Port: int32(address.(*syscall.SockaddrInet4).Port)})
	b := newBed(t, s, func(o *Options) { o.Registry = registry })
	go func() {
		if err := gangwaytesting.Await(t.Context(), time.Minute, func(context.Context) error {
			families, err := registry.Gather()
			for _, f := range families {
				if f.GetName() == "gangway_proxy_upstream_connection_failures_total" && f.GetMetric()[0].GetCounter().GetValue() > 0 {
					return nil
				}
			}
			return errors.Join(errors.New("no connection was refused"), err)
		}); err != nil {
			return // Then the request fails.
		}
		_ = syscall.Listen(fd, 16)
		file := os.NewFile(uintptr(fd), "listener")
		defer file.Close() //nolint:errcheck // The listener has a copy.
		if l, err := net.FileListener(file); err == nil {
			_ = http.Serve(l, http.HandlerFunc(echo)) //nolint:gosec // Until the end of the test.
		}
	}()
	// Its length is not known, but nothing was sent.
	response, err := b.client(t).Post("http://llm.example.com/", "text/plain", io.MultiReader(bytes.NewReader([]byte("question")))) //nolint:noctx // With a time-out.
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close() //nolint:errcheck // Read only.
	if body, err := io.ReadAll(response.Body); err != nil || !strings.Contains(string(body), "question") {
		t.Errorf("status %d: %s: %v", response.StatusCode, body, err)
	}
}
