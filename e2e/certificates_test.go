//go:build !kind

package e2e

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/certs"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	certificateReplicas = 2
)

// TestCertificates runs two replicas with certificates from cert-manager, changes them to self-managed
// certificates, and back. The subtests depend on the order.
func TestCertificates(t *testing.T) {
	certManager := cluster.GangwayOptions{ConfigDir: filepath.Join(root, "config/certmanager"), Replicas: certificateReplicas}
	t.Cleanup(func() {
		if err := local.InstallGangway(context.Background(), cluster.GangwayOptions{}); err != nil {
			t.Errorf("install Gangway with self-managed certificates: %v", err)
		}
		if err := local.StopCertManager(); err != nil {
			t.Error(err)
		}
	})
	steps := []struct {
		name string
		run  func(*testing.T)
	}{
		{"CertManagerIsInstalledAfterGangway", func(t *testing.T) { installBeforeCertManager(t, certManager) }},
		{"CertManagerRenewsCertificateAndCA", renewByCertManager},
		{"CertManager", func(t *testing.T) { repairCertificates(t, certManagerSecret) }},
		{"CainjectorWritesCABundle", injectByCertManager},
		{"ChangeToSelfManaged", func(t *testing.T) { changeMode(t, cluster.GangwayOptions{}, certs.SecretName) }},
		{"SelfManaged", func(t *testing.T) { repairCertificates(t, certs.SecretName) }},
		{"ChangeToCertManager", func(t *testing.T) {
			gangwaytesting.Variant(t)
			changeMode(t, certManager, certManagerSecret)
		}},
	}
	for _, step := range steps {
		if !t.Run(step.name, step.run) {
			return
		}
	}
}

// installBeforeCertManager checks that Gangway explains why it is not ready, first without a Secret, then with
// one of another kind, and that it becomes ready without a restart.
func installBeforeCertManager(t *testing.T, o cluster.GangwayOptions) {
	log := followLog(t)
	installed := make(chan error, 1)
	var installation sync.WaitGroup
	installation.Go(func() { installed <- local.InstallGangway(t.Context(), o) })
	t.Cleanup(installation.Wait)
	log.wait(t, `"Not ready"`, "tls.crt is missing", "check that cert-manager is installed")

	other := &corev1.Secret{Type: corev1.SecretTypeOpaque, Data: map[string][]byte{"tls.crt": []byte("none"), "tls.key": []byte("none")}}
	other.Namespace, other.Name = gangwayNamespace, certManagerSecret
	create(t, other)
	log.wait(t, `"Not ready"`, "tls.crt and tls.key are invalid", "describe certificates,issuers")
	select {
	case err := <-installed:
		t.Fatalf("the manager is ready without a certificate: %v", err)
	default:
	}

	if err := local.StartCertManager(t.Context(), filepath.Join(root, "bin/assets")); err != nil {
		t.Fatal(err)
	}
	if err := <-installed; err != nil {
		t.Fatal(err)
	}
	waitServed(t, certManagerSecret, "")
	admitOnce(t)
}

// admitOnce sends one request of each kind.
func admitOnce(t *testing.T) {
	t.Helper()
	for _, request := range trafficRequests(t) {
		if err := request(t.Context()); err != nil {
			t.Error(err)
		}
	}
}

