package audit

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	collectorpb "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	collectorHost, proxyHost = "collector.example.test", "proxy.example.test"
	proxyLogin               = "gangway:pass word"
)

var schemes = []string{"http", "https", "grpc", "grpcs"}

// network is an in-memory network with an endpoint that speaks one scheme, and the HTTP proxy of a company.
type network struct {
	otlptest.Receiver
	endpoint, proxy *bufconn.Listener
	// authority is the endpoint's self-signed certificate, in PEM.
	authority string
	// dialed counts the connections, and those up to lastSilent discard everything.
	dialed, lastSilent atomic.Int64
	direct             atomic.Bool
}

func startNetwork(t *testing.T, scheme string) *network {
	t.Helper()
	n := &network{endpoint: bufconn.Listen(1 << 20), proxy: bufconn.Listen(1 << 20)}
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{DNSNames: []string{collectorHost}, NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	n.authority = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}))
	var listener net.Listener = n.endpoint
	if strings.HasSuffix(scheme, "s") {
		listener = tls.NewListener(listener, &tls.Config{
			Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}}, NextProtos: []string{"h2"}, MinVersion: tls.VersionTLS12,
		})
	}
	serveHTTP := func(listener net.Listener, h http.Handler) {
		server := &http.Server{Handler: h, ReadHeaderTimeout: time.Hour}
		go func() { _ = server.Serve(listener) }()
		t.Cleanup(func() { _ = server.Close() })
	}
	if strings.HasPrefix(scheme, "grpc") {
		server := grpc.NewServer()
		collectorpb.RegisterTraceServiceServer(server, &n.Receiver)
		go func() { _ = server.Serve(listener) }()
		t.Cleanup(server.Stop)
	} else {
		serveHTTP(listener, &n.Receiver)
	}
	serveHTTP(n.proxy, http.HandlerFunc(n.serveProxy))
	return n
}

func (n *network) serveProxy(w http.ResponseWriter, r *http.Request) {
	user, password, _ := (&http.Request{Header: http.Header{"Authorization": r.Header["Proxy-Authorization"]}}).BasicAuth()
	switch {
	case user+":"+password != proxyLogin:
		w.WriteHeader(http.StatusProxyAuthRequired)
	case r.Method != http.MethodConnect:
		n.ServeHTTP(w, r)
	default:
		server, _ := n.endpoint.Dial()
		client, _, _ := http.NewResponseController(w).Hijack()
		_, _ = io.WriteString(client, "HTTP/1.1 200 Connection established\r\n\r\n")
		go func() {
			_, _ = io.Copy(server, client)
			_ = server.Close()
		}()
		_, _ = io.Copy(client, server)
		_ = client.Close()
	}
}

type silenceable struct {
	net.Conn
	isSilent func() bool
}

func (c silenceable) Write(p []byte) (int, error) {
	if c.isSilent() {
		return len(p), nil
	}
	return c.Conn.Write(p)
}

func (n *network) dial(ctx context.Context, _, address string) (conn net.Conn, err error) {
	switch host, _, _ := net.SplitHostPort(address); host {
	case collectorHost, "other." + collectorHost:
		n.direct.Store(true)
		conn, err = n.endpoint.DialContext(ctx)
	case proxyHost:
		conn, err = n.proxy.DialContext(ctx)
	default:
		return nil, errors.New("no such host")
	}
	number := n.dialed.Add(1)
	return silenceable{conn, func() bool { return number <= n.lastSilent.Load() }}, err
}

// start returns a Log whose flags and xDS configuration agree.
func (n *network) start(t *testing.T, target auditlog.Target, company egress.Proxy) *bed {
	t.Helper()
	d := target.WithSecret("", nil)
	b := &bed{t: t, Log: New(auditlog.Settings{Endpoint: d.Endpoint}, logr.Discard(), nil, n.dial, 1)}
	t.Cleanup(func() { b.Close(0) })
	b.Configure(&d, company)
	return b
}

func TestExportsLeaveASilentConnection(t *testing.T) {
	for _, scheme := range schemes {
		synctest.Test(t, func(t *testing.T) {
			n := startNetwork(t, scheme)
			b := n.start(t, auditlog.Target{Endpoint: scheme + "://" + collectorHost + ":443"}, egress.Proxy{Authorities: n.authority})
			pass(time.Second)
			n.lastSilent.Store(n.dialed.Load())
			b.request(1)
			if pass(exportTimeout - time.Second); len(n.Spans()) != 0 {
				t.Fatalf("%s: the connection is not silent", scheme)
			}
			if pass(maxBackoff); len(n.Spans()) != 1 {
				t.Errorf("%s: after one timeout, the state is %+v", scheme, b.State())
			}
		})
	}
}

func TestTheNetworkOfACompany(t *testing.T) {
	company := egress.Proxy{URL: "http://" + proxyHost + ":3128", Login: proxyLogin}
	for name, tc := range map[string]struct {
		useProxy, isDirect bool
		host               string
		change             func(*egress.Proxy)
		// failure applies to all schemes, and tlsFailure to those with TLS.
		failure, tlsFailure auditlog.Failure
	}{
		"direct by default":     {isDirect: true},
		"through the proxy":     {useProxy: true},
		"a bypassed host":       {useProxy: true, isDirect: true, change: func(p *egress.Proxy) { p.Bypass = []string{"example.test"} }},
		"another host's":        {isDirect: true, host: "other.", tlsFailure: auditlog.CertificateError},
		"an unknown CA":         {isDirect: true, change: func(p *egress.Proxy) { p.Authorities = "" }, tlsFailure: auditlog.CertificateError},
		"a proxied unknown CA":  {useProxy: true, change: func(p *egress.Proxy) { p.Authorities = "" }, tlsFailure: auditlog.CertificateError},
		"a wrong password":      {useProxy: true, change: func(p *egress.Proxy) { p.Login = "gangway:wrong" }, failure: auditlog.ProxyFailed},
		"an unlisted namespace": {useProxy: true, change: func(p *egress.Proxy) { p.NeedsLogin = true; *p = p.For("ai") }, failure: auditlog.ProxyFailed},
		"a proxy that is down":  {useProxy: true, change: func(p *egress.Proxy) { p.URL = "http://down.test" }, failure: auditlog.ProxyFailed},
	} {
		for _, scheme := range schemes {
			synctest.Test(t, func(t *testing.T) {
				n, p, want := startNetwork(t, scheme), company, tc.failure
				if p.Authorities = n.authority; tc.change != nil {
					tc.change(&p)
				}
				if want == "" && strings.HasSuffix(scheme, "s") {
					want = tc.tlsFailure
				}
				b := n.start(t, auditlog.Target{Endpoint: scheme + "://" + tc.host + collectorHost + ":443", UseProxy: tc.useProxy}, p)
				b.request(1)
				pass(time.Minute)
				if got := b.State().Failure; got != want || n.direct.Load() != tc.isDirect || (len(n.Spans()) == 1) != (want == "") {
					t.Errorf("%s, %s: the failure is %q, want %q; %d records arrived, direct: %t", name, scheme, got, want, len(n.Spans()), n.direct.Load())
				}
			})
		}
	}
}
