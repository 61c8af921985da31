//go:build linux

package main

import (
	"fmt"
	"net"
	"net/netip"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// serveControlPlane configures Gangway's proxies with one model, and relays their notices. Other routers do not use it.
func serveControlPlane(s setup) error {
	resources, err := xds.Build(snapshotOf(s))
	if err != nil {
		return fmt.Errorf("configure the data planes: %w", err)
	}
	configurations := store.New(prometheus.NewRegistry())
	configurations.Publish(types.NamespacedName{Namespace: "ai", Name: "llm"}, resources)
	listener, err := net.Listen("tcp", s.ControlPlane)
	if err != nil {
		return err
	}
	server := discovery.New(configurations, logr.Discard(), prometheus.NewRegistry()).GRPC(nil)
	go func() { _ = server.Serve(listener) }()
	return nil
}

func snapshotOf(s setup) *ir.Snapshot {
	backend, endpoints := ir.Backend{Name: model, Protocol: ir.HTTP1, Model: true}, ir.Endpoints{Backend: model}
	ranks := &balancing.Ranks{Ports: map[string]balancing.PortRanks{}}
	for _, port := range s.Engines.Ports {
		address := netip.MustParseAddrPort(port)
		endpoints.Addresses = append(endpoints.Addresses, ir.Endpoint{Address: address.Addr().String(), Port: int32(address.Port())})
		ranks.Ports[port] = balancing.PortRanks{Engine: balancing.VLLM, Count: s.Engines.Ranks, Replica: port}
	}
	backend.Balancing = &balancing.Settings{ShortPromptsFirst: s.ShortPromptsFirst}
	if s.Engines.Ranks > 1 {
		backend.Balancing.Ranks = ranks
	}
	route := &ir.Route{
		Name: "ai/llm/0/0", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}},
		Backends: []ir.WeightedBackend{{Backend: model, Weight: 1}},
	}
	return &ir.Snapshot{
		Listeners: []ir.Listener{{Port: int32(netip.MustParseAddrPort(s.Replicas[0].Address).Port()), Chains: []ir.Chain{{Table: "http"}}}},
		Tables:    []ir.RouteTable{{Name: "http", Hosts: []ir.Host{{Domain: "*", Routes: []*ir.Route{route}}}}},
		Backends:  []ir.Backend{backend},
		Endpoints: []ir.Endpoints{endpoints},
	}
}
