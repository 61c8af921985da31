// Package auth is the middleware that authenticates and authorizes clients with a route's TokenPolicies, and removes
// their credentials before the request is forwarded.
package auth

import (
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/modelchoice"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// New returns the middleware that enforces API keys and OIDC tokens.
func New(policies *account.Policies) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		ofRoute := policies.OfAll(t.Filters(knownfilters.TokenPolicy))
		userHeaders := account.UserHeaders(ofRoute)
		receivers := namespaces(t)
		tokens := newTokenRule(policies, ofRoute, receivers, t)
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			err := authenticate(req, ofRoute, r)
			if errors.Is(err, account.ErrNotAllowed) {
				return respondToUnauthorized(req, r, err)
			}
			if err != nil {
				return nil, err
			}
			req.Client.UserHeaders = append(req.Client.UserHeaders, userHeaders...)
			owners, accounts := policies.Owners(), req.Client.Accounts
			if len(owners) == 0 && accounts.Verified().Client == "" && !tokens.removesForeign(req) {
				return next(req, attempt, r)
			}
			protocol := account.KeyProtocol(r.Header)
			// The API keys of other routes must not leave their namespace either, because a misspelled model name can
			// send a client to another team's backend.
			Remove(r, func(credential string) bool {
				if req.Client.IsVerifiedToken(credential) || tokens.removes(req, credential) {
					return true
				}
				hash := tokenpolicy.Hash(credential)
				isOfRoute := slices.ContainsFunc(ofRoute, func(p *account.Policy) bool { return p.Keys[hash] != "" })
				return isOfRoute || owners.Foreign(hash, receivers)
			})
			response, err := next(req, attempt, r)
			if protocol != "" && err == nil && response.StatusCode == http.StatusSwitchingProtocols {
				selectProtocol(response.Header, r.Header, protocol)
			}
			return response, err
		}
	}
}

// authenticate looks up the client's account under each policy and stores the accounts in req. If the client is
// rejected, it returns the error for the response.
func authenticate(req *request.Request, policies []*account.Policy, r *http.Request) error {
	accounts, err := req.AccountsUnder(policies, r)
	req.Client.Accounts = accounts
	if err == nil || errors.Is(err, account.ErrNotAllowed) {
		return err
	}
	rejection, isRejection := errors.AsType[*account.Refusal](err)
	if !isRejection {
		return request.ErrClosed.Because(err)
	}
	if rejection.IsAboutUser() {
		return &request.Error{Status: http.StatusBadRequest, Code: rejection.Code, Message: rejection.Message, Format: request.API}
	}
	account.Account{Policy: policies[len(accounts)]}.Count(account.Unauthorized)
	return &request.Error{
		Status: http.StatusUnauthorized, Code: rejection.Code, Message: rejection.Message, Format: request.API,
		Header: http.Header{"Www-Authenticate": {"Bearer"}},
	}
}

// respondToUnauthorized responds to a client that may not use the route as if the route did not exist. No later
// middleware sees the request, not even a plugin.
func respondToUnauthorized(req *request.Request, r *http.Request, reason error) (*http.Response, error) {
	if forHost := req.Attempt.RespondForHost; forHost != nil {
		return forHost() // The response shows that the host has no model for this client.
	}
	response, err := modelchoice.RespondWithoutModels(req, r)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", err, reason)
	}
	return response, nil
}

// selectProtocol adds a subprotocol to a WebSocket handshake response in which the server selected none. A browser that
// offered subprotocols would otherwise close the connection. The forwarded argument holds the headers that the server
// received. withKey is the subprotocol that carried the API key, and is selected if the client offered no other.
func selectProtocol(response, forwarded http.Header, withKey string) {
	if response.Get(account.ProtocolHeader) == "" {
		response.Set(account.ProtocolHeader, append(account.Protocols(forwarded), withKey)[0])
	}
}

// namespaces returns the namespaces whose workloads can see a request: the namespaces of the route, its plugins, and
// its backends, fallbacks and mirrors. An endpoint picker is in the same namespace as its pool.
func namespaces(t middleware.Target) []string {
	all := []string{xdsname.RouteNamespace(t.Route.Name)}
	for _, f := range t.Filters(knownfilters.Wasm) {
		all = append(all, xdsname.Namespace(f.Policy))
	}
	for _, cluster := range clusters(t) {
		all = append(all, xdsname.Namespace(cluster))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// clusters returns the names of the backend clusters of a route's backends, fallbacks and mirrors. It omits clusters
// that do not exist.
func clusters(t middleware.Target) (all []string) {
	if f := t.Route.Forward; f != nil {
		for _, d := range f.Destinations() {
			all = append(all, d.Cluster)
		}
		for i := range f.Mirrors {
			all = append(all, f.Mirrors[i].Cluster)
		}
	}
	return slices.DeleteFunc(all, func(name string) bool { return t.Config.Table.Clusters[name] == nil })
}
