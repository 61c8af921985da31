package hosts

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

func TestRedirectPort(t *testing.T) {
	for _, c := range []struct {
		rule     string
		protocol gatewayv1.ProtocolType
		port     int32
		redirect ir.Redirect
		want     int32
	}{
		{"the port of the HTTPRoute applies", "HTTP", 80, ir.Redirect{Scheme: "https", Port: 8443}, 8443},
		{"a scheme has its default port, which is omitted", "HTTP", 80, ir.Redirect{Scheme: "https"}, 0},
		{"a default port replaces the one of the request", "HTTP", 8080, ir.Redirect{Scheme: "https"}, 443},
		{"with another host, the request has no port to replace", "HTTP", 8080, ir.Redirect{Scheme: "https", Host: "a"}, 0},
		{"without a scheme, the port is that of the listener", "HTTP", 8080, ir.Redirect{Host: "a"}, 8080},
		{"the default port of the listener is omitted", "HTTPS", 443, ir.Redirect{Host: "a"}, 0},
		{"the default port of another scheme is not omitted", "HTTPS", 80, ir.Redirect{Host: "a"}, 80},
		{"a default port of the HTTPRoute is omitted too", "HTTP", 80, ir.Redirect{Scheme: "https", Port: 443}, 0},
	} {
		if got := redirectPort(&c.redirect, &listeners.AttachPoint{Protocol: c.protocol, Port: c.port}); got != c.want {
			t.Errorf("%s: the port is %d, want %d", c.rule, got, c.want)
		}
	}
}

// routesByHost returns the names of the rules of each host of the port 80.
func routesByHost(t *testing.T, manifests ...string) map[string]string {
	got := map[string]string{}
	for _, host := range newBed(translatetest.Parse(t, manifests...)).hosts() {
		var list []string
		for _, r := range host.Routes {
			list = append(list, strings.Split(r.Name, "/")[1])
		}
		got[host.Domain] = strings.Join(list, " ")
	}
	return got
}

func TestNarrowerHostsOfTheSameListenerInheritModels(t *testing.T) {
	const ownedByModel = "model, ownerReferences: [{apiVersion: " + aiinfrav1alpha1.GroupName + "/v1alpha1, kind: VLLMService, name: model, uid: u, controller: true}]"
	got := routesByHost(t,
		translatetest.Gateway("name: all, port: 80, protocol: HTTP", "name: own, port: 80, protocol: HTTP, hostname: own.example.com",
			"name: empty, port: 80, protocol: HTTP, hostname: empty.example.org"),
		translatetest.Manifest(aiinfrav1alpha1.GroupVersion.String(), "VLLMService", "model, uid: u", "spec: {}"),
		translatetest.GatewayAPI("HTTPRoute", ownedByModel, `parentRefs: [{name: gateway, sectionName: all}], hostnames: ["*.example.com"], rules: [{}]`),
		translatetest.Route("HTTPRoute", "wide", "a", `hostnames: ["*.com"]`),
		translatetest.Route("HTTPRoute", "narrow", "a", "hostnames: [a.example.com, own.example.com]"),
	)
	want := map[string]string{"*.com": "wide", "*.example.com": "model", "a.example.com": "narrow model", "own.example.com": "narrow wide", "empty.example.org": ""}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("rules (-want +got):\n%s", diff)
	}
}
