package routing

import (
	"math"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	endpointv3 "github.com/envoyproxy/go-control-plane/envoy/config/endpoint/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	"github.com/google/go-cmp/cmp"
	certutil "k8s.io/client-go/util/cert"
)

const (
	plainListener = `
name: http
address: {socket_address: {address: 0.0.0.0, port_value: 80}}
filter_chains: [{filters: [MANAGER]}]`
	tlsListener = `
name: https
address: {socket_address: {address: 0.0.0.0, port_value: 443}}
listener_filters: [{name: tls, typed_config: {"@type": type.googleapis.com/envoy.extensions.filters.listener.tls_inspector.v3.TlsInspector}}]
filter_chains:
- {filter_chain_match: {server_names: [a.example.com]}, transport_socket: SOCKET, filters: [MANAGER]}
- {filter_chain_match: {server_names: ["*.example.com"]}, transport_socket: SOCKET, filters: [MANAGER]}`
	manager = `{name: http, typed_config: {"@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager, stat_prefix: http,
  rds: {route_config_name: http, config_source: {ads: {}}}, http_filters: [{name: router, typed_config: {"@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router}}]}}`
	tcpProxy = `{name: tcp, typed_config: {"@type": type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy, stat_prefix: tcp, idle_timeout: 0s, cluster: llm}}`
	socket   = `{name: tls, typed_config: {"@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext,
  common_tls_context: {alpn_protocols: [h2, http/1.1], tls_certificate_sds_secret_configs: [{name: cert, sds_config: {ads: {}}}]}}}`
	routeTable = `{name: http, virtual_hosts: [{name: all, domains: ["*"], routes: [{name: all, match: {prefix: /}, route: {cluster: llm, timeout: 0s}}]}]}`
	cluster    = `{name: llm, type: EDS, lb_policy: LEAST_REQUEST, eds_cluster_config: {eds_config: {ads: {}}}}`
	endpoints  = `{cluster_name: llm, endpoints: [{lb_endpoints: [{endpoint: {address: {socket_address: {address: 10.0.0.1, port_value: 8000}}}}]}]}`
)

func listener(t *testing.T, text string) *listenerv3.Listener {
	t.Helper()
	return parse(t, &listenerv3.Listener{}, strings.NewReplacer("MANAGER", manager, "SOCKET", socket).Replace(text))
}

func resources(t *testing.T) *Resources {
	t.Helper()
	return &Resources{
		Listeners: []*listenerv3.Listener{listener(t, plainListener)},
		Routes:    []*routev3.RouteConfiguration{parse(t, &routev3.RouteConfiguration{}, routeTable)},
		Clusters:  []*clusterv3.Cluster{parse(t, &clusterv3.Cluster{}, cluster)},
		Endpoints: []*endpointv3.ClusterLoadAssignment{parse(t, &endpointv3.ClusterLoadAssignment{}, endpoints)},
	}
}

