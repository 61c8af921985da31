package gateway

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// llama.cpp itself allows all pages.
func TestOnlyTheAllowedPageReadsAModelWithKeys(t *testing.T) {
	t.Parallel()
	const page = "https://chat.example.com"
	m := newModel(t, llamaCpp(t))
	m.Spec.Replicas = new(int32(1))
	m.deploy(t)
	keys := metav1.ObjectMeta{Namespace: m.Namespace, Name: "keys"}
	create(t, &corev1.Secret{ObjectMeta: keys, StringData: map[string]string{"alice": "sk-alice"}}, &gangwayv1alpha1.TokenPolicy{
		ObjectMeta: keys,
		Spec: gangwayv1alpha1.TokenPolicySpec{
			APIKeys: &gangwayv1alpha1.TokenPolicyKeys{Secret: keys.Name},
			TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{
				Group: gatewayv1.GroupName, Kind: "Gateway", Name: gatewayName,
			}},
		},
	})
	m.edit(t, func() {
		ref := m.Spec.GatewayRef
		ref.Models, ref.Paths, ref.CORS = &[]string{"chat"}, &[]string{"/v1/completions"}, &workloadv1alpha1.GatewayCORS{AllowOrigins: []string{page}}
	})
	m.waitSettled(t)
	c := httpClient(m.gateway, nil)
	for _, step := range []struct {
		method, path, model, key string
		status                   int
	}{
		{http.MethodOptions, "/v1/completions", "", "", http.StatusOK},
		{http.MethodPost, "/v1/completions", "chat", "wrong", http.StatusUnauthorized},
		{http.MethodPost, "/v1/completions", "chat", "sk-alice", http.StatusOK},
		{http.MethodPost, "/v1/completions", "other", "sk-alice", http.StatusNotFound},
		{http.MethodPost, "/v1/embeddings", "chat", "sk-alice", http.StatusNotFound},
		{http.MethodGet, "/v1/models", "", "sk-alice", http.StatusOK},
	} {
		for origin, allowed := range map[string]string{page: page, "https://other.example.com": ""} {
			gangwaytesting.Eventually(t, fmt.Sprint(origin, " gets ", step), func(ctx context.Context) error {
				content := ""
				if step.model != "" {
					content = fmt.Sprintf(`{"model":%q,"prompt":"a","max_tokens":1}`, step.model)
				}
				r, err := http.NewRequestWithContext(ctx, step.method, m.Status.Address+step.path, strings.NewReader(content))
				if err != nil {
					return err
				}
				r.Header = http.Header{"Origin": {origin}, "Access-Control-Request-Method": {"POST"}, "X-Api-Key": {step.key}}
				response, err := c.Do(r)
				if err != nil {
					return err
				}
				defer response.Body.Close()
				return gangwaytesting.Equal([]any{step.status, allowed}, []any{response.StatusCode, response.Header.Get("Access-Control-Allow-Origin")})
			})
		}
	}
}
