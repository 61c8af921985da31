package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/certs"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// tokenOf creates a ServiceAccount and returns a token for it.
func tokenOf(t *testing.T, name string) string {
	t.Helper()
	account := &corev1.ServiceAccount{Namespace: namespace, Name: name}
	if err := server.Client.Create(t.Context(), account); err != nil {
		t.Fatal(err)
	}
	request := &authenticationv1.TokenRequest{}
	if err := server.Client.SubResource("token").Create(t.Context(), account, request); err != nil {
		t.Fatal(err)
	}
	return request.Status.Token
}

// allowMetrics binds the installed ClusterRole to a ServiceAccount. It returns when the API server applies
// it, because the metrics server caches a denial for 30 seconds.
func allowMetrics(t *testing.T, account string) {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(filepath.Join(root, "config/rbac/metrics_reader.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	role := &rbacv1.ClusterRole{}
	if err := yaml.UnmarshalStrict(b, role); err != nil {
		t.Fatal(err)
	}
	binding := &rbacv1.ClusterRoleBinding{
		Name:     account,
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: account}},
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name},
	}
	for _, object := range []client.Object{role, binding} {
		if err := server.Client.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	gangwaytesting.Eventually(t, "the ClusterRole applies", func(ctx context.Context) error {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:                  "system:serviceaccount:" + namespace + ":" + account,
			NonResourceAttributes: &authorizationv1.NonResourceAttributes{Path: "/metrics", Verb: "get"},
		}}
		err := server.Client.Create(ctx, review)
		if err == nil && !review.Status.Allowed {
			return errors.New("get /metrics is not allowed")
		}
		return err
	})
}

// trustingClient returns a client that trusts only the CA in the Secret, for the name of the metrics Service.
func trustingClient(ctx context.Context) (*http.Client, error) {
	secret := &corev1.Secret{}
	if err := server.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: certs.SecretName}, secret); err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(secret.Data["ca.crt"]) {
		return nil, errors.New("the Secret has no CA")
	}
	return &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true, // each request has a handshake
		TLSClientConfig:   &tls.Config{RootCAs: roots, ServerName: "gangway-metrics." + namespace + ".svc"},
	}}, nil
}

func TestMetricsRequirePermission(t *testing.T) {
	p := start(t, "--metrics-secure")
	gangwaytesting.Eventually(t, "ready", p.ready)
	status := func(ctx context.Context, token string) (int, error) {
		trusting, err := trustingClient(ctx)
		if err != nil {
			return 0, err
		}
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+p.metrics+"/metrics", nil)
		if err != nil {
			return 0, err
		}
		if token != "" {
			req.Header.Set("Authorization", "Bearer "+token)
		}
		response, err := trusting.Do(req)
		if err != nil {
			return 0, err
		}
		return response.StatusCode, response.Body.Close()
	}
	prometheus := tokenOf(t, "prometheus")
	allowMetrics(t, "prometheus")
	for _, tc := range []struct {
		name, token string
		want        int
	}{
		{"no token", "", http.StatusUnauthorized},
		{"no permission", tokenOf(t, "other"), http.StatusForbidden},
		{"permission", prometheus, http.StatusOK},
	} {
		if got, err := status(t.Context(), tc.token); err != nil || got != tc.want {
			t.Errorf("%s: status %d, %v; want %d", tc.name, got, err, tc.want)
		}
	}
	if _, err := gangwaytesting.Get(t.Context(), "http://"+p.metrics+"/metrics"); err == nil {
		t.Error("the metrics are available over HTTP")
	}

	// Without the Secret, the leader issues a new CA. The client trusts no other.
	secret := &corev1.Secret{Namespace: namespace, Name: certs.SecretName}
	if err := server.Client.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the new certificate is served", func(ctx context.Context) error {
		got, err := status(ctx, prometheus)
		if err == nil && got != http.StatusOK {
			return fmt.Errorf("status %d", got)
		}
		return err
	})
	p.stop(t)
}
