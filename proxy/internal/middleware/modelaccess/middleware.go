// Package modelaccess is the link that keeps a client to the models that its policies list for it.
//
// The name in a request does not say which model answers: SGLang and llama.cpp answer to any name, an AIService replaces it, and
// a server takes its base model if there is none. So the name must be in the client's list, and also be one that the route or its
// backend really has.
package modelaccess

import (
	"encoding/json"
	"net/http"
	"path"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/modelcatalog"
	"github.com/gangway-serving/gangway/proxy/internal/modelchoice"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errNamesUnknown = &request.Error{
	Status: http.StatusServiceUnavailable, Code: "no_server", Format: request.API,
	Message: "the client can access only specific models, and no server on this route has listed its models; try again, or ask your administrator to list them in gatewayRef.models",
}

// New returns the link.
func New(policies *account.Policies, catalog *modelcatalog.Catalog) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		listsModels := func(p *account.Policy) bool { return len(p.Models) > 0 }
		filters := t.Filters(knownfilters.TokenPolicy)
		if !slices.ContainsFunc(policies.OfAll(filters), listsModels) {
			return next
		}
		route := newRoute(t, catalog)
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			client := accountsToCheck(req, filters)
			if !client.LimitsModels() {
				return next(req, attempt, r)
			}
			if err := route.check(req, client, r); err != nil {
				return nil, err
			}
			if !asksForList(req, r) {
				return next(req, attempt, r)
			}
			attempt.NeedPlainResponse(r)
			response, err := next(req, attempt, r)
			if err == nil && response.StatusCode/100 == 2 {
				shorten(response, client)
			}
			return response, err
		}
	}
}

// accountsToCheck leaves out the policies that have allowed the name which the client has asked for. That name includes its
// fallback. The filters are those of the accounts, in the same order.
func accountsToCheck(req *request.Request, filters []*routing.Filter) (accounts account.Accounts) {
	if !req.Model.IsFallback {
		return req.Client.Accounts
	}
	for i, a := range req.Client.Accounts {
		if !req.HasPassed(filters[i]) {
			accounts = append(accounts, a)
		}
	}
	return accounts
}

// route knows which names the backends of a route have.
type route struct {
	catalog *modelcatalog.Catalog
	// names are those of the objects behind the backends, and of the models of AIServices.
	names []string
	// engines are the backends that can be asked for further names.
	engines           []string
	isLocal, hasModel bool
}

func newRoute(t middleware.Target, catalog *modelcatalog.Catalog) *route {
	rt := &route{catalog: catalog, isLocal: t.Destination == nil}
	if rt.isLocal {
		return rt
	}
	// The author of a route has made its backends equal. Fallbacks and mirrors only stand in for them.
	reserves := t.Route.Forward.Reserves()
	for _, to := range t.Route.Forward.Destinations() {
		if slices.ContainsFunc(reserves, func(reserve *routing.Destination) bool { return reserve.Cluster == to.Cluster }) {
			continue
		}
		rt.names = append(rt.names, path.Base(xdsname.Model(to.Cluster)))
		var provider aiservice.Config
		if f := t.Config.Provider(to.Cluster); f != nil && json.Unmarshal(f.Config, &provider) == nil {
			rt.names, rt.hasModel = append(rt.names, provider.Model), true
		}
		if t.Config.IsEngine(to.Cluster) {
			rt.engines, rt.hasModel = append(rt.engines, to.Cluster), true
		}
	}
	return rt
}

// check returns the error for a request that could reach a model which its client may not use.
func (rt *route) check(req *request.Request, client account.Accounts, r *http.Request) error {
	ofRoute := req.NameOfRoute()
	if ofRoute != "" && !client.MayUse(ofRoute) {
		return modelchoice.UnknownModel(ofRoute)
	}
	if rt.isLocal {
		return nil
	}
	// The messages of gRPC cannot be read, so such a request is treated like one that needs no name.
	runsModel := !req.Attempt.GRPC && (req.Operation().Work != inference.NoWork || request.IsWebSocket(r.Header))
	name, err := readName(req, client, r, !req.Attempt.GRPC && (runsModel || rt.hasModel))
	switch {
	case err != nil:
		return err
	case runsModel && rt.runsHiddenBase(req, client, name):
		return errAdapterIgnored
	case name == "" && runsModel:
		return modelchoice.ErrNoModel
	case ofRoute != "" && (name == "" || name == ofRoute), name == "" && asksForList(req, r):
		return nil
	case !rt.hasModel && !req.Attempt.GRPC:
		return nil // Nothing says which models such a backend has, so the name is all there is to check.
	case name != "":
		return rt.hasAny(req, []string{name}, modelchoice.UnknownModel(name))
	}
	return rt.hasAny(req, client.Models(), request.ErrNoRoute)
}

// hasAny returns nil if a backend has one of the names, and otherwise the refusal.
func (rt *route) hasAny(req *request.Request, names []string, refusal error) error {
	if slices.ContainsFunc(names, func(name string) bool { return slices.Contains(rt.names, name) }) {
		return nil
	}
	switch isListed, isCertain := rt.catalog.ListsAny(req, rt.engines, names); {
	case isListed:
		return nil
	case !isCertain:
		return errNamesUnknown
	}
	return refusal
}