func compile(t *testing.T, r *Resources, last *Table) *Table {
	t.Helper()
	table, err := Compile(r, last)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

func TestUnchangedResourcesAreCompiledOnce(t *testing.T) {
	r := resources(t)
	first := compile(t, r, nil)
	r.Endpoints = []*endpointv3.ClusterLoadAssignment{parse(t, &endpointv3.ClusterLoadAssignment{}, strings.Replace(endpoints, "10.0.0.1", "10.0.0.2", 1))}
	second := compile(t, r, first)
	if first.Listeners["0.0.0.0:80"].Chain("").Routes != second.Listeners["0.0.0.0:80"].Chain("").Routes || first.Clusters["llm"] != second.Clusters["llm"] {
		t.Error("unchanged resources were compiled again")
	}
	if got, want := second.Endpoints["llm"].Servers, []Server{{Address: "10.0.0.2:8000"}}; !cmp.Equal(want, got) {
		t.Errorf("servers are %v, want %v", got, want)
	}
	if got, want := first.Endpoints["llm"].Servers, []Server{{Address: "10.0.0.1:8000"}}; !cmp.Equal(want, got) {
		t.Errorf("servers of the first table are %v, want %v", got, want)
	}
}

func TestAListenerWaitsForItsResources(t *testing.T) {
	r := resources(t)
	r.Listeners = append(r.Listeners, listener(t, tlsListener))
	table := compile(t, r, nil)
	if want := []string{"Secret cert"}; !cmp.Equal(want, table.Missing) || table.Listeners["0.0.0.0:80"] == nil || table.Listeners["0.0.0.0:443"] != nil {
		t.Errorf("missing %v with the listeners %v", table.Missing, table.Listeners)
	}
	// An open listener keeps its configuration.
	r.Listeners = []*listenerv3.Listener{listener(t, strings.ReplaceAll(plainListener, "MANAGER", strings.Replace(manager, "route_config_name: http", "route_config_name: new", 1)))}
	changed := compile(t, r, table)
	if want := []string{"RouteConfiguration new"}; !cmp.Equal(want, changed.Missing) || changed.Listeners["0.0.0.0:80"] != table.Listeners["0.0.0.0:80"] {
		t.Errorf("missing %v with the listeners %v", changed.Missing, changed.Listeners)
	}
}

func TestEndpointsByHealth(t *testing.T) {
	var all []string
	for _, status := range []string{"UNKNOWN", "HEALTHY", "DRAINING", "UNHEALTHY", "TIMEOUT"} {
		all = append(all, "{health_status: "+status+", endpoint: {address: {socket_address: {address: '::1', port_value: "+string(rune('1'+len(all)))+"}}}}")
	}
	r := &Resources{Endpoints: []*endpointv3.ClusterLoadAssignment{parse(t, &endpointv3.ClusterLoadAssignment{}, "{cluster_name: llm, endpoints: [{lb_endpoints: ["+strings.Join(all, ", ")+"]}]}")}}
	want := []Server{{Address: "[::1]:1"}, {Address: "[::1]:2"}, {Address: "[::1]:3", Draining: true}}
	if diff := cmp.Diff(want, compile(t, r, nil).Endpoints["llm"].Servers); diff != "" {
		t.Errorf("servers (-want +got):\n%s", diff)
	}
}

func TestForward(t *testing.T) {
	r := routes(t, `
name: http
most_specific_header_mutations_wins: true
virtual_hosts:
- name: all
  domains: ["*"]
  routes:
  - name: weighted
    match: {path: /weighted}
    request_headers_to_remove: [x-old]
    request_headers_to_add:
    - {header: {key: x-new, value: "100%%"}, append_action: OVERWRITE_IF_EXISTS_OR_ADD}
    - {header: {key: x-more, value: b}, append_action: APPEND_IF_EXISTS_OR_ADD}
    route:
      cluster_not_found_response_code: INTERNAL_SERVER_ERROR
      timeout: 3s
      retry_policy: {retry_on: "reset,retriable-status-codes", per_try_timeout: 2s, retriable_status_codes: [503]}
      host_rewrite_literal: new.example.com
      weighted_clusters: {clusters: [{name: a, weight: 90}, {name: b, weight: 10, request_headers_to_add: [{header: {key: x-more, value: c}, append_action: OVERWRITE_IF_EXISTS}]}, {name: none, weight: 0}]}
      request_mirror_policies: [{cluster: m, runtime_fraction: {default_value: {numerator: 25}}, disable_shadow_host_suffix_append: true}]
  - {name: defaults, match: {path: /defaults}, route: {cluster: a, request_mirror_policies: [{cluster: m}]}}
`)
	forward := func(path string) *Forward {
		return r.Match(httptest.NewRequest(http.MethodGet, path, http.NoBody), path).Forward
	}
	f := forward("/weighted")
	if f.Timeout != 3*time.Second || f.Retry.Timeout != 2*time.Second || f.Retry.Attempts != 1 || !f.Retry.Repeats(503) || f.Retry.Repeats(500) || f.UnknownClusterStatus != 500 || f.Host != "new.example.com" {
		t.Errorf("forward is %+v", f)
	}
	const requests = 10_000
	sent, mirrored := map[string]int{}, 0
	for range requests {
		sent[f.Destination().Cluster]++
		if f.Mirrors[0].Applies() {
			mirrored++
		}
	}
	// Ten standard deviations.
	if math.Abs(float64(sent["a"])-9000) > 300 || sent["a"]+sent["b"] != requests {
		t.Errorf("weights 90 and 10 sent %v of %d requests", sent, requests)
	}
	if math.Abs(float64(mirrored)-2500) > 433 {
		t.Errorf("%d of %d requests were copied, want 25%%", mirrored, requests)
	}
	for i, more := range [][]string{{"a", "b"}, {"c"}} {
		h := http.Header{"X-Old": {"1"}, "X-New": {"1", "2"}, "X-More": {"a"}, "X-Same": {"1"}}
		f.destinations[i].RequestHeaders.Apply(h)
		if diff := cmp.Diff(http.Header{"X-New": {"100%"}, "X-More": more, "X-Same": {"1"}}, h); diff != "" {
			t.Errorf("headers for %s (-want +got):\n%s", f.destinations[i].Cluster, diff)
		}
	}
	f = forward("/defaults")
	if f.Timeout != 15*time.Second || f.UnknownClusterStatus != 503 || f.Mirrors[0].Host("a:80") != "a-shadow:80" || !f.Mirrors[0].Applies() {
		t.Errorf("the defaults are not those of Envoy: %+v", f)
	}
}

func TestRefusedResources(t *testing.T) {
	host := func(routes string) string {
		return "{name: http, virtual_hosts: [{name: v, domains: ['*'], routes: [" + routes + "]}]}"
	}
	for name, tc := range map[string]struct {
		listener, routes, cluster, endpoints, secret string
		want                                         []string
	}{
		"other reasons for a retry": {
			routes: host("{match: {prefix: /}, route: {cluster: a, retry_policy: {retry_on: 5xx}}}"),
			want:   []string{`RouteConfiguration "http": VirtualHost "v": routes[0] "": retry_policy.retry_on is "5xx"; this proxy supports only reset,retriable-status-codes`},
		},
		"the configuration of an unknown filter": {
			routes: host("{match: {prefix: /}, direct_response: {status: 200}, typed_per_filter_config: {a: {'@type': type.googleapis.com/google.protobuf.Empty}}}"),
			want:   []string{`RouteConfiguration "http": VirtualHost "v": routes[0] "": typed_per_filter_config has "a"; this proxy supports only envoy.filters.http.cors`},
		},
		"a field without an implementation": {
			routes: host("{match: {prefix: /}, route: {cluster: a, hash_policy: [{header: {header_name: a}}]}}"),
			want:   []string{`RouteConfiguration "http": VirtualHost "v": routes[0] "": field route.hash_policy is not supported by this proxy; remove it`},
		},
		"a field without an implementation in an extension": {
			listener: strings.Replace(plainListener, "MANAGER", strings.Replace(manager, "stat_prefix: http", "stat_prefix: http, via: gangway", 1), 1),
			want:     []string{`Listener "http": filter_chains[0]: filters[0]: field via is not supported`},
		},
		"a field with an invalid value": {routes: "{name: http, virtual_hosts: [{name: v, domains: []}]}", want: []string{`Domains`}},
		"a regular expression":          {routes: host("{name: r, match: {safe_regex: {regex: '/a('}}, direct_response: {status: 200}}"), want: []string{`routes[0] "r": match.safe_regex: error parsing regexp`}},
		"a regular expression that ends its group": {
			routes: host("{match: {safe_regex: {regex: '/a)|(/b'}}, direct_response: {status: 200}}"), want: []string{"unexpected )"},
		},
		"a header with a variable": {
			routes: host("{match: {prefix: /}, response_headers_to_add: [{header: {key: a, value: '%PROTOCOL%'}}], direct_response: {status: 200}}"),
			want:   []string{`response_headers_to_add[0]: value "%PROTOCOL%" of header a`},
		},
		"the host as a header": {
			routes: host("{match: {prefix: /}, request_headers_to_add: [{header: {key: Host, value: a}}], direct_response: {status: 200}}"),
			want:   []string{`"Host" is not a header that can be changed; use host_rewrite_literal`},
		},
		"a domain in two hosts": {
			routes: "{name: http, virtual_hosts: [{name: a, domains: [a.b]}, {name: b, domains: [A.b]}]}", want: []string{`VirtualHost "b": domain "A.b" exists twice`},
		},
		"a domain with another wildcard": {routes: "{name: http, virtual_hosts: [{name: a, domains: ['*-a.b']}]}", want: []string{`domain "*-a.b" has a wildcard`}},
		"a cluster with another type":    {cluster: "{name: llm, type: STATIC, lb_policy: LEAST_REQUEST}", want: []string{`Cluster "llm": type is STATIC; this proxy supports only EDS`}},
		"an empty load balancing policy": {
			cluster: strings.Replace(cluster, "type: EDS", "type: EDS, load_balancing_policy: {}", 1), want: []string{`Cluster "llm": load_balancing_policy: policies is empty`},
		},
		"a name instead of an address": {
			endpoints: strings.Replace(endpoints, "10.0.0.1", "pod.example.com", 1), want: []string{`ClusterLoadAssignment "llm": address is TCP "pod.example.com"; use TCP and an IP address`},
		},
		"a certificate":                         {secret: "{name: cert, tls_certificate: {certificate_chain: {inline_string: a}, private_key: {inline_string: b}}}", want: []string{`Secret "cert": tls: failed to find any PEM data`}},
		"certificate authorities":               {secret: "{name: ca, validation_context: {trusted_ca: {inline_string: a}}}", want: []string{`Secret "ca": validation_context: trusted_ca has no certificate in PEM format`}},
		"certificate authorities of the system": {secret: "{name: ca, validation_context: {system_root_certs: {}}}", want: []string{`field validation_context.system_root_certs is not supported`}},
		"errors in several resources": {
			cluster: "{name: llm, type: STATIC, lb_policy: LEAST_REQUEST}", routes: host("{match: {safe_regex: {regex: '/a('}}, direct_response: {status: 200}}"),
			want: []string{`Cluster "llm"`, `RouteConfiguration "http"`},
		},
		"server names without TLS": {
			listener: strings.Replace(plainListener, "{filters", "{filter_chain_match: {server_names: [a]}, filters", 1), want: []string{"server_names needs TLS"},
		},
		"connections with a time-out": {
			listener: strings.Replace(plainListener, "MANAGER", strings.Replace(tcpProxy, "idle_timeout: 0s, ", "", 1), 1),
			want:     []string{`Listener "http": filter_chains[0]: filters[0]: this proxy supports only an idle_timeout of 0s; set it`},
		},
		"client certificates without authorities": {
			listener: strings.Replace(tlsListener, "SOCKET", strings.Replace(socket, "common_tls_context", "require_client_certificate: true, common_tls_context", 1), 1),
			want:     []string{"require_client_certificate needs a validation context"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := resources(t)
			if tc.listener != "" {
				r.Listeners = []*listenerv3.Listener{listener(t, tc.listener)}
			}
			if tc.routes != "" {
				r.Routes = []*routev3.RouteConfiguration{parse(t, &routev3.RouteConfiguration{}, tc.routes)}
			}
			if tc.cluster != "" {
				r.Clusters = []*clusterv3.Cluster{parse(t, &clusterv3.Cluster{}, tc.cluster)}
			}
			if tc.endpoints != "" {
				r.Endpoints = []*endpointv3.ClusterLoadAssignment{parse(t, &endpointv3.ClusterLoadAssignment{}, tc.endpoints)}
			}
			if tc.secret != "" {
				r.Secrets = []*tlsv3.Secret{parse(t, &tlsv3.Secret{}, tc.secret)}
			}
			_, err := Compile(r, nil)
			if err == nil {
				t.Fatal("the resources are accepted")
			}
			for _, want := range tc.want {
				if !strings.Contains(err.Error(), want) {
					t.Errorf("error %q does not contain %q", err, want)
				}
			}
		})
	}
	r := resources(t)
	r.Listeners = append(r.Listeners, listener(t, strings.Replace(plainListener, "name: http", "name: other", 1)))
	if _, err := Compile(r, nil); err == nil || !strings.Contains(err.Error(), `Listener "other": address 0.0.0.0:80 is used by Listener "http"; use another port`) {
		t.Errorf("two listeners with one address: %v", err)
	}
}

// A Cluster arrives before the Secrets that it needs.
func TestClustersWaitForTheirSecrets(t *testing.T) {
	cluster := func(socket string) []*clusterv3.Cluster {
		return []*clusterv3.Cluster{parse(t, &clusterv3.Cluster{}, "{name: llm, type: EDS, lb_policy: LEAST_REQUEST, eds_cluster_config: {eds_config: {ads: {}}}"+socket+"}")}
	}
	plain := compile(t, &Resources{Clusters: cluster("")}, nil)
	r := &Resources{Clusters: cluster(`, transport_socket: {name: tls, typed_config: {"@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext, sni: a, common_tls_context:
{combined_validation_context: {default_validation_context: {match_typed_subject_alt_names: [{san_type: DNS, matcher: {exact: a}}]}, validation_context_sds_secret_config: {name: ca}}}}}`)}
	if compile(t, r, nil).Clusters["llm"].TLS == nil {
		t.Error("a new cluster has no TLS")
	}
	waiting := compile(t, r, plain)
	if waiting.Clusters["llm"] != plain.Clusters["llm"] {
		t.Error("the last configuration of the cluster is not in force any more")
	}
	ca, _, err := certutil.GenerateSelfSignedCertKey("ca", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Secrets = []*tlsv3.Secret{parse(t, &tlsv3.Secret{}, "{name: ca, validation_context: {trusted_ca: {inline_string: "+strconv.Quote(string(ca))+"}}}")}
	complete := compile(t, r, waiting)
	if complete.Clusters["llm"].TLS == nil {
		t.Error("the cluster has no TLS when its Secret has arrived")
	}
	if compile(t, r, complete).Clusters["llm"] != complete.Clusters["llm"] {
		t.Error("the cluster was compiled again, but nothing changed")
	}
}
