package main

import (
	"encoding/json"
	"fmt"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestADataPlaneOfRelease050AcceptsNoTokenByTheWrongClaim(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	g := newGatewayWithModels(t)
	controlPlane := g.startReplica("")
	today := dataPlanes{g.startDataPlane(controlPlane.xds)}
	g.program = buildRelease(t, "7a36acb", "gangway-proxy")
	both := dataPlanes{today[0], g.startDataPlane(controlPlane.xds)}

	document, err := discovery.NewDiscoveryClientForConfigOrDie(server.Config).RESTClient().Get().AbsPath("/.well-known/openid-configuration").DoRaw(t.Context())
	noError(t, err)
	var cluster struct{ Issuer string }
	noError(t, json.Unmarshal(document, &cluster))
	tokenOf := func(name, audience string) string {
		account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: g.namespace, Name: name}}
		noError(t, server.Client.Create(t.Context(), account))
		request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{Audiences: []string{audience}}}
		noError(t, server.Client.SubResource("token").Create(t.Context(), account, request))
		return request.Status.Token
	}
	byAud, byName := tokenOf("other", "llm"), tokenOf("llm", "other")
	const spec = `{"apiKeys": {"secret": %q}, "jwt": [{"issuer": %q, "audiences": ["llm"], "audienceClaim": %q, "allowUnlisted": true}]}`

	g.patchPolicy(fmt.Sprintf(spec, "missing", cluster.Issuer, "aud"))
	gangwaytesting.Eventually(t, "tokens work without the Secret", both.answer(byAud, "small", isServed))
	noError(t, both.answer(firstKey, "small", isInvalid)(t.Context()))

	g.patchPolicy(fmt.Sprintf(spec, "keys", cluster.Issuer, "kubernetes.io.serviceaccount.name"))
	gangwaytesting.Eventually(t, "aud no longer counts", both.answer(byAud, "small", `^401 .*"invalid_token"`))
	gangwaytesting.Eventually(t, "keys work", both.answer(firstKey, "small", isServed))
	noError(t, today.answer(byName, "small", isServed)(t.Context()))
}
