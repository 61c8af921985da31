package main

import (
	"encoding/json"
	"fmt"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/discovery"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestOnlyTheAudienceClaimOfAnIssuerCounts(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	g := newGatewayWithModels(t)
	controlPlane := g.startReplica("")
	planes := dataPlanes{g.startDataPlane(controlPlane.xds)}

	document, err := discovery.NewDiscoveryClientForConfigOrDie(server.Config).RESTClient().Get().AbsPath("/.well-known/openid-configuration").DoRaw(t.Context())
	noError(t, err)
	var cluster struct{ Issuer string }
	noError(t, json.Unmarshal(document, &cluster))
	tokenOf := func(name, audience string) string {
		account := &corev1.ServiceAccount{Namespace: g.namespace, Name: name}
		noError(t, server.Client.Create(t.Context(), account))
		request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{Audiences: []string{audience}}}
		noError(t, server.Client.SubResource("token").Create(t.Context(), account, request))
		return request.Status.Token
	}
	byAud, byName := tokenOf("other", "llm"), tokenOf("llm", "other")
	const spec = `{"apiKeys": {"secret": %q}, "jwt": [{"issuer": %q, "audiences": ["llm"], "audienceClaim": %q, "allowUnlisted": true}]}`

	g.patchPolicy(fmt.Sprintf(spec, "missing", cluster.Issuer, "aud"))
	gangwaytesting.Eventually(t, "tokens work without the Secret", planes.answer(byAud, "small", isServed))
	noError(t, planes.answer(firstKey, "small", isInvalid)(t.Context()))

	g.patchPolicy(fmt.Sprintf(spec, "keys", cluster.Issuer, "kubernetes.io.serviceaccount.name"))
	gangwaytesting.Eventually(t, "aud no longer counts", planes.answer(byAud, "small", `^401 .*"invalid_token"`))
	gangwaytesting.Eventually(t, "keys work", planes.answer(firstKey, "small", isServed))
	noError(t, planes.answer(byName, "small", isServed)(t.Context()))
}
