package egress

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"strings"
	"testing"
	"time"
)

// No test of this package asks a name server. All of them have a proxy in their environment, which net/http reads only once.
func init() {
	if err := errors.Join(os.Setenv("HTTP_PROXY", "http://environment.test"), os.Unsetenv("NO_PROXY"), os.Unsetenv("no_proxy")); err != nil {
		panic(err)
	}
	lookUp = func(_ context.Context, host string) (addresses []netip.Addr, err error) {
		for _, p := range ParseRanges(names[Domain(host)]) {
			addresses = append(addresses, p.Addr())
		}
		if len(addresses) == 0 {
			return nil, &net.DNSError{Name: host, Err: "no such host"}
		}
		return addresses, nil
	}
}

const public = "192.88.99.1"

var names = map[string]string{
	"public.test": public, "near.test": public, "a.near.test": public, "notnear.test": public, "range.test": "192.88.99.200",
	"allowed.test": "10.1.0.1", "private.test": "10.2.0.1", "db.listed.test": "10.2.0.1", "db.near.test": "10.2.0.1",
	"both.test": public + " 10.2.0.1", "node.test": "192.88.99.100", "loop.test": "127.0.0.1",
	"engine": "10.1.0.2", "engine.team": "10.1.0.2", "engine.team.svc": "10.2.0.2",
}

// newWay returns Options with which each connection ends at a server of the test: at the proxy, or at one that answers "directly".
func newWay(t *testing.T, proxy http.HandlerFunc) Options {
	direct := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "directly") }))
	t.Cleanup(direct.Close)
	server := httptest.NewServer(proxy)
	t.Cleanup(server.Close)
	return Options{
		Guard: Guard{Private: ParseRanges("10.1.0.0/16"), Cluster: ParseRanges("192.88.99.100")},
		Proxy: Proxy{URL: server.URL, Bypass: []string{".Near.test", "192.88.99.192/26"}, Resolves: []string{"*.listed.test"}},
		Dial: func(ctx context.Context, address string, check Control) (net.Conn, error) {
			if check == nil {
				return (&net.Dialer{}).DialContext(ctx, "tcp", address)
			}
			host, port, _ := net.SplitHostPort(address)
			addresses, err := Proxy{}.resolve(ctx, host)
			if err != nil {
				return nil, errors.New("no such host")
			}
			if err := check("tcp", net.JoinHostPort(addresses[0].String(), port), nil); err != nil {
				return nil, err
			}
			return (&net.Dialer{}).DialContext(ctx, "tcp", direct.Listener.Addr().String())
		},
	}
}

// get returns the body of the answer, or the error.
func get(ctx context.Context, w Options, address string) string {
	r, _ := http.NewRequestWithContext(ctx, http.MethodGet, address, http.NoBody)
	response, err := (&http.Client{Transport: NewTransport(w, &http.Transport{DisableKeepAlives: true, ForceAttemptHTTP2: true})}).Do(r)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	return string(body)
}

func wantText(t *testing.T, what, got, want string) {
	t.Helper()
	if !strings.Contains(got, want) {
		t.Errorf("%s: got %q, want %q", what, got, want)
	}
}

func passOn(w http.ResponseWriter, r *http.Request) {
	if to := r.URL.Query().Get("redirect"); to != "" {
		http.Redirect(w, r, to, http.StatusFound)
		return
	}
	fmt.Fprint(w, "through the proxy")
}

func TestTheWayToEachHost(t *testing.T) {
	w := newWay(t, passOn)
	for want, hosts := range map[string]string{
		"through the proxy":      "public.test PUBLIC.test. notnear.test listed.test api.Listed.test. " + public,
		"directly":               "near.test a.near.test range.test 192.88.99.200 allowed.test 10.1.0.1 engine engine.team",
		"is private":             "private.test db.listed.test db.near.test both.test engine.team.svc 10.2.0.1 [::ffff:10.2.0.1] [fd01::1]",
		"belongs to the cluster": "node.test 192.88.99.100",
		"a loopback address":     "loop.test 127.0.0.1 [::1]",
		"httpProxy.resolves":     "unknown.test unlisted.test listed.test.unknown.test 127.1 0x7f.1",
		"no such host":           "missing missing.team.svc missing.team.svc.cluster.local. 2130706433",
		"Punycode":               "ｄｂ.listed.test",
	} {
		for host := range strings.FieldsSeq(hosts) {
			wantText(t, host, get(t.Context(), w, "http://"+host), want)
			wantText(t, "a redirect to "+host, get(t.Context(), w, "http://public.test/?redirect=http://"+host), want)
		}
	}

	w.Guard.Private = ParseRanges("0.0.0.0/0")
	wantText(t, "a public host, if all private ones are allowed", get(t.Context(), w, "http://public.test"), "through the proxy")
}

