package proxy

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	certutil "k8s.io/client-go/util/cert"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/pki"
)

// clientCertificate returns a certificate and its authority.
func clientCertificate(t *testing.T) (c tls.Certificate, authority []byte) {
	t.Helper()
	validity := pki.Validity{From: time.Now().Add(-time.Minute), Until: time.Now().Add(time.Hour)}
	ca, err := pki.NewCA("test", validity)
	if err != nil {
		t.Fatal(err)
	}
	certificate, key, err := ca.Issue(pki.Leaf{CommonName: "client", Usage: x509.ExtKeyUsageClientAuth, Validity: validity})
	if err != nil {
		t.Fatal(err)
	}
	c, err = tls.X509KeyPair(certificate, key)
	if err != nil {
		t.Fatal(err)
	}
	authority, err = certutil.EncodeCertificates(ca.Certificate)
	if err != nil {
		t.Fatal(err)
	}
	return c, authority
}

func TestClientCertificates(t *testing.T) {
	valid, authority := clientCertificate(t)
	other, _ := clientCertificate(t)
	s := snapshot(backend(t, text("ok")))
	b := newBed(t, s)
	required, optional := &ir.ClientValidation{Authorities: "ca"}, &ir.ClientValidation{Authorities: "ca", Optional: true}
	s.Backends = append(s.Backends, ir.Backend{Name: "db", Protocol: ir.TCP})
	s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: "db", Addresses: []ir.Endpoint{tcpBackend(t, nil, func(c net.Conn) { _, _ = io.WriteString(c, "ok") })}})
	db := []ir.WeightedBackend{{Backend: "db", Weight: 1}}
	s.Listeners = append(s.Listeners,
		ir.Listener{Port: 443, Chains: []ir.Chain{{Secrets: []string{"tls"}, Table: "http", ClientValidation: required}}},
		ir.Listener{Port: 444, Chains: []ir.Chain{{Secrets: []string{"tls"}, Table: "http", ClientValidation: optional}}},
		ir.Listener{Port: 445, Chains: []ir.Chain{{Secrets: []string{"tls"}, Backends: db, ClientValidation: required}}},
		ir.Listener{Port: 446, Chains: []ir.Chain{{Secrets: []string{"tls"}, Backends: db, ClientValidation: optional}}},
	)
	s.Secrets = []ir.Secret{{Name: "ca", Authorities: authority}}
	b.certificate(t, s, "tls", "a.example.com")
	b.apply(t, s)
	for name, tc := range map[string]struct {
		certificates []tls.Certificate
		accepted     bool
	}{"valid": {[]tls.Certificate{valid}, true}, "other": {[]tls.Certificate{other}, false}, "none": {}} {
		config := b.tls("a.example.com")
		config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			if len(tc.certificates) == 0 {
				return &tls.Certificate{}, nil
			}
			return &tc.certificates[0], nil
		}
		for _, port := range []string{"443", "444"} {
			client := b.client(t)
			client.Transport.(*http.Transport).TLSClientConfig = config
			response, err := client.Get("https://a.example.com:" + port + "/") //nolint:noctx // On loopback.
			if err == nil {
				_ = response.Body.Close()
			}
			if accepted := err == nil; accepted != (tc.accepted || port == "444") {
				t.Errorf("port %s, certificate %s: accepted: %t: %v", port, name, accepted, err)
			}
		}
		for _, port := range []string{"445", "446"} {
			got, err := io.ReadAll(tls.Client(b.dial(t, port), config))
			if accepted := string(got) == "ok"; accepted != (tc.accepted || port == "446") {
				t.Errorf("port %s, certificate %s: accepted: %t: %v", port, name, accepted, err)
			}
		}
	}
}
