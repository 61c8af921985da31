package admintoken

import (
	"crypto/tls"
	"crypto/x509"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/pki"
)

func TestOnlyTheControlPlaneCanAskTheDataPlanesOfAGateway(t *testing.T) {
	const host = "gangway-gateway.gangway-system.svc"
	now := time.Now()
	validity := pki.Validity{From: now.Add(-time.Hour), Until: now.Add(time.Hour)}
	ca, err := pki.NewCA("ours", validity)
	otherCA, otherErr := pki.NewCA("other", validity)
	if err != nil || otherErr != nil {
		t.Fatal(err, otherErr)
	}
	issue := func(ca pki.CA, usage x509.ExtKeyUsage, host string) *tls.Certificate {
		certificate, key, err := ca.Issue(pki.Leaf{CommonName: "test", Usage: usage, Hosts: []string{host}, Validity: validity})
		pair, pairErr := tls.X509KeyPair(certificate, key)
		if err != nil || pairErr != nil {
			t.Fatal(err, pairErr)
		}
		return &pair
	}
	sign := func(certificate *tls.Certificate, gateway string, age time.Duration) string {
		permit, err := Sign(certificate, gateway, now.Add(-age))
		if err != nil {
			t.Fatal(err)
		}
		return permit
	}
	controlPlane, dataPlane := issue(ca, x509.ExtKeyUsageServerAuth, host), issue(ca, x509.ExtKeyUsageClientAuth, host)
	roots := x509.NewCertPool()
	roots.AddCert(ca.Certificate)
	for name, test := range map[string]struct {
		permit string
		valid  bool
	}{
		"the control plane":      {sign(controlPlane, "ai/llm", 0), true},
		"a slow clock":           {sign(controlPlane, "ai/llm", 4*time.Minute), true},
		"a fast clock":           {sign(controlPlane, "ai/llm", -4*time.Minute), true},
		"none":                   {"", false},
		"expired":                {sign(controlPlane, "ai/llm", 10*time.Minute), false},
		"for another Gateway":    {sign(controlPlane, "ai/llm-2", 0), false},
		"a data plane":           {sign(dataPlane, "ai/llm", 0), false},
		"another server":         {sign(issue(ca, x509.ExtKeyUsageServerAuth, "other.svc"), "ai/llm", 0), false},
		"another CA":             {sign(issue(otherCA, x509.ExtKeyUsageServerAuth, host), "ai/llm", 0), false},
		"a borrowed certificate": {sign(&tls.Certificate{Certificate: controlPlane.Certificate, PrivateKey: dataPlane.PrivateKey}, "ai/llm", 0), false},
	} {
		if err := Verify(test.permit, roots, host, "ai/llm", now); (err == nil) != test.valid {
			t.Errorf("%s: got %v, want valid: %t", name, err, test.valid)
		}
	}
}
