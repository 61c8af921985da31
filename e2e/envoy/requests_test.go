package envoy

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// received is the response of an echo server.
type received struct {
	Server string
	Header http.Header
	Bytes  int64
}

// echo responds with what it has received. The header Respond-With can name a header for its response, as NAME=VALUE.
func echo(name string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		size, _ := io.Copy(io.Discard, r.Body) // The test compares the size.
		if key, value, found := strings.Cut(r.Header.Get("Respond-With"), "="); found {
			w.Header().Set(key, value)
		}
		_ = json.NewEncoder(w).Encode(received{Server: name, Header: r.Header, Bytes: size})
	})
}

// listen serves a handler until the test ends, and returns its address.
func listen(t *testing.T, h http.Handler) string {
	t.Helper()
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func echoService(t *testing.T, name string) string {
	t.Helper()
	return service(name, listen(t, echo(name)))
}

// request is sent to a URL with a port of the Gateway.
type request struct {
	url, body string
	header    map[string]string
	// client is optional.
	client *http.Client
}

type response struct {
	status int
	header http.Header
	body   string
	// received is empty unless an echo server has responded.
	received received
}

func (d *dataPlane) client() *http.Client { return modelserver.NewHTTPClient(nil, d.address) }

// clientAt returns a client whose connections come from an IP address of this machine.
func (d *dataPlane) clientAt(ip string) *http.Client {
	client, dialer := d.client(), net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(ip)}}
	client.Transport.(*http.Transport).DialContext = func(ctx context.Context, network, host string) (net.Conn, error) {
		_, port, err := net.SplitHostPort(host)
		if err != nil {
			return nil, err
		}
		return dialer.DialContext(ctx, network, d.address(port))
	}
	return client
}

func (d *dataPlane) try(ctx context.Context, r request) (response, error) {
	method := http.MethodGet
	if r.body != "" {
		method = http.MethodPost
	}
	out, err := http.NewRequestWithContext(ctx, method, r.url, strings.NewReader(r.body))
	if err != nil {
		return response{}, err
	}
	for name, value := range r.header {
		out.Header.Set(name, value)
	}
	if r.client == nil {
		r.client = d.client()
	}
	in, err := r.client.Do(out)
	if err != nil {
		return response{}, err
	}
	defer in.Body.Close()
	body, err := io.ReadAll(in.Body)
	result := response{status: in.StatusCode, header: in.Header, body: string(body)}
	_ = json.Unmarshal(body, &result.received) // Only echo servers send it.
	return result, err
}

func (d *dataPlane) send(t *testing.T, r request) response {
	t.Helper()
	result, err := d.try(t.Context(), r)
	must(t, err)
	return result
}

// await waits until a request gets a status. Envoy acknowledges a configuration before its workers have it.
func (d *dataPlane) await(t *testing.T, r request, status int) (last response) {
	t.Helper()
	gangwaytesting.Eventually(t, r.url, func(ctx context.Context) (err error) {
		last, err = d.try(ctx, r)
		if err == nil && last.status != status {
			return fmt.Errorf("status %d, want %d: %.200s", last.status, status, last.body)
		}
		return err
	})
	return last
}
