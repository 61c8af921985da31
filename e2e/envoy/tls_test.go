package envoy

import (
	"crypto/tls"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
)

// certificate is a file of the test data, with a chain for a.example.com and its key.
type certificate string

func readCertificate(t *testing.T, name string) certificate {
	t.Helper()
	return certificate(readFile(t, testdata+"certificates/"+name+".pem"))
}

func (c certificate) pair(t *testing.T) tls.Certificate {
	t.Helper()
	pair, err := tls.X509KeyPair([]byte(c), []byte(c))
	must(t, err)
	return pair
}

func (c certificate) secret(name string) string {
	return object("v1", "Secret", name, fmt.Sprintf("data: {tls.crt: %s, tls.key: %[1]s}", base64.StdEncoding.EncodeToString([]byte(c))))
}

// authority returns a ConfigMap with the first certificate.
func (c certificate) authority(t *testing.T, name string) string {
	t.Helper()
	text := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.pair(t).Certificate[0]})
	return object("v1", "ConfigMap", name, fmt.Sprintf("data: {ca.crt: %q}", text))
}

// clientFor returns a client that accepts only one certificate of the Gateway, and can present its own.
func (d *dataPlane) clientFor(t *testing.T, server certificate, own ...tls.Certificate) *http.Client {
	t.Helper()
	want, client := server.pair(t).Leaf, d.client()
	transport := client.Transport.(*http.Transport)
	transport.ForceAttemptHTTP2 = true
	transport.TLSClientConfig = &tls.Config{
		Certificates: own, InsecureSkipVerify: true, // Some certificates have no name.
		VerifyConnection: func(s tls.ConnectionState) error {
			if !s.PeerCertificates[0].Equal(want) {
				return fmt.Errorf("the Gateway has another certificate, of %s", s.PeerCertificates[0].Subject)
			}
			return nil
		},
	}
	return client
}

func httpsListener(name, host, secret string) string {
	return fmt.Sprintf("{name: %s, port: 443, protocol: HTTPS, hostname: %s, tls: {certificateRefs: [{name: %s}]}}", name, host, secret)
}

func TestHTTPSListenersHaveTheirCurrentCertificates(t *testing.T) {
	// With ranges, each filter chain has a copy.
	d := start(t, trusted{ranges: "127.0.0.0/8"})
	first, second, renewed := readCertificate(t, "ecdsa-p256"), readCertificate(t, "rsa-2048"), readCertificate(t, "ecdsa-p384")
	objects := []string{
		gatewayWith("listeners: [" + httpsListener("a", "a.example.com", "first") + ", " + httpsListener("b", "b.example.com", "second") + "]"),
		echoService(t, "llm"), route("llm", to("llm")), second.secret("second"),
	}
	d.apply(t, append(objects, first.secret("first"))...)
	r := d.await(t, request{url: "https://a.example.com", client: d.clientFor(t, first)}, http.StatusOK)
	checkHeaders(t, r.received.Header, map[string]string{"X-Forwarded-Proto": "https", "X-Forwarded-Host": "a.example.com"})
	d.await(t, request{url: "https://b.example.com", client: d.clientFor(t, second)}, http.StatusOK)
	d.apply(t, append(objects, renewed.secret("first"))...)
	d.await(t, request{url: "https://a.example.com", client: d.clientFor(t, renewed)}, http.StatusOK)
}

// eachCertificate runs a subtest for each one of the test data.
func eachCertificate(t *testing.T, test func(*testing.T, certificate)) {
	for _, file := range glob(t, "certificates/*.pem") {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".pem"), func(t *testing.T) { test(t, certificate(readFile(t, file))) })
	}
}

// checkEnvoyWouldRefuse shows that the translation withholds no certificate without need.
func (d *dataPlane) checkEnvoyWouldRefuse(t *testing.T, objects []string) {
	t.Helper()
	if refusals := d.publish(t, translateAsIs(read(t, objects...)).Snapshots[gateway]); len(refusals) == 0 {
		t.Error("the translation refuses a certificate that Envoy accepts")
	}
}

func TestCertificateOfAListenerAffectsNoOtherListener(t *testing.T) {
	eachCertificate(t, func(t *testing.T, c certificate) {
		d, good := start(t, trusted{}), readCertificate(t, "ecdsa-p256")
		// Envoy gets the Secrets in the order of their names, and stops at the first one that it refuses.
		objects := []string{
			gatewayWith("listeners: [" + httpsListener("tested", "a.example.com", "a-tested") + ", " + httpsListener("good", "b.example.com", "b-good") + "]"),
			echoService(t, "llm"), route("llm", to("llm")), c.secret("a-tested"), good.secret("b-good"),
		}
		status := d.apply(t, objects...).Gateways[gateway]
		d.await(t, request{url: "https://b.example.com", client: d.clientFor(t, good)}, http.StatusOK)
		if meta.IsStatusConditionFalse(status.Listeners[0].Conditions, "ResolvedRefs") {
			d.checkEnvoyWouldRefuse(t, objects)
			return
		}
		for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
			client := d.clientFor(t, c)
			client.Transport.(*http.Transport).TLSClientConfig.MaxVersion = version
			if r, err := d.try(t.Context(), request{url: "https://a.example.com", client: client}); r.status != http.StatusOK {
				t.Errorf("%s: status %d (%v)", tls.VersionName(version), r.status, err)
			}
		}
	})
}

