package request

import (
	"maps"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/engines/prefilldecode"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// earlierRoute is a route that a request has left for the route of another model.
type earlierRoute struct {
	*routing.Route
	// accounts say who the client was under the policies of the route.
	accounts account.Accounts
	// counted are the accounts whose limits and budgets have seen the request there.
	counted account.Accounts
	// wasTakenBack says that the request has returned from the route, and has lost what its plugins have done.
	wasTakenBack bool
}

// Reroute gives the request the route of another model, whose links it is to pass from the first. The caller has closed its
// Usage. takeBack returns the request to the earlier route, if the other model has not answered either.
func (req *Request) Reroute(to *routing.Route, r *http.Request) (takeBack func()) {
	route, attempt, usage, accounts := req.Route, req.Attempt, req.Usage, req.Client.Accounts
	log, headers := req.Log, maps.Clone(req.responseHeaders)
	model, depth := req.Model, len(req.earlier)
	req.leaveRoute()
	req.Client.credentials.KeepUserOf(accounts)
	for _, f := range req.atReroute {
		f()
	}
	req.atReroute = nil

	req.Route, req.Usage, req.HasFallback, req.HasAlternativeBackend = to, nil, false, false
	req.Log.Route, req.Log.Record = to.Name, prefilldecode.Record{}
	req.operation.isCurrent = false
	req.Attempt = &Attempt{Decompress: attempt.Decompress}
	req.Attempt.begin(req, req.Config.destination(to.Forward, r))
	req.Attempt.UseLatestServers(req.Config)
	req.later = append(req.later, req.Attempt)

	return func() {
		req.leaveRoute()
		for i := depth; i < len(req.earlier); i++ {
			req.earlier[i].wasTakenBack = true
		}
		req.Model = model
		req.Route, req.Attempt, req.Usage, req.Client.Accounts = route, attempt, usage, accounts
		log.QueueDuration, log.Fallback, log.Estimated = req.Log.QueueDuration, req.Log.Fallback, req.Log.Estimated
		req.Log, req.responseHeaders, req.Replied, req.Err = log, headers, false, nil
		req.operation.isCurrent = false
	}
}

func (req *Request) leaveRoute() {
	earlier := earlierRoute{Route: req.Route, accounts: req.Client.Accounts}
	if req.Usage != nil {
		earlier.counted = req.Client.Accounts
	}
	req.earlier = append(req.earlier, earlier)
}

// WasRerouted reports whether the request has had another route.
func (req *Request) WasRerouted() bool { return len(req.earlier) > 0 }

// EarlierRoutes yields the routes that have led the request to its present route, with the accounts that it had there.
func (req *Request) EarlierRoutes(yield func(*routing.Route, account.Accounts) bool) {
	for _, e := range req.earlier {
		if !e.wasTakenBack && !yield(e.Route, e.accounts) {
			return
		}
	}
}

// IsBack reports whether the request has been rerouted to the route on which it began.
func (req *Request) IsBack() bool { return req.WasRerouted() && req.earlier[0].Route == req.Route }

// AtReroute calls f if the request leaves its model for another.
func (req *Request) AtReroute(f func()) { req.atReroute = append(req.atReroute, f) }

// HasTried reports whether the request has, or has had, a rule of the same HTTPRoute.
func (req *Request) HasTried(route *routing.Route) bool {
	object := xdsname.Route(route.Name)
	return xdsname.Route(req.Route.Name) == object ||
		slices.ContainsFunc(req.earlier, func(e earlierRoute) bool { return xdsname.Route(e.Name) == object })
}

// HasPassed reports whether a route that has led the request here has a filter too, as all routes have those of their Gateway.
func (req *Request) HasPassed(f *routing.Filter) bool {
	return slices.ContainsFunc(req.earlier, func(e earlierRoute) bool {
		return !e.wasTakenBack && slices.Contains(req.Config.Filters(e.Route, f.Name), f)
	})
}

// WasCheckedBy reports whether the limits and the budget of an account have admitted the request before it was rerouted.
func (req *Request) WasCheckedBy(a account.Account) bool {
	return slices.ContainsFunc(req.earlier, func(e earlierRoute) bool {
		return slices.ContainsFunc(e.counted, func(b account.Account) bool { return a.Name == b.Name && a.Identity == b.Identity })
	})
}

// WasCountedBy reports whether the request is in the counter of an account already. With the scope Model, each model has its own.
func (req *Request) WasCountedBy(a account.Account) bool {
	return req.WasCheckedBy(a) && a.Scope != tokenpolicy.ScopeModel
}
