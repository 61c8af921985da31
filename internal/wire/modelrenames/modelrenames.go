// Package modelrenames decides which servers can get a request, and under which model name, while the revisions of a
// model serve different names.
//
// Suppose that a rollout renames the model from "first" to "second" and adds the adapter "sql":
//
//	a request for                  an old server       a new server
//	first                          gets it             is avoided
//	second, sql                    is avoided          gets it
//	an alias of first or second    gets it as first    gets it as second
//	an alias of sql                is avoided          gets it as sql
//	a name that no revision has    responds with 404   responds with 404
//
// If an alias resolved to an adapter before the rollout, an old server gets requests for the alias under that adapter's
// name.
//
// Some servers may serve more names than their flags list. Such a server gets a request for a name that only other
// revisions list, but only while no server that is known to serve the name is ready.
package modelrenames

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Name is the model name that a request asks for. It is zero if the name is unknown.
type Name struct {
	// Model is the name that the client sent or, if the client used an alias, the name to which the alias resolves.
	Model string
	// Alias is the alias that the client used, or empty. Written is the name that has replaced the alias in the
	// request. Written differs from Model if the alias's target changed while the request was waiting.
	Alias, Written string
}

// Subset is the set of a backend's servers that can serve a request. A nil Subset contains all servers.
type Subset struct {
	avoided map[string]bool
	// Ready is true if the Subset can serve the request without using a terminating server.
	Ready bool
}

// Has reports whether the server at an address can get the request.
func (s *Subset) Has(address string) bool { return s == nil || !s.avoided[address] }

// OfRoles returns a copy of the prefill and decode settings that lists only the servers in the Subset.
func (s *Subset) OfRoles(roles *balancing.PrefillDecode) *balancing.PrefillDecode {
	left := *roles
	left.Servers = slices.DeleteFunc(slices.Clone(roles.Servers), func(server balancing.Server) bool { return !s.Has(server.Address) })
	return &left
}

// Directory records which model names each server accepts, for one version of a backend cluster. It is nil while all
// servers accept the same names.
type Directory struct {
	revisions []balancing.Revision
	byAddress map[string]*balancing.Revision
	// listed has an entry for each name that some revision lists. unlisted is the entry for all other names.
	listed   map[string]entry
	unlisted entry
}

// entry describes which servers can get the requests for one model name.
type entry struct {
	// The servers field holds the servers that can get requests that use the name directly. forAlias holds the servers
	// that can get requests for an alias that resolves to the name.
	servers, forAlias *Subset
	// isModel is true if the name refers to the base model and not to an adapter, so that any other name of the base
	// model is equivalent.
	isModel bool
}

// OfBackend returns the Directory for a backend. ready lists the addresses of the backend's servers that are not
// terminating.
func OfBackend(settings *balancing.Settings, ready []string) *Directory {
	return New(settings.Names, func(s *Subset) bool {
		if settings.PrefillDecode != nil {
			return s.OfRoles(settings.PrefillDecode).CanServe()
		}
		return slices.ContainsFunc(ready, s.Has)
	})
}

// New builds a Directory from the names that each revision serves. It returns nil if names is nil. isReady computes the
// Ready field of each Subset.
func New(names *balancing.Names, isReady func(*Subset) bool) *Directory {
	if names == nil {
		return nil
	}
	d := &Directory{revisions: names.Revisions, byAddress: map[string]*balancing.Revision{}, listed: map[string]entry{}}
	for i := range d.revisions {
		r := &d.revisions[i]
		for _, address := range r.Servers {
			d.byAddress[address] = r
		}
		for _, name := range slices.Concat(r.Models, r.Adapters) {
			d.listed[name] = d.newEntry(name, isReady)
		}
	}
	if slices.ContainsFunc(d.revisions, func(r balancing.Revision) bool { return r.Others != balancing.RefusesOthers }) {
		d.unlisted.servers = d.without(func(r *balancing.Revision) bool { return r.Others == balancing.RefusesOthers }, isReady)
		d.unlisted.forAlias = d.unlisted.servers
	}
	return d
}

func (d *Directory) newEntry(name string, isReady func(*Subset) bool) entry {
	isAdapter := slices.ContainsFunc(d.revisions, func(r balancing.Revision) bool { return slices.Contains(r.Adapters, name) })
	knownFirst := func(needsName func(*balancing.Revision) bool) *Subset {
		known := d.without(func(r *balancing.Revision) bool { return needsName(r) && mayReject(r, name) }, isReady)
		if known == nil || known.Ready {
			return known
		}
		return d.without(func(r *balancing.Revision) bool { return needsName(r) && rejects(r, name) }, isReady)
	}
	return entry{
		servers: knownFirst(func(*balancing.Revision) bool { return true }),
		// An alias of the base model can go to any server, because each server gets the request under its own name for
		// the model.
		forAlias: knownFirst(func(r *balancing.Revision) bool { return isAdapter && r.StandIns[name] == "" }),
		isModel:  !isAdapter,
	}
}

// without returns the Subset that excludes the servers of the revisions that isAvoided selects. It returns nil if no
// server is excluded.
func (d *Directory) without(isAvoided func(*balancing.Revision) bool, isReady func(*Subset) bool) *Subset {
	s := &Subset{avoided: map[string]bool{}}
	for i := range d.revisions {
		if r := &d.revisions[i]; isAvoided(r) {
			for _, address := range r.Servers {
				s.avoided[address] = true
			}
		}
	}
	if len(s.avoided) == 0 {
		return nil
	}
	s.Ready = isReady(s)
	return s
}

func lists(r *balancing.Revision, name string) bool {
	return slices.Contains(r.Models, name) || slices.Contains(r.Adapters, name)
}

func rejects(r *balancing.Revision, name string) bool {
	return r.Others == balancing.RefusesOthers && !lists(r, name)
}

func mayReject(r *balancing.Revision, name string) bool {
	return (r.Others == balancing.RefusesOthers || r.Others == balancing.MayHaveOthers) && !lists(r, name)
}

// Servers returns the servers that can serve a request for the name, or nil if all servers can. Calls for the same name
// return the same pointer.
func (d *Directory) Servers(n Name) *Subset {
	if d == nil || n.Model == "" {
		return nil
	}
	e, isListed := d.listed[n.Model]
	if !isListed {
		e = d.unlisted
	}
	if n.Alias != "" {
		return e.forAlias
	}
	return e.servers
}

// Restriction returns n.Model if a revision lists that name, and only some servers can serve the request. Otherwise it
// returns "", so that clients cannot create an unbounded number of distinct results by inventing names.
func (d *Directory) Restriction(n Name) string {
	if d.Servers(n) == nil {
		return ""
	}
	if _, isListed := d.listed[n.Model]; !isListed {
		return ""
	}
	return n.Model
}

// Substitute returns the name under which the server at address serves the target of an alias, or "" if the name does
// not need to be changed. isCertain is false if the server might accept n.Model after all, which only its response can
// show.
func (d *Directory) Substitute(address string, n Name) (name string, isCertain bool) {
	if d == nil || n.Alias == "" {
		return "", false
	}
	r := d.byAddress[address]
	switch {
	case r == nil || !mayReject(r, n.Model):
		return "", false
	case r.StandIns[n.Model] != "":
		return r.StandIns[n.Model], r.Others == balancing.RefusesOthers
	case d.listed[n.Model].isModel && len(r.Models) > 0:
		return r.Models[0], r.Others == balancing.RefusesOthers
	}
	return "", false
}
