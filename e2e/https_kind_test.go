//go:build kind

package e2e

import (
	"context"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	certutil "k8s.io/client-go/util/cert"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Pebble takes the place of Let's Encrypt. It sends its challenges to the Gateway, without a key.
func TestTheProductionSampleGetsAndRenewsItsCertificate(t *testing.T) {
	ns := namespace(t)
	dataPlane := names.DataPlane("llm", "gangway")
	host := dataPlane + "." + ns + ".svc.cluster.local" // It leads to the Gateway, as the record of a user's host does.
	directory, directoryCA, roots := startPebble(t, ns)

	createClaim(t, ns, "models")
	kubectl(t, "-n", ns, "create", "secret", "generic", "api-keys", "--from-literal=alice=sk-alice", "--from-literal=batch=sk-batch")
	kubectl(t, "-n", ns, "create", "configmap", "llm", "--from-literal=serviceType=NodePort")
	kubectl(t, "-n", ns, "apply", "-f", editedSamples(t, "production", map[string]string{
		"llm.example.com": host,
		"https://acme-v02.api.letsencrypt.org/directory": directory + "\n    caBundle: " + base64.StdEncoding.EncodeToString(directoryCA),
		"gatewayClassName: gangway":                      "gatewayClassName: gangway\n  infrastructure: {parametersRef: {group: '', kind: ConfigMap, name: llm}}",
	}))
	kubectl(t, "-n", ns, "wait", "vllm/coder", "--for=condition=Ready", "--timeout="+(2*timeout).String())
	if address := kubectl(t, "-n", ns, "get", "vllm/coder", "-o=jsonpath={.status.address}"); address != "https://"+host {
		t.Errorf("the address of the model is %s, want https://%s", address, host)
	}

	clientOf := func(port string) *http.Client {
		c := gatewayClient(t, kubectl(t, "-n", ns, "get", "service", dataPlane, "-o=jsonpath={.spec.ports[?(@.port=="+port+")].nodePort}"))
		c.Transport.(*http.Transport).TLSClientConfig.RootCAs = roots
		c.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
		return c
	}
	plain, secure, chat := clientOf("80"), clientOf("443"), host+"/v1/chat/completions"
	kubectl(t, "-n", ns, "rollout", "status", "deployment/"+dataPlane, "--timeout="+timeout.String())
	var serial string
	gangwaytesting.EventuallyWithin(t, timeout, "the model answers over HTTPS", func(ctx context.Context) error {
		for range 20 { // Each request has a new connection, to either data plane.
			answer, err := askCoder(ctx, secure, "https://"+chat, "sk-alice", http.StatusOK)
			if err != nil {
				return err
			}
			serial = answer.serial
		}
		return nil
	})

	serial = renewCertificate(t, ns, plain, secure, chat, serial)
	// Once in a hundred times, Pebble renews without a new challenge.
	for renewals := 1; strings.Count(kubectl(t, "-n", ns, "logs", "pod/pebble"), "set VALID by completed challenge") < 2; renewals++ {
		if renewals == 4 {
			t.Fatal("no renewal has had a challenge")
		}
		serial = renewCertificate(t, ns, plain, secure, chat, serial)
	}
}

// renewCertificate waits until the Gateway has another certificate than the one with a serial number, and returns that of the
// new one. Meanwhile, each request must get an answer with a key, and none without, and plain HTTP must redirect to HTTPS.
func renewCertificate(t *testing.T, ns string, plain, secure *http.Client, chat, old string) (serial string) {
	t.Helper()
	// This is what `cmctl renew` does, and cert-manager itself after two thirds of the validity.
	kubectl(t, "-n", ns, "wait", "certificate/llm-tls", "--for=condition=Ready", "--timeout="+timeout.String())
	kubectl(t, "-n", ns, "patch", "certificate/llm-tls", "--subresource=status", "--type=json", "-p",
		`[{"op": "add", "path": "/status/conditions/-", "value": {"type": "Issuing", "status": "True", "reason": "ManuallyTriggered"}}]`)
	gangwaytesting.EventuallyWithin(t, timeout, "the Gateway has a new certificate", func(context.Context) error {
		answer, err := askCoder(t.Context(), secure, "https://"+chat, "sk-batch", http.StatusOK)
		_, withoutKey := askCoder(t.Context(), secure, "https://"+chat, "", http.StatusUnauthorized)
		redirect, overHTTP := askCoder(t.Context(), plain, "http://"+chat, "sk-batch", http.StatusMovedPermanently)
		if err := errors.Join(err, withoutKey, overHTTP, gangwaytesting.Equal("https://"+chat, redirect.location)); err != nil {
			t.Fatalf("during the renewal: %v", err)
		}
		serial = answer.serial
		if serial == old {
			return errors.New("it has the old one")
		}
		return nil
	})
	return serial
}

// reply is what the tests read of a response.
type reply struct{ serial, location string }

// askCoder sends a chat request that must get a status.
func askCoder(ctx context.Context, c *http.Client, url, key string, want int) (r reply, _ error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(modelserver.ChatBody("coder", "Hello", false)))
	if err != nil {
		return r, err
	}
	request.Header.Set("Content-Type", "application/json")
	if key != "" {
		request.Header.Set("Authorization", "Bearer "+key)
	}
	response, err := c.Do(request)
	if err != nil {
		return r, err
	}
	defer response.Body.Close()
	if response.StatusCode != want {
		return r, fmt.Errorf("%s with the key %q has status %d, want %d", url, key, response.StatusCode, want)
	}
	if response.TLS != nil {
		r.serial = response.TLS.PeerCertificates[0].SerialNumber.String()
	}
	r.location = response.Header.Get("Location")
	return r, nil
}

