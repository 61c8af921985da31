package gateway

import (
	"context"
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// cert-manager can take over the CA of a running installation: it keeps the key, so connections to the control plane are
// still possible, and new data planes get their certificates from the CA that it renews. After the switch
// back, Gangway renews the CA that cert-manager has left behind.
func TestCertManagerTakesOverTheCA(t *testing.T) {
	requiresGangway(t)
	if err := local.StartCertManager(t.Context(), filepath.Join(root, "bin/assets")); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := local.StopCertManager(); err != nil {
			t.Error(err)
		}
	})
	ns := namespace(t, nil)
	host, g := hostOf(ns, "plain"), makeGateway(ns, listener(nil))
	create(t, g)
	plainServer(t, ns)
	if err := local.Apply(t.Context(), "config/gateway-certmanager"); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "cert-manager's CA", func(ctx context.Context) error {
		secret := &corev1.Secret{}
		if err := k8s.Get(ctx, client.ObjectKey{Namespace: controlPlane.Namespace, Name: "gangway-gateway-ca"}, secret); err != nil {
			return err
		}
		if secret.Annotations["cert-manager.io/certificate-name"] == "" {
			return errors.New("cert-manager has not written the Secret of the CA")
		}
		return nil
	})
	create(t, plainRoute(ns, "plain", host))
	waitServed(t, httpClient(g, nil), hostURL(host), "plain")

	after := namespace(t, nil)
	host, g = hostOf(after, "plain"), makeGateway(after, listener(nil))
	create(t, g, plainRoute(after, "plain", host))
	plainServer(t, after)
	waitServed(t, httpClient(g, nil), hostURL(host), "plain")

	// Helm deletes the Certificate when certificates.mode changes to self-managed.
	kubectl(t, "-n", controlPlane.Namespace, "delete", "certificate", "gangway-gateway-ca")
	if err := local.StopCertManager(); err != nil {
		t.Fatal(err)
	}
	secret := &corev1.Secret{Namespace: controlPlane.Namespace, Name: "gangway-gateway-ca"}
	var aged *x509.Certificate
	edit(t, secret, func(secret *corev1.Secret) { aged = ageCA(t, secret) })
	gangwaytesting.Eventually(t, "Gangway renews the CA with the same key", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(secret), secret); err != nil {
			return err
		}
		renewed := caOf(t, secret).Certificate
		if !renewed.NotAfter.After(aged.NotAfter) {
			return fmt.Errorf("the CA still expires on %s", renewed.NotAfter)
		}
		return renewed.CheckSignatureFrom(aged)
	})
	host = hostOf(after, "renewed")
	create(t, plainRoute(after, "renewed", host))
	waitServed(t, httpClient(g, nil), hostURL(host), "plain")
}

// ageCA signs the CA of cert-manager again, as if it were issued almost ten years ago.
func ageCA(t *testing.T, secret *corev1.Secret) *x509.Certificate {
	if secret.Annotations[pki.CertManagerAnnotation] == "" {
		t.Fatal("cert-manager has removed its annotation")
	}
	ca, err := caOf(t, secret).Renew(pki.Validity{From: time.Now().AddDate(-10, 5, 0), Until: time.Now().AddDate(0, 5, 0)})
	if err != nil {
		t.Fatal(err)
	}
	secret.Data[corev1.TLSCertKey] = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca.Certificate.Raw})
	return ca.Certificate
}

func caOf(t *testing.T, secret *corev1.Secret) pki.CA {
	pair, err := tls.X509KeyPair(secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey])
	if err != nil {
		t.Fatal(err)
	}
	return pki.CA{Certificate: pair.Leaf, Key: pair.PrivateKey.(crypto.Signer)}
}
