package engines

import (
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/xds"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// dataPlane runs in the process of the test.
type dataPlane struct {
	*server
	proxy   *proxy.Proxy
	metrics *prometheus.Registry
}

func (s *server) address() string { return strings.TrimPrefix(s.url, "http://") }

func serve(t *testing.T, handler http.HandlerFunc) *server {
	s := httptest.NewServer(handler)
	t.Cleanup(s.Close)
	return &server{url: s.URL}
}

// configurationFor returns one route for all requests to a model with these servers.
func configurationFor(t *testing.T, servers ...*server) *ir.Snapshot {
	t.Helper()
	endpoints := ir.Endpoints{Backend: modelName}
	for _, s := range servers {
		at, err := netip.ParseAddrPort(s.address())
		if err != nil {
			t.Fatal(err)
		}
		endpoints.Addresses = append(endpoints.Addresses, ir.Endpoint{Address: at.Addr().String(), Port: int32(at.Port())})
	}
	route := &ir.Route{Name: "all", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}}, Backends: []ir.WeightedBackend{{Backend: modelName, Weight: 1}}}
	return &ir.Snapshot{
		Listeners: []ir.Listener{{Port: 80, Chains: []ir.Chain{{Table: "http"}}}},
		Tables:    []ir.RouteTable{{Name: "http", Hosts: []ir.Host{{Domain: "*", Routes: []*ir.Route{route}}}}},
		Backends:  []ir.Backend{{Name: modelName, Protocol: ir.HTTP1, Model: true, Balancing: &balancing.Settings{}}},
		Endpoints: []ir.Endpoints{endpoints},
	}
}

func startDataPlane(t *testing.T, config *ir.Snapshot) *dataPlane {
	t.Helper()
	return startLoggingDataPlane(t, config, nil)
}

func startLoggingDataPlane(t *testing.T, config *ir.Snapshot, log *proxy.AccessLog) *dataPlane {
	t.Helper()
	address := gangwaytesting.FreeAddress(t)
	d := &dataPlane{server: &server{url: "http://" + address}, metrics: prometheus.NewRegistry()}
	d.proxy = proxy.New(proxy.Options{Registry: d.metrics, AccessLog: log, Listen: func(string) (net.Listener, error) { return net.Listen("tcp", address) }})
	t.Cleanup(d.proxy.Close)
	d.apply(t, config)
	return d
}

func (d *dataPlane) apply(t *testing.T, config *ir.Snapshot) {
	t.Helper()
	built, err := xds.Build(config)
	if err != nil {
		t.Fatal(err)
	}
	var resources routing.Resources
	collect(t, built, &resources.Listeners)
	collect(t, built, &resources.Routes)
	collect(t, built, &resources.VirtualHosts)
	collect(t, built, &resources.Clusters)
	collect(t, built, &resources.Endpoints)
	collect(t, built, &resources.Secrets)
	if err := d.proxy.Apply(&resources); err != nil {
		t.Fatal(err)
	}
}

// sum adds up all series of a gauge or counter.
func (d *dataPlane) sum(t *testing.T, metric string) (sum int) {
	t.Helper()
	families, err := d.metrics.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() == metric {
			for _, series := range family.GetMetric() {
				sum += int(series.GetGauge().GetValue() + series.GetCounter().GetValue())
			}
		}
	}
	return sum
}

// collect decodes the resources of one type.
func collect[Resource any](t *testing.T, from *xds.Resources, into *[]Resource) {
	t.Helper()
	for _, set := range from.Sets {
		for _, encoded := range set.Resources {
			decoded, err := encoded.GetResource().UnmarshalNew()
			if err != nil {
				t.Fatal(err)
			}
			if resource, ok := decoded.(Resource); ok {
				*into = append(*into, resource)
			}
		}
	}
}