// editedSamples returns a file with the manifests of a folder of config/samples, in which texts are replaced.
func editedSamples(t *testing.T, folder string, replacements map[string]string) (file string) {
	t.Helper()
	var manifests []string
	for _, path := range samples(t, folder) {
		manifests = append(manifests, string(readSample(t, path)))
	}
	all := strings.Join(manifests, "---\n")
	for old, replacement := range replacements {
		if !strings.Contains(all, old) {
			t.Fatalf("config/samples/%s no longer has %q", folder, old)
		}
		all = strings.ReplaceAll(all, old, replacement)
	}
	file = filepath.Join(t.TempDir(), "manifests.yaml")
	if err := os.WriteFile(file, []byte(all), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// startPebble returns the URL of Pebble's directory, the CA of that URL, and the CA of the certificates that Pebble issues.
func startPebble(t *testing.T, ns string) (directory string, directoryCA []byte, roots *x509.CertPool) {
	t.Helper()
	host := "pebble." + ns + ".svc"
	validity := pki.Validity{From: time.Now().Add(-time.Hour), Until: time.Now().Add(time.Hour)}
	ca, err := pki.NewCA("directory", validity)
	if err != nil {
		t.Fatal(err)
	}
	certificate, key, err := ca.Issue(pki.Leaf{CommonName: "pebble", Usage: x509.ExtKeyUsageServerAuth, Hosts: []string{host}, Validity: validity})
	if err != nil {
		t.Fatal(err)
	}
	directoryCA, err = certutil.EncodeCertificates(ca.Certificate)
	if err != nil {
		t.Fatal(err)
	}
	create(t, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "pebble"}, Data: map[string][]byte{"tls.crt": certificate, "tls.key": key}})
	kubectl(t, "-n", ns, "apply", "-f", repositoryPath("e2e/testdata/pebble.yaml"))
	roots = x509.NewCertPool()
	gangwaytesting.EventuallyWithin(t, timeout, "Pebble has its CA", func(ctx context.Context) error {
		root, err := runKubectl(ctx, "get", "--raw=/api/v1/namespaces/"+ns+"/services/https:pebble:management/proxy/roots/0")
		if err == nil && !roots.AppendCertsFromPEM([]byte(root)) {
			return fmt.Errorf("it is no certificate: %s", root)
		}
		return err
	})
	return "https://" + host + ":14000/dir", directoryCA, roots
}
