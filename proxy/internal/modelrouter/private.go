package modelrouter

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// dropPrivateRoute clears a request's route if that route is private and does not admit the client, and returns the
// reason for the access log. The request then gets the same response as for an unknown model name. It is not matched
// again, because a later route could lead to the same model, or send the prompt to another team.
func (rt *Router) dropPrivateRoute(req *request.Request, r *http.Request) (reason error) {
	// A preflight keeps its route, because it never carries a key, even if it comes from an allowed client's web page.
	if req.Route == nil || !rt.IsPrivate(req.Route) || routing.IsPreflight(r) {
		return nil
	}
	_, reason = rt.Accounts(req, req.Route, r)
	refusal, isRefusal := errors.AsType[*account.Refusal](reason)
	isUnknown := isRefusal && !refusal.IsAboutUser()
	// If the route has its own keys, its 401 response would reveal to the clients of other models that the name exists.
	isHidden := errors.Is(reason, account.ErrNotAllowed) || isUnknown && !rt.isUnknownToAll(req, r)
	if !isHidden {
		return nil
	}
	req.SetRoute(nil, r)
	return reason
}
