package proxy

import (
	"bytes"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	certutil "k8s.io/client-go/util/cert"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
)

// tcpBackend starts a server that handles connections, with TLS if it has a configuration.
func tcpBackend(t testing.TB, config *tls.Config, handle func(net.Conn)) ir.Endpoint {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	address := endpoint(t, l.Addr())
	if config != nil {
		l = tls.NewListener(l, config)
	}
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer c.Close() //nolint:errcheck // The client notices missing data.
				handle(c)
			}()
		}
	}()
	return address
}

func endpoint(t testing.TB, a net.Addr) ir.Endpoint {
	t.Helper()
	address, err := netip.ParseAddrPort(a.String())
	if err != nil {
		t.Fatal(err)
	}
	return ir.Endpoint{Address: address.Addr().String(), Port: int32(address.Port())}
}

// greeting sends its name first, and then what it receives.
func greeting(name string) func(net.Conn) {
	return func(c net.Conn) {
		_, _ = io.WriteString(c, name+"\n")
		_, _ = io.Copy(c, c)
	}
}

// forwarding returns a listener at port 5432 that forwards connections to backends, which have the weight 1.
func forwarding(backends map[string][]ir.Endpoint) *ir.Snapshot {
	s := &ir.Snapshot{Listeners: []ir.Listener{{Port: 5432, Chains: []ir.Chain{{}}}}}
	for name, addresses := range backends {
		s.Listeners[0].Chains[0].Backends = append(s.Listeners[0].Chains[0].Backends, ir.WeightedBackend{Backend: name, Weight: 1})
		s.Backends = append(s.Backends, ir.Backend{Name: name, Protocol: ir.TCP})
		s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: name, Addresses: addresses})
	}
	return s
}

// dial opens a connection that ends with the test.
func (b *bed) dial(t testing.TB, port string) *net.TCPConn {
	t.Helper()
	c, err := net.Dial("tcp", b.address(port)) //nolint:noctx // On loopback.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	_ = c.SetDeadline(time.Now().Add(waitLimit)) // The test fails on a closed connection.
	return c.(*net.TCPConn)
}

// line reads a line, or returns an empty one if the connection was closed.
func line(t testing.TB, c net.Conn) string {
	t.Helper()
	var text []byte
	for b := make([]byte, 1); ; text = append(text, b[0]) {
		_, err := c.Read(b)
		if netError := net.Error(nil); errors.As(err, &netError) && netError.Timeout() {
			t.Fatal("nothing was received")
		}
		if err != nil || b[0] == '\n' {
			return string(text)
		}
	}
}

// exchangeLine sends a line and expects it back.
func exchangeLine(t testing.TB, c net.Conn) {
	t.Helper()
	if _, err := io.WriteString(c, "hello\n"); err != nil {
		t.Fatal(err)
	}
	if got := line(t, c); got != "hello" {
		t.Fatalf("received %q, want what was sent", got)
	}
}

func TestConnectionsByWeight(t *testing.T) {
	s := forwarding(map[string][]ir.Endpoint{"a": {tcpBackend(t, nil, greeting("a"))}})
	s.Backends = append(s.Backends, ir.Backend{Name: "b", Protocol: ir.TCP})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "b", Addresses: []ir.Endpoint{tcpBackend(t, nil, greeting("b"))}})
	s.Listeners[0].Chains[0].Backends = []ir.WeightedBackend{{Backend: "a", Weight: 2}, {Backend: "b", Weight: 0}, {Weight: 2}}
	b := newBed(t, s)
	got := map[string]int{}
	for range 400 {
		c := b.dial(t, "5432")
		got[line(t, c)]++
		_ = c.Close()
	}
	// Connections for the reference that is not valid are closed. The difference is five standard deviations.
	if got["a"] < 150 || got[""] < 150 || got["b"] > 0 {
		t.Errorf("connections by backend: %v", got)
	}
}

func TestConnectionsGoToTheServerWithTheFewest(t *testing.T) {
	b := newBed(t, forwarding(map[string][]ir.Endpoint{"db": {
		tcpBackend(t, nil, greeting("a")), refusingBackend(t), tcpBackend(t, nil, greeting("b")), tcpBackend(t, nil, greeting("c")),
	}}))
	for range 10 {
		got := map[string]bool{}
		for range 3 {
			c := b.dial(t, "5432")
			got[line(t, c)] = true
			defer c.Close() //nolint:errcheck,gocritic // They stay open until all are.
		}
		if len(got) != 3 || got[""] {
			t.Fatalf("three connections are at the servers %v", got)
		}
	}
}

