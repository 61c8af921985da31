package discovery

import (
	"maps"
	"math/rand/v2"
	"testing"
	"time"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
)

// model is a data plane that uses new backends only when it acknowledges them, and new routes at once.
type model struct {
	t       *testing.T
	delta   bool
	state   map[string]map[string]*discoveryv3.Resource
	pending []*response
}

func (m *model) receive(r *response) {
	if r.typeURL == routes || r.typeURL == listeners {
		m.add(r)
	}
	current := m.state[r.typeURL]
	for _, name := range r.removed {
		delete(current, name)
	}
	if !m.delta && (r.typeURL == clusters || r.typeURL == listeners) {
		kept := map[string]bool{}
		for _, resource := range r.resources {
			kept[resource.GetName()] = true
		}
		maps.DeleteFunc(current, func(name string, _ *discoveryv3.Resource) bool { return !kept[name] })
	}
	m.pending = append(m.pending, r)
}

func (m *model) add(r *response) {
	for _, resource := range r.resources {
		m.state[r.typeURL][resource.GetName()] = resource
	}
}

// answer acknowledges one of the pending responses.
func (m *model) answer(s *session, i int) {
	r := m.pending[i]
	m.pending = append(m.pending[:i], m.pending[i+1:]...)
	m.add(r)
	s.handle(&request{typeURL: r.typeURL, nonce: r.nonce})
}

// check fails if a route uses a backend that the data plane does not have.
func (m *model) check() {
	for _, table := range m.state[routes] {
		configuration := &routev3.RouteConfiguration{}
		if err := table.GetResource().UnmarshalTo(configuration); err != nil {
			m.t.Fatal(err)
		}
		for _, c := range configuration.GetVirtualHosts()[0].GetRoutes()[0].GetRoute().GetWeightedClusters().GetClusters() {
			if m.state[clusters][c.GetName()] == nil || m.state[endpoints][c.GetName()] == nil {
				m.t.Fatalf("a route uses backend %s, which the data plane does not have", c.GetName())
			}
		}
	}
}

// At any speed of a data plane, and for any sequence of snapshots, all backends of its routes exist, and it has the last
// snapshot in the end.
func TestRoutesAlwaysHaveTheirBackends(t *testing.T) {
	for _, delta := range []bool{true, false} {
		for seed := range uint64(100) {
			random := rand.New(rand.NewPCG(seed, 0))
			s := newSession(delta)
			m := &model{t: t, delta: delta, state: map[string]map[string]*discoveryv3.Resource{}}
			for _, typeURL := range []string{clusters, endpoints, listeners, routes} {
				m.state[typeURL] = map[string]*discoveryv3.Resource{}
				s.handle(&request{typeURL: typeURL})
			}
			drain := func() {
				for r := s.next(time.Unix(1, 0)); r != nil; r = s.next(time.Unix(1, 0)) {
					m.receive(r)
					m.check()
				}
			}
			last := build(t, "a")
			for range 30 {
				if len(m.pending) > 0 && random.IntN(3) > 0 {
					m.answer(s, random.IntN(len(m.pending)))
				} else {
					backends := []string{"a", "b", "c", "d"}
					random.Shuffle(4, func(i, j int) { backends[i], backends[j] = backends[j], backends[i] })
					last = build(t, backends[:1+random.IntN(3)]...)
					sets, err := last.For(nil)
					if err != nil {
						t.Fatal(err)
					}
					s.publish(sets)
				}
				drain()
			}
			for len(m.pending) > 0 {
				m.answer(s, 0)
				drain()
			}
			sets, err := last.For(nil)
			if err != nil {
				t.Fatal(err)
			}
			for typeURL, set := range sets {
				if typeURL == resource.SecretType {
					continue
				}
				for _, want := range set.Resources {
					if got := m.state[typeURL][want.GetName()]; got.GetVersion() != want.GetVersion() {
						t.Errorf("seed %d: %s has version %q, want %q", seed, want.GetName(), got.GetVersion(), want.GetVersion())
					}
				}
				if extra := len(m.state[typeURL]) - len(set.Resources); extra > 0 && (delta || typeURL == clusters) {
					t.Errorf("seed %d: %d resources of %s were not removed", seed, extra, typeURL)
				}
			}
		}
	}
}
