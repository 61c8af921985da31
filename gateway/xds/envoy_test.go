package xds

import (
	"maps"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestResourcesOfEnvoy(t *testing.T) {
	_, sets := setsFor(t, readSnapshot(t, "testdata/balancing.in.yaml"), EnvoyFeature, IPv6Feature)
	text := render(t, &Resources{Sets: sets})
	gangwaytesting.Golden(t, "testdata/balancing.envoy.yaml", text)
	// An update of the golden file must not bring back one of Envoy's defaults.
	for _, want := range []string{
		"idle_timeout: 4s", "retry_on: connect-failure", "tls_maximum_protocol_version: TLSv1_3", "envoy.access_loggers.stdout",
		"request_headers_timeout: 10s", "ipv4_compat: true", "message_timeout: 3600s", "code: ServiceUnavailable",
		"response_body_mode: FULL_DUPLEX_STREAMED", "response_trailer_mode: SEND", "failure_mode_allow: true",
		"preserve_external_request_id: true", "pack_trace_reason: false", "server_header_transformation: PASS_THROUGH", "ignore_http_11_upgrade",
		`request_body_buffer_limit: "33554432"`, "remove: forwarded", "remove: x-real-ip", "prefix: x-forwarded-", "- ed25519", "- P-384",
	} {
		if !strings.Contains(string(text), want) {
			t.Errorf("no resource has %s", want)
		}
	}
}

func TestListenersOfEnvoyWithTrustedProxies(t *testing.T) {
	r, err := Build(&ir.Snapshot{Listeners: []ir.Listener{{Port: 443, Chains: []ir.Chain{
		{ServerNames: []string{"a.example.com"}, Secrets: []string{"a"}, Table: "https"}, {ServerNames: []string{"b.example.com"}, Passthrough: true},
	}}}})
	if err != nil {
		t.Fatal(err)
	}
	listeners := func(hops, ranges string) *Set {
		sets, err := r.For([]string{EnvoyFeature, trustedHopsFeature + hops, trustedRangesFeature + ranges})
		if err != nil {
			t.Fatal(err)
		}
		return sets[resource.ListenerType]
	}
	sets, none := maps.Clone(r.Sets), listeners("", "")
	sets[resource.ListenerType] = listeners("", "10.0.0.1/8,10.0.0.0/8,::/0")
	gangwaytesting.Golden(t, "testdata/trusted-ranges.envoy.yaml", render(t, &Resources{Sets: sets}))

	for ranges, want := range map[string]struct{ chains, untrusted int }{"": {1, 0}, "10.0.0.0/8": {2, 1}} {
		sets[resource.ListenerType] = listeners("2", ranges)
		text := string(render(t, &Resources{Sets: sets}))
		if strings.Count(text, "xff_num_trusted_hops: 2") != 1 || strings.Count(text, "use_remote_address: true") != want.chains || strings.Count(text, "remove: x-real-ip") != want.untrusted {
			t.Errorf("with two hops and the ranges %q, want %+v:\n%s", ranges, want, text)
		}
	}
	if listeners("$(TRUSTED_HOPS)", "$(TRUSTED_RANGES)").Version != none.Version {
		t.Error("a Pod without the variables trusts proxies")
	}
}

// A route that refuses requests must get the same ones as it would otherwise, or they pass through another route.
func TestEnvoyMatchesEscapedQueriesOnAllRoutes(t *testing.T) {
	const value = "org/größe 1+1=50%.&"
	match := ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}, Query: []ir.NamedValue{{Name: "model", Value: ir.Value{Kind: ir.Exact, Value: value}}}}
	_, sets := setsFor(t, &ir.Snapshot{
		Tables: []ir.RouteTable{{Name: "http", Hosts: []ir.Host{{Domain: "*", Routes: []*ir.Route{
			{Name: "valid", Match: match, Status: 200},
			{Name: "closed", Match: match, Closed: "policy"},
			{Name: "invalid", Match: match, Redirect: &ir.Redirect{Status: 200}},
			{Name: "unavailable", Match: match, Filters: []ir.FilterRef{{Name: "tokens", Policy: "a"}}},
		}}}}},
		Filters: []ir.Filter{{Name: "tokens", Policy: "a"}},
	}, EnvoyFeature)
	routes := decode(t, sets[resource.RouteType].Resources[0]).(*routev3.RouteConfiguration).GetVirtualHosts()[0].GetRoutes()
	for i, status := range []uint32{200, 503, 500, 503} {
		r := routes[i]
		if got := r.GetDirectResponse().GetStatus(); got != status {
			t.Errorf("route %s responds with %d, want %d", r.GetName(), got, status)
		}
		expression := regexp.MustCompile("^(?:" + r.GetMatch().GetQueryParameters()[0].GetStringMatch().GetSafeRegex().GetRegex() + ")$")
		for _, sent := range []string{
			url.QueryEscape(value), strings.ToLower(url.QueryEscape(value)), strings.ToUpper(url.QueryEscape(value)), url.PathEscape(value),
			"%6Frg/größe%201%2b1=50%25.%26", "org/größe+1%2B1=50%25a%26", "org/größe+1%2B1=50%.%26", "",
		} {
			decoded, _ := url.QueryUnescape(sent)
			if got := expression.MatchString(sent); got != (decoded == value) {
				t.Errorf("route %s: %q matches: %t", r.GetName(), sent, got)
			}
		}
	}
}

func TestEnvoyIgnoresAllUpgradesButWebSocket(t *testing.T) {
	ignored := regexp.MustCompile("^(?:" + anyUpgradeButWebSocket + ")$")
	protocols := []string{"websocket", "WebSocket", "TLS/1.2", "websocke", "websockets"}
	for i := range len("websocket") {
		protocols = append(protocols, "websocket"[:i]+"x"+"websocket"[i+1:])
	}
	for _, protocol := range protocols {
		if got := ignored.MatchString(protocol); got == strings.EqualFold(protocol, "websocket") {
			t.Errorf("%s is ignored: %t", protocol, got)
		}
	}
}

func TestUpdatedResourcesOfEnvoyEqualNewOnes(t *testing.T) {
	// The same routes come first with and then without the policies of their backends.
	with, without := readSnapshot(t, "testdata/balancing.in.yaml"), readSnapshot(t, "testdata/balancing.in.yaml")
	without.Tables, without.Backends[0].Balancing = with.Tables, nil
	snapshots := []*ir.Snapshot{with, without}
	files, _ := filepath.Glob("testdata/*.in.yaml")
	for _, file := range files {
		snapshots = append(snapshots, readSnapshot(t, file))
	}
	var r *Resources
	for i, s := range snapshots {
		var err error
		if r, err = r.Update(s); err != nil {
			t.Fatal(err)
		}
		for _, features := range [][]string{{EnvoyFeature}, {EnvoyFeature, IPv6Feature}} {
			got, err := r.For(features)
			if err != nil {
				t.Fatal(err)
			}
			_, want := setsFor(t, s, features...)
			for typeURL := range want {
				if got[typeURL].Version != want[typeURL].Version {
					t.Errorf("snapshot %d, %v: %s differs", i, features, typeURL)
				}
			}
		}
	}
}
