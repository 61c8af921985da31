package modelrouter

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usageapi"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errNoClients = &request.Error{
		Status: http.StatusNotFound, Code: "no_clients", Format: request.API,
		Message: "no model on this host requires an API key or a token, so usage cannot be attributed to a client; ask your administrator for a TokenPolicy with apiKeys",
	}
	errOtherPeriod = &request.Error{
		Status: http.StatusBadRequest, Code: "unsupported_parameter", Format: request.API,
		Message: "this path shows only the current month; omit month and day from the query, or ask your administrator for other periods",
	}
)

// modelsForUsage returns all models of the host if the request asks for its client's usage and the proxy should serve
// it. Otherwise it returns nil.
func modelsForUsage(req *request.Request, routes *routing.Routes, r *http.Request) []*routing.Model {
	// The cheap first check avoids computing the rewritten path for other requests.
	if !strings.Contains(req.Path(), "/gangway/") || !modelrouting.AsksForUsage(r, req.Path(), req.BackendPath()) {
		return nil
	}
	// If the route belongs to another application on the host, that application keeps the path. A closed route is an
	// exception: it has no backend, and must not close the path for the whole host.
	if req.Route != nil && req.Route.Closed == "" && !isOfModel(req.Config, req.Route) {
		return nil
	}
	models, _ := routes.Models(r, req.Path())
	isNamed := map[*routing.Route]bool{}
	for _, m := range models {
		isNamed[m.Route] = true
	}
	routes.Trace(r, req.Path(), func(route *routing.Route, failed string) {
		if isReachable := failed == "" || failed == ":path" || failed == ":method"; isReachable && !isNamed[route] && isOfModel(req.Config, route) {
			models = append(models, &routing.Model{Route: route})
		}
	})
	return models
}

func isOfModel(c *request.Config, route *routing.Route) bool {
	return c.Rules(route).Unlisted || slices.ContainsFunc(backendsOf(route), func(backend string) bool {
		return c.IsEngine(backend) || c.Provider(backend) != nil
	})
}

// usage responds with the client's usage report. The request does not count against any limit, and does not reach a
// server.
func (rt *Router) usage(req *request.Request, r *http.Request) (*http.Response, error) {
	AllowPage(req, nil, r)
	req.SetRoute(nil, r)
	if routing.IsPreflight(r) {
		// The engines are not asked about this preflight. The usage report requires a key, and on routes with keys,
		// only CORS filters decide which web pages are allowed.
		return req.Reply(http.StatusOK, http.Header{}, ""), nil
	}
	access, authenticated := rt.accessOf(req, r)
	if len(authenticated) > 0 {
		req.Model.Offered = authenticated // Ignore the models that do not require an API key. Such a model would admit the request, and hide that the request's key is wrong.
	}
	switch query := r.URL.Query(); {
	case len(access) == 0:
		return rt.reject(req, r, errNoClients) // A route that requires a key rejects the request first, with a more specific error.
	case query.Has("month") || query.Has("day"):
		return rt.reject(req, r, errOtherPeriod)
	}
	return rt.respondForHost(req, r, func() (*http.Response, error) {
		req.ResponseHeaders().Set("Cache-Control", "no-store") // HTTP caches do not know that the response depends on X-Api-Key.
		return req.ReplyJSON(rt.usageReader.Of(req.Context, access)), nil
	})
}

// accessOf returns the accounts whose usage the client may see, or nil if no policy knows the client. The second result
// lists the models that require a key and that the client may use. If there are no such models, it lists the models
// that are hidden from the client. If there are none of those either, it lists the models that reject the client.
func (rt *Router) accessOf(req *request.Request, r *http.Request) (access []usageapi.Access, authenticated []*routing.Model) {
	var hidden, refusing, closed []*routing.Model
	var ofHidden []usageapi.Access
	for _, m := range req.Model.Offered {
		accounts, err := rt.Accounts(req, m.Route, r)
		finder := slices.IndexFunc(accounts, func(a account.Account) bool { return a.Client != "" })
		_, isRefusal := errors.AsType[*account.Refusal](err)
		switch {
		case errors.Is(err, account.ErrNotAllowed), err == nil && m.Name != "" && !accounts.MayUse(m.Name):
			hidden, ofHidden = append(hidden, m), append(ofHidden, usageapi.Access{Accounts: accounts[:finder+1]})
		case isRefusal:
			refusing = append(refusing, m)
		case err != nil:
			closed = append(closed, m)
		default:
			access = append(access, usageapi.Access{Model: m.Name, Accounts: accounts})
			if finder >= 0 {
				authenticated = append(authenticated, m)
			}
		}
	}
	switch {
	case len(authenticated) > 0:
		return access, authenticated
	case len(hidden) > 0:
		// A client that may not use any model on this host still sees the policy that authenticated it, but not the
		// policies after that policy.
		return append(access, ofHidden...), hidden
	}
	return nil, append(refusing, closed...)
}
