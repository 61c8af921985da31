package listener

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

func TestChoose(t *testing.T) {
	parse := func(text string, into any) {
		if err := yaml.UnmarshalStrict([]byte(text), into); err != nil {
			t.Fatal(err)
		}
	}
	gateway := func(namespace, name string, serviceType corev1.ServiceType) Gateway {
		g := Gateway{Gateway: &gatewayv1.Gateway{}, Controller: names.GatewayController}
		parse(`spec: {listeners: [{name: http, protocol: HTTP}, {name: https, protocol: HTTPS, hostname: "*.example.com"}, {name: tcp, protocol: TCP}]}`, g.Gateway)
		g.Namespace, g.Name = namespace, name
		if serviceType != "" {
			g.Services = []corev1.Service{{Spec: corev1.ServiceSpec{Type: serviceType}}}
		}
		return g
	}
	policy := func(target, rest string) []gangwayv1alpha1.TokenPolicy {
		var p gangwayv1alpha1.TokenPolicy
		parse(fmt.Sprintf(`{metadata: {namespace: team}, spec: {targetRefs: [{group: gateway.networking.k8s.io, %s}], %s}}`, target, rest), &p)
		return []gangwayv1alpha1.TokenPolicy{p}
	}
	const keys = "apiKeys: {secret: keys}"
	internal, public := gateway("team", "llm", corev1.ServiceTypeClusterIP), gateway("team", "llm", corev1.ServiceTypeNodePort)
	second, foreign := gateway("team", "second", corev1.ServiceTypeClusterIP), public
	foreign.Controller = "example.com/other"
	neighbour := []route.Input{{Ref: &route.Ref{Namespace: "team", Name: "llm", SectionName: "http", Host: "ai.example.org"}}}

	for name, tt := range map[string]struct {
		Cluster
		wish Options
		want string
	}{
		"no Gateway":               {want: "there is no Gateway that you can read: create one"},
		"an unreadable Gateway":    {wish: Options{Gateway: "other/llm"}, want: "ask an administrator for permission to read it"},
		"encryption":               {Cluster: Cluster{Gateways: []Gateway{internal}}, want: "llm https llm.example.com"},
		"a host that HTTPS lacks":  {Cluster{Gateways: []Gateway{internal}}, Options{Host: "a.example.org"}, "llm http a.example.org"},
		"a new host":               {Cluster{Gateways: []Gateway{internal}}, Options{Listener: "http"}, "llm http llm.team.internal"},
		"the host of other models": {Cluster: Cluster{Gateways: []Gateway{second, internal}, Models: neighbour}, want: "llm http ai.example.org"},
		"two Gateways":             {Cluster: Cluster{Gateways: []Gateway{internal, second}}, want: "--gateway=team/llm"},
		"one of two":               {Cluster{Gateways: []Gateway{internal, second}}, Options{Gateway: "second"}, "second https"},
		"a Gateway of others":      {Cluster: Cluster{Gateways: []Gateway{gateway("other", "llm", "")}}, want: `does not include namespace "team"`},
		"an unknown Service":       {Cluster: Cluster{Gateways: []Gateway{gateway("team", "llm", "")}}, want: "--allow-unauthenticated"},
		"keys before other models": {
			Cluster: Cluster{Gateways: []Gateway{public}, Models: neighbour, Policies: policy("kind: Gateway, name: llm, sectionName: https", keys)},
			want:    "llm https llm.example.com",
		},
		"keys on another listener": {
			Cluster{Gateways: []Gateway{public}, Policies: policy("kind: Gateway, name: llm, sectionName: https", keys)},
			Options{Listener: "http"},
			"--allow-unauthenticated",
		},
		"keys on the route":      {Cluster: Cluster{Gateways: []Gateway{public}, Policies: policy("kind: HTTPRoute, name: qwen", keys)}, want: "llm https"},
		"keys on another route":  {Cluster: Cluster{Gateways: []Gateway{public}, Policies: policy("kind: HTTPRoute, name: b", keys)}, want: "--allow-unauth"},
		"limits without keys":    {Cluster: Cluster{Gateways: []Gateway{public}, Policies: policy("kind: Gateway, name: llm", "burst: 1")}, want: "--allow-unauth"},
		"keys that nobody asks":  {Cluster: Cluster{Gateways: []Gateway{foreign}, Policies: policy("kind: Gateway, name: llm", keys)}, want: "--allow-unauth"},
		"no routing by the body": {Cluster{Gateways: []Gateway{foreign}, Models: neighbour}, Options{AllowUnauthenticated: true}, "llm https qwen.example.com"},
	} {
		tt.Namespace = "team"
		c, err := Choose(tt.Cluster, "qwen", tt.wish)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintf("%s %s %s", c.Gateway.Name, c.Listener.Name, c.Host)
		}
		if !strings.Contains(got, tt.want) {
			t.Errorf("%s: got %q, want %q", name, got, tt.want)
		}
	}
}
