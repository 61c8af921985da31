package certs

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// server is the API server of all tests. The webhook configurations are cluster-scoped, so the tests run
// one at a time, each in its own namespace.
var server *kubetest.APIServer

func TestMain(m *testing.M) {
	// The retry after a minute must not hide a missing watch.
	gangwaytesting.WaitLimit = 50 * time.Second
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

const (
	hookPath = "/allow"
)

// replica is a manager with a webhook server that allows and counts all requests.
type replica struct {
	certificates *Certificates
	address      string
	ready        healthz.Checker
	requests     atomic.Int64
	leading      <-chan struct{}
	stop         func()
}

// startReplica runs a manager in self-managed mode until the test ends or stop is called. stop waits until it
// has stopped.
func startReplica(t *testing.T, namespace string, policy Policy) *replica {
	t.Helper()
	return startWith(t, Options{Mode: SelfManaged, Namespace: namespace, Policy: policy})
}

func startWith(t *testing.T, opts Options) *replica {
	t.Helper()
	address := gangwaytesting.FreeAddress(t)
	r := &replica{address: address}
	opts.ServiceName, opts.ExtraHosts = "gangway-webhook", []string{"127.0.0.1"}
	if opts.Policy == (Policy{}) {
		opts.Policy = DefaultPolicy()
		opts.Policy.Propagation = 200 * time.Millisecond
	}
	r.certificates = New(opts)
	r.ready = r.certificates.ReadyCheck(address)
	host, port, _ := net.SplitHostPort(address)
	number, _ := strconv.Atoi(port)
	mgr, err := ctrl.NewManager(server.Config, ctrl.Options{
		Scheme:                        kubetest.Scheme(),
		Metrics:                       metricsserver.Options{BindAddress: "0"},
		LeaderElection:                true,
		LeaderElectionID:              "gangway",
		LeaderElectionNamespace:       opts.Namespace,
		LeaderElectionReleaseOnCancel: true,
		LeaseDuration:                 ptr.To(2 * time.Minute),
		RenewDeadline:                 ptr.To(time.Minute),
		RetryPeriod:                   ptr.To(200 * time.Millisecond),
		Controller:                    config.Controller{SkipNameValidation: new(true)},
		WebhookServer:                 webhook.NewServer(webhook.Options{Host: host, Port: number, TLSOpts: []func(*tls.Config){r.certificates.TLS}}),
	})
	if err != nil {
		t.Fatal(err)
	}
	mgr.GetWebhookServer().Register(hookPath, &webhook.Admission{Handler: admission.HandlerFunc(
		func(context.Context, admission.Request) admission.Response {
			r.requests.Add(1)
			return admission.Allowed("")
		})})
	if err := r.certificates.SetupWithManager(mgr); err != nil {
		t.Fatal(err)
	}
	if err := r.isReady(); err == nil {
		t.Error("ready without a certificate")
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	r.leading = mgr.Elected()
	stopped := false
	r.stop = func() {
		if stopped {
			return
		}
		stopped = true
		cancel()
		if err := <-ended; err != nil {
			t.Errorf("the manager returned: %v", err)
		}
	}
	t.Cleanup(r.stop)
	return r
}

func (r *replica) isReady() error {
	return r.ready(httpRequest())
}

func httpRequest() *http.Request {
	req, err := http.NewRequestWithContext(context.Background(), http.MethodGet, "http://localhost/readyz", nil)
	if err != nil {
		panic(err) // the URL is constant
	}
	return req
}

// installConfigurations creates both configurations, each with two webhooks that call address for the
// ConfigMaps of one namespace, with failure policy Fail. It deletes them when the test ends.
func installConfigurations(t *testing.T, namespace, address string) {
	t.Helper()
	url := "https://" + address + hookPath
	clientConfig := admissionregistrationv1.WebhookClientConfig{URL: &url}
	rules := []admissionregistrationv1.RuleWithOperations{{
		Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
		APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"configmaps"},
	}}
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}}
	fail, none := ptr.To(admissionregistrationv1.Fail), ptr.To(admissionregistrationv1.SideEffectClassNone)
	validating := &admissionregistrationv1.ValidatingWebhookConfiguration{Name: ValidatingConfiguration}
	mutating := &admissionregistrationv1.MutatingWebhookConfiguration{Name: MutatingConfiguration}
	for _, name := range []string{"first.gangway.dev", "second.gangway.dev"} {
		validating.Webhooks = append(validating.Webhooks, admissionregistrationv1.ValidatingWebhook{
			Name: name, ClientConfig: clientConfig, Rules: rules, NamespaceSelector: selector,
			FailurePolicy: fail, SideEffects: none, AdmissionReviewVersions: []string{"v1"},
		})
		mutating.Webhooks = append(mutating.Webhooks, admissionregistrationv1.MutatingWebhook{
			Name: name, ClientConfig: clientConfig, Rules: rules, NamespaceSelector: selector,
			FailurePolicy: fail, SideEffects: none, AdmissionReviewVersions: []string{"v1"},
		})
	}
	for _, object := range []client.Object{validating, mutating} {
		if err := server.Client.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := client.IgnoreNotFound(server.Client.Delete(context.Background(), object)); err != nil {
				t.Error(err)
			}
		})
	}
}

func readSecret(ctx context.Context, namespace string) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	return secret, server.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: SecretName}, secret)
}

func mustReadSecret(t *testing.T, namespace string) *corev1.Secret {
	t.Helper()
	secret, err := readSecret(t.Context(), namespace)
	if err != nil {
		t.Fatal(err)
	}
	return secret
}

// everyWebhookTrusts returns a check that all four webhooks have the CAs of the Secret.
func everyWebhookTrusts(namespace string) func(context.Context) error {
	return func(ctx context.Context) error {
		secret, err := readSecret(ctx, namespace)
		if err != nil {
			return err
		}
		seen := 0
		for _, configuration := range configurations() {
			if err := server.Client.Get(ctx, client.ObjectKeyFromObject(configuration), configuration); err != nil {
				return err
			}
			for i, config := range clientConfigs(configuration) {
				if len(secret.Data[caCertKey]) == 0 || len(without(parseBundle(secret.Data[caCertKey]), parseBundle(config.CABundle))) > 0 {
					return fmt.Errorf("webhook %d of %s has caBundle %q", i, configuration.GetName(), config.CABundle)
				}
				seen++
			}
		}
		if seen != 4 {
			return fmt.Errorf("there are %d webhooks, want 4", seen)
		}
		return nil
	}
}

// admit sends a dry-run request that calls the webhooks.
func admit(namespace string) func(context.Context) error {
	return func(ctx context.Context) error {
		object := &corev1.ConfigMap{Namespace: namespace, GenerateName: "test-"}
		return server.Client.Create(ctx, object, client.DryRunAll)
	}
}

// admits is admit, and checks that the API server already uses all four webhooks.
func (r *replica) admits(namespace string) func(context.Context) error {
	return func(ctx context.Context) error {
		before := r.requests.Load()
		if err := admit(namespace)(ctx); err != nil {
			return err
		}
		return gangwaytesting.Equal(4, r.requests.Load()-before)
	}
}
