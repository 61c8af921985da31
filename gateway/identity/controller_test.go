package identity

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

// start runs a control plane until the test ends, and waits until it has a CA.
func start(t *testing.T, namespace string) *Identity {
	t.Helper()
	mgr, err := ctrl.NewManager(server.Config, ctrl.Options{
		Scheme:     kubetest.Scheme(),
		Metrics:    metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	if err != nil {
		t.Fatal(err)
	}
	i := New(Options{Namespace: namespace, Hosts: []string{"gangway-gateway." + namespace + ".svc"}})
	if err := i.SetupWithManager(mgr); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Errorf("the manager returned: %v", err)
		}
	})
	select {
	case <-i.Changes():
	case <-time.After(20 * time.Second):
		t.Fatal(i.Ready(nil))
	}
	if err := i.Ready(nil); err != nil {
		t.Fatal(err)
	}
	return i
}

func readCA(t *testing.T, namespace string) (*corev1.Secret, pki.CA) {
	t.Helper()
	secret := &corev1.Secret{}
	if err := server.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: SecretName}, secret); err != nil {
		t.Fatal(err)
	}
	ca, err := parse(secret.Data, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return secret, ca
}

const day = 24 * time.Hour

var ofCertManager = map[string]string{pki.CertManagerAnnotation: "gangway-gateway-ca"}

// storeCA creates a Secret with a one-year CA that expires after the given time.
func storeCA(t *testing.T, namespace string, annotations map[string]string, left time.Duration) *corev1.Secret {
	t.Helper()
	ca, err := pki.NewCA("earlier", pki.Validity{From: time.Now().Add(left - 365*day), Until: time.Now().Add(left)})
	if err != nil {
		t.Fatal(err)
	}
	certificate, err := certutil.EncodeCertificates(ca.Certificate)
	if err != nil {
		t.Fatal(err)
	}
	key, err := keyutil.MarshalPrivateKeyToPEM(ca.Key)
	if err != nil {
		t.Fatal(err)
	}
	secret := &corev1.Secret{
		Namespace: namespace, Name: SecretName, Annotations: maps.Clone(annotations),
		Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key},
	}
	if err := server.Client.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	return secret
}

// connect performs a TLS handshake with the data of a data plane's Secret. It returns the identity that the server sees.
func connect(t *testing.T, i *Identity, data map[string][]byte) (string, error) {
	t.Helper()
	listener, err := tls.Listen("tcp", "127.0.0.1:0", i.ServerTLS())
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	type accepted struct {
		uri string
		err error
	}
	result := make(chan accepted, 1)
	go func() {
		connection, err := listener.Accept()
		if err != nil {
			result <- accepted{err: err}
			return
		}
		defer connection.Close()
		if err := connection.(*tls.Conn).Handshake(); err != nil {
			result <- accepted{err: err}
			return
		}
		result <- accepted{uri: connection.(*tls.Conn).ConnectionState().VerifiedChains[0][0].URIs[0].String()}
	}()
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(data[CABundle])
	client := &tls.Config{RootCAs: roots, ServerName: i.opts.Hosts[0]}
	if len(data[corev1.TLSCertKey]) > 0 {
		pair, err := tls.X509KeyPair(data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey])
		if err != nil {
			t.Fatal(err)
		}
		client.Certificates = []tls.Certificate{pair}
	}
	connection, err := tls.Dial("tcp", listener.Addr().String(), client)
	if err != nil {
		return "", err
	}
	defer connection.Close()
	_, _ = io.Copy(io.Discard, connection) // With TLS 1.3, the server checks the certificate after the client's handshake.
	got := <-result
	return got.uri, got.err
}

