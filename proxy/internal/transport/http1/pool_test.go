package http1

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

func TestAnAbortDoesNotCountAsACloseByTheServer(t *testing.T) {
	cause := errors.New("the engine is stuck")
	server := httptest.NewUnstartedServer(nil)
	pool := NewPool(func(ctx context.Context) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", server.Listener.Addr().String())
	}, time.Minute)
	server.Config.Handler = http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/stuck" {
			pool.Abort(cause)
		}
	})
	server.Start()
	defer server.Close()

	get := func(path string) error {
		c, err := pool.Get(t.Context(), Any)
		if err != nil {
			return err
		}
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+path, http.NoBody)
		if err != nil {
			return err
		}
		response, err := c.RoundTrip(r, nil)
		if err != nil {
			return err
		}
		return response.Body.Close()
	}
	if err := get("/"); err != nil {
		t.Fatal(err)
	}
	if err := get("/stuck"); !errors.Is(err, cause) {
		t.Errorf("the request on the reused connection fails with %v, want %v", err, cause)
	}
	if pool.afterOther.closes {
		t.Error("the Pool has concluded that the server closes idle connections")
	}
}
