package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// The CRDs get fields as they would in a future version of the Gateway API.
func TestFieldsOfAFutureGatewayAPI(t *testing.T) {
	t.Parallel()
	s, err := kubetest.StartAPIServer(kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.GatewayAPI}})
	noError(t, err)
	t.Cleanup(func() { noError(t, s.Stop()) })
	s.InstallModuleCRDs(t, "sigs.k8s.io/gateway-api", "config/crd/experimental")
	addField := func(resource, path, schema string) {
		crd := &apiextensionsv1.CustomResourceDefinition{Name: resource + ".gateway.networking.k8s.io"}
		patch := fmt.Sprintf(`[{"op": "add", "path": "/spec/versions/0/schema/openAPIV3Schema/properties/%s", "value": %s}]`, path, schema)
		noError(t, s.Client.Patch(t.Context(), crd, client.RawPatch(types.JSONPatchType, []byte(patch))))
	}
	for _, resource := range []string{"gatewayclasses", "gateways", "listenersets", "httproutes", "backendtlspolicies"} {
		addField(resource, "spec/properties/future", `{"type": "string", "default": "Off"}`)
	}
	addField("httproutes", "status/properties/parents/items/properties/future", `{"type": "string"}`)
	p := start(t, s.Environment.KubeConfig, "default", "dataPlane: {image: gangway:test}\nleaderElection: {enabled: false}")

	namespace := s.Namespace(t, nil)
	apply := func(version, kind, name, spec string) *unstructured.Unstructured {
		t.Helper()
		o := &unstructured.Unstructured{}
		noError(t, yaml.Unmarshal(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s}, spec: {%s}}", version, kind, namespace, name, spec), o))
		gangwaytesting.Eventually(t, "apply a "+kind, func(ctx context.Context) error {
			return s.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test"))
		})
		return o
	}
	expect := func(o *unstructured.Unstructured, text string, want bool) {
		t.Helper()
		gangwaytesting.Eventually(t, fmt.Sprintf("the status of the %s contains %q: %t", o.GetKind(), text, want), func(ctx context.Context) error {
			err := s.Client.Get(ctx, client.ObjectKeyFromObject(o), o)
			status := fmt.Sprint(o.Object["status"])
			if strings.Contains(status, text) != want || !strings.Contains(status, fmt.Sprint("observedGeneration:", o.GetGeneration())) {
				return errors.Join(err, errors.New(status))
			}
			return err
		})
	}
	const (
		v1       = "gateway.networking.k8s.io/v1"
		reported = "spec.future is not supported, so it has no effect; remove it, or upgrade Gangway"
		rules    = "parentRefs: [{name: a}], rules: [{backendRefs: [{name: a, port: 80}]}]"
	)
	apply("v1", "Service", "a", "ports: [{port: 80}]")
	for _, c := range []struct{ kind, spec string }{
		{"GatewayClass", "controllerName: gangway.dev/gateway-controller"},
		{"Gateway", "gatewayClassName: a, addresses: [{routability: Cluster}], allowedListeners: {namespaces: {from: Same}}, listeners: [{name: a, port: 80, protocol: HTTP}]"},
		{"ListenerSet", "parentRef: {name: a}, listeners: [{name: a, port: 81, protocol: HTTP}]"},
		{"HTTPRoute", rules},
		{"BackendTLSPolicy", `targetRefs: [{group: "", kind: Service, name: a}], validation: {hostname: example.com, wellKnownCACertificates: System}`},
	} {
		o := apply(v1, c.kind, "a", "future: Enabled, "+c.spec)
		expect(o, reported, true)
		noError(t, gangwaytesting.Equal[any]("Enabled", o.Object["spec"].(map[string]any)["future"]))
		if c.kind == "Gateway" {
			expect(o, "routability:Cluster", true)
		}
		// The API server now sets the default, which is not worth a report.
		expect(apply(v1, c.kind, "a", c.spec), "IgnoredFields", false)
	}

	route := apply(v1, "HTTPRoute", "a", rules)
	noError(t, s.Client.Status().Patch(t.Context(), route, client.RawPatch(types.JSONPatchType, []byte(`[{"op": "add", "path": "/status/parents/-", "value": {
		"parentRef": {"name": "other"}, "controllerName": "example.com/other", "future": "kept",
		"conditions": [{"type": "Accepted", "status": "True", "reason": "Accepted", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}]`))))
	route = apply(v1, "HTTPRoute", "a", "future: Enabled, "+rules)
	expect(route, reported, true)
	expect(route, "future:kept", true)
	gangwaytesting.Eventually(t, "no requests at rest", p.isQuiet)
}
