package main

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/gangway-serving/gangway/gateway/config"
	"github.com/gangway-serving/gangway/gateway/identity"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// docs/metrics.md has a table of the metrics. Run this test with -update to write it.
func TestMetricsReferenceIsUpToDate(t *testing.T) {
	o := options{namespace: "gangway-system", Config: config.Default()}
	if _, err := newManager(server.Config, o, &startGate{}); err != nil { // this registers them
		t.Fatal(err)
	}
	registered, meanings := gangwaytesting.RegisteredMetrics(t, metrics.Registry), map[string]string{}
	for name, m := range registered {
		if gangwaytesting.IsOwnMetric(name) {
			meanings[name] = m.Family.GetHelp()
		}
	}
	gangwaytesting.LintMetrics(t, registered)

	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(root, "docs/metrics.md")
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	text := gangwaytesting.ReplaceMetricsTable(t, string(page), "## Control plane metrics", registered, meanings)
	gangwaytesting.Golden(t, file, []byte(text))
}

func TestSecureMetricsNeedPermission(t *testing.T) {
	namespace := server.Namespace(t, nil)
	p := start(t, server.Environment.KubeConfig, namespace, "controllerName: example.com/metrics", "--metrics-secure")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	token := func(name string) string {
		account, request := &corev1.ServiceAccount{Namespace: namespace, Name: name}, &authenticationv1.TokenRequest{}
		must(server.Client.Create(t.Context(), account))
		must(server.Client.SubResource("token").Create(t.Context(), account, request))
		return request.Status.Token
	}
	must(server.Client.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		Name:     namespace,
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: "system:monitoring"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: "prometheus"}},
	}))
	gangwaytesting.Eventually(t, "ready", p.ready)
	ca := &corev1.Secret{}
	must(server.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: identity.SecretName}, ca))

	for token, want := range map[string]int{"": http.StatusUnauthorized, token("other"): http.StatusForbidden, token("prometheus"): http.StatusOK} {
		// These are the settings of the ServiceMonitor.
		c, err := rest.HTTPClientFor(&rest.Config{
			BearerToken: token,
			ServerName:  "gangway-gateway." + namespace + ".svc", CAData: ca.Data[corev1.TLSCertKey],
		})
		must(err)
		gangwaytesting.Eventually(t, "the status of /metrics", func(context.Context) error {
			response, err := c.Get("https://" + p.metrics + "/metrics")
			if err != nil {
				return err
			}
			must(response.Body.Close())
			return gangwaytesting.Equal(want, response.StatusCode)
		})
	}
}
