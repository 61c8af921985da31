// Package backendservers is the step of the translator that finds the servers of a backend. It is the only one that reads Pods and
// EndpointSlices, which change most often.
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

// Servers are those of one backend.
type Servers struct {
	// Addresses are those that are ready, and those that still serve while they terminate.
	Addresses []ir.Endpoint
	// Roles is nil without gatewayRef.prefillDecode. With it, the Addresses are the decode servers.
	Roles *balancing.PrefillDecode
	// Names is nil unless the servers of a model differ in their names.
	Names *balancing.Names
	// Ranks is nil unless some of them have data-parallel ranks.
	Ranks *balancing.Ranks
	// Versions is nil outside a rollout, and LostWorkers unless the node of a worker is unreachable.
	Versions    *balancing.Versions
	LostWorkers *balancing.LostWorkers
	// Count is for the limit of a Gateway.
	Count int
	// CannotActivate: the model scales to zero, and its Pods cannot be scheduled.
	CannotActivate bool
	// WaitsForQuota is true if the model scales to zero, and Kueue has not admitted any of its replicas.
	WaitsForQuota bool
}

// Finder finds servers. Each of its results is computed only for those who ask for it.
type Finder struct {
	Of func(backends.ID) *Servers
	// Checked returns the servers of a model that have served and still run, or nil if there are none.
	Checked func(backends.ModelPort) *balancing.Checked
	// Sizes returns what the Pods of a model say of their sizes.
	Sizes func(backends.ModelPort) *Sizes
}

// New adds the step.
func New(c *objectindex.Cluster, all *backends.Backends) *Finder {
	lineupOf := memo.Func(c.Graph, func(of backends.ModelPort) modelbackends.ServedRevisions { return lineup(c, of) })
	ranksAt := memo.Func(c.Graph, func(of backends.ModelPort) ranks { return ranksOf(c, of, lineupOf(of)) })
	standingAt := memo.Func(c.Graph, func(of backends.ModelPort) endpointState { return endpointStateOf(c, of, lineupOf(of), ranksAt(of)) })
	return &Finder{
		Of: memo.Func(c.Graph, func(id backends.ID) *Servers {
			b := all.Get(id)
			if b == nil {
				return &Servers{}
			}
			s := serversOf(c, b, lineupOf, ranksAt)
			if b.OfModel.Model.IsModel() {
				return s.withStanding(standingAt(b.OfModel))
			}
			return s
		}),
		Checked: memo.Func(c.Graph, func(of backends.ModelPort) *balancing.Checked { return checked(c, of, lineupOf(of), ranksAt(of)) }),
		Sizes:   memo.Func(c.Graph, func(of backends.ModelPort) *Sizes { return statedSizes(c, of, lineupOf(of), ranksAt(of)) }),
	}
}

func serversOf(c *objectindex.Cluster, b *backends.Backend, lineupOf func(backends.ModelPort) modelbackends.ServedRevisions, ranksAt func(backends.ModelPort) ranks) *Servers {
	s := &Servers{}
	if b.Service != (objectindex.Ref{}) {
		s.Addresses = serviceEndpoints(c.EndpointSlices.Get(b.Service), b)
	} else {
		s.Addresses = podEndpoints(servingPods(c, b), b.PodPorts)
	}
	if b.OfModel.Model.IsModel() {
		l, r := lineupOf(b.OfModel), ranksAt(b.OfModel)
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

// endpoints have whether they are draining.
type endpoints map[ir.Endpoint]bool

// add adds a server. If it is there already, it is draining only if both are.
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
