package queue

import (
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Servers is the queue's view of a backend's servers. It reports which servers are usable, and chooses among them.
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
	// Choose returns the ID of the server for a request, or 0 if any server is fine. The second result is true if the
	// request must go to that server, regardless of the server's Offer. Otherwise the server is one of those on offer.
	Choose(a balancer.Affinity, offer func(id uint64) balancer.Offer) (id uint64, only bool)
}

// oneServer implements Servers for a Limit, which is modeled as a single server.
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

// server is a usable server, together with the requests that are waiting specifically for it.
type server struct {
	balancer.Usable
	// index is the server's position in demand.Share.Servers. It is not valid for an ejected server that awaits its
	// probe (one request that tests whether it has recovered).
	index int
	// tied holds the requests that can use only this server. preferring holds the requests that prefer it but can go
	// elsewhere.
	tied, preferring line
	// keptFor is a request in one of the server's lines that has reached the front, but needs more slots than are free.
	// The server saves its slots for that request as they become free. Otherwise smaller requests would take each slot
	// and starve it.
	keptFor *Ticket
}

// firstInLines returns the requests that could start next on the server: s.keptFor, and the first request in each of
// the server's two waiting lines. Any of them can be nil.
func (s *server) firstInLines() [3]*Ticket {
	return [...]*Ticket{s.keptFor, s.tied.first(), s.preferring.first()}
}

// isKeptFrom reports whether the server's free slots are being saved for another request, so that t cannot use them.
// Only a request with a higher priority than that request can take them.
func (s *server) isKeptFrom(t *Ticket) bool {
	return s.keptFor != nil && s.keptFor != t && s.keptFor.Priority >= t.Priority
}
