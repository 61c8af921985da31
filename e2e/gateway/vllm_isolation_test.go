package gateway

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// isolatesTheCachesOfTeams needs a model with one server for each role. It removes its policy again, so that later checks can
// use the same engine.
func (f *fleet) isolatesTheCachesOfTeams(t *testing.T) {
	meta := metav1.ObjectMeta{Namespace: f.GetNamespace(), Name: "teams"}
	target := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.GroupName, Kind: "Gateway", Name: gatewayv1.ObjectName(f.gateway.Name)}
	policy := &gangwayv1alpha1.TokenPolicy{ObjectMeta: meta, Spec: gangwayv1alpha1.TokenPolicySpec{
		TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: target}},
		APIKeys:    &gangwayv1alpha1.TokenPolicyKeys{Secret: meta.Name}, CacheIsolation: "Client",
	}}
	create(t, &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{"red": "sk-red", "blue": "sk-blue"}}, policy)
	proxies := f.awaitStatusWithoutKey(t, http.StatusUnauthorized)

	prompt := func(api string) string { return words("isolation of "+api, promptWords) }
	for _, api := range []struct {
		path    string
		request members
		cached  string
	}{
		{chatPath, chatRequest(prompt("chat")), "prompt_tokens_details.cached_tokens"},
		{"/v1/completions", members{"model": "llm", "max_tokens": 6, "prompt": prompt("completions")}, "prompt_tokens_details.cached_tokens"},
		{"/v1/responses", members{"model": "llm", "max_output_tokens": 6, "input": prompt("responses")}, "input_tokens_details.cached_tokens"},
		{"/v1/messages", chatRequest(prompt("messages")), "cache_read_input_tokens"},
	} {
		t.Run(strings.TrimPrefix(api.path, "/v1/"), func(t *testing.T) {
			// Each team's repeat goes through another proxy Pod than its first request, if there are several.
			for round, proxy := range []string{proxies[0], proxies[len(proxies)-1]} {
				for _, team := range []string{"red", "blue"} {
					usage := f.usageAs(t, proxy, team, api.path, api.request)
					if cached, isRepeat := usage.Get(api.cached).Int(), round > 0; (cached > 0) != isRepeat {
						t.Errorf("request %d of team %s has %d cached tokens: %s", round+1, team, cached, usage)
					}
				}
			}
		})
	}

	remove(t, policy)
	f.awaitStatusWithoutKey(t, http.StatusOK)
}

// awaitStatusWithoutKey waits until all proxy Pods give a request without an API key that status, and returns their addresses.
func (f *fleet) awaitStatusWithoutKey(t *testing.T, want int) (proxies []string) {
	t.Helper()
	gangwaytesting.Eventually(t, "a request without a key gets "+http.StatusText(want), func(ctx context.Context) (err error) {
		proxies, err = dataPlanes(ctx, f.GetNamespace())
		for _, proxy := range proxies {
			r, failure := modelserver.Request(ctx, clientFor(proxy), http.MethodGet, f.address()+"/v1/models", "")
			err = errors.Join(err, failure, gangwaytesting.Equal(want, r.Code))
		}
		return err
	})
	return proxies
}

// usageAs sends a request with the API key of a team through one proxy Pod.
func (f *fleet) usageAs(t *testing.T, proxy, team, path string, body members) gjson.Result {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, f.address()+path, strings.NewReader(body.String()))
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer sk-"+team)
	// Each rank has its own cache, so a team that reached another rank would get no cached tokens even without a salt.
	request.Header.Set(balancing.RankHeader, "0")
	response, err := clientFor(proxy).Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	usage := gjson.GetBytes(text, "usage")
	if err != nil || response.StatusCode != http.StatusOK || !usage.IsObject() {
		t.Fatalf("status %d, error %v: %s", response.StatusCode, err, text)
	}
	return usage
}
