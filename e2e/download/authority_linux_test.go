package download

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/weights/download"
)

// sign returns a certificate without keyUsage. Without a parent, it signs itself.
func sign(t *testing.T, template *x509.Certificate, parent *tls.Certificate) *tls.Certificate {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	if parent == nil {
		parent = &tls.Certificate{Leaf: template, PrivateKey: key}
	}
	template.NotBefore, template.BasicConstraintsValid = time.Now().Add(-24*time.Hour), true
	der, err := x509.CreateCertificate(rand.Reader, template, parent.Leaf, key.Public(), parent.PrivateKey)
	must(t, err)
	leaf, err := x509.ParseCertificate(der)
	must(t, err)
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: leaf}
}

func TestAnAuthorityIsTrustedAsCurlTrustsIt(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		j.Task = download.Resolve
		j.hub.Push(model, smallModel("1"))
		later := time.Now().Add(time.Hour)
		authority := func(name string, parent *tls.Certificate) *tls.Certificate {
			return sign(t, &x509.Certificate{Subject: pkix.Name{CommonName: name}, IsCA: true, NotAfter: later}, parent)
		}
		run := func(trusted, issuer *tls.Certificate, address string, end time.Time) pod {
			leaf := sign(t, &x509.Certificate{Subject: pkix.Name{CommonName: "hub"}, IPAddresses: []net.IP{net.ParseIP(address)}, NotAfter: end}, issuer)
			server := httptest.NewUnstartedServer(j.hub)
			server.TLS = &tls.Config{Certificates: []tls.Certificate{*leaf}}
			server.StartTLS()
			t.Cleanup(server.Close)
			file := filepath.Join(t.TempDir(), "ca.crt")
			must(t, os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: trusted.Leaf.Raw}), 0o644))
			j.env = []string{"HF_ENDPOINT=" + server.URL, "SSL_CERT_FILE=" + file}
			return j.start()
		}
		company := authority("company", nil)
		department := authority("department", company)

		run(company, company, "127.0.0.1", later).ends(0, "")
		run(department, department, "127.0.0.1", later).ends(0, "")
		run(company, company, "127.0.0.9", later).fails(1, "HubUnavailable", "mismatch")
		run(company, company, "127.0.0.1", time.Now().Add(-time.Hour)).fails(1, "HubUnavailable", "expired")
		run(company, authority("stranger", nil), "127.0.0.1", later).fails(1, "HubUnavailable", "set SSL_CERT_FILE")
	})
}
