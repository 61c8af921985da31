package simulation

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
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
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const gatewayName = "gateway/llm"

func (m *model) policyName(name string) string {
	if m.IsNeighbor {
		name += "-of-" + m.Name
	}
	return "TokenPolicy/" + m.Team + "/" + name
}

func (m *model) key() string { return "ModelServing/" + m.Team + "/" + m.name() }

func (m *model) backendName() string { return fmt.Sprint(m.key(), "/", enginePort) }

// configuration returns the current configuration of the simulated Gateway, which has a host for each team.
func (w *world) configuration() *ir.Snapshot {
	s := &ir.Snapshot{
		Listeners: []ir.Listener{{Port: 80, Chains: []ir.Chain{{Table: "http"}}}},
		Tables:    []ir.RouteTable{{Name: "http"}},
		Filters:   []ir.Filter{{Name: balancing.ResponsesFilter, Policy: "Gateway/" + gatewayName, Secret: []byte("uid")}},
	}
	s.Filters = append(s.Filters, w.audit.filters()...)
	for _, d := range w.deployments {
		if d.Name == "" || d.IsNeighbor {
			s.Filters = append(s.Filters, d.tokenPolicy(w.KeepsUsage && !d.IsNeighbor))
			s.Filters = append(s.Filters, d.isolationFilters()...)
		}
		d.addRoutes(s)
		b := d.withPods(d.withSizing(d.backend(w.WithoutRules)))
		b.Balancing.Versions, b.Balancing.LostWorkers = d.published.versions, d.published.lostWorkers
		b.Balancing.NoQuarantine = d.published.noQuarantine
		s.Backends = append(s.Backends, b)
		s.Endpoints = append(s.Endpoints, ir.Endpoints{Backend: d.backendName(), Addresses: d.published.endpoints})
	}
	return s
}

// publishedState is the part of a model's configuration that changes during a run.
type publishedState struct {
	endpoints    []ir.Endpoint
	versions     *balancing.Versions
	lostWorkers  *balancing.LostWorkers
	noQuarantine bool
}

func (d *deployment) currentState(now time.Duration) publishedState {
	return publishedState{d.endpoints(), d.versions(now), d.lostWorkers(now), d.QuarantineOff.contains(now)}
}

func (d *deployment) endpoints() (all []ir.Endpoint) {
	for _, e := range d.listed() {
		all = append(all, ir.Endpoint{Address: e.ip, Port: enginePort, Draining: e.isLeaving})
	}
	return all
}

// withPods returns the backend with the engines' data-parallel ranks and their prefill and decode roles added.
func (d *deployment) withPods(b ir.Backend) ir.Backend {
	ranks, roles := map[string]balancing.PortRanks{}, &balancing.PrefillDecode{Protocol: balancing.VLLM}
	for _, e := range d.listed() {
		for i, p := range e.pods() {
			ranks[p.address()] = balancing.PortRanks{Engine: balancing.VLLM, Count: d.Ranks, Replica: p.name}
			role := []string{balancing.Decode, balancing.Prefill}[i]
			roles.Servers = append(roles.Servers, balancing.Server{Address: p.address(), Role: role, Group: "llm-0", Draining: e.isLeaving})
		}
	}
	if d.Ranks > 1 && len(ranks) > 0 {
		b.Balancing.Ranks = &balancing.Ranks{Ports: ranks}
	}
	if d.PrefillDecode {
		slices.SortFunc(roles.Servers, func(a, b balancing.Server) int { return strings.Compare(a.Address, b.Address) })
		b.Balancing.PrefillDecode = roles
	}
	return b
}

func (m *model) backend(withoutRules bool) ir.Backend {
	settings := &balancing.Settings{Type: balancing.LeastRequest, KeepAlive: m.KeepAlive, ShortPromptsFirst: m.ShortPromptsFirst}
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
	if m.Engines == 0 && !m.IsStopped || m.ScalesFromZero {
		b.ScaleToZero = demand.Settings{Model: m.key(), Idle: time.Hour, Hold: m.queueTimeout(), MaxHeld: m.maxWaiting()}
	}
	return b
}

