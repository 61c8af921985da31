package queue

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/naming"
	"github.com/gangway-serving/gangway/proxy/internal/picking/ranks"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
)

// Servers knows the health of the servers of a backend, and balances their load.
type Servers interface {
	// AppendUsable appends the servers that should get requests now.
	AppendUsable(list []Usable) []Usable
	// Choose returns the ID of the server for a request, or 0 if any will do. only says that no other server will do, whatever
	// its Offer. Otherwise the server is one of those that are offered.
	Choose(a Affinity, offer func(id uint64) Offer) (id uint64, only bool)
}

// Usable is a server that should get requests.
type Usable struct {
	*load.Server
	// OnTrial says that it has failed, and gets one request to show that it has recovered.
	OnTrial bool
}

// Offer is what the queue tells the balancer of one server, for one request.
type Offer struct {
	// Now says that the request can begin there. ForPrompt says that it may go there for the sake of the cache, even if it
	// has to wait.
	Now, ForPrompt bool
	// Waiting is the number of sequences that the server will get from the queue.
	Waiting int
	// SlotWait is how long it is expected to take until these and the request have slots there.
	SlotWait time.Duration
}

// Affinity is what can tie a request to a server.
type Affinity struct {
	// Pinned and Session are hashes of addresses, and Key is that of consistent hashing. With them, only one server will do. If
	// the address has several data-parallel ranks, the balancer says which.
	Pinned, Session, Key uint64
	// Response is the hash of the id of the stored response that a Pinned request names. It leads to the rank that has made that.
	Response uint64
	// Rank is set if the client has chosen the rank.
	Rank ranks.Choice
	// Name keeps the request from the servers that refuse it.
	Name naming.Name
	// Prompt is worth a short wait.
	Prompt *prefix.Prompt
}

// oneServer is the Servers of a limit.
type oneServer struct{ *load.Server }

func (s oneServer) AppendUsable(list []Usable) []Usable {
	return append(list, Usable{Server: s.Server})
}

func (s oneServer) Choose(Affinity, func(uint64) Offer) (id uint64, only bool) { return s.ID(), true }

// server is a usable server with the requests that wait for it.
type server struct {
	Usable
	// index is its place in a demand.Share. A server on trial has none.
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
