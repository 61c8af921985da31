package proxy

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/auditing"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/auth"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/budget"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/cachesalt"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/concurrencylimit"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/cors"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/dataparallelrank"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/endpointpicker"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/fallback"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/hashkey"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/jsoncheck"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/keepalive"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/memoryaccount"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/metering"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/mirror"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/modelaccess"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/modelalias"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/pathfilter"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/policycheck"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/prefill"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/promptbatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/providerdispatch"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/queueing"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/readprompt"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/requestedit"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/responseaffinity"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/retry"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/rewrite"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/session"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/streamisolation"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/streamusage"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/timeout"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/tokenlimit"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/uniquerequestid"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/wasmplugins"
	"github.com/gangway-serving/gangway/proxy/internal/modelchoice"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// newChain lists, in order, the middleware that a request passes through between route matching and its server. The
// response passes through it in reverse order.
func (p *Proxy) newChain() middleware.Chain {
	o, queues, models := &p.options, p.limits.queues, p.metrics.models
	waiting := tokenlimit.Capacity{Requests: o.MaxConnections / 2, Bytes: o.BodyBufferBudget / 2, ReservationWait: o.reservationWait}
	return middleware.Chain{
		// Access control. CORS comes first, so that a web page can read the rejections of all other middleware.
		{Middleware: middleware.Func(cors.Middleware), For: middleware.All, Filter: knownfilters.CORS},
		{Middleware: middleware.Func(policycheck.Middleware), For: middleware.All},
		{Middleware: auth.New(p.policies), For: middleware.All, Filter: knownfilters.TokenPolicy},
		{Middleware: auditing.New(p.audit), For: middleware.All}, // The audit log records the prompt before any plugin changes it.
		{Middleware: modelaccess.New(p.policies, p.catalog), For: middleware.Forwarded | middleware.Local},
		{Middleware: middleware.Func(memoryaccount.Middleware), For: middleware.All},
		{Middleware: wasmplugins.New(o.BodyBufferBudget, o.Log, o.Registry), For: middleware.All, Filter: knownfilters.Wasm},
		{Middleware: middleware.Func(jsoncheck.Middleware), For: middleware.Balanced}, // Plugins can change the body, and all limits depend on it.

		// Model selection. A request that moves to another model restarts at the first middleware, under that model's
		// route.
		{Middleware: middleware.Func(modelalias.Restore), For: middleware.Balanced},
		{Middleware: fallback.ToModels(func() *modelchoice.Chooser { return p.chooser }), For: middleware.Balanced},

		// These middlewares check what the client requests. The path filter runs after the plugins, which can change
		// the path. An alias is resolved before anything is counted, so that a model has the same limits and prefix
		// caches under all its names.
		{Middleware: responseaffinity.New(p.providers), For: middleware.Balanced, Filter: knownfilters.StoredResponses},
		{Middleware: middleware.Func(pathfilter.Middleware), For: middleware.Forwarded | middleware.Local},
		{Middleware: middleware.Func(modelalias.Resolve), For: middleware.Forwarded},
		{Middleware: requestedit.Apply(p.policies), For: middleware.Forwarded}, // Token reservations and prefix hashes use the edited body.

		// Metering, and the client's budgets and limits.
		{Middleware: metering.New(models, p.quarantine, p.ledger), For: middleware.Forwarded},
		{Middleware: metering.Fetches(p.ledger), For: middleware.Forwarded},
		{Middleware: budget.New(p.policies, p.ledger, o.Registry), For: middleware.Forwarded},
		{Middleware: middleware.Func(keepalive.Middleware), For: middleware.Forwarded}, // Any later middleware can make the request wait.
		{Middleware: concurrencylimit.New(queues), For: middleware.Forwarded},
		{Middleware: tokenlimit.New(o.RateLimitStore, o.RateLimitStoreCredentials, waiting, o.Log, o.Registry), For: middleware.Forwarded},
		{Middleware: queueing.ActivateAliasMembers(p.coldStarts), For: middleware.Balanced}, // Runs after the limits, so that a rejected request does not activate a model.
		{Middleware: middleware.Func(timeout.Middleware), For: middleware.Forwarded, Filter: knownfilters.Timeout},
		{Middleware: fallback.ToServices(p.providers, p.ledger), For: middleware.Balanced},

		// The following middleware runs once for each attempt. Sessions and hash keys are read before the route
		// rewrites the headers.
		{Middleware: middleware.Func(fallback.SkipIfDown), For: middleware.Balanced},
		{Middleware: fallback.Count(o.Registry), For: middleware.Balanced | middleware.Fallback},
		{Middleware: requestedit.FitAddedLimit(p.policies, p.providers), For: middleware.Forwarded | middleware.Fallback},
		{Middleware: streamusage.Final(), For: middleware.Forwarded | middleware.Fallback},
		{Middleware: streamusage.Running(p.policies, p.providers), For: middleware.Forwarded | middleware.Fallback},
		{Middleware: cachesalt.Middleware{}, For: middleware.Forwarded},
		{Middleware: promptbatch.New(queues), For: middleware.Balanced}, // Each part of a prompt list passes through the later middleware separately.
		{Middleware: middleware.Func(session.Middleware), For: middleware.Balanced},
		{Middleware: middleware.Func(hashkey.Middleware), For: middleware.Forwarded},
		{Middleware: uniquerequestid.New(), For: middleware.Forwarded},
		{Middleware: middleware.Func(rewrite.Middleware), For: middleware.Forwarded | middleware.Fallback},
		{Middleware: middleware.Func(streamisolation.Middleware), For: middleware.Forwarded},
		{Middleware: endpointpicker.New(o.PickerTimeout, o.Registry), For: middleware.Balanced | middleware.Continued, Filter: knownfilters.EndpointPicker},

		// Server selection and queueing. The body does not change after this point.
		{Middleware: readprompt.New(p.policies), For: middleware.Forwarded},
		{Middleware: middleware.Func(dataparallelrank.Middleware), For: middleware.Forwarded},
		{Middleware: middleware.Func(prefill.Middleware), For: middleware.Forwarded},
		{Middleware: queueing.New(queues, p.coldStarts, p.upstream.Load(), o.Registry), For: middleware.Forwarded},
		{Middleware: auditing.Admit(p.audit), For: middleware.Forwarded | middleware.Fallback}, // No backend receives a request before this step.
		{Middleware: mirror.New(models), For: middleware.Balanced, Filter: knownfilters.Mirror},
		{Middleware: middleware.Func(retry.Middleware), For: middleware.Forwarded, Filter: knownfilters.Retry},
		// Dispatch to an AIService comes last, so that a mirror never gets the AIService's credential.
		{Middleware: providerdispatch.New(p.providers), For: middleware.Forwarded | middleware.Fallback, Filter: knownfilters.Provider},
	}
}

