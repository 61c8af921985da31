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
	// accounts are the client's accounts under this route's policies.
	accounts account.Accounts
	// counted are the accounts whose limits and budgets were applied to the request on this route.
	counted account.Accounts
	// wasTakenBack is true if the request has returned from this route to an earlier one, which discards the changes
	// that this route's plugins made.
	wasTakenBack bool
}

// Reroute moves the request to another model's route, whose middleware the request must then pass from the beginning.
// The caller must already have closed req.Usage. The returned takeBack function restores the earlier route, for use
// when the other model fails too.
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

// WasRerouted reports whether the request has ever been moved to another model's route.
func (req *Request) WasRerouted() bool { return len(req.earlier) > 0 }

// EarlierRoutes yields the routes that the request passed through to reach its current route, each with the client's
// accounts on that route.
func (req *Request) EarlierRoutes(yield func(*routing.Route, account.Accounts) bool) {
	for _, e := range req.earlier {
		if !e.wasTakenBack && !yield(e.Route, e.accounts) {
			return
		}
	}
}

// IsBack reports whether the request was rerouted and is now on its original route again.
func (req *Request) IsBack() bool { return req.WasRerouted() && req.earlier[0].Route == req.Route }

// AtReroute registers f to be called if the request is rerouted to another model.
func (req *Request) AtReroute(f func()) { req.atReroute = append(req.atReroute, f) }

// HasTried reports whether the request's current route or one of its earlier routes belongs to the same HTTPRoute as
// route.
func (req *Request) HasTried(route *routing.Route) bool {
	object := xdsname.Route(route.Name)
	return xdsname.Route(req.Route.Name) == object ||
		slices.ContainsFunc(req.earlier, func(e earlierRoute) bool { return xdsname.Route(e.Name) == object })
}

// HasPassed reports whether the request has already passed the filter f on a route that led to its current route. That
// is common, because all routes share their Gateway's filters.
func (req *Request) HasPassed(f *routing.Filter) bool {
	return slices.ContainsFunc(req.earlier, func(e earlierRoute) bool {
		return !e.wasTakenBack && slices.Contains(req.Config.Filters(e.Route, f.Name), f)
	})
}

// WasCheckedBy reports whether the account's limits and budget already admitted the request before it was rerouted.
func (req *Request) WasCheckedBy(a account.Account) bool {
	return slices.ContainsFunc(req.earlier, func(e earlierRoute) bool {
		return slices.ContainsFunc(e.counted, func(b account.Account) bool { return a.Name == b.Name && a.Identity == b.Identity })
	})
}

// WasCountedBy reports whether the account's counter already includes the request from before it was rerouted. It is
// false for the scope Model, where each model has its own counter.
func (req *Request) WasCountedBy(a account.Account) bool {
	return req.WasCheckedBy(a) && a.Scope != tokenpolicy.ScopeModel
}