// changeMode replaces the replicas with those of the other mode.
func changeMode(t *testing.T, o cluster.GangwayOptions, secret string) {
	traffic := startAdmissionTraffic(t)
	if err := local.UpdateGangway(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	waitServed(t, secret, "")
	traffic.verify(t)
}

// repairCertificates damages the Secret and the webhook configurations.
func repairCertificates(t *testing.T, name string) {
	key := client.ObjectKey{Namespace: gangwayNamespace, Name: name}
	t.Run("SecretDeleted", func(t *testing.T) {
		traffic := startAdmissionTraffic(t)
		before := served(t)
		secret := &corev1.Secret{}
		secret.Namespace, secret.Name = key.Namespace, key.Name
		remove(t, secret)
		waitServed(t, name, before)
		traffic.verify(t)
	})
	t.Run("SecretOfAnotherKind", func(t *testing.T) {
		traffic := startAdmissionTraffic(t)
		before := served(t)
		other := &corev1.Secret{Type: corev1.SecretTypeOpaque, Data: map[string][]byte{"password": []byte("none")}}
		other.Namespace, other.Name = key.Namespace, key.Name
		// The type of a Secret cannot be changed, and a deleted one is soon created again.
		gangwaytesting.Eventually(t, "the Secret is replaced", func(ctx context.Context) error {
			err := client.IgnoreNotFound(k8s.Delete(ctx, other.DeepCopy()))
			return errors.Join(err, k8s.Create(ctx, other.DeepCopy()))
		})
		waitServed(t, name, before)
		traffic.verify(t)
	})
	t.Run("CABundleEdited", func(t *testing.T) {
		log := followLog(t)
		for _, bundle := range [][]byte{nil, []byte("none")} {
			editMutating(t, func(c *admissionregistrationv1.MutatingWebhookConfiguration) {
				c.Webhooks[0].ClientConfig.CABundle = bundle
			})
			waitCABundle(t, name)
		}
		log.wait(t, "Updated caBundle", certs.MutatingConfiguration)
		admitOnce(t)
	})
}

// injectByCertManager checks that Gangway does not write the caBundle of a configuration that has the annotation
// of cainjector.
func injectByCertManager(t *testing.T) {
	log := followLog(t)
	editMutating(t, func(c *admissionregistrationv1.MutatingWebhookConfiguration) {
		c.Annotations = map[string]string{"cert-manager.io/inject-ca-from": gangwayNamespace + "/gangway-serving"}
		c.Webhooks[0].ClientConfig.CABundle = nil
	})
	waitCABundle(t, certManagerSecret)
	if line := log.find(t, "Updated caBundle"); line != "" {
		t.Errorf("Gangway has written caBundle, too: %s", line)
	}
	editMutating(t, func(c *admissionregistrationv1.MutatingWebhookConfiguration) {
		if !slices.ContainsFunc(c.ManagedFields, func(f metav1.ManagedFieldsEntry) bool { return f.Manager == "cert-manager-cainjector" }) {
			t.Errorf("cainjector has not written the configuration: %v", c.ManagedFields)
		}
		c.Annotations = nil
	})
}

func editMutating(t *testing.T, change func(*admissionregistrationv1.MutatingWebhookConfiguration)) {
	t.Helper()
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error {
		c := &admissionregistrationv1.MutatingWebhookConfiguration{}
		if err := k8s.Get(t.Context(), client.ObjectKey{Name: certs.MutatingConfiguration}, c); err != nil {
			return err
		}
		change(c)
		return k8s.Update(t.Context(), c)
	})
	if err != nil {
		t.Fatalf("update webhook configuration %q: %v", certs.MutatingConfiguration, err)
	}
}

// waitCABundle waits until the mutating webhook has the CAs in the Secret.
func waitCABundle(t *testing.T, name string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the CA bundle", func(ctx context.Context) error {
		secret, c := &corev1.Secret{}, &admissionregistrationv1.MutatingWebhookConfiguration{}
		err := errors.Join(
			k8s.Get(ctx, client.ObjectKey{Namespace: gangwayNamespace, Name: name}, secret),
			k8s.Get(ctx, client.ObjectKey{Name: certs.MutatingConfiguration}, c),
		)
		if err != nil {
			return err
		}
		if b := c.Webhooks[0].ClientConfig.CABundle; len(secret.Data["ca.crt"]) == 0 || !bytes.Contains(b, secret.Data["ca.crt"]) {
			return fmt.Errorf("caBundle is %q, without the CA in Secret %q", b, name)
		}
		return nil
	})
}

// log reads what the replicas of the manager log after a time.
type log struct{ offsets []int }

func followLog(t *testing.T) log {
	t.Helper()
	var l log
	for i := range certificateReplicas {
		l.offsets = append(l.offsets, len(readLog(t, i)))
	}
	return l
}

// find returns a line that contains all parts, or "".
func (l log) find(t *testing.T, parts ...string) string {
	t.Helper()
	for i, offset := range l.offsets {
		for line := range strings.Lines(readLog(t, i)[offset:]) {
			if !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(line, part) }) {
				return line
			}
		}
	}
	return ""
}

// wait waits until a replica logs a line that contains all parts.
func (l log) wait(t *testing.T, parts ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "a log line", func(context.Context) error {
		if l.find(t, parts...) == "" {
			return fmt.Errorf("no replica has logged a line with %q", parts)
		}
		return nil
	})
}

func TestInvalidCertificateIsReplaced(t *testing.T) {
	gangwaytesting.Variant(t)
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: gangwayNamespace, Name: "gangway-webhook-tls"}
	if err := k8s.Get(t.Context(), key, secret); err != nil {
		t.Fatal(err)
	}
	patch(t, secret, func(s *corev1.Secret) { s.Data["tls.crt"] = []byte("invalid") })
	gangwaytesting.Eventually(t, "a valid certificate", func(ctx context.Context) error {
		if err := k8s.Get(ctx, key, secret); err != nil {
			return err
		}
		_, err := tls.X509KeyPair(secret.Data["tls.crt"], secret.Data["tls.key"])
		return err
	})
}

func readLog(t *testing.T, replica int) string {
	t.Helper()
	b, err := os.ReadFile(local.ReplicaLog(replica))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	return string(b)
}
