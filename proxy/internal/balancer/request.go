package balancer

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/engines/dataparallel"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Affinity is what can tie a request to a server.
type Affinity struct {
	// Pinned and Session are hashes of addresses, and Key is the hash for consistent hashing. With any of them, only one server
	// will do. If the address has several data-parallel ranks, the balancer chooses among the ranks.
	Pinned, Session, Key uint64
	// Response is the hash of the id of the stored response that a Pinned request names. It leads to the rank that has made
	// the response.
	Response uint64
	// Rank is set if the client has chosen the rank.
	Rank dataparallel.Choice
	// Name keeps the request from the servers that refuse this name.
	Name modelrenames.Name
	// Prompt is worth a short wait.
	Prompt *prefix.Prompt
}

// Request is all that a pick depends on, besides the servers.
type Request struct {
	*Affinity
	// Preferred are the addresses that an endpoint picker has named. Those that the backend lacks are ignored.
	Preferred []string
	// First is the ID of a server that goes before its equals, or 0.
	First uint64
	// Tried are the servers that are skipped, and TriedPrefill the prefill servers that are skipped.
	Tried, TriedPrefill []*Record
	// AvoidsFailing says that the request has failed at a server for an unknown reason, and so has only one more try.
	AvoidsFailing bool
	// IsPart says that the request is a part of a list of prompts whose later parts can be held back by a quarantine trial.
	IsPart bool
	// SlotsAt is the ID of the server on which the queue has given the request slots, or 0. Work holds these slots.
	SlotsAt uint64
	Work    *load.Work
}

// scope has the servers that can answer a request. The zero value has all.
type scope struct {
	names *modelrenames.Subset
	rank  dataparallel.Choice
}

func (p *Picker) scopeOf(a *Affinity) scope { return scope{p.serversForName(a), a.Rank} }

func (within scope) has(s *Server) bool {
	return within.names.Has(s.Address) && (!within.rank.Made || within.rank.Allows(s.Rank, len(s.port.records)))
}

// serversForName returns the servers that know the name of a request's model. During a rollout, servers can differ in their
// names, and package modelrenames has the rules for that. A pinned request has no choice, so its name does not matter.
func (p *Picker) serversForName(a *Affinity) *modelrenames.Subset {
	if a.Pinned != 0 {
		return nil
	}
	return p.config.Names.Servers(a.Name)
}

// LacksName reports whether the backend has servers, but none of them knows the name of a request's model.
func (p *Picker) LacksName(a *Affinity) bool {
	subset := p.serversForName(a)
	return len(p.config.Servers) > 0 && !slices.ContainsFunc(p.config.Servers, func(s Server) bool { return subset.Has(s.Address) })
}

// NameAvoids reports whether the name of a request's model keeps it from the address with a hash.
func (p *Picker) NameAvoids(a *Affinity, address uint64) bool {
	subset := p.serversForName(a)
	return subset != nil && slices.ContainsFunc(p.config.Servers, func(s Server) bool { return s.port.id == address && !subset.Has(s.Address) })
}