// endOfChain handles a request that has passed all middleware. It sends the request to its backend, or responds
// directly if the request does not go to one.
func endOfChain(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
	switch {
	case attempt.RespondForHost != nil:
		return attempt.RespondForHost()
	case attempt.Destination == nil:
		return responseOfRoute(req, r), nil
	case attempt.ToModel():
		// A server may have finished draining while the body arrived, or since the last retry.
		attempt.UseLatestServers(req.Config)
		req.FollowAlias(attempt, r)
		if err := req.NoteName(attempt, r); err != nil {
			return nil, err
		}
	}
	return req.Send(attempt, r)
}

// responseOfRoute returns the redirect or the fixed response of a route without a backend.
func responseOfRoute(req *request.Request, r *http.Request) *http.Response {
	h, route := http.Header{}, req.Route
	if route.Redirect != nil {
		h.Set("Location", route.Redirect.Location(r, req.Client.Scheme, req.Path()))
		route.ResponseHeaders.Apply(h)
		return req.Reply(route.Redirect.Status, h, "")
	}
	route.ResponseHeaders.Apply(h)
	// The control plane encodes a rule with invalid backends as a fixed 500 response without a body.
	isBrokenRule := route.Response.Status == http.StatusInternalServerError && route.Response.Body == ""
	if isBrokenRule && req.ExpectsAPIErrors() {
		return req.ReplyError(&request.Error{Status: route.Response.Status, Code: "no_backend", Message: "the route has no valid backend", Header: h})
	}
	return req.Reply(route.Response.Status, h, route.Response.Body)
}
