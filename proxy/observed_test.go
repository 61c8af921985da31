package proxy

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// observed is a bed whose access log can be read.
type observed struct {
	*bed
	records chan accesslog.Record
}

func newObserved(t *testing.T, s *ir.Snapshot, options ...func(*Options)) *observed {
	t.Helper()
	b := &observed{records: make(chan accesslog.Record, 1000)}
	// Tests wait for the log line of almost every request, so the default interval would add minutes to their run.
	log := newAccessLog(b, 10*time.Millisecond)
	t.Cleanup(log.Close)
	b.bed = newBed(t, s, append(options, func(o *Options) { o.AccessLog = log })...)
	return b
}

func (b *observed) Write(lines []byte) (int, error) {
	for line := range bytes.Lines(lines) {
		var r accesslog.Record
		if err := json.Unmarshal(line, &r); err != nil {
			panic(err)
		}
		b.records <- r
	}
	return len(lines), nil
}

// logged checks the status and the beginning of the error in the next line, and returns it.
func (b *observed) logged(t *testing.T, status int, cause string) accesslog.Record {
	t.Helper()
	select {
	case r := <-b.records:
		if r.Status != status || !strings.HasPrefix(r.Error, cause) || cause == "" && r.Error != "" {
			t.Errorf("the access log has status %d and the error %q, want %d and %q", r.Status, r.Error, status, cause)
		}
		return r
	case <-time.After(waitLimit):
		t.Fatalf("the access log has no line with status %d and the error %q", status, cause)
		return accesslog.Record{}
	}
}

func (b *observed) refused(t *testing.T, limit string, want float64) {
	t.Helper()
	if got := testutil.ToFloat64(b.metrics.refused.WithLabelValues(limit)); got != want {
		t.Errorf("%v refusals for %s, want %v", got, limit, want)
	}
}

// begin opens a connection to a port and sends a text.
func (b *bed) begin(t *testing.T, port, text string) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", b.address(port))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	_ = c.SetDeadline(time.Now().Add(waitLimit))
	if _, err := io.WriteString(c, text); err != nil {
		t.Fatal(err)
	}
	return c
}

func expectStatus(t *testing.T, c net.Conn, want int) *http.Response {
	t.Helper()
	r, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil || r.StatusCode != want {
		t.Fatalf("response %v with the error %v, want status %d", r, err, want)
	}
	return r
}

// secure adds a listener with TLS at port 443.
func (b *bed) secure(t *testing.T, s *ir.Snapshot) {
	t.Helper()
	s.Listeners = append(s.Listeners, ir.Listener{Port: 443, Chains: []ir.Chain{{Secrets: []string{"llm"}, Table: "http"}}})
	b.certificate(t, s, "llm", "llm.example.com")
	b.apply(t, s)
}

// bothVersions runs a test with clients for HTTP/1.1 and HTTP/2.
func bothVersions(t *testing.T, test func(t *testing.T, version func(*http.Protocols, bool))) {
	t.Helper()
	for name, version := range map[string]func(*http.Protocols, bool){
		"HTTP1": (*http.Protocols).SetHTTP1, "HTTP2": (*http.Protocols).SetUnencryptedHTTP2,
	} {
		t.Run(name, func(t *testing.T) { test(t, version) })
	}
}

// stalling never ends a response. At /stream it sends one event.
func stalling(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	if r.URL.Path == "/stream" {
		_, _ = io.WriteString(w, "token\n")
		w.(http.Flusher).Flush()
	}
	<-r.Context().Done()
}

const getRoot = "GET / HTTP/1.1\r\nHost: a\r\n\r\n"
