package certs

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestFirstStartCreatesCertificateAndBundle(t *testing.T) {
	namespace := server.Namespace(t, nil)
	r := startReplica(t, namespace, Policy{})
	gangwaytesting.Eventually(t, "ready without configurations", func(context.Context) error { return r.isReady() })

	// The configurations are created after the manager has started.
	installConfigurations(t, namespace, r.address)
	gangwaytesting.Eventually(t, "all webhooks have the bundle", everyWebhookTrusts(namespace))
	gangwaytesting.Eventually(t, "a request succeeds", r.admits(namespace))

	secret := mustReadSecret(t, namespace)
	if secret.Type != corev1.SecretTypeTLS {
		t.Errorf("type of the Secret = %s, want %s", secret.Type, corev1.SecretTypeTLS)
	}
	if diff := cmp.Diff(map[string]string{"app.kubernetes.io/managed-by": "gangway"}, secret.Labels); diff != "" {
		t.Errorf("labels of the Secret (-want +got):\n%s", diff)
	}
	m := parse(secret.Data)
	want := []string{"gangway-webhook." + namespace + ".svc", "gangway-webhook." + namespace + ".svc.cluster.local", "gangway-metrics." + namespace + ".svc"}
	if diff := cmp.Diff(want, m.leaf.Leaf.DNSNames); diff != "" {
		t.Errorf("DNS names of the certificate (-want +got):\n%s", diff)
	}
}

func TestRestartKeepsCertificate(t *testing.T) {
	namespace := server.Namespace(t, nil)
	first := startReplica(t, namespace, Policy{})
	installConfigurations(t, namespace, first.address)
	gangwaytesting.Eventually(t, "ready", func(context.Context) error { return first.isReady() })
	gangwaytesting.Eventually(t, "all webhooks have the bundle", everyWebhookTrusts(namespace))
	before := mustReadSecret(t, namespace)
	first.stop()

	second := startReplica(t, namespace, Policy{})
	gangwaytesting.Eventually(t, "ready after the restart", func(context.Context) error { return second.isReady() })
	<-second.leading
	// The authority corrects this bundle, which proves that it has reconciled since it became leader.
	overwriteCABundle(t, &admissionregistrationv1.MutatingWebhookConfiguration{Name: MutatingConfiguration}, nil)
	gangwaytesting.Eventually(t, "the bundle is restored", everyWebhookTrusts(namespace))
	if diff := cmp.Diff(before, mustReadSecret(t, namespace)); diff != "" {
		t.Errorf("the restart changed the Secret (-before +after):\n%s", diff)
	}
}

func TestTwoReplicasShareOneCertificate(t *testing.T) {
	namespace := server.Namespace(t, nil)
	first := startReplica(t, namespace, Policy{})
	<-first.leading
	second := startReplica(t, namespace, Policy{})
	installConfigurations(t, namespace, second.address)
	for _, r := range []*replica{first, second} {
		gangwaytesting.Eventually(t, "ready", func(context.Context) error { return r.isReady() })
	}
	gangwaytesting.Eventually(t, "a request to the replica that is not the leader succeeds", second.admits(namespace))
	select {
	case <-second.leading:
		t.Fatal("both replicas are leaders")
	default:
	}
	a, _ := first.certificates.serving.getCertificate(nil)
	b, _ := second.certificates.serving.getCertificate(nil)
	if !a.Leaf.Equal(b.Leaf) {
		t.Error("the replicas use different certificates")
	}

	before := mustReadSecret(t, namespace)
	first.stop()
	<-second.leading
	if err := server.Client.Delete(t.Context(), before); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the new leader creates the Secret", func(ctx context.Context) error {
		secret, err := readSecret(ctx, namespace)
		if err == nil && secret.UID == before.UID {
			return errors.New("the old Secret still exists")
		}
		return err
	})
	gangwaytesting.Eventually(t, "all webhooks have its bundle", everyWebhookTrusts(namespace))
	gangwaytesting.Eventually(t, "a request succeeds", admit(namespace))
}

// overwriteCABundle changes the caBundle of the first webhook of a configuration.
func overwriteCABundle(t *testing.T, configuration client.Object, bundle []byte) {
	t.Helper()
	gangwaytesting.Eventually(t, "an update without a conflict", func(ctx context.Context) error {
		if err := server.Client.Get(ctx, client.ObjectKeyFromObject(configuration), configuration); err != nil {
			return err
		}
		clientConfigs(configuration)[0].CABundle = bundle
		return server.Client.Update(ctx, configuration)
	})
}

