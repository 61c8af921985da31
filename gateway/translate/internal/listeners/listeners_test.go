package listeners

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

func read(t *testing.T, manifests ...string) *Gateways {
	c := objectindex.New()
	gateways := New(c, translatetest.Controller, 0)
	objects := translatetest.Parse(t, manifests...)
	objects.Secrets = translatetest.Read(t, "../../testdata/cluster.yaml").Secrets
	c.Update(objects)
	return gateways
}

var gateway = objectindex.NewRef(objectindex.Gateway, "demo", "gateway")

const withCertificate = "protocol: HTTPS, tls: {certificateRefs: [{name: certificate}]}"

func TestListenersOnOnePort(t *testing.T) {
	for name, c := range map[string]struct{ first, second, reason string }{
		"two host names":            {"protocol: HTTP, hostname: a.example", "protocol: HTTP, hostname: b.example", "Accepted"},
		"one host name":             {"protocol: HTTP", "protocol: HTTP", "HostnameConflict"},
		"with and without TLS":      {"protocol: HTTP, hostname: a.example", withCertificate, "ProtocolConflict"},
		"HTTPS beside a TLS tunnel": {"protocol: TLS, hostname: a.example, tls: {mode: Passthrough}", withCertificate, "Accepted"},
		"TCP has no host names":     {"protocol: TCP, hostname: a.example", "protocol: TCP, hostname: b.example", "ProtocolConflict"},
		"UDP has its own ports":     {"protocol: UDP", "protocol: TCP", "Accepted"},
	} {
		g := read(t, translatetest.Gateway("name: first, port: 1, "+c.first, "name: second, port: 1, "+c.second)).All.Get(gateway.NamespacedName)
		for _, l := range g.Status(func(*AttachPoint) int { return 0 }).Listeners {
			if got := meta.FindStatusCondition(l.Conditions, "Accepted").Reason; got != c.reason {
				t.Errorf("%s: listener %s has the reason %s, want %s", name, l.Name, got, c.reason)
			}
		}
		if isOpen := len(g.Ports) > 0; isOpen != (c.reason == "Accepted") {
			t.Errorf("%s: the ports are %+v", name, g.Ports)
		}
	}
}

func TestTheMostSpecificListenerGetsAHostName(t *testing.T) {
	p := read(t, translatetest.Gateway(
		"name: all, port: 443, "+withCertificate,
		`name: wildcard, port: 443, hostname: "*.example.com", `+withCertificate,
		"name: exact, port: 443, hostname: a.example.com, "+withCertificate,
		"name: without-certificate, port: 443, hostname: c.example.com, protocol: HTTPS",
	)).Parent(gateway)
	got := map[string][]string{}
	for _, l := range p.Listeners {
		got[l.Name], _ = l.Domains([]gatewayv1.Hostname{"a.example.com", "b.example.com", "c.example.com", "example.org"})
	}
	want := map[string][]string{"all": {"example.org"}, "wildcard": {"b.example.com"}, "exact": {"a.example.com"}, "without-certificate": nil}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("domains (-want +got):\n%s", diff)
	}
}

func TestAListenerSetIsOursWithItsGateway(t *testing.T) {
	const listeners = ", listeners: [{name: a, port: 81, protocol: HTTP}]"
	gateways := read(t, translatetest.Gateway("name: http, port: 80, protocol: HTTP"),
		translatetest.GatewayAPI("ListenerSet", "ours", "parentRef: {name: gateway}"+listeners),
		translatetest.GatewayAPI("ListenerSet", "foreign", "parentRef: {name: other}"+listeners))
	// The Gateway does not allow it, and its status must say so.
	if s := gateways.Parent(objectindex.NewRef(objectindex.ListenerSet, "demo", "ours")); s == nil || s.SetStatus(nil).Conditions[0].Reason != "NotAllowed" {
		t.Errorf("the ListenerSet of our Gateway is %+v", s)
	}
	if gateways.IsOurs(objectindex.NewRef(objectindex.ListenerSet, "demo", "foreign")) {
		t.Error("the ListenerSet of another Gateway is ours")
	}
}
