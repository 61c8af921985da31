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

// Requests for a stored response go to the model that created it, regardless of the traffic weights, and even if that
// model served as a fallback.

// NameOfStored returns the model name through which the client can reach the model that stores its response. If that
// model served as a fallback, the client may not be allowed to use the model's own name, so the result can be the name
// of a model that falls back to it.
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

// creatorOf returns the model name under which a response was created, or "" for the host's default route. If that name
// was an alias that has since moved to another backend, it returns a name of the backend that stores the response.
func (c *Chooser) creatorOf(id *responseid.ID, models []*routing.Model) string {
	// Keeping one name per backend limits the work: a host can have thousands of names, and anyone can send an ID that
	// matches none of them.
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

// routeToStored returns the route of the candidate that stores the response that the request refers to, or of the
// candidate whose fallback stores it. It returns nil if there is no such candidate.
func (c *Chooser) routeToStored(req *request.Request, r *http.Request, all []candidate) *routing.Route {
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

// StoredAt reports whether a request refers to a stored response, in which case no other model can serve it. If the
// route's fallback created that response, StoredAt also returns the fallback's route.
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

// holder returns the route of the candidate that stores the response with the given ID, or nil.
func (c *Chooser) holder(id *responseid.ID, all []candidate) *routing.Route {
	for _, m := range all {
		if c.hasStored(m.Model, id) {
			return m.Route
		}
	}
	return nil
}

// hasStored reports whether one of the model's backends created the response, under any of the backend's names.
func (c *Chooser) hasStored(m *routing.Model, id *responseid.ID) bool {
	isHolder := func(s routing.Server) bool { return responseid.ShortHash(s.Address) == id.Server }
	return m.Route.Forward != nil && slices.ContainsFunc(m.Route.Forward.Destinations(), func(d routing.Destination) bool {
		return responseid.BackendHash(m.Name, d.Cluster) == id.Backend || slices.ContainsFunc(c.config.Servers(d.Cluster), isHolder)
	})
}