func TestExternalChangesAreCorrected(t *testing.T) {
	namespace := server.Namespace(t, nil)
	r := startReplica(t, namespace, Policy{})
	installConfigurations(t, namespace, r.address)
	gangwaytesting.Eventually(t, "all webhooks have the bundle", everyWebhookTrusts(namespace))

	t.Run("another CA in one webhook", func(t *testing.T) {
		validating := &admissionregistrationv1.ValidatingWebhookConfiguration{Name: ValidatingConfiguration}
		overwriteCABundle(t, validating, after(t, Recreate, time.Duration(0))[caCertKey])
		gangwaytesting.Eventually(t, "the bundle is restored", everyWebhookTrusts(namespace))
	})
	t.Run("an empty caBundle", func(t *testing.T) {
		mutating := &admissionregistrationv1.MutatingWebhookConfiguration{Name: MutatingConfiguration}
		overwriteCABundle(t, mutating, nil)
		gangwaytesting.Eventually(t, "the bundle is restored", everyWebhookTrusts(namespace))
	})

	invalidData := map[string][]byte{leafCertKey: []byte("invalid"), leafKeyKey: []byte("invalid")}
	for name, data := range map[string]map[string][]byte{
		"Secret with only invalid data":      invalidData,
		"Secret with an invalid certificate": {leafCertKey: []byte("invalid")},
		"Secret without the key of its CA":   {caKeyKey: nil},
	} {
		t.Run(name, func(t *testing.T) {
			secret := mustReadSecret(t, namespace)
			if len(data) > 1 {
				secret.Data = data
			} else {
				for key, value := range data {
					secret.Data = with(secret.Data, key, value)
				}
			}
			secret.ResourceVersion = "" // The authority may still be writing.
			if err := server.Client.Update(t.Context(), secret); err != nil {
				t.Fatal(err)
			}
			gangwaytesting.Eventually(t, "the Secret is valid", func(ctx context.Context) error {
				secret, err := readSecret(ctx, namespace)
				if err != nil {
					return err
				}
				m := parse(secret.Data)
				return errors.Join(m.caErr, m.leafError([]string{"gangway-webhook." + namespace + ".svc", "127.0.0.1"}, time.Now()))
			})
			gangwaytesting.Eventually(t, "all webhooks have its bundle", everyWebhookTrusts(namespace))
			gangwaytesting.Eventually(t, "the server uses it", func(ctx context.Context) error {
				secret, err := readSecret(ctx, namespace)
				if err != nil {
					return err
				}
				if current, _ := r.certificates.serving.getCertificate(nil); !current.Leaf.Equal(parse(secret.Data).leaf.Leaf) {
					return errors.New("the server is using a different certificate")
				}
				return r.isReady()
			})
			gangwaytesting.Eventually(t, "a request succeeds", admit(namespace))
		})
	}
}

func TestSecretOfCertManagerIsNotChanged(t *testing.T) {
	namespace := server.Namespace(t, nil)
	data := after(t, Recreate, time.Duration(0))
	existing := &corev1.Secret{
		Namespace: namespace, Name: SecretName,
		Annotations: map[string]string{pki.CertManagerAnnotation: "gangway-serving"},
		Type:        corev1.SecretTypeTLS,
		Data:        map[string][]byte{leafCertKey: data[leafCertKey], leafKeyKey: data[leafKeyKey]},
	}
	if err := server.Client.Create(t.Context(), existing); err != nil {
		t.Fatal(err)
	}
	key := client.ObjectKeyFromObject(existing)
	a := &authority{reader: server.Client, writer: server.Client, secret: key, hosts: testHosts, policy: DefaultPolicy(), clock: fixed(start)}
	_, err := a.Reconcile(t.Context(), request())
	want := fmt.Sprintf("terminal error: secret %s is managed by the cert-manager Certificate %q; "+
		"run with --cert-mode=cert-manager, or delete the Certificate and the Secret", key, "gangway-serving")
	if err == nil || err.Error() != want {
		t.Errorf("error = %v, want %s", err, want)
	}
	if diff := cmp.Diff(existing, mustReadSecret(t, namespace)); diff != "" {
		t.Errorf("the Secret was changed (-before +after):\n%s", diff)
	}
}
