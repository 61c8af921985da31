package why_test

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestWhyNamesTheRoutesPastAllowedClients(t *testing.T) {
	s, other := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}, server.Namespace(t, nil)
	model := newModel().(*workloadv1alpha1.ModelServing)
	model.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com"}
	create(t, s.namespace, model)
	allow := func(route, clients string) {
		spec := fmt.Sprintf("allowedClients: [%s], targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: %s}]", clients, route)
		withStatus(t, s.namespace, "TokenPolicy", route, spec, "ancestors: []")
	}
	const toService, finding = "backendRefs: [{name: sample, port: 80}]", ": can expose this private model"
	routes := []struct {
		namespace, name, rule string
		isNamed               bool
	}{
		{s.namespace, "service", toService, true},
		{s.namespace, "model", "backendRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: sample}]", true},
		{s.namespace, "mirror", "filters: [{type: RequestMirror, requestMirror: {backendRef: {name: sample, port: 80}}}]", true},
		{other, "foreign", "backendRefs: [{name: sample, port: 80, namespace: " + s.namespace + "}]", true},
		{s.namespace, "wider", toService, true},
		{s.namespace, "narrower", toService, false},
		{other, "namesake", toService, false},
	}
	for _, r := range routes {
		route := &gatewayv1.HTTPRoute{}
		if err := yaml.UnmarshalStrict(fmt.Appendf(nil, "{metadata: {name: %s}, spec: {parentRefs: [{name: llm}], rules: [{%s}]}}", r.name, r.rule), route); err != nil {
			t.Fatal(err)
		}
		create(t, r.namespace, route)
	}
	allow("wider", "a, c")
	allow("narrower", "a")
	if out, _, _ := s.run("ms/sample"); strings.Contains(out, finding) {
		t.Errorf("the model is not private yet:\n%s", out)
	}

	allow("sample", "a, b")
	out, _, _ := s.run("ms/sample")
	for _, r := range routes {
		if strings.Contains(out, r.name+finding) != r.isNamed {
			t.Errorf("%s should be named: %t, in:\n%s", r.name, r.isNamed, out)
		}
	}
}

func TestThePolicyOfAGatewayCoversTheRoutesOfItsListenerSets(t *testing.T) {
	s := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}
	model := newModel().(*workloadv1alpha1.ModelServing)
	model.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com"}
	create(t, s.namespace, model)
	withStatus(t, s.namespace, "TokenPolicy", "top", "allowedClients: [a], targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}]", "ancestors: []")
	for _, gateway := range []string{"llm", "other"} {
		for spec, object := range map[string]client.Object{
			"parentRef: {name: %[1]s}, listeners: [{name: web, port: 81, protocol: HTTP}]":                             &gatewayv1.ListenerSet{},
			"parentRefs: [{kind: ListenerSet, name: below-%[1]s}], rules: [{backendRefs: [{name: sample, port: 80}]}]": &gatewayv1.HTTPRoute{},
		} {
			if err := yaml.UnmarshalStrict(fmt.Appendf(nil, "{metadata: {name: below-%[1]s}, spec: {"+spec+"}}", gateway), object); err != nil {
				t.Fatal(err)
			}
			create(t, s.namespace, object)
		}
	}
	out, _, _ := s.run("ms/sample")
	if strings.Contains(out, "below-llm") || !strings.Contains(out, "below-other: can expose this private model") {
		t.Errorf("only the route below the other Gateway should be named:\n%s", out)
	}
}
