package modelrouter

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// dropPrivateRoute clears the route of a request if that route is private and does not admit the client, and returns the reason
// for the access log. The request then gets the answer for an unknown name. The request is not matched again, because a later
// route can lead to the same model, or give the prompt to another team.
func (rt *Router) dropPrivateRoute(req *request.Request, r *http.Request) (reason error) {
	// A preflight keeps its route: it has no key, even if it comes from the web page of an allowed client.
	if req.Route == nil || !rt.IsPrivate(req.Route) || routing.IsPreflight(r) {
		return nil
	}
	_, reason = rt.Accounts(req, req.Route, r)
	refusal, isRefusal := errors.AsType[*account.Refusal](reason)
	isUnknown := isRefusal && !refusal.IsAboutUser()
	// If the route has keys of its own, its status 401 would show the clients of other models that the name exists.
	isHidden := errors.Is(reason, account.ErrNotAllowed) || isUnknown && !rt.isUnknownToAll(req, r)
	if !isHidden {
		return nil
	}
	req.SetRoute(nil, r)
	return reason
}
