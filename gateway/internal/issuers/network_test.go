package issuers

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/egress"
)

// hosts has the address of each name, and servers the place on loopback of each address with its port.
var hosts, servers sync.Map

// No test of this package opens a connection to another machine, whatever the guard allows.
func init() {
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) { return nil, syscall.ECONNREFUSED }}
	dial = func(ctx context.Context, address string, check egress.Control) (net.Conn, error) {
		host, port, _ := net.SplitHostPort(address)
		if isProxy := check == nil; isProxy && host == "127.0.0.1" {
			return (&net.Dialer{}).DialContext(ctx, "tcp", address)
		}
		if resolved, found := hosts.Load(host); found {
			host = resolved.(string)
		}
		if _, err := netip.ParseAddr(host); err != nil {
			return nil, &net.DNSError{Name: host, Err: "no such host"}
		}
		address = net.JoinHostPort(host, port)
		if err := check("tcp", address, nil); err != nil {
			return nil, err
		}
		server, found := servers.Load(address)
		if !found {
			return nil, syscall.ECONNREFUSED
		}
		return (&net.Dialer{}).DialContext(ctx, "tcp", server.(string))
	}
}

// Place makes a server on loopback appear at an address.
func Place(t *testing.T, address, server string) {
	servers.Store(address, server)
	t.Cleanup(func() { servers.Delete(address) })
}

// ServeTLS serves port 443 of a name with an address, and returns the certificate of the server.
func ServeTLS(t *testing.T, name, address string, h http.Handler) (authority string) {
	t.Helper()
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{DNSNames: []string{name}, NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	s := httptest.NewUnstartedServer(h)
	s.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}}}
	s.StartTLS()
	t.Cleanup(s.Close)
	hosts.Store(name, address)
	Place(t, net.JoinHostPort(address, "443"), s.Listener.Addr().String())
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}))
}

// SetInterval shortens the time between the leader's fetches until the end of a test.
func SetInterval(t *testing.T, d time.Duration) {
	before := interval
	interval = d
	t.Cleanup(func() { interval = before })
}
