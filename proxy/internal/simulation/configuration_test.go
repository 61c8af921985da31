package simulation

import (
	"encoding/json"
	"fmt"
	"time"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	endpointv3 "github.com/envoyproxy/go-control-plane/envoy/config/endpoint/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func (m *model) host() string { return m.Team + ".example.com" }

func (m *model) key() string { return demand.Key("ModelServing", m.Team, "llm") }

func (m *model) backendName() string { return fmt.Sprint(m.key(), "/", enginePort) }

// configuration returns that of a Gateway with a host for each model.
func (w *world) configuration() *ir.Snapshot {
	s := &ir.Snapshot{
		Listeners: []ir.Listener{{Port: 80, Chains: []ir.Chain{{Table: "http"}}}},
		Tables:    []ir.RouteTable{{Name: "http"}},
	}
	for _, d := range w.deployments {
		policy := d.tokenPolicy()
		route := &ir.Route{
			Name:     d.Team + "/llm/0/0",
			Match:    ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}},
			Backends: []ir.WeightedBackend{{Backend: d.backendName(), Weight: 1}},
			Filters:  []ir.FilterRef{{Name: policy.Name, Policy: policy.Policy}},
		}
		endpoints := ir.Endpoints{Backend: d.backendName()}
		for _, e := range d.routed() {
			endpoints.Addresses = append(endpoints.Addresses, ir.Endpoint{Address: e.ip, Port: enginePort})
		}
		s.Tables[0].Hosts = append(s.Tables[0].Hosts, ir.Host{Domain: d.host(), Routes: []*ir.Route{route}})
		s.Filters = append(s.Filters, policy)
		s.Backends = append(s.Backends, d.withSizing(d.backend(w.WithoutRules)))
		s.Endpoints = append(s.Endpoints, endpoints)
	}
	return s
}

func (m *model) backend(withoutRules bool) ir.Backend {
	settings := &balancing.Settings{Type: balancing.LeastRequest}
	if m.PrefixAware {
		settings.Type = balancing.PrefixAware
	}
	if !m.NoQueue {
		settings.Queue = balancing.Queue{
			RequestsPerServer: m.Slots, MaxWaiting: m.maxWaiting(), Timeout: m.queueTimeout(),
			ReservedPercent: m.ReservedPercent, ReservedFor: reservedForPriority,
		}
	}
	if withoutRules {
		settings.Outliers = balancing.DefaultOutliers
		settings.Outliers.MaxPercent = 0
	}
	if m.HealthCheck {
		settings.HealthCheck = balancing.HealthCheck{
			Generate: true, Interval: 3 * time.Second, Timeout: 2 * time.Second, HealthyThreshold: 1, UnhealthyThreshold: 3,
		}
	}
	b := ir.Backend{Name: m.backendName(), Protocol: ir.HTTP1, Model: true, Balancing: settings}
	if m.Engines == 0 {
		b.ScaleToZero = demand.Settings{Model: m.key(), Idle: time.Hour, Hold: m.queueTimeout(), MaxHeld: m.maxWaiting()}
	}
	return b
}

func (d *deployment) withSizing(b ir.Backend) ir.Backend {
	if d.StatedSlots == 0 {
		return b
	}
	flags := map[string]demand.Size{}
	for _, e := range d.routed() {
		flags[fmt.Sprint(e.ip, ":", enginePort)] = d.flag()
	}
	b.Balancing.Sizing = &balancing.Sizing{Flags: flags}
	if !d.NoQueue {
		b.Balancing.Queue.RequestsPerServer, b.Balancing.Queue.FollowsEngines = d.StatedSlots, true
	}
	return b
}

func (m *model) tokenPolicy() ir.Filter {
	config := tokenpolicy.Config{
		APIKeys: true, Scope: tokenpolicy.ScopeAPIKey, OnLimit: tokenpolicy.Reject,
		TokensPerMinute: int64(m.TokensPerMinute), ReservedOutputTokens: reservedOutputTokens,
		Clients: map[string]tokenpolicy.Terms{},
	}
	if m.SharedLimit {
		config.Scope = tokenpolicy.ScopeModel
	}
	if m.WaitOnLimit {
		config.OnLimit, config.QueueLength, config.QueueSeconds = tokenpolicy.Queue, 100, 60
	}
	keys := tokenpolicy.Keys{}
	for _, c := range m.Clients {
		keys[tokenpolicy.Hash(c.apiKey())] = c.Name
		config.Clients[c.Name] = tokenpolicy.Terms{Priority: new(int32(c.Priority)), MaxOpenRequests: int32(c.MaxOpenRequests)}
	}
	return ir.Filter{
		Name: tokenpolicy.Filter, Policy: "TokenPolicy/" + m.Team + "/clients",
		Config: must(json.Marshal(config)), Secret: must(json.Marshal(keys)),
	}
}

// resources returns a configuration as a data plane gets it from the control plane.
func resources(s *ir.Snapshot) *routing.Resources {
	r := &routing.Resources{}
	for _, set := range must(xds.Build(s)).Sets {
		for _, encoded := range set.Resources {
			switch resource := must(encoded.GetResource().UnmarshalNew()).(type) {
			case *clusterv3.Cluster:
				r.Clusters = append(r.Clusters, resource)
			case *endpointv3.ClusterLoadAssignment:
				r.Endpoints = append(r.Endpoints, resource)
			case *tlsv3.Secret:
				r.Secrets = append(r.Secrets, resource)
			case *routev3.VirtualHost:
				r.VirtualHosts = append(r.VirtualHosts, resource)
			case *listenerv3.Listener:
				r.Listeners = append(r.Listeners, resource)
			case *routev3.RouteConfiguration:
				r.Routes = append(r.Routes, resource)
			}
		}
	}
	return r
}
