package backends

import (
	"reflect"
	"testing"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

func resolve(t *testing.T, all *Backends, routeKind, ref string) (*Backend, report.Problem) {
	t.Helper()
	var parsed gatewayv1.BackendObjectReference
	if err := yaml.UnmarshalStrict([]byte("{"+ref+"}"), &parsed); err != nil {
		t.Fatal(err)
	}
	return all.Resolve(objectindex.NewRef(routeKind, "demo", "route"), &parsed)
}

func TestReferences(t *testing.T) {
	c := objectindex.New()
	all := New(c)
	c.Update(translatetest.Parse(t,
		translatetest.Manifest("v1", "Service", "a", "spec: {ports: [{name: a, port: 80}, {name: b, port: 81, appProtocol: kubernetes.io/h2c}]}"),
		translatetest.Manifest(aiinfrav1alpha1.GroupVersion.String(), "VLLMService", "model", "spec: {}"),
		translatetest.Gangway("AIService", "provider", "provider: openai"),
	))
	const model, provider = "group: " + aiinfrav1alpha1.GroupName + ", kind: VLLMService, name: model", "group: gangway.dev, kind: AIService, name: provider"
	for _, tc := range []struct{ routeKind, ref, want string }{
		{objectindex.HTTPRoute, "name: a, port: 80", "Service/demo/a/80"},
		{objectindex.HTTPRoute, "name: a, port: 81", "Service/demo/a/81/H2C"},
		{objectindex.GRPCRoute, "name: a, port: 80", "Service/demo/a/80/H2C"},
		{objectindex.TLSRoute, "name: a, port: 81", "Service/demo/a/81/TCP"},
		{objectindex.UDPRoute, "name: a, port: 80", "BackendNotFound"},
		{objectindex.HTTPRoute, "name: missing, namespace: other, port: 80", "RefNotPermitted"},
		{objectindex.HTTPRoute, "kind: EndpointPicker, name: a, port: 80", "InvalidKind"},
		{objectindex.HTTPRoute, model, "VLLMService/demo/model/8000"},
		{objectindex.HTTPRoute, model + ", port: 8000", "VLLMService/demo/model/8000"},
		{objectindex.HTTPRoute, provider + ", port: 443", "AIService/demo/provider/0"},
		{objectindex.GRPCRoute, provider, "UnsupportedProtocol"},
	} {
		b, problem := resolve(t, all, tc.routeKind, tc.ref)
		got := problem.Reason
		if b != nil {
			got = b.Name
			if again := all.Get(b.ID); !reflect.DeepEqual(again, b) {
				t.Errorf("%s {%s}: its ID leads to %+v, want %+v", tc.routeKind, tc.ref, again, b)
			}
		}
		if got != tc.want {
			t.Errorf("%s {%s}: got %s, want %s", tc.routeKind, tc.ref, got, tc.want)
		}
	}
}

func TestAPortWithTLSIsABackendWhileItHasAPolicy(t *testing.T) {
	c := objectindex.New()
	all := New(c)
	objects := translatetest.Parse(t,
		translatetest.Manifest("v1", "Service", "a", "spec: {ports: [{name: https, port: 443, appProtocol: https}]}"),
		translatetest.GatewayAPI("BackendTLSPolicy", "a", `targetRefs: [{group: "", kind: Service, name: a, sectionName: https}]`))
	withPolicy := objects.BackendTLSPolicies
	for _, policies := range [][]*gatewayv1.BackendTLSPolicy{nil, withPolicy, nil} {
		objects.BackendTLSPolicies = policies
		c.Update(objects)
		if b, problem := resolve(t, all, objectindex.HTTPRoute, "name: a, port: 443"); (b != nil) != (policies != nil) {
			t.Errorf("with %d policies, the backend is %+v: %v", len(policies), b, problem)
		}
	}
}