func TestOneDirectionOfAConnectionCanEndFirst(t *testing.T) {
	received := make(chan string, 1)
	s := forwarding(map[string][]ir.Endpoint{"db": {tcpBackend(t, nil, func(c net.Conn) {
		request, err := io.ReadAll(c)
		if err == nil {
			_, _ = c.Write(bytes.ToUpper(request))
		}
	})}})
	serverFirst := forwarding(map[string][]ir.Endpoint{"other": {tcpBackend(t, nil, func(c net.Conn) {
		_, _ = io.WriteString(c, "response")
		_ = c.(*net.TCPConn).CloseWrite() // The client waits for it.
		request, err := io.ReadAll(c)
		received <- fmt.Sprint(string(request), err)
	})}})
	b := newBed(t, s)
	s.Listeners = append(s.Listeners, ir.Listener{Port: 5433, Chains: []ir.Chain{{Secrets: []string{"tls"}, Backends: s.Listeners[0].Chains[0].Backends}}})
	b.certificate(t, s, "tls", "db.example.com")
	serverFirst.Listeners[0].Port = 5434
	s.Listeners = append(s.Listeners, serverFirst.Listeners...)
	s.Backends, s.Endpoints = append(s.Backends, serverFirst.Backends...), append(s.Endpoints, serverFirst.Endpoints...)
	b.apply(t, s)

	for name, c := range map[string]net.Conn{"TCP": b.dial(t, "5432"), "TLS": tls.Client(b.dial(t, "5433"), b.tls("db.example.com"))} {
		if _, err := io.WriteString(c, "request"); err != nil {
			t.Fatal(err)
		}
		if err := c.(interface{ CloseWrite() error }).CloseWrite(); err != nil {
			t.Fatal(err)
		}
		if got, err := io.ReadAll(c); err != nil || string(got) != "REQUEST" {
			t.Errorf("%s: received %q after the end of the request: %v", name, got, err)
		}
	}

	c := b.dial(t, "5434")
	if got, err := io.ReadAll(c); err != nil || string(got) != "response" {
		t.Errorf("received %q: %v", got, err)
	}
	if _, err := io.WriteString(c, "request"); err != nil {
		t.Fatal(err)
	}
	_ = c.Close()
	if got := <-received; got != "request<nil>" {
		t.Errorf("the server received %q after the end of its response", got)
	}
}

// tls returns the configuration of a client.
func (b *bed) tls(serverName string, certificates ...tls.Certificate) *tls.Config {
	return &tls.Config{RootCAs: b.roots, ServerName: serverName, Certificates: certificates, MinVersion: tls.VersionTLS12}
}

