// Package modelaccess is the middleware that restricts a client to the models that its TokenPolicies list for it.
//
// The model name in a request does not determine which model responds: SGLang and llama.cpp accept any name, an
// AIService replaces the name, and a server uses its base model if the name is missing. So the name must be in the
// client's list, and must also be a name that the route or its backend really serves.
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

// New returns the middleware that rejects requests for models that the client may not use, and hides those models from
// model lists.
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
				filterModelList(response, client)
			}
			return response, err
		}
	}
}

// accountsToCheck returns the accounts whose model lists apply to the request. For a request that was rerouted to a
// fallback model, it omits the policies that already allowed the original name, because access to a model includes its
// fallback. filters holds the filter of each account, in the same order.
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

// route knows which model names a route's backends serve.
type route struct {
	catalog *modelcatalog.Catalog
	// names lists the names of the Kubernetes objects behind the backends, and the model names of AIServices.
	names []string
	// engines lists the backend clusters that can be queried for further model names.
	engines           []string
	isLocal, hasModel bool
}

func newRoute(t middleware.Target, catalog *modelcatalog.Catalog) *route {
	rt := &route{catalog: catalog, isLocal: t.Destination == nil}
	if rt.isLocal {
		return rt
	}
	// The route's author has declared its backends to be interchangeable, so the route collects the model names of all
	// of them. Fallbacks and mirrors only substitute for those backends, so they add no names.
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

// check returns an error if the request could reach a model that its client may not use.
func (rt *route) check(req *request.Request, client account.Accounts, r *http.Request) error {
	ofRoute := req.NameOfRoute()
	if ofRoute != "" && !client.MayUse(ofRoute) {
		return modelchoice.UnknownModel(ofRoute)
	}
	if rt.isLocal {
		return nil
	}
	// gRPC messages cannot be parsed, so a gRPC request is treated like a request that needs no model name.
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
		return nil // The backend is neither an engine nor an AIService, so its models are unknown, and only the name in the request can be checked.
	case name != "":
		return rt.hasAny(req, []string{name}, modelchoice.UnknownModel(name))
	}
	return rt.hasAny(req, client.Models(), request.ErrNoRoute)
}

// hasAny returns nil if a backend serves one of the model names. Otherwise it returns the error in the rejection
// argument, or errNamesUnknown if the engines' model lists are not known.
func (rt *route) hasAny(req *request.Request, names []string, rejection error) error {
	if slices.ContainsFunc(names, func(name string) bool { return slices.Contains(rt.names, name) }) {
		return nil
	}
	switch isListed, isCertain := rt.catalog.ListsAny(req, rt.engines, names); {
	case isListed:
		return nil
	case !isCertain:
		return errNamesUnknown
	}
	return rejection
}
