// Package dataplane runs the proxy in a test's own process, without a control plane.
package dataplane

import (
	"net"
	"net/netip"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/xds"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Configuration returns one route that sends all requests to a model whose servers listen on the addresses.
func Configuration(t *testing.T, model string, addresses ...string) *ir.Snapshot {
	t.Helper()
	endpoints := ir.Endpoints{Backend: model}
	for _, address := range addresses {
		at, err := netip.ParseAddrPort(address)
		if err != nil {
			t.Fatal(err)
		}
		endpoints.Addresses = append(endpoints.Addresses, ir.Endpoint{Address: at.Addr().String(), Port: int32(at.Port())})
	}
	route := &ir.Route{Name: "all", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}}, Backends: []ir.WeightedBackend{{Backend: model, Weight: 1}}}
	return &ir.Snapshot{
		Listeners: []ir.Listener{{Port: 80, Chains: []ir.Chain{{Table: "http"}}}},
		Tables:    []ir.RouteTable{{Name: "http", Hosts: []ir.Host{{Domain: "*", Routes: []*ir.Route{route}}}}},
		Backends:  []ir.Backend{{Name: model, Protocol: ir.HTTP1, Model: true, Balancing: &balancing.Settings{}}},
		Endpoints: []ir.Endpoints{endpoints},
	}
}

// Start runs a proxy with one listener on a free address until the test ends.
func Start(t *testing.T, config *ir.Snapshot, options proxy.Options) (_ *proxy.Proxy, address string) {
	t.Helper()
	address = gangwaytesting.FreeAddress(t)
	options.Listen = func(string) (net.Listener, error) { return net.Listen("tcp", address) }
	p := proxy.New(options)
	t.Cleanup(p.Close)
	Apply(t, p, config)
	return p, address
}

// Apply replaces a proxy's configuration.
func Apply(t *testing.T, p *proxy.Proxy, config *ir.Snapshot) {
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
	if err := p.Apply(&resources); err != nil {
		t.Fatal(err)
	}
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