// TestConnectionsByServerName has HTTP, a server without TLS and a server with its own TLS at one port.
func TestConnectionsByServerName(t *testing.T) {
	s := snapshot(backend(t, text("http")))
	b := newBed(t, s)
	b.certificate(t, s, "http", "http.example.com")
	b.certificate(t, s, "terminated", "terminated.example.com")
	b.certificate(t, s, "server", "server.example.com")
	own, err := tls.X509KeyPair(s.Secrets[2].Certificate, s.Secrets[2].Key)
	if err != nil {
		t.Fatal(err)
	}
	s.Secrets = s.Secrets[:2]
	s.Backends = append(s.Backends, ir.Backend{Name: "plain", Protocol: ir.TCP}, ir.Backend{Name: "tls", Protocol: ir.TCP})
	s.Endpoints = append(s.Endpoints,
		ir.Endpoints{Backend: "plain", Addresses: []ir.Endpoint{tcpBackend(t, nil, greeting("plain"))}},
		ir.Endpoints{Backend: "tls", Addresses: []ir.Endpoint{tcpBackend(t, &tls.Config{Certificates: []tls.Certificate{own}, MinVersion: tls.VersionTLS12}, greeting("tls"))}})
	s.Listeners = append(s.Listeners, ir.Listener{Port: 443, Chains: []ir.Chain{
		{ServerNames: []string{"http.example.com"}, Secrets: []string{"http"}, Table: "http"},
		{ServerNames: []string{"terminated.example.com"}, Secrets: []string{"terminated"}, Backends: []ir.WeightedBackend{{Backend: "plain", Weight: 1}}},
		{ServerNames: []string{"*.example.com"}, Passthrough: true, Backends: []ir.WeightedBackend{{Backend: "tls", Weight: 1}}},
	}})
	b.apply(t, s)
	for host, want := range map[string]string{"terminated.example.com": "plain", "server.example.com": "tls"} {
		for range 2 {
			c := tls.Client(b.dial(t, "443"), b.tls(host))
			if got := line(t, c); got != want {
				t.Errorf("%s is served by %q, want %q", host, got, want)
			}
			exchangeLine(t, c)
		}
	}
	for name, set := range map[string]func(*http.Protocols, bool){"HTTP/1.1": (*http.Protocols).SetHTTP1, "HTTP/2.0": (*http.Protocols).SetHTTP2} {
		client := b.client(t, set)
		if r, body := do(t, client, "GET https://http.example.com/"); r.Proto != name || body != "http" {
			t.Errorf("%s response %q", r.Proto, body)
		}
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://http.example.com/", http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		r.Host = "terminated.example.com"
		response, err := client.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		if response.StatusCode != http.StatusMisdirectedRequest {
			t.Errorf("%s: status %s for the host of another connection", name, response.Status)
		}
	}
	if err := tls.Client(b.dial(t, "443"), b.tls("other.org")).Handshake(); !errors.Is(err, io.EOF) {
		t.Errorf("a connection for an unknown server name ends with %v", err)
	}
	plain := b.dial(t, "443")
	if _, err := io.WriteString(plain, "GET / HTTP/1.1\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(plain); errors.Is(err, os.ErrDeadlineExceeded) || bytes.Contains(got, []byte("plain")) {
		t.Errorf("a connection without TLS receives %q and ends with %v", got, err)
	}
}

func TestConnectionsToABackendWithTLS(t *testing.T) {
	certificate, key, err := certutil.GenerateSelfSignedCertKey("db.example.com", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		t.Fatal(err)
	}
	s := forwarding(map[string][]ir.Endpoint{"db": {tcpBackend(t, &tls.Config{Certificates: []tls.Certificate{pair}, MinVersion: tls.VersionTLS12}, greeting("db"))}})
	s.Secrets = []ir.Secret{{Name: "ca", Authorities: certificate}}
	for name, want := range map[string]string{"db.example.com": "db", "other.example.com": ""} {
		s.Backends[0].TLS = &ir.BackendTLS{ServerName: name, Authorities: "ca"}
		if got := line(t, newBed(t, s).dial(t, "5432")); got != want {
			t.Errorf("received %q from a server that must have the name %s, want %q", got, name, want)
		}
	}
}

// TestAHandshakeCanTakeLongerThanAChange has a client that begins the handshake when the listener has another backend.
func TestAHandshakeCanTakeLongerThanAChange(t *testing.T) {
	s := forwarding(map[string][]ir.Endpoint{"old": {tcpBackend(t, nil, greeting("old"))}})
	b := newBed(t, s)
	b.certificate(t, s, "tls", "db.example.com")
	s.Listeners[0].Chains[0].Secrets = []string{"tls"}
	b.apply(t, s)
	early := tls.Client(b.dial(t, "5432"), b.tls("db.example.com"))
	// The server accepts connections in their order.
	if got := line(t, tls.Client(b.dial(t, "5432"), b.tls("db.example.com"))); got != "old" {
		t.Errorf("received %q", got)
	}
	next := forwarding(map[string][]ir.Endpoint{"new": {tcpBackend(t, nil, greeting("new"))}})
	next.Secrets, next.Listeners[0].Chains[0].Secrets = s.Secrets, []string{"tls"}
	b.apply(t, next)
	if got := line(t, early); got != "new" {
		t.Errorf("received %q, want the greeting of the new backend", got)
	}
}

