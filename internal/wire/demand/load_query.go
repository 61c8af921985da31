package demand

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"
)

// Survey is the result of a load query: a snapshot of the load on each of a model's servers. The manager requests one
// before it scales a model down. The load on an individual server changes constantly, so reporting it regularly would
// cause a stream of writes to the API server.
type Survey struct {
	// Asked is when the manager made the load query. It serves only as the query's ID, so clocks are never compared.
	Asked time.Time `json:"asked"`
	// Servers contains the state of each server, except for servers that are healthy and idle. A proxy Pod keys it by
	// address, and the control plane keys it by Pod.
	Servers map[string]ServerState `json:"servers,omitempty"`
}

// ServerState is the state of one server in the result of a load query.
type ServerState struct {
	// Work is the number of sequences in flight on the server.
	Work int `json:"work,omitempty"`
	// Unresponsive is true if a proxy Pod avoids the server because the server fails requests or health checks.
	Unresponsive bool `json:"unresponsive,omitempty"`
}

// Answers reports whether s is the result of the load query that was made at the given time. The receiver can be nil.
func (s *Survey) Answers(asked time.Time) bool { return s != nil && s.Asked.Equal(asked) }

// Add merges one proxy Pod's view of a server into the result.
func (s *Survey) Add(server string, state ServerState) {
	if state == (ServerState{}) {
		return
	}
	if s.Servers == nil {
		s.Servers = map[string]ServerState{}
	}
	sum := s.Servers[server]
	s.Servers[server] = ServerState{Work: sum.Work + state.Work, Unresponsive: sum.Unresponsive || state.Unresponsive}
}

// Limit trims the result to at most n servers. It first drops the healthy servers with the least work, which then count
// as idle.
func (s *Survey) Limit(n int) {
	weight := func(server string) int {
		if s.Servers[server].Unresponsive {
			return math.MaxInt
		}
		return s.Servers[server].Work
	}
	heaviestFirst := slices.SortedFunc(maps.Keys(s.Servers), func(a, b string) int {
		return cmp.Or(cmp.Compare(weight(b), weight(a)), cmp.Compare(a, b))
	})
	for _, server := range heaviestFirst[min(n, len(heaviestFirst)):] {
		delete(s.Servers, server)
	}
}
