// Package modelrenames decides which servers get a request, and under which name, while the revisions of a model differ in their names.
//
// Say that a rollout renames the model from "first" to "second" and adds the adapter "sql":
//
//	a request for                    an old server       a new server
//	first                            gets it             is avoided
//	second, sql                      is avoided          gets it
//	an alias of first or second      gets it as first    gets it as second
//	an alias of sql                  is avoided          gets it as sql
//	a name that no revision has      answers with 404    answers with 404
//
// If an alias stood for an adapter before the rollout, an old server gets it as that adapter.
//
// Some servers may have more names than their flags list. Such a server gets a name that another revision lists only while no
// server that is known to have the name is ready.
package modelrenames

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Name is the model that a request asks for. It is zero if that is not known.
type Name struct {
	// Model is the name of the client, or what its Alias stands for.
	Model string
	// Alias is empty unless the client has used one. Then Written is the name that the request has in its place. It is not the
	// Model if the alias has got another meaning while the request waited.
	Alias, Written string
}

// Subset is the servers that can answer a request. A nil Subset has all.
type Subset struct {
	avoided map[string]bool
	// Ready says that the request can be answered without a server that is terminating.
	Ready bool
}

// Has reports whether the server at an address can get the request.
func (s *Subset) Has(address string) bool { return s == nil || !s.avoided[address] }

// OfRoles returns the settings of prefill and decode with only the servers of the Subset.
func (s *Subset) OfRoles(roles *balancing.PrefillDecode) *balancing.PrefillDecode {
	left := *roles
	left.Servers = slices.DeleteFunc(slices.Clone(roles.Servers), func(server balancing.Server) bool { return !s.Has(server.Address) })
	return &left
}

// Directory has the names of the servers of one version of a cluster. It is nil while all servers are alike.
type Directory struct {
	revisions []balancing.Revision
	byAddress map[string]*balancing.Revision
	// listed has the names that some revision lists, and unlisted stands for all others.
	listed   map[string]entry
	unlisted entry
}

// entry is what holds for one name.
type entry struct {
	// servers get the name itself, and forAlias an alias of it.
	servers, forAlias *Subset
	// isModel says that the name is that of the model itself, so that any other name of the model means the same.
	isModel bool
}

// OfBackend returns the Directory of a backend. ready has the addresses of its servers that are not terminating.
func OfBackend(settings *balancing.Settings, ready []string) *Directory {
	return New(settings.Names, func(s *Subset) bool {
		if settings.PrefillDecode != nil {
			return s.OfRoles(settings.PrefillDecode).CanServe()
		}
		return slices.ContainsFunc(ready, s.Has)
	})
}

// New returns nil for nil. isReady computes Subset.Ready.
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
		known := d.without(func(r *balancing.Revision) bool { return needsName(r) && mayRefuse(r, name) }, isReady)
		if known == nil || known.Ready {
			return known
		}
		return d.without(func(r *balancing.Revision) bool { return needsName(r) && refuses(r, name) }, isReady)
	}
	return entry{
		servers: knownFirst(func(*balancing.Revision) bool { return true }),
		// An alias of the model itself avoids no server, because each gets its own name.
		forAlias: knownFirst(func(r *balancing.Revision) bool { return isAdapter && r.StandIns[name] == "" }),
		isModel:  !isAdapter,
	}
}

// without returns the servers that are left without some revisions.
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

func refuses(r *balancing.Revision, name string) bool {
	return r.Others == balancing.RefusesOthers && !lists(r, name)
}

func mayRefuse(r *balancing.Revision, name string) bool {
	return (r.Others == balancing.RefusesOthers || r.Others == balancing.MayHaveOthers) && !lists(r, name)
}

// Servers returns those that can answer a request. Requests for one name get the same pointer.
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

// Restriction returns the Model if a revision lists it, and only some servers can answer the request. Otherwise it returns "",
// so that clients cannot make up further results.
func (d *Directory) Restriction(n Name) string {
	if d.Servers(n) == nil {
		return ""
	}
	if _, isListed := d.listed[n.Model]; !isListed {
		return ""
	}
	return n.Model
}

// Substitute returns the name that a server has for what an alias stands for, or "" if it needs no other. isCertain is false if
// only the server's answer can show that it refuses the Model.
func (d *Directory) Substitute(address string, n Name) (name string, isCertain bool) {
	if d == nil || n.Alias == "" {
		return "", false
	}
	r := d.byAddress[address]
	switch {
	case r == nil || !mayRefuse(r, n.Model):
		return "", false
	case r.StandIns[n.Model] != "":
		return r.StandIns[n.Model], r.Others == balancing.RefusesOthers
	case d.listed[n.Model].isModel && len(r.Models) > 0:
		return r.Models[0], r.Others == balancing.RefusesOthers
	}
	return "", false
}
