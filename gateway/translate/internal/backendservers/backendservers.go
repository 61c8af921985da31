// Package backendservers is the translation step that finds the servers of each backend. Pods and EndpointSlices change
// more often than other objects, so reading their addresses is confined to this step.
package backendservers

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Servers describes the servers of one backend.
type Servers struct {
	// Addresses lists the servers that are ready, and the servers that still serve while they terminate.
	Addresses []ir.Endpoint
	// Roles lists the prefill and decode servers of a model with gatewayRef.prefillDecode, and is otherwise nil. If it
	// is set, Addresses contains only the decode servers.
	Roles *balancing.PrefillDecode
	// Names records which model names each server serves. It is nil unless the model's servers differ in their names.
	Names *balancing.Names
	// Ranks describes the servers' data-parallel ranks. It is nil if no server has ranks.
	Ranks *balancing.Ranks
	// Versions identifies the new and the failed servers during a rollout, and is otherwise nil. LostWorkers lists the
	// servers with a worker Pod on an unreachable node, and is nil if there are none.
	Versions    *balancing.Versions
	LostWorkers *balancing.LostWorkers
	// Count is the number of servers that count toward the Gateway's endpoint limit.
	Count int
	// CannotActivate is true if the model scales to zero, has no active server, and its Pods cannot be scheduled.
	CannotActivate bool
	// WaitsForQuota is true if the model scales to zero, and Kueue has not admitted any of its replicas.
	WaitsForQuota bool
}

// Finder finds the servers of backends. Each result is computed on demand and cached.
type Finder struct {
	Of func(backends.ID) *Servers
	// Checked returns the servers that a model's health checks must cover: those that have served and are still
	// running. It returns nil if there are none.
	Checked func(backends.ModelPort) *balancing.Checked
	// Sizes returns the capacity of each of a model's servers, which it reads from the engine flags in the server's
	// Pod.
	Sizes func(backends.ModelPort) *Sizes
}

// New adds the translation step that finds each backend's servers.
func New(c *objectindex.Cluster, all *backends.Backends) *Finder {
	servedRevisionsOf := memo.Func(c.Graph, func(of backends.ModelPort) modelbackends.ServedRevisions { return servedRevisions(c, of) })
	ranksAt := memo.Func(c.Graph, func(of backends.ModelPort) ranks { return ranksOf(c, of, servedRevisionsOf(of)) })
	stateAt := memo.Func(c.Graph, func(of backends.ModelPort) endpointState {
		return endpointStateOf(c, of, servedRevisionsOf(of), ranksAt(of))
	})
	return &Finder{
		Of: memo.Func(c.Graph, func(id backends.ID) *Servers {
			b := all.Get(id)
			if b == nil {
				return &Servers{}
			}
			s := serversOf(c, b, servedRevisionsOf, ranksAt)
			if b.OfModel.Model.IsModel() {
				return s.withEndpointState(stateAt(b.OfModel))
			}
			return s
		}),
		Checked: memo.Func(c.Graph, func(of backends.ModelPort) *balancing.Checked {
			return checked(c, of, servedRevisionsOf(of), ranksAt(of))
		}),
		Sizes: memo.Func(c.Graph, func(of backends.ModelPort) *Sizes { return statedSizes(c, of, servedRevisionsOf(of), ranksAt(of)) }),
	}
}

func serversOf(c *objectindex.Cluster, b *backends.Backend, servedRevisionsOf func(backends.ModelPort) modelbackends.ServedRevisions, ranksAt func(backends.ModelPort) ranks) *Servers {
	s := &Servers{}
	if b.Service != (objectindex.Ref{}) {
		s.Addresses = serviceEndpoints(c.EndpointSlices.Get(b.Service), b)
	} else {
		s.Addresses = podEndpoints(servingPods(c, b), b.PodPorts)
	}
	if b.OfModel.Model.IsModel() {
		l, r := servedRevisionsOf(b.OfModel), ranksAt(b.OfModel)
		if l.Ports != nil {
			s.Addresses = atOwnPorts(s.Addresses, c.PodsOfModel(b.OfModel.Model), l.Ports)
		}
		s.Addresses, s.Names, s.Ranks = r.endpoints(s.Addresses), r.names(l.Names), r.all
	}
	s.Count = len(s.Addresses)
	if b.OfModel.Disaggregated {
		s.Roles = prefillDecode(c, b.OfModel.Model, ranksAt(b.OfModel))
	}
	if s.Roles != nil {
		s.Count = max(s.Count, len(s.Roles.Servers))
	}
	if mustFinishDrain(c, b.OfModel.Model, s.Addresses) {
		s.Addresses = nil
	}
	if b.ScaleToZero.Model != "" && !hasActiveServer(s.Addresses) {
		pods := c.PodsOfModel(cmp.Or(b.Owner, b.OfModel.Model))
		s.CannotActivate, s.WaitsForQuota = modelbackends.AreUnschedulable(pods), modelbackends.AwaitQuota(pods)
	}
	return s
}

// endpoints is a set of servers. The value is true if the server is draining.
type endpoints map[ir.Endpoint]bool

// add adds a server to the set. A server that is added more than once is draining only if it was draining every time.
func (e endpoints) add(address string, port int32, draining bool) {
	server := ir.Endpoint{Address: address, Port: port}
	other, found := e[server]
	e[server] = draining && (!found || other)
}

func (e endpoints) list() []ir.Endpoint {
	list := make([]ir.Endpoint, 0, len(e))
	for server, draining := range e {
		server.Draining = draining
		list = append(list, server)
	}
	slices.SortFunc(list, func(a, b ir.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Address, b.Address), cmp.Compare(a.Port, b.Port))
	})
	return list
}
