package validating_test

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func routed(host string) *ModelServingWrapper {
	return valid("sample").GatewayRef("llm", "http", host)
}

func listener(name string, protocol gatewayv1.ProtocolType, hostname string) gatewayv1.Listener {
	l := gatewayv1.Listener{Name: gatewayv1.SectionName(name), Protocol: protocol, Port: 80}
	if hostname != "" {
		l.Hostname = new(gatewayv1.Hostname(hostname))
	}
	return l
}

func gateway(namespace string, listeners ...gatewayv1.Listener) *gatewayv1.Gateway {
	g := &gatewayv1.Gateway{Spec: gatewayv1.GatewaySpec{Listeners: listeners}}
	g.Namespace, g.Name = namespace, "llm"
	return g
}

func behind(g *gatewayv1.Gateway) validating.ClusterState {
	s := installed
	s.Gateway = g
	return s
}

func inNamespace(w *ModelServingWrapper, gatewayNamespace string) *workloadv1alpha1.ModelServing {
	w.Spec.GatewayRef.Namespace = gatewayNamespace
	return w.Obj()
}

func gatewayMessages() []messageCase {
	web := gateway(DefaultNamespace, listener("http", gatewayv1.HTTPProtocolType, "*.example.com"))
	cases := []messageCase{
		createdIn("an empty gatewayRef", valid("sample").GatewayRef("", "", "").Obj(), behind(web)),
		createdIn("invalid names", func() *workloadv1alpha1.ModelServing {
			w := valid("sample").GatewayRef("My Gateway", "HTTP", "llm.example.com")
			return inNamespace(w, "a.b")
		}(), behind(nil)),
		createdIn("a Gateway's name with its namespace", valid("sample").GatewayRef("infra/llm", "http", "llm.example.com").Obj(), behind(nil)),
		createdIn("a Gateway's name with two slashes", valid("sample").GatewayRef("infra/llm/http", "http", "llm.example.com").Obj(), behind(nil)),
	}
	for _, host := range []string{
		"https://llm.example.com:8443/v1", "llm.example.com:80", "llm.example.com/v1", "LLM.Example.com", "llm.example.com.",
		"10.0.0.1", "[2001:db8::1]:443", "llm.*.example.com", "*", "*.*.example.com", "llm_1.example.com",
		strings.Repeat("a", 64) + ".example.com", strings.Repeat("a.", 130) + "com",
	} {
		cases = append(cases, createdIn("the host "+host[:min(len(host), 40)], routed(host).Obj(), behind(web)))
	}
	withTarget := func(role string, port int32) *workloadv1alpha1.ModelServing {
		w := routed("llm.example.com")
		w.Spec.GatewayRef.Role, w.Spec.GatewayRef.Port = role, new(port)
		return w.Obj()
	}
	withoutPorts := withTarget("router", 9000)
	withoutPorts.Spec.Template.Roles = append(withoutPorts.Spec.Template.Roles, MakeRole("router").Replicas(2).Obj())
	return append(cases,
		createdIn("a role that does not exist", withTarget("decod", 8000), behind(web)),
		createdIn("a port that the role does not have", withTarget("", 9000), behind(web)),
		createdIn("a port of a role without ports", withoutPorts, behind(web)),
		createdIn("a port out of range", withTarget("", 70000), behind(web)),
		createdIn("a Gateway that does not exist", routed("llm.example.com").Obj(), behind(nil)),
		createdIn("a Gateway that does not exist, with --require-gateway", routed("llm.example.com").Obj(), required(behind(nil))),
		createdIn("a listener that does not exist", routed("llm.example.com").Obj(),
			behind(gateway(DefaultNamespace, listener("https", gatewayv1.HTTPSProtocolType, "")))),
		createdIn("a listener that does not exist, with --require-gateway", routed("llm.example.com").Obj(),
			required(behind(gateway(DefaultNamespace, listener("https", gatewayv1.HTTPSProtocolType, ""))))),
		createdIn("a TCP listener", routed("llm.example.com").Obj(),
			behind(gateway(DefaultNamespace, listener("http", gatewayv1.TCPProtocolType, "")))),
		createdIn("a Gateway that does not allow this namespace, and another host",
			inNamespace(routed("llm.other.com"), "infra"),
			behind(gateway("infra", listener("http", gatewayv1.HTTPProtocolType, "*.example.com")))),
		createdIn("a host that does not match the hostname with a wildcard", routed("example.com").Obj(), behind(web)),
		createdIn("a host that is not the hostname", routed("llm.example.com").Obj(),
			behind(gateway(DefaultNamespace, listener("http", gatewayv1.HTTPProtocolType, "www.example.com")))),
		createdIn("the Gateway API is not installed", routed("llm.example.com").Obj(),
			validating.ClusterState{Volcano: validating.Present, GatewayAPI: validating.Absent}),
		createdIn("the Gateway cannot be read", routed("llm.example.com").Obj(), validating.ClusterState{}),
		createdIn("a host of an object in the same namespace", routed("llm.example.com").Obj(), withClaims(behind(web),
			route.Owner{Kind: "VLLMService", Namespace: "default", Name: "qwen"}, route.Owner{Namespace: "other"})),
		createdIn("a host of an object in another namespace", routed("llm.example.com").Obj(), withClaims(behind(web),
			route.Owner{Kind: "ModelServing", Namespace: "other", Name: "secret"})),
		createdIn("a host of two objects in other namespaces", routed("llm.example.com").Obj(), withClaims(behind(web),
			route.Owner{Kind: "ModelServing", Namespace: "other", Name: "secret"}, route.Owner{Namespace: "third"})),
		messageCase{"an update of an object whose listener is now a TCP listener", func() (field.ErrorList, []validating.Warning) {
			ms := routed("llm.example.com").Replicas(3).Obj()
			return validating.ModelServingUpdate(ms, routed("llm.example.com").Obj(),
				behind(gateway(DefaultNamespace, listener("http", gatewayv1.TCPProtocolType, ""))))
		}},
	)
}

func required(s validating.ClusterState) validating.ClusterState {
	s.RequireGateway = true
	return s
}

func withClaims(s validating.ClusterState, owners ...route.Owner) validating.ClusterState {
	for _, o := range owners {
		s.Claims = append(s.Claims, route.Claim{Owner: o})
	}
	return s
}
