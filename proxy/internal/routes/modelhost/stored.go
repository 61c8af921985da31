package modelhost

import (
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/links/stored"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/routes/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// A stored response stays with the model that has made it, whatever the weights say, and also if that model was a fallback.

// nameOfStored returns the name through which a client reaches the model that has stored its response. If that model has answered
// as a fallback, the client may not be allowed to ask for it by its own name.
func (c *Chooser) nameOfStored(req *request.Request, r *http.Request, claim *stored.Claim) string {
	offered := req.Model.Offered
	name := claim.Model(offered)
	mayUse := func(m *routing.Model) bool {
		accounts, err := c.accounts(req, m.Route, r)
		return err == nil && accounts.MayUse(m.Name)
	}
	i := slices.IndexFunc(offered, func(m *routing.Model) bool { return m.Name == name && claim.IsAt(c.config, m) })
	if name == "" || i < 0 || mayUse(offered[i]) {
		return name
	}
	namespace := xdsname.RouteNamespace(offered[i].Route.Name)
	for _, m := range offered {
		if c.rules(m.Route).Fallback == name && xdsname.RouteNamespace(m.Route.Name) == namespace && mayUse(m) {
			return m.Name
		}
	}
	return name
}

// wayToStored returns the route of the candidate that has the response which a request names, or whose fallback has it, or nil.
func (c *Chooser) wayToStored(req *request.Request, r *http.Request, all []candidate) *routing.Route {
	claim := c.claim(req, r)
	if claim == nil {
		return nil
	}
	if holder := c.holder(claim, all); holder != nil {
		return holder
	}
	for _, m := range all {
		if c.holder(claim, c.fallbacksOf(req, r, m.Route)) != nil {
			return m.Route
		}
	}
	return nil
}

// StoredAt reports whether a request names a stored response, which no other model could answer for. If the fallback of its route
// has made that response, it also returns the route of the fallback.
func (c *Chooser) StoredAt(req *request.Request, r *http.Request) (fallback *routing.Route, isStored bool) {
	claim := c.claim(req, r)
	if claim == nil {
		return nil, false
	}
	holder := c.holder(claim, c.fallbacksOf(req, r, req.Route))
	if holder == nil || req.HasTried(holder) {
		return nil, true
	}
	return holder, true
}

func (c *Chooser) claim(req *request.Request, r *http.Request) *stored.Claim {
	return c.responseKey.Claim(r.Method, req.Operation(), req.Body.Scanned())
}

// holder returns the route of the candidate that has stored a response, or nil.
func (c *Chooser) holder(claim *stored.Claim, all []candidate) *routing.Route {
	for _, m := range all {
		if claim.IsAt(c.config, m.Model) {
			return m.Route
		}
	}
	return nil
}
