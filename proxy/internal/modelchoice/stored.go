package modelchoice

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// A stored response stays with the model that has made it, whatever the weights say, and also if that model was a fallback.

// NameOfStored returns the name through which a client reaches the model that has stored its response. If that model has answered
// as a fallback, the client may not be allowed to ask for it by its own name.
func (c *Chooser) NameOfStored(req *request.Request, r *http.Request, id *responseid.ID) string {
	offered := req.Model.Offered
	name := c.creatorOf(id, offered)
	mayUse := func(m *routing.Model) bool {
		accounts, err := c.Accounts(req, m.Route, r)
		return err == nil && accounts.MayUse(m.Name)
	}
	i := slices.IndexFunc(offered, func(m *routing.Model) bool { return m.Name == name && c.hasStored(m, id) })
	if name == "" || i < 0 || mayUse(offered[i]) {
		return name
	}
	namespace := xdsname.RouteNamespace(offered[i].Route.Name)
	for _, m := range offered {
		if c.config.Rules(m.Route).Fallback == name && xdsname.RouteNamespace(m.Route.Name) == namespace && mayUse(m) {
			return m.Name
		}
	}
	return name
}

// creatorOf returns the name under which a response was created, or "" for the default of the host. If that name was an alias
// which has moved to another backend since, it returns a name of the backend that has the response.
func (c *Chooser) creatorOf(id *responseid.ID, models []*routing.Model) string {
	// One name for each backend limits the work: a host can have thousands of names, and anyone can send an id that matches none.
	nameOfBackend := map[string]string{}
	for _, m := range models {
		if m.Name == "" || m.Route.Forward == nil {
			continue
		}
		for _, d := range m.Route.Forward.Destinations() {
			if responseid.BackendHash(m.Name, d.Cluster) == id.Backend {
				return m.Name
			}
			nameOfBackend[d.Cluster] = cmp.Or(nameOfBackend[d.Cluster], m.Name)
		}
	}
	for _, alias := range models {
		if c.config.Rules(alias.Route).Alias == "" {
			continue
		}
		for cluster, name := range nameOfBackend {
			if responseid.BackendHash(alias.Name, cluster) == id.Backend {
				return name
			}
		}
	}
	return id.Model
}

// wayToStored returns the route of the candidate that has the response which a request names, or whose fallback has it, or nil.
func (c *Chooser) wayToStored(req *request.Request, r *http.Request, all []candidate) *routing.Route {
	id := req.StoredResponseID(r)
	if id == nil {
		return nil
	}
	if holder := c.holder(id, all); holder != nil {
		return holder
	}
	for _, m := range all {
		if c.holder(id, c.fallbacksOf(req, r, m.Route)) != nil {
			return m.Route
		}
	}
	return nil
}

// StoredAt reports whether a request names a stored response, which no other model could answer for. If the fallback of its route
// has made that response, it also returns the route of the fallback.
func (c *Chooser) StoredAt(req *request.Request, r *http.Request) (fallback *routing.Route, isStored bool) {
	id := req.StoredResponseID(r)
	if id == nil {
		return nil, false
	}
	holder := c.holder(id, c.fallbacksOf(req, r, req.Route))
	if holder == nil || req.HasTried(holder) {
		return nil, true
	}
	return holder, true
}

// holder returns the route of the candidate that has stored a response, or nil.
func (c *Chooser) holder(id *responseid.ID, all []candidate) *routing.Route {
	for _, m := range all {
		if c.hasStored(m.Model, id) {
			return m.Route
		}
	}
	return nil
}

// hasStored reports whether a backend of a model has made the response, under any of its names.
func (c *Chooser) hasStored(m *routing.Model, id *responseid.ID) bool {
	isHolder := func(s routing.Server) bool { return responseid.ShortHash(s.Address) == id.Server }
	return m.Route.Forward != nil && slices.ContainsFunc(m.Route.Forward.Destinations(), func(d routing.Destination) bool {
		return responseid.BackendHash(m.Name, d.Cluster) == id.Backend || slices.ContainsFunc(c.config.Servers(d.Cluster), isHolder)
	})
}
