// Command queues is the control plane of ../replay/queues.py. It reads its models from standard input, and ends when that is closed.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

type setup struct {
	Address string
	// Port is where the data planes listen.
	Port int32
	// Priorities are by client. The name of a client is also its key.
	Priorities map[string]int32
	Models     []model
}

// model has one engine. It has `queue: {}`, unless Slots is 0.
type model struct {
	Host   string
	Engine netip.AddrPort
	Slots  int
}

func main() {
	if err := run(os.Stdin); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(in io.Reader) error {
	var s setup
	if err := json.NewDecoder(in).Decode(&s); err != nil {
		return fmt.Errorf("read the setup: %w", err)
	}
	snapshot, err := s.snapshot()
	if err != nil {
		return err
	}
	resources, err := xds.Build(snapshot)
	if err != nil {
		return fmt.Errorf("configure the data planes: %w", err)
	}
	configurations := store.New(prometheus.NewRegistry())
	configurations.Publish(types.NamespacedName{Namespace: "ai", Name: "llm"}, resources)
	listener, err := net.Listen("tcp", s.Address)
	if err != nil {
		return err
	}
	server := discovery.New(configurations, logr.Discard(), prometheus.NewRegistry())
	server.Observer = &advisor{models: s.Models, planes: map[string]demand.Plane{}}
	go func() { _ = server.GRPC(nil).Serve(listener) }()
	_, err = io.Copy(io.Discard, in)
	return err
}

func (s setup) snapshot() (*ir.Snapshot, error) {
	policy, err := s.tokenPolicy()
	if err != nil {
		return nil, err
	}
	snapshot := &ir.Snapshot{
		Listeners: []ir.Listener{{Port: s.Port, Chains: []ir.Chain{{Table: "http"}}}},
		Tables:    []ir.RouteTable{{Name: "http"}},
		Filters:   []ir.Filter{policy},
	}
	for _, m := range s.Models {
		route := &ir.Route{
			Name: "ai/" + m.Host + "/0/0", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}},
			Backends: []ir.WeightedBackend{{Backend: m.Host, Weight: 1}}, Filters: []ir.FilterRef{{Name: policy.Name, Policy: policy.Policy}},
		}
		engine := ir.Endpoint{Address: m.Engine.Addr().String(), Port: int32(m.Engine.Port())}
		snapshot.Tables[0].Hosts = append(snapshot.Tables[0].Hosts, ir.Host{Domain: m.Host, Routes: []*ir.Route{route}})
		snapshot.Backends = append(snapshot.Backends, ir.Backend{Name: m.Host, Protocol: ir.HTTP1, Model: true, Balancing: m.balancing()})
		snapshot.Endpoints = append(snapshot.Endpoints, ir.Endpoints{Backend: m.Host, Addresses: []ir.Endpoint{engine}})
	}
	return snapshot, nil
}

func (m model) balancing() *balancing.Settings {
	if m.Slots == 0 {
		return nil
	}
	return &balancing.Settings{
		Queue:  balancing.Queue{RequestsPerServer: m.Slots, FollowsEngines: true, MaxWaiting: 2000, Timeout: 5 * time.Minute},
		Sizing: &balancing.Sizing{Flags: map[string]demand.Size{m.Engine.String(): {Slots: m.Slots, Origin: demand.VLLMFlag}}},
	}
}

func (s setup) tokenPolicy() (policy ir.Filter, err error) {
	config := tokenpolicy.Config{APIKeys: true, Scope: tokenpolicy.ScopeAPIKey, OnLimit: tokenpolicy.Reject, Clients: map[string]tokenpolicy.Terms{}}
	keys := tokenpolicy.Keys{}
	for client, priority := range s.Priorities {
		keys[tokenpolicy.Hash(client)], config.Clients[client] = client, tokenpolicy.Terms{Priority: &priority}
	}
	policy = ir.Filter{Name: tokenpolicy.Filter, Policy: "TokenPolicy/ai/clients"}
	policy.Config, err = json.Marshal(config)
	if err == nil {
		policy.Secret, err = json.Marshal(keys)
	}
	return policy, err
}

// advisor answers reports of load with the rules of the real control plane. It keeps them in memory instead of in Leases.
type advisor struct {
	models []model

	mu     sync.Mutex
	planes map[string]demand.Plane
}

func (*advisor) Report(discovery.Report) {}

func (*advisor) Disconnected(string) {}

func (a *advisor) Advise(_ context.Context, m *exchange.Message) (demand.Report, demand.Advice, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	var planes []demand.Plane
	for _, name := range slices.Sorted(maps.Keys(a.planes)) {
		planes = append(planes, a.planes[name])
	}
	advice := demand.Advice{}
	for _, each := range a.models {
		advice[each.Host] = demand.Advise(planes, m.Node, each.Host)
	}
	// A report is in the advice only from the next one on, as when it has passed the API server.
	report := demand.Report{}
	maps.Copy(report, m.Report)
	a.planes[m.Node] = demand.Plane{Name: m.Node, Report: report, CanReport: true}
	return report, advice, nil
}
