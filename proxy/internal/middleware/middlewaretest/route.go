package middlewaretest

import (
	"fmt"
	"strings"
	"testing"

	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/proxy/routing"
)

// listenerYAML is an xDS listener whose port is never opened. It is needed because a routing.Table exposes its routes
// only through a listener.
const listenerYAML = `
name: http
address: {socket_address: {address: 127.0.0.1, port_value: 8080}}
filter_chains:
- filters:
  - name: manager
    typed_config:
      "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
      stat_prefix: http
      rds: {route_config_name: routes, config_source: {ads: {}}}
`

const routesYAML = `
name: routes
virtual_hosts:
- name: all
  domains: ["*"]
  routes:
  - name: team/model/0/0
    match: {prefix: /}
    route: {cluster: %s, %s}
`

// compileRoute builds the test route from xDS, because only package routing can set a route's destinations, rewrites
// and retries.
func compileRoute(t testing.TB, settings []string) *routing.Route {
	t.Helper()
	listener, routes := &listenerv3.Listener{}, &routev3.RouteConfiguration{}
	parse(t, listenerYAML, listener)
	parse(t, fmt.Sprintf(routesYAML, Cluster, strings.Join(settings, ", ")), routes)
	table, err := routing.Compile(&routing.Resources{
		Listeners: []*listenerv3.Listener{listener},
		Routes:    []*routev3.RouteConfiguration{routes},
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return table.Listeners["127.0.0.1:8080"].Chain("").Routes.Match(Post("/", ""), "/")
}

func parse(t testing.TB, text string, into proto.Message) {
	t.Helper()
	data, err := yaml.YAMLToJSON([]byte(text))
	if err == nil {
		err = protojson.Unmarshal(data, into)
	}
	if err != nil {
		t.Fatalf("%v in:%s", err, text)
	}
}