// secureService returns a Service whose server has a certificate and requires any of its clients, with its BackendTLSPolicy.
func secureService(t *testing.T, name string, c certificate, authority string, maxVersion uint16) string {
	t.Helper()
	server := httptest.NewUnstartedServer(echo(name))
	server.TLS = &tls.Config{Certificates: []tls.Certificate{c.pair(t)}, ClientAuth: tls.RequireAnyClientCert, MaxVersion: maxVersion}
	server.StartTLS()
	t.Cleanup(server.Close)
	return service(name, server.Listener.Addr().String()) + "\n---\n" + object("gateway.networking.k8s.io/v1", "BackendTLSPolicy", name, fmt.Sprintf(
		`spec: {targetRefs: [{group: "", kind: Service, name: %s}], validation: {hostname: a.example.com, caCertificateRefs: [{group: "", kind: ConfigMap, name: %s}]}}`,
		name, authority))
}

func TestCertificateForBackendsAffectsNoListener(t *testing.T) {
	eachCertificate(t, func(t *testing.T, c certificate) {
		d, good := start(t, trusted{}), readCertificate(t, "ecdsa-p256")
		objects := []string{
			gatewayWith("tls: {backend: {clientCertificateRef: {name: a-tested}}}, listeners: [" + httpsListener("good", "b.example.com", "b-good") + "]"),
			echoService(t, "plain"), secureService(t, "secure", good, "authority", tls.VersionTLS13),
			route("llm", to("plain"), to("secure")+", matches: [{path: {value: /secure}}]"),
			c.secret("a-tested"), good.secret("b-good"), good.authority(t, "authority"),
		}
		status, client := d.apply(t, objects...).Gateways[gateway], d.clientFor(t, good)
		d.await(t, request{url: "https://b.example.com", client: client}, http.StatusOK)
		if meta.IsStatusConditionFalse(status.Conditions, "ResolvedRefs") {
			d.checkEnvoyWouldRefuse(t, objects)
		} else if r := d.send(t, request{url: "https://b.example.com/secure", client: client}); r.status != http.StatusOK {
			t.Errorf("status %d: %s", r.status, r.body)
		}
	})
}

func TestAuthorityAffectsNoOtherListener(t *testing.T) {
	eachCertificate(t, func(t *testing.T, c certificate) {
		d, good := start(t, trusted{}), readCertificate(t, "ecdsa-p256")
		objects := []string{
			gatewayWith(`tls: {frontend: {default: {}, perPort: [{port: 8443, tls: {validation: {caCertificateRefs: [{group: "", kind: ConfigMap, name: tested}]}}}]}},
  listeners: [{name: tested, port: 8443, protocol: HTTPS, tls: {certificateRefs: [{name: good}]}}, ` + httpsListener("good", "b.example.com", "good") + "]"),
			echoService(t, "plain"), secureService(t, "secure", good, "tested", tls.VersionTLS13),
			route("llm", to("plain"), to("secure")+", matches: [{path: {value: /secure}}]"), c.authority(t, "tested"), good.secret("good"),
		}
		status := d.apply(t, objects...).Gateways[gateway]
		d.await(t, request{url: "https://b.example.com", client: d.clientFor(t, good)}, http.StatusOK)
		if meta.IsStatusConditionFalse(status.Listeners[0].Conditions, "ResolvedRefs") {
			d.checkEnvoyWouldRefuse(t, objects)
		}
	})
}

func TestClientsAndBackendsCanHaveAllKindsOfKeys(t *testing.T) {
	for _, kind := range []string{"rsa-2048", "ecdsa-p256", "ecdsa-p384", "ecdsa-p521", "ed25519"} {
		for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
			t.Run(kind+" with "+tls.VersionName(version), func(t *testing.T) {
				d, c, good := start(t, trusted{}), readCertificate(t, kind), readCertificate(t, "only-an-alternative-name")
				d.apply(t,
					gatewayWith(`tls: {backend: {clientCertificateRef: {name: good}}, frontend: {default: {validation: {caCertificateRefs: [{group: "", kind: ConfigMap, name: tested}]}}}},
  listeners: [{name: http, port: 80, protocol: HTTP}, `+httpsListener("https", "a.example.com", "good")+"]"),
					echoService(t, "plain"), secureService(t, "secure", c, "tested", version),
					route("llm", to("plain"), to("secure")+", matches: [{path: {value: /secure}}]"), c.authority(t, "tested"), good.secret("good"))
				d.await(t, request{url: adminURL + "/readyz"}, http.StatusOK)
				d.await(t, request{url: base}, http.StatusOK)
				if r := d.send(t, request{url: base + "/secure"}); r.status != http.StatusOK {
					t.Errorf("the backend: status %d: %s", r.status, r.body)
				}
				client := d.clientFor(t, good, c.pair(t))
				client.Transport.(*http.Transport).TLSClientConfig.MaxVersion = version
				if r, err := d.try(t.Context(), request{url: "https://a.example.com", client: client}); r.status != http.StatusOK {
					t.Errorf("the client: status %d (%v)", r.status, err)
				}
				if _, err := d.try(t.Context(), request{url: "https://a.example.com", client: d.clientFor(t, good, good.pair(t))}); err == nil {
					t.Error("a client of another authority is served")
				}
			})
		}
	}
}