func TestTheEnvironmentNamesNoProxy(t *testing.T) {
	w := newWay(t, passOn)
	w.Proxy = Proxy{}
	wantText(t, "without a Proxy", get(t.Context(), w, "http://public.test"), "directly")
}

func TestOnlyListedNamespacesGetThePassword(t *testing.T) {
	w := newWay(t, func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, r.Header.Get("Proxy-Authorization")) })
	all := w.Proxy
	all.NeedsLogin, all.Login, all.Namespaces = true, "a:b:@/", []string{"research"}
	w.Proxy = all.For("research")
	wantText(t, "a listed namespace", get(t.Context(), w, "http://public.test"), "Basic YTpiOkAv")
	w.Proxy = all.For("interns")
	wantText(t, "another namespace", get(t.Context(), w, "http://public.test"), "in namespace interns do not receive the HTTP proxy password")
	wantText(t, "its hosts that bypass the proxy", get(t.Context(), w, "http://allowed.test"), "directly")
	if printed := fmt.Sprintf("%v %#v", all, all); w.Proxy.Login != "" || strings.Contains(printed, "b:@/") {
		t.Errorf("the other namespace has the password, or this text: %s", printed)
	}
}

func TestFailuresOfTheProxy(t *testing.T) {
	for status, want := range map[int]string{
		http.StatusProxyAuthRequired:  "requires a password (status 407)",
		http.StatusForbidden:          "rejected the request (status 403)",
		http.StatusServiceUnavailable: "cannot reach the host (status 503)",
	} {
		w := newWay(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
		wantText(t, "a tunnel", get(t.Context(), w, "https://public.test"), want)
	}

	w := newWay(t, func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "from the server", http.StatusForbidden) })
	wantText(t, "a refusal of the server", get(t.Context(), w, "http://public.test"), "from the server")

	w = newWay(t, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	wantText(t, "a proxy that hangs up", get(t.Context(), w, "https://public.test"), "the HTTP proxy did not return a valid response")

	ctx, giveUp := context.WithCancelCause(t.Context())
	w = newWay(t, func(http.ResponseWriter, *http.Request) {
		giveUp(context.DeadlineExceeded)
		<-t.Context().Done()
	})
	wantText(t, "a proxy that is silent", get(ctx, w, "https://public.test"), "the HTTP proxy did not return a valid response in time")
}

// The proxy has TLS itself, and offers HTTP/2, in which net/http cannot ask for a tunnel.
func TestAuthorities(t *testing.T) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, "served with ", r.Proto) }))
	ofServer := startTLS(t, server, "public.test", "near.test")
	toServer := func(ctx context.Context) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, "tcp", server.Listener.Addr().String())
	}
	proxy := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		far, err := toServer(r.Context())
		near, _, hijackErr := http.NewResponseController(w).Hijack()
		if err := errors.Join(err, hijackErr); err != nil {
			t.Error(err)
			return
		}
		defer near.Close()
		fmt.Fprint(near, "HTTP/1.1 200 OK\r\n\r\n")
		go func() {
			_, _ = io.Copy(far, near)
			far.Close()
		}()
		_, _ = io.Copy(near, far)
	}))
	ofProxy := startTLS(t, proxy, "proxy.test")
	dial := func(ctx context.Context, address string, _ Control) (net.Conn, error) {
		if strings.HasPrefix(address, "proxy.test:") {
			return (&net.Dialer{}).DialContext(ctx, "tcp", proxy.Listener.Addr().String())
		}
		return toServer(ctx)
	}
	const served = "served with HTTP/2.0"
	for name, tc := range map[string]struct{ host, ofAuthor, ofChart, want string }{
		"the authority of the author":            {"public.test", ofServer, ofProxy, served},
		"that of the chart":                      {"public.test", "", ofProxy + ofServer, served},
		"that of the chart beside the author's":  {"public.test", ofProxy, ofProxy + ofServer, served},
		"none for the server":                    {"public.test", "", ofProxy, "httpProxy.caConfigMap"},
		"the author's is not one for the proxy":  {"public.test", ofServer + ofProxy, "", "cannot be reached"},
		"directly, that of the chart":            {"near.test", "", ofServer, served},
		"directly, the author's is the only one": {"near.test", ofProxy, ofServer, "unknown authority"},
	} {
		w := Options{Proxy: Proxy{URL: "https://proxy.test", Bypass: []string{"near.test"}, Authorities: tc.ofChart}, Authorities: tc.ofAuthor, Dial: dial}
		wantText(t, name, get(t.Context(), w, "https://"+tc.host), tc.want)
	}
}

// startTLS returns the certificate of a server, which is its own authority.
func startTLS(t *testing.T, s *httptest.Server, hosts ...string) string {
	t.Helper()
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: hosts[0]}, DNSNames: hosts, NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true,
	}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	s.EnableHTTP2 = true
	s.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}}, NextProtos: []string{"h2", "http/1.1"}}
	s.StartTLS()
	t.Cleanup(s.Close)
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}))
}
