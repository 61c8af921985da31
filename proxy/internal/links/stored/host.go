package stored

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Claim is what a sealed id says about its model, on a host with many. It selects a route, whose API client is needed to
// check the id.
type Claim struct {
	id       string
	previous bool
	at       location
	// SelectsModel is false if the body of the request names a model itself.
	SelectsModel bool
}

// Claim returns nil unless a request names a response by a sealed id. The Key and the body can be nil.
func (k *Key) Claim(method string, o *inference.Operation, p *payload.Request) *Claim {
	if k == nil {
		return nil
	}
	id := o.ResponseID
	if o.Stores {
		id = previousID(p)
	}
	if !concerns(method, o) || !isSealed(id) {
		return nil
	}
	_, at := k.peek(id)
	return &Claim{id: id, previous: o.Stores, at: at, SelectsModel: !o.Stores || p.Model == ""}
}

// Model returns the name under which the response was created, or "" for the default of the host. If that was an alias
// which has moved to another backend since, it returns a name of the backend that has the response.
func (c *Claim) Model(models []*routing.Model) string {
	// backends has one model of each: a host can have thousands of names, and anyone can send an id that matches none.
	backends := map[string]string{}
	for _, m := range models {
		if m.Name == "" || m.Route.Forward == nil {
			continue
		}
		for _, d := range m.Route.Forward.Destinations() {
			if backendHash(m.Name, d.Cluster) == c.at.backend {
				return m.Name
			}
			backends[d.Cluster] = cmp.Or(backends[d.Cluster], m.Name)
		}
	}
	for _, alias := range models {
		if request.Rules(alias.Route).Alias == "" {
			continue
		}
		for cluster, name := range backends {
			if backendHash(alias.Name, cluster) == c.at.backend {
				return name
			}
		}
	}
	return c.at.model
}

// IsAt reports whether a backend of a model has made the response, under any of its names.
func (c *Claim) IsAt(config *request.Config, m *routing.Model) bool {
	hasStoredIt := func(s routing.Server) bool { return shortHash(s.Address) == c.at.server }
	return m.Route.Forward != nil && slices.ContainsFunc(m.Route.Forward.Destinations(), func(d routing.Destination) bool {
		return backendHash(m.Name, d.Cluster) == c.at.backend || slices.ContainsFunc(config.Servers(d.Cluster), hasStoredIt)
	})
}

// NotFound returns the error for a Claim that leads to no route.
func (c *Claim) NotFound() error {
	return notFound(c.id, c.previous, reasonNoModel)
}
