package proxy

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	certutil "k8s.io/client-go/util/cert"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/pki"
)

// text responds with a text.
func text(s string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, s) })
}

// certificate adds a certificate for host names to a snapshot and to those that clients trust.
func (b *bed) certificate(t *testing.T, s *ir.Snapshot, name, host string) {
	t.Helper()
	ca := newAuthority(t)
	cert, key := ca.issue(t, pki.Leaf{CommonName: host, Usage: x509.ExtKeyUsageServerAuth, Hosts: []string{host}})
	b.roots.AppendCertsFromPEM(ca.pem)
	s.Secrets = append(s.Secrets, ir.Secret{Name: name, Certificate: cert, Key: key})
}

func TestCertificatesByServerName(t *testing.T) {
	s := snapshot(backend(t, text("http")))
	b := newBed(t, s)
	table := func(name, domain string) ir.RouteTable {
		return ir.RouteTable{Name: name, Hosts: []ir.Host{{Domain: domain, Routes: []*ir.Route{{Name: name, Match: all, Status: 200, ResponseHeaders: &ir.HeaderChanges{Set: []ir.Header{{Name: "x-table", Value: name}}}}}}}}
	}
	s.Tables = append(s.Tables, table("exact", "a.example.com"), table("wildcard", "*.example.com"))
	s.Listeners = append(s.Listeners, ir.Listener{Port: 443, Chains: []ir.Chain{
		{ServerNames: []string{"a.example.com"}, Secrets: []string{"exact"}, Table: "exact"},
		{ServerNames: []string{"*.example.com"}, Secrets: []string{"wildcard"}, Table: "wildcard"},
	}})
	b.certificate(t, s, "exact", "a.example.com")
	b.certificate(t, s, "wildcard", "*.example.com")
	b.apply(t, s)
	for name, set := range map[string]func(*http.Protocols, bool){"HTTP/1.1": (*http.Protocols).SetHTTP1, "HTTP/2.0": (*http.Protocols).SetHTTP2} {
		c := b.client(t, set)
		for host, want := range map[string]string{"a.example.com": "exact", "b.example.com": "wildcard"} {
			r, _ := do(t, c, "GET https://"+host+"/")
			if r.Proto != name || r.Header.Get("X-Table") != want {
				t.Errorf("%s: %s from table %q, want %s from %q", host, r.Proto, r.Header.Get("X-Table"), name, want)
			}
		}
		// The connection for b.example.com is not for a.example.com, although the certificate is valid for both.
		for host, want := range map[string]int{"a.example.com": 421, "c.example.com": 200, "other.org": 404} {
			r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://b.example.com/", http.NoBody)
			if err != nil {
				t.Fatal(err)
			}
			r.Host = host
			response, err := c.Do(r)
			if err != nil {
				t.Fatal(err)
			}
			_ = response.Body.Close()
			if response.StatusCode != want {
				t.Errorf("%s: %s over a connection for b.example.com: status %d, want %d", name, host, response.StatusCode, want)
			}
		}
	}
	if conn, err := tls.Dial("tcp", b.address("443"), &tls.Config{ServerName: "other.org", RootCAs: b.roots, MinVersion: tls.VersionTLS12}); err == nil { //nolint:noctx // On loopback.
		_ = conn.Close()
		t.Error("a connection for an unknown server name is accepted")
	}
	// A certificate is replaced without a new listener.
	address := b.address("443")
	s.Secrets = nil
	b.certificate(t, s, "exact", "a.example.com")
	b.certificate(t, s, "wildcard", "*.example.com")
	b.apply(t, s)
	conn, err := tls.Dial("tcp", address, &tls.Config{ServerName: "a.example.com", RootCAs: b.roots, MinVersion: tls.VersionTLS12}) //nolint:noctx // On loopback.
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close() //nolint:errcheck // Nothing was written.
	want, err := certutil.ParseCertsPEM(s.Secrets[0].Certificate)
	if err != nil {
		t.Fatal(err)
	}
	if !conn.ConnectionState().PeerCertificates[0].Equal(want[0]) {
		t.Error("the connection has the old certificate")
	}
}

// stream is a response that ends when the test wants it.
type stream struct {
	response *http.Response
	lines    *bufio.Scanner
}

func open(t *testing.T, c *http.Client, url string) *stream {
	t.Helper()
	response, err := c.Get(url) //nolint:noctx // Closed by its server.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = response.Body.Close() })
	return &stream{response, bufio.NewScanner(response.Body)}
}

func (s *stream) expect(t *testing.T, want string) {
	t.Helper()
	hasLine := s.lines.Scan()
	if !hasLine || s.lines.Text() != want {
		t.Fatalf("response %q, want %q: %v", s.lines.Text(), want, s.lines.Err())
	}
}

func TestListenersAreIndependent(t *testing.T) {
	t.Run("HTTP/1.1", func(t *testing.T) { testListenersAreIndependent(t, (*http.Protocols).SetHTTP1) })
	t.Run("HTTP/2", func(t *testing.T) { testListenersAreIndependent(t, (*http.Protocols).SetUnencryptedHTTP2) })
}

