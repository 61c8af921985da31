package queue

import (
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Servers knows the health of the servers of a backend, and balances their load.
type Servers interface {
	// AppendUsable appends the servers that should get requests now.
	AppendUsable(list []balancer.Usable) []balancer.Usable
	// AppendPrefill appends the prefill servers that should get requests now.
	AppendPrefill(list []*load.Server) []*load.Server
	// AppendPromptServers appends the servers that should process new prompts now. These are prefill servers if the backend has any.
	AppendPromptServers(list []*load.Server) []*load.Server
	// Uncached returns the size of the part of a prompt that must be prefilled if the request gets its slots on the given server. With
	// balancer.AnyServer, it returns the smallest size among all servers.
	Uncached(id uint64, prompt *prefix.Prompt) int
	// Choose returns the ID of the server for a request, or 0 if any will do. only says that no other server will do, whatever
	// its Offer. Otherwise the server is one of those that are offered.
	Choose(a balancer.Affinity, offer func(id uint64) balancer.Offer) (id uint64, only bool)
}

// oneServer is the Servers of a limit.
type oneServer struct{ *load.Server }

func (s oneServer) AppendUsable(list []balancer.Usable) []balancer.Usable {
	return append(list, balancer.Usable{Server: s.Server})
}

func (oneServer) AppendPrefill(list []*load.Server) []*load.Server { return list }

func (oneServer) AppendPromptServers(list []*load.Server) []*load.Server { return list }

func (oneServer) Uncached(uint64, *prefix.Prompt) int { return 0 }

func (s oneServer) Choose(balancer.Affinity, func(uint64) balancer.Offer) (id uint64, only bool) {
	return s.ID(), true
}

// server is a usable server with the requests that wait for it.
type server struct {
	balancer.Usable
	// index is its place in a demand.Share. A server that awaits its probe has no place there.
	index int
	// tied has the requests for which no other server will do, and preferring those that can still go elsewhere.
	tied, preferring line
	// keptFor is a request in one of these lines that has had its turn, but needs more slots than are free. The server keeps
	// its slots for that request as they become free. Otherwise light requests would take each, and starve it.
	keptFor *Ticket
}

// firstInLines returns the requests that can be the next on the server. Each can be nil.
func (s *server) firstInLines() [3]*Ticket {
	return [...]*Ticket{s.keptFor, s.tied.first(), s.preferring.first()}
}

// isKeptFrom reports whether the free slots are for another request. Only a higher priority can take them.
func (s *server) isKeptFrom(t *Ticket) bool {
	return s.keptFor != nil && s.keptFor != t && s.keptFor.Priority >= t.Priority
}
