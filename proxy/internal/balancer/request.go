package balancer

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/engines/dataparallel"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Affinity holds the properties of a request that restrict it to certain servers, or make it prefer them.
type Affinity struct {
	// Pinned is the hash of the server address that a stored response (of the Responses API) refers to. Session is the
	// hash of the server address that a session refers to. Key is the hash for consistent hashing. If any of them is
	// set, only one server is acceptable. If the address has several data-parallel ranks, the balancer chooses among
	// the ranks.
	Pinned, Session, Key uint64
	// Response is the hash of the stored response ID that a Pinned request refers to. It identifies the rank that
	// generated the response.
	Response uint64
	// Rank is set if the client has asked for a specific data-parallel rank.
	Rank dataparallel.Choice
	// Name is the requested model name. It excludes the servers that would reject that name.
	Name modelrenames.Name
	// Prompt is the request's prompt, if it has one. A server that has cached its prefix is worth a short wait.
	Prompt *prefix.Prompt
}

// Request holds everything about a request that affects the choice of a server.
type Request struct {
	*Affinity
	// Preferred lists the addresses that an endpoint picker has named. Addresses that are not in the backend are
	// ignored.
	Preferred []string
	// First is the ID of a server that is preferred over equally healthy servers, or 0.
	First uint64
	// Tried lists the servers to skip, and TriedPrefill lists the prefill servers to skip.
	Tried, TriedPrefill []*Record
	// AvoidsFailing is true if a server has failed the request for an unknown reason. The request then has only one
	// more attempt, so it avoids servers with recent failures.
	AvoidsFailing bool
	// IsPart is true if the request is one part of a prompt list whose later parts may be delayed while the quarantine
	// isolates the list.
	IsPart bool
	// SlotsAt is the ID of the server on which the queue has given the request slots, or 0. Work holds these slots.
	SlotsAt uint64
	Work    *load.Work
}

// scope restricts a pick to the servers that can serve a request, by model name and data-parallel rank. The zero value
// includes all servers.
type scope struct {
	names *modelrenames.Subset
	rank  dataparallel.Choice
}

func (p *Picker) scopeOf(a *Affinity) scope { return scope{p.serversForName(a), a.Rank} }

func (within scope) has(s *Server) bool {
	return within.names.Has(s.Address) && (!within.rank.Made || within.rank.Allows(s.Rank, len(s.port.records)))
}

// serversForName returns the servers that serve the requested model name, or nil if there is no restriction. During a
// rollout, servers can serve different names; package modelrenames defines the rules. A pinned request has no choice of
// server, so its name is ignored.
func (p *Picker) serversForName(a *Affinity) *modelrenames.Subset {
	if a.Pinned != 0 {
		return nil
	}
	return p.config.Names.Servers(a.Name)
}

// LacksName reports whether the backend has servers, but none of them serves the requested model name.
func (p *Picker) LacksName(a *Affinity) bool {
	subset := p.serversForName(a)
	return len(p.config.Servers) > 0 && !slices.ContainsFunc(p.config.Servers, func(s Server) bool { return subset.Has(s.Address) })
}

// NameAvoids reports whether the requested model name excludes the server whose address has the given hash.
func (p *Picker) NameAvoids(a *Affinity, address uint64) bool {
	subset := p.serversForName(a)
	return subset != nil && slices.ContainsFunc(p.config.Servers, func(s Server) bool { return s.port.id == address && !subset.Has(s.Address) })
}
