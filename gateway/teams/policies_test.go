package teams_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

func (w *world) setPolicies(all ...metav1.Object) {
	w.policies, w.result = all, nil
	w.settle()
}

func TestAModelThatAPolicyClosesIsNotRouteReady(t *testing.T) {
	const (
		onRoute       = "{metadata: {namespace: %s, name: p}, spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: %s}], %s}}"
		onService     = "{metadata: {namespace: a, name: %s}, spec: {targetRefs: [{kind: Service, name: m1, %s}], validation: {%s}}}"
		own, gateway  = "HTTPRoute, name: m1", "Gateway, name: llm"
		noKeys, limit = "apiKeys: {secret: missing}", "tokensPerHour: 1"
		ofInfra       = "TokenPolicy infra/p cannot be enforced: ask its owner"
	)
	token := func(namespace, target, spec string) []metav1.Object {
		return []metav1.Object{parse[gangwayv1alpha1.TokenPolicy](t, onRoute, namespace, target, spec)}
	}
	plugin := func(spec string) []metav1.Object {
		return []metav1.Object{parse[gangwayv1alpha1.WasmPlugin](t, onRoute, "a", own, spec)}
	}
	invalidTLS := parse[gatewayv1.BackendTLSPolicy](t, onService, "p", "", "caCertificateRefs: [{kind: ConfigMap, name: ca}]")
	tlsOfPort := parse[gatewayv1.BackendTLSPolicy](t, onService, "q", "sectionName: http", "wellKnownCACertificates: System")
	for name, c := range map[string]struct {
		policies []metav1.Object
		// m1 and m2 are in the messages of a ModelServing and a VLLMService. They are empty for one that is ready.
		m1, m2 string
	}{
		"a valid policy":               {token("a", own, limit), "", ""},
		"a missing Secret":             {token("a", own, noKeys), "TokenPolicy a/p cannot be enforced: spec.apiKeys.secret", ""},
		"a missing rule":               {token("a", own+", sectionName: x", limit), "has no rule", ""},
		"on the Gateway":               {token("infra", gateway, noKeys), ofInfra, ofInfra},
		"on the listener":              {token("infra", gateway+", sectionName: http", noKeys), ofInfra, ofInfra},
		"a missing listener":           {token("infra", gateway+", sectionName: x", limit), ofInfra, ofInfra},
		"a plugin that is not allowed": {plugin(""), "WasmPlugin a/p", ""},
		"a plugin that fails open":     {plugin("failOpen: true"), "", ""},
		"TLS without its authority":    {[]metav1.Object{invalidTLS}, "BackendTLSPolicy a/p cannot be enforced: spec.validation", ""},
		"valid TLS for the port":       {[]metav1.Object{invalidTLS, tlsOfPort}, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 0, "")
			w.add("a/m1", llm, "models: [qwen], paths: [/v1]")
			w.setPolicies(c.policies...)
			wantClosed := func(id, message string) {
				t.Helper()
				reason := "ClosedByPolicy"
				if message == "" {
					reason = "RouteAccepted"
				}
				w.wantRoute(id, reason, message)
			}
			wantClosed("a/m1", c.m1)
			w.add("a/m2", llm, "")
			wantClosed("a/m1", c.m1)
			wantClosed("a/m2", c.m2)

			w.setPolicies()
			w.wantRoute("a/m1", "RouteAccepted", "")
			w.wantRoute("a/m2", "RouteAccepted", "")
			w.wantServed(llm, "qwen", "a/m1")
		})
	}
}