func TestOpenConnectionsContinueAfterAChange(t *testing.T) {
	t.Parallel()
	const drainTimeout = shortTimeout
	old := forwarding(map[string][]ir.Endpoint{"db": {tcpBackend(t, nil, greeting("old"))}})
	b := newBed(t, old, func(o *Options) { o.DrainTimeout = drainTimeout })
	removed := b.dial(t, "5432")
	line(t, removed)

	// The server is removed.
	s := forwarding(map[string][]ir.Endpoint{"db": {tcpBackend(t, nil, greeting("new"))}})
	b.apply(t, s)
	if got := line(t, b.dial(t, "5432")); got != "new" {
		t.Errorf("a new connection is at the server %q", got)
	}
	exchangeLine(t, removed)

	// The listener is removed.
	address := b.address("5432")
	start := time.Now()
	b.apply(t, &ir.Snapshot{})
	if c, err := net.Dial("tcp", address); err == nil { //nolint:noctx // On loopback.
		_ = c.Close()
		t.Error("a removed listener accepts connections")
	}
	exchangeLine(t, removed)
	if got := line(t, removed); got != "" || time.Since(start) < drainTimeout {
		t.Errorf("received %q, and the connection was closed after %s", got, time.Since(start))
	}
}

func TestAConnectionForHTTPRemainsOne(t *testing.T) {
	s := snapshot(backend(t, text("ok")))
	b := newBed(t, s)
	client := b.client(t)
	do(t, client, "GET http://llm.example.com/")
	s.Listeners[0].Chains[0] = ir.Chain{}
	b.apply(t, s)
	if r, _ := do(t, client, "GET http://llm.example.com/"); r.StatusCode != http.StatusMisdirectedRequest {
		t.Errorf("status %s after the listener forwards connections", r.Status)
	}
}

func TestMetricsAndAccessLogOfConnections(t *testing.T) {
	db := tcpBackend(t, nil, greeting("db"))
	s := forwarding(map[string][]ir.Endpoint{"db": {db}})
	s.Listeners = append(s.Listeners, ir.Listener{Port: 5433, Chains: []ir.Chain{{Passthrough: true}}})
	var out bytes.Buffer
	accessLog, registry := NewAccessLog(&out), prometheus.NewRegistry()
	b := newBed(t, s, func(o *Options) { o.AccessLog, o.Registry = accessLog, registry })
	c := b.dial(t, "5432")
	line(t, c)
	exchangeLine(t, c)
	_ = c.Close()
	if err := tls.Client(b.dial(t, "5433"), b.tls("db.example.com")).Handshake(); err == nil {
		t.Error("a connection without a server is accepted")
	}
	b.Close()
	accessLog.Close()
	got := map[string]accesslog.Record{}
	for text := range strings.Lines(out.String()) {
		var r accesslog.Record
		if err := json.Unmarshal([]byte(text), &r); err != nil {
			t.Fatal(err)
		}
		got[r.Listener] = r
	}
	want := map[string]accesslog.Record{
		"port-5432": {Listener: "port-5432", Client: "127.0.0.1", Protocol: "TCP", Cluster: "db", Endpoint: net.JoinHostPort(db.Address, strconv.Itoa(int(db.Port))), Bytes: 9, Received: 6},
		"port-5433": {Listener: "port-5433", Client: "127.0.0.1", Protocol: "TLS", Host: "db.example.com", Cluster: "invalid-backend", Error: errNoBackend.Error()},
	}
	if diff := cmp.Diff(want, got, cmpopts.IgnoreFields(accesslog.Record{}, "Time", "Duration")); diff != "" {
		t.Errorf("access log (-want +got):\n%s", diff)
	}
	if err := testutil.GatherAndCompare(registry, strings.NewReader(`
# HELP gangway_proxy_active_connections Number of open non-HTTP connections and UDP sessions.
# TYPE gangway_proxy_active_connections gauge
gangway_proxy_active_connections 0
# HELP gangway_proxy_connections_total `+connectionsHelp+`
# TYPE gangway_proxy_connections_total counter
gangway_proxy_connections_total{listener="port-5432",result="forwarded"} 1
gangway_proxy_connections_total{listener="port-5433",result="rejected"} 1
`), "gangway_proxy_active_connections", "gangway_proxy_connections_total"); err != nil {
		t.Error(err)
	}
}