func issue(t *testing.T, i *Identity) map[string][]byte {
	t.Helper()
	data, _, err := i.DataPlane(llm, nil)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestFirstStartCreatesCA(t *testing.T) {
	namespace := server.Namespace(t, nil)
	i := start(t, namespace)
	secret, _ := readCA(t, namespace)
	if secret.Type != corev1.SecretTypeTLS {
		t.Errorf("type of the Secret = %s", secret.Type)
	}
	own := issue(t, i)
	if uri, err := connect(t, i, own); err != nil || uri != discovery.Identity(llm).String() {
		t.Errorf("identity %q, error %v", uri, err)
	}

	other := issue(t, start(t, server.Namespace(t, nil)))
	for name, data := range map[string]map[string][]byte{
		"no certificate":         {CABundle: own[CABundle]},
		"certificate of another": {CABundle: own[CABundle], corev1.TLSCertKey: other[corev1.TLSCertKey], corev1.TLSPrivateKeyKey: other[corev1.TLSPrivateKeyKey]},
		"CA of another":          {CABundle: other[CABundle], corev1.TLSCertKey: own[corev1.TLSCertKey], corev1.TLSPrivateKeyKey: own[corev1.TLSPrivateKeyKey]},
	} {
		if _, err := connect(t, i, data); err == nil {
			t.Errorf("%s: the handshake succeeded", name)
		}
	}
}

func TestRenewalKeepsKeyOfCA(t *testing.T) {
	for name, tc := range map[string]struct {
		annotations map[string]string
		left        time.Duration
	}{
		"self-managed":                {nil, 65 * day},
		"left behind by cert-manager": {ofCertManager, 18 * day},
	} {
		t.Run(name, func(t *testing.T) {
			namespace := server.Namespace(t, nil)
			ca, err := parse(storeCA(t, namespace, tc.annotations, tc.left).Data, time.Now())
			if err != nil {
				t.Fatal(err)
			}
			earlier := New(Options{Hosts: []string{"localhost"}})
			if err := earlier.use(ca); err != nil {
				t.Fatal(err)
			}
			data := issue(t, earlier)

			i := start(t, namespace)
			secret, renewed := readCA(t, namespace)
			if !renewed.Certificate.NotAfter.After(ca.Certificate.NotAfter) {
				t.Error("the CA was not renewed")
			}
			if len(secret.Annotations) > 0 {
				t.Errorf("the renewed Secret has the annotations %v", secret.Annotations)
			}
			if got, want := testutil.ToFloat64(caExpiry), float64(renewed.Certificate.NotAfter.Unix()); got != want {
				t.Errorf("the expiry metric is %f, want %f", got, want)
			}
			if _, err := connect(t, i, data); err != nil {
				t.Errorf("a data plane with the earlier Secret cannot connect: %v", err)
			}
			if _, err := connect(t, earlier, issue(t, i)); err != nil {
				t.Errorf("a data plane with the new Secret cannot connect to a replica with the earlier CA: %v", err)
			}
		})
	}
}

// No event announces that cert-manager has missed a renewal, so the controller must schedule its own check.
func TestTakeoverFromCertManagerIsScheduled(t *testing.T) {
	namespace := server.Namespace(t, nil)
	storeCA(t, namespace, ofCertManager, 20*day)
	a := &authority{Identity: New(Options{Namespace: namespace}), reader: server.Client}
	result, err := a.Reconcile(t.Context(), reconcile.Request{})
	if want := 20*day - 365*day/20; err != nil || result.RequeueAfter.Round(time.Hour) != want {
		t.Errorf("the next check is after %s with the error %v, want after %s", result.RequeueAfter, err, want)
	}
}

func TestExpiredCAOfCertManagerIsReplaced(t *testing.T) {
	namespace := server.Namespace(t, nil)
	storeCA(t, namespace, ofCertManager, -day)
	i := start(t, namespace)
	if _, err := connect(t, i, issue(t, i)); err != nil {
		t.Error(err)
	}
}

func TestSecretOfCertManagerIsNotChanged(t *testing.T) {
	namespace := server.Namespace(t, nil)
	before := storeCA(t, namespace, ofCertManager, 65*day)
	i := start(t, namespace)
	if _, err := connect(t, i, issue(t, i)); err != nil {
		t.Error(err)
	}
	after, _ := readCA(t, namespace)
	if diff := cmp.Diff(before, after); diff != "" {
		t.Errorf("the Secret has changed (-before +after):\n%s", diff)
	}
}

func TestDeletedSecretRevokesCertificates(t *testing.T) {
	namespace := server.Namespace(t, nil)
	i := start(t, namespace)
	data := issue(t, i)
	secret, _ := readCA(t, namespace)
	if err := server.Client.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "a new CA", func(context.Context) error {
		if _, err := connect(t, i, data); err == nil {
			return errors.New("the earlier certificate is still accepted")
		}
		return nil
	})
	if _, err := connect(t, i, issue(t, i)); err != nil {
		t.Error(err)
	}
}

func TestOnlyTheLeaderCreatesCA(t *testing.T) {
	namespace := server.Namespace(t, nil)
	follower := &authority{Identity: New(Options{Namespace: namespace}), reader: server.Client, writer: server.Client, elected: make(chan struct{})}
	if _, err := follower.Reconcile(t.Context(), reconcile.Request{}); err != nil {
		t.Fatal(err)
	}
	err := server.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: SecretName}, &corev1.Secret{})
	if !apierrors.IsNotFound(err) {
		t.Errorf("read the Secret: %v, want not found", err)
	}
}