func (d *deployment) withSizing(b ir.Backend) ir.Backend {
	if d.StatedSlots == 0 {
		return b
	}
	flags := map[string]demand.Size{}
	ofAllRanks := d.flag()
	ofAllRanks.Slots *= max(1, d.Ranks)
	for _, e := range d.listed() {
		for _, p := range e.pods() {
			flags[p.address()] = ofAllRanks
		}
	}
	if onlyThePickNeedsIt := d.NoQueue && d.MaxReplicas == 0; onlyThePickNeedsIt {
		b.Balancing.Stated = &balancing.Sizing{Flags: flags}
		return b
	}
	b.Balancing.Sizing = &balancing.Sizing{Flags: flags}
	if !d.NoQueue {
		b.Balancing.Queue.RequestsPerServer, b.Balancing.Queue.FollowsEngines = d.StatedSlots, true
	}
	return b
}

func (m *model) tokenPolicy(keepsUsage bool) ir.Filter {
	config := tokenpolicy.Config{
		APIKeys: true, Scope: tokenpolicy.ScopeAPIKey, OnLimit: tokenpolicy.Reject,
		TokensPerMinute: int64(m.TokensPerMinute), ReservedOutputTokens: reservedOutputTokens,
		MaxOutputTokens: int32(m.MaxOutputTokens), Clients: map[string]tokenpolicy.Terms{}, UserHeaders: map[string]string{},
	}
	if m.SharedLimit {
		config.Scope = tokenpolicy.ScopeModel
	}
	if m.WaitOnLimit {
		config.OnLimit, config.QueueLength, config.QueueSeconds = tokenpolicy.Queue, 100, cmp.Or(m.LimitSeconds, 60)
	}
	if keepsUsage {
		config.Spending = &spending.Rules{Gateway: gatewayName, Prices: m.Prices, ClientBudgets: map[string]*spending.Limit{}}
		config.Spending.UserBudgets.ClientBudgets = map[string]*spending.Limit{}
	}
	keys := tokenpolicy.Keys{}
	for _, c := range m.Clients {
		keys.Add(c.Name, tokenpolicy.Key{Hash: tokenpolicy.Hash(c.apiKey()), Disabled: c.Name == suspended})
		config.Clients[c.Name] = tokenpolicy.Terms{Priority: new(int32(c.Priority)), MaxOpenRequests: int32(c.MaxOpenRequests), MaxOutputTokens: int32(c.MaxOutputTokens)}
		for _, key := range m.keysOfUsers(c) {
			keys.Add(c.Name, key)
			config.UserHeaders[c.Name] = userHeader
		}
		if c.UserBudgetTokens > 0 {
			config.Spending.UserBudgets.ClientBudgets[c.Name] = &spending.Limit{Per: spending.Day, Tokens: int64(c.UserBudgetTokens), OnLimit: tokenpolicy.Reject}
		}
		for _, user := range c.listedUsers() {
			config.Spending.UserBudgets.Users.Add(c.Name, user, &spending.Limit{Per: spending.Day, Tokens: int64(c.ListedUserTokens), OnLimit: tokenpolicy.Reject})
		}
		if c.KeepsFreeModels {
			config.Spending.ClientBudgets[c.Name] = &thriftyBudget
		}
		if c.BudgetTokens > 0 {
			config.Spending.ClientBudgets[c.Name] = &spending.Limit{Per: spending.Day, Tokens: int64(c.BudgetTokens), OnLimit: tokenpolicy.Reject}
		}
	}
	return ir.Filter{
		Name: tokenpolicy.Filter, Policy: m.policyName("clients"),
		Config: must(json.Marshal(config)), Secret: must(json.Marshal(keys)),
	}
}

// resources converts a configuration to the xDS resources that a proxy Pod receives from the control plane.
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
