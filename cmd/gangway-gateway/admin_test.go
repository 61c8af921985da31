package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/gateway/identity"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestAdminAPIOfAllReplicas(t *testing.T) {
	ctx, namespace := t.Context(), server.Namespace(t, nil)
	var addresses []string
	for range 2 {
		address, pprof := gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t)
		p := start(t, server.Environment.KubeConfig, namespace, fmt.Sprintf(
			"controllerName: example.com/admin\nleaderElection: {id: other}\nadmin: {bindAddress: %q}\npprofBindAddress: %q", address, pprof))
		gangwaytesting.Eventually(t, "ready", p.ready)
		_, err := gangwaytesting.Get(ctx, "http://"+pprof+"/debug/pprof/")
		noError(t, err)
		addresses = append(addresses, address)
	}
	gangwaytesting.Eventually(t, "the Lease of the leader", func(ctx context.Context) error {
		return server.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "other"}, &coordinationv1.Lease{})
	})
	ca, account := &corev1.Secret{}, &corev1.ServiceAccount{Namespace: namespace, Name: "viewer"}
	noError(t, server.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: identity.SecretName}, ca))
	for _, o := range []client.Object{
		account,
		&rbacv1.ClusterRole{Name: namespace, Rules: []rbacv1.PolicyRule{{NonResourceURLs: []string{"/v1/summary"}, Verbs: []string{"get"}}}},
		&rbacv1.ClusterRoleBinding{
			Name: namespace, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: namespace},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: account.Name}},
		},
	} {
		noError(t, server.Client.Create(ctx, o))
	}
	token := func(audiences ...string) string {
		request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{Audiences: audiences}}
		noError(t, server.Client.SubResource("token").Create(ctx, account, request))
		return request.Status.Token
	}
	for what, test := range map[string]struct {
		token, path string
		want        int
	}{
		"a probe":                     {"", "/readyz", http.StatusOK},
		"no token":                    {"", "/v1/summary", http.StatusUnauthorized},
		"a token for the admin API":   {token(adminapi.Audience), "/v1/summary", http.StatusOK},
		"a token for the API server":  {token(), "/v1/summary", http.StatusOK},
		"a token for another service": {token("vault"), "/v1/summary", http.StatusUnauthorized},
		"no permission":               {token(), "/v1/snapshot", http.StatusForbidden},
	} {
		c, err := rest.HTTPClientFor(&rest.Config{BearerToken: test.token, CAData: ca.Data[corev1.TLSCertKey]})
		noError(t, err)
		for _, address := range addresses {
			gangwaytesting.Eventually(t, what, func(context.Context) error {
				response, err := c.Get("https://" + address + test.path)
				if err != nil {
					return err
				}
				defer response.Body.Close()
				return gangwaytesting.Equal(test.want, response.StatusCode)
			})
		}
	}
}

func TestAnAdminPortInUsePreventsTheStart(t *testing.T) {
	used, err := net.Listen("tcp", "127.0.0.1:0")
	noError(t, err)
	defer used.Close()
	configuration := fmt.Sprintf("controllerName: example.com/clash\nadmin: {bindAddress: %q}", used.Addr())
	log, err := start(t, server.Environment.KubeConfig, server.Namespace(t, nil), configuration).wait(t)
	if err == nil || !strings.Contains(log, "admin.bindAddress: listen tcp "+used.Addr().String()) {
		t.Errorf("the control plane exited with %v and logged:\n%s", err, log)
	}
}
