package demand

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"
)

// Survey is the state of a model's servers at one moment. The manager asks for one before it scales a model down. The work of
// a single server changes all the time, so regular reports of it would be a stream of writes to the API server.
type Survey struct {
	// Asked is when the manager asked. It only identifies the question, so no clocks are compared.
	Asked time.Time `json:"asked"`
	// Servers leaves out those that are healthy and idle. A data plane names their addresses, and the control plane their Pods.
	Servers map[string]ServerState `json:"servers,omitempty"`
}

// ServerState is what a Survey says of one server.
type ServerState struct {
	// Work is the number of its open sequences.
	Work int `json:"work,omitempty"`
	// Unresponsive is true if a data plane avoids the server, because it fails its requests or its health check.
	Unresponsive bool `json:"unresponsive,omitempty"`
}

// Answers reports whether a Survey, which can be nil, is the answer to a question.
func (s *Survey) Answers(asked time.Time) bool { return s != nil && s.Asked.Equal(asked) }

// Add adds what one data plane knows of a server.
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

// Limit keeps at most n servers. It drops the healthy ones with the least work, which then count as idle.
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