func testListenersAreIndependent(t *testing.T, protocol func(*http.Protocols, bool)) {
	next := make(chan string)
	s := snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = http.NewResponseController(w).Flush()
		for line := range next {
			_, _ = io.WriteString(w, line+"\n")
			_ = http.NewResponseController(w).Flush()
			if line == "end" {
				return
			}
		}
	})))
	both := *s
	both.Listeners = append([]ir.Listener{{Port: 81, Chains: s.Listeners[0].Chains}}, s.Listeners...)
	b := newBed(t, &both)
	removed := open(t, b.client(t, protocol), "http://llm.example.com:81/")
	next <- "one"
	removed.expect(t, "one")

	// A listener that is removed completes its requests and accepts no others.
	old := b.address("81")
	b.apply(t, s)
	if c, err := net.Dial("tcp", old); err == nil { //nolint:noctx // On loopback.
		_ = c.Close()
		t.Error("a removed listener accepts connections")
	}
	next <- "two"
	removed.expect(t, "two")

	// It can be added again at once.
	b.apply(t, &both)
	added := open(t, b.client(t, protocol), "http://llm.example.com:81/")
	next <- "end"
	next <- "end"
	added.expect(t, "end")
	removed.expect(t, "end")

	// Close waits for the open requests.
	last, closed := open(t, b.client(t, protocol), "http://llm.example.com/"), make(chan struct{})
	go func() {
		b.Close()
		close(closed)
	}()
	next <- "end"
	last.expect(t, "end")
	<-closed
}

func TestABadConfigurationChangesNothing(t *testing.T) {
	s := snapshot(backend(t, text("ok")))
	b := newBed(t, s)
	for name, tc := range map[string]struct {
		change func(*ir.Snapshot)
		want   string
	}{
		"a certificate": {func(s *ir.Snapshot) {
			s.Secrets = []ir.Secret{{Name: "cert", Certificate: []byte("a"), Key: []byte("b")}}
		}, `Secret "cert"`},
		"a name as an IP": {func(s *ir.Snapshot) { s.Endpoints[0].Addresses = []ir.Endpoint{{Address: "pod", Port: 80}} }, `ClusterLoadAssignment "llm"`},
	} {
		bad := snapshot()
		bad.Tables[0].Hosts[0].Routes[0].Status, bad.Tables[0].Hosts[0].Routes[0].Backends = 500, nil
		tc.change(bad)
		if err := b.Apply(resources(t, bad)); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: error %v, want %s", name, err, tc.want)
		}
		if r, body := do(t, b.client(t), "GET http://llm.example.com/"); r.StatusCode != http.StatusOK || body != "ok" {
			t.Errorf("%s: status %d after the error: %s", name, r.StatusCode, body)
		}
	}
	// An address that another program uses.
	used := fmt.Errorf("address already in use")
	b.options.Listen = func(string) (net.Listener, error) { return nil, used }
	other := *s
	other.Listeners = append(other.Listeners, ir.Listener{Port: 81, Chains: s.Listeners[0].Chains})
	b.apply(t, &other)
	if diff := cmp.Diff(map[string]string{"port-81": "address already in use"}, b.Failures()); diff != "" {
		t.Errorf("failures (-want +got):\n%s", diff)
	}
	if _, body := do(t, b.client(t), "GET http://llm.example.com/"); body != "ok" {
		t.Errorf("response %q after the error", body)
	}
}

// TestNoRequestFailsWhileTheConfigurationChanges changes routes, replaces servers and adds and removes a listener.
func TestNoRequestFailsWhileTheConfigurationChanges(t *testing.T) {
	var served [3]atomic.Int32
	server := func(i int) ir.Endpoint {
		model := modelserver.New(modelserver.Options{Models: []string{"llm"}, ServedBy: fmt.Sprint("pod-", i), TokenInterval: time.Millisecond})
		return backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			model.ServeHTTP(w, r)
			if r.Method == http.MethodPost {
				served[i].Add(1)
			}
		}))
	}
	servers := []ir.Endpoint{server(0), server(1), server(2)}
	s := snapshot(servers...)
	b := newBed(t, s)
	stop := modelserver.StartLoad(t.Context(), b.client(t), "http://llm.example.com", "llm")
	// On a busy machine, the load can need more changes to reach all servers.
	for i := 0; i < 100 || i < 3000 && min(served[0].Load(), served[1].Load(), served[2].Load()) < 2; i++ {
		changed := snapshot(servers[i%3], servers[(i+1)%3])
		changed.Endpoints[0].Addresses[0].Draining = true
		changed.Tables[0].Hosts[0].Routes[0].Name = fmt.Sprint(i)
		if i%2 == 0 {
			changed.Listeners = append(changed.Listeners, ir.Listener{Port: 81, Chains: s.Listeners[0].Chains})
		}
		b.apply(t, changed)
		r, err := modelserver.Request(t.Context(), b.client(t), http.MethodGet, "http://llm.example.com/v1/models", "")
		if err != nil || r.Code != http.StatusOK {
			t.Fatalf("change %d: status %d: %v", i, r.Code, err)
		}
	}
	l := stop()
	if len(l.Failed) > 0 || len(l.ServedBy) != 3 {
		t.Errorf("%d requests to %v, failed: %v", l.Sent, l.ServedBy, l.Failed)
	}
}
