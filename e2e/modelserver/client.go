package modelserver

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"
)

// Response is a response of a model server.
type Response struct {
	Code     int
	ServedBy string
	Body     []byte
}

// NewHTTPClient returns a client that connects to the address of a Gateway instead of resolving host names. It uses a
// new connection for each request, so that the current configuration of the Gateway applies. address returns the
// address for a port.
func NewHTTPClient(roots *x509.CertPool, address func(port string) string) *http.Client {
	return &http.Client{
		Timeout: 30 * time.Second,
		Transport: &http.Transport{
			DisableKeepAlives: true,
			TLSClientConfig:   &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12},
			DialContext: func(ctx context.Context, network, host string) (net.Conn, error) {
				_, port, err := net.SplitHostPort(host)
				if err != nil {
					return nil, err
				}
				return (&net.Dialer{}).DialContext(ctx, network, address(port))
			},
		},
	}
}

// Request sends a request and reads the response.
func Request(ctx context.Context, c *http.Client, method, url, body string) (Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return Response{}, err
	}
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	resp, err := c.Do(req)
	if err != nil {
		return Response{}, err
	}
	defer resp.Body.Close() //nolint:errcheck // Read only.
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		return Response{}, fmt.Errorf("read the response of %s: %w", url, err)
	}
	return Response{Code: resp.StatusCode, ServedBy: resp.Header.Get(ServedByHeader), Body: b}, nil
}

// ChatBody returns the body of a request for a chat completion.
func ChatBody(model, content string, stream bool) string {
	return fmt.Sprintf(`{"model":%q,"stream":%v,"messages":[{"role":"user","content":%q}]}`, model, stream, content)
}

// The limits of a load.
const (
	// MaxLoadRequests is the maximum number of requests of all clients.
	MaxLoadRequests = 5000
	loadClients     = 4
	maxLoadTime     = 3 * time.Minute
)

// LoadResults are the results of the requests of a load.
type LoadResults struct {
	mu   sync.Mutex
	Sent int
	// ServedBy is the number of responses of each server.
	ServedBy map[string]int
	// Failed describes each failed request.
	Failed []string
}

func (l *LoadResults) add(r Response, err error, want string) (ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.Sent++
	switch {
	case err != nil:
		l.Failed = append(l.Failed, err.Error())
	case r.Code != http.StatusOK || !bytes.Contains(r.Body, []byte(want)):
		l.Failed = append(l.Failed, fmt.Sprintf("%d: %q", r.Code, r.Body))
	default:
		l.ServedBy[r.ServedBy]++
		return true
	}
	return false
}

// StartLoad sends chat completions of three words from several clients until stop is called, at most MaxLoadRequests in
// three minutes. stop returns the results. Every third response is streamed.
func StartLoad(ctx context.Context, c *http.Client, address, model string) (stop func() *LoadResults) {
	ctx, cancel := context.WithTimeout(ctx, maxLoadTime)
	l := &LoadResults{ServedBy: map[string]int{}}
	var wg sync.WaitGroup
	for range loadClients {
		wg.Go(func() {
			for i := range MaxLoadRequests / loadClients {
				if ctx.Err() != nil {
					return
				}
				stream, complete := i%3 == 0, `"content":"one two three"`
				if stream {
					complete = "data: [DONE]"
				}
				// Requests that are open when the load ends are not cancelled.
				r, err := Request(context.WithoutCancel(ctx), c, http.MethodPost, address+"/v1/chat/completions", ChatBody(model, "one two three", stream))
				if l.add(r, err, complete) {
					continue
				}
				// Wait after a failure, as clients do.
				select {
				case <-ctx.Done():
				case <-time.After(150 * time.Millisecond):
				}
			}
		})
	}
	return func() *LoadResults {
		cancel()
		wg.Wait()
		return l
	}
}
