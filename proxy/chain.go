package proxy

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/links/alias"
	"github.com/gangway-serving/gangway/proxy/internal/links/allowed"
	"github.com/gangway-serving/gangway/proxy/internal/links/auditing"
	"github.com/gangway-serving/gangway/proxy/internal/links/auth"
	"github.com/gangway-serving/gangway/proxy/internal/links/batch"
	"github.com/gangway-serving/gangway/proxy/internal/links/budget"
	"github.com/gangway-serving/gangway/proxy/internal/links/cachesalt"
	"github.com/gangway-serving/gangway/proxy/internal/links/cors"
	"github.com/gangway-serving/gangway/proxy/internal/links/fallback"
	"github.com/gangway-serving/gangway/proxy/internal/links/gate"
	"github.com/gangway-serving/gangway/proxy/internal/links/hashkey"
	"github.com/gangway-serving/gangway/proxy/internal/links/hosted"
	"github.com/gangway-serving/gangway/proxy/internal/links/keepalive"
	"github.com/gangway-serving/gangway/proxy/internal/links/metering"
	"github.com/gangway-serving/gangway/proxy/internal/links/mirror"
	"github.com/gangway-serving/gangway/proxy/internal/links/openlimit"
	"github.com/gangway-serving/gangway/proxy/internal/links/picker"
	"github.com/gangway-serving/gangway/proxy/internal/links/plugins"
	"github.com/gangway-serving/gangway/proxy/internal/links/policycheck"
	"github.com/gangway-serving/gangway/proxy/internal/links/prefill"
	"github.com/gangway-serving/gangway/proxy/internal/links/prompt"
	"github.com/gangway-serving/gangway/proxy/internal/links/queueing"
	"github.com/gangway-serving/gangway/proxy/internal/links/rank"
	"github.com/gangway-serving/gangway/proxy/internal/links/requestid"
	"github.com/gangway-serving/gangway/proxy/internal/links/resumable"
	"github.com/gangway-serving/gangway/proxy/internal/links/retry"
	"github.com/gangway-serving/gangway/proxy/internal/links/rewrite"
	"github.com/gangway-serving/gangway/proxy/internal/links/session"
	"github.com/gangway-serving/gangway/proxy/internal/links/share"
	"github.com/gangway-serving/gangway/proxy/internal/links/stored"
	"github.com/gangway-serving/gangway/proxy/internal/links/timeout"
	"github.com/gangway-serving/gangway/proxy/internal/links/tokenlimit"
	"github.com/gangway-serving/gangway/proxy/internal/links/usageoption"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
	"github.com/gangway-serving/gangway/proxy/internal/routes/filter"
	"github.com/gangway-serving/gangway/proxy/internal/routes/modelhost"
)

// newChain lists the steps of a request between its route and its server, in order. The response passes them backwards.
func (p *Proxy) newChain() link.Chain {
	o, queues, models := &p.options, p.limits.queues, p.metrics.models
	waiting := tokenlimit.Capacity{Requests: o.MaxConnections / 2, Bytes: o.BodyBufferBudget / 2, ReservationWait: o.reservationWait}
	return link.Chain{
		// Who may ask? CORS is first, so that a web page can read the refusals of all others.
		{Middleware: link.Func(cors.Middleware), For: link.All, Filter: filter.CORS},
		{Middleware: link.Func(policycheck.Middleware), For: link.All},
		{Middleware: auth.New(p.policies), For: link.All, Filter: filter.TokenPolicy},
		{Middleware: auditing.New(p.audit), For: link.All}, // It keeps the prompt as it was before any plugin.
		{Middleware: allowed.New(p.policies, p.catalog), For: link.Forwarded | link.Local},
		{Middleware: link.Func(share.Middleware), For: link.All},
		{Middleware: plugins.New(o.BodyBufferBudget, o.Log, o.Registry), For: link.All, Filter: filter.Wasm},

		// Which model answers? A request that goes to another model begins again with the first link, under that model's route.
		{Middleware: link.Func(alias.Restore), For: link.Balanced},
		{Middleware: fallback.ToModels(func() *modelhost.Chooser { return p.chooser }), For: link.Balanced},

		// What is asked for? The gate follows the plugins, which can change the path. An alias is resolved before anything
		// counts, so that a model has the same limits and prefix caches under all its names.
		{Middleware: stored.New(p.providers), For: link.Balanced, Filter: filter.StoredResponses},
		{Middleware: link.Func(gate.Middleware), For: link.Forwarded | link.Local},
		{Middleware: link.Func(alias.Resolve), For: link.Forwarded},

		// What does it cost, and has the client room for it?
		{Middleware: metering.New(models, p.quarantine, p.ledger), For: link.Forwarded},
		{Middleware: metering.Fetches(p.ledger), For: link.Forwarded},
		{Middleware: budget.New(p.policies, p.ledger, o.Registry), For: link.Forwarded},
		{Middleware: link.Func(keepalive.Middleware), For: link.Forwarded}, // Any later link can make the request wait.
		{Middleware: openlimit.New(queues), For: link.Forwarded},
		{Middleware: tokenlimit.New(o.RateLimitStore, o.RateLimitStoreCredentials, waiting, o.Log, o.Registry), For: link.Forwarded},
		{Middleware: queueing.ActivateAliasMembers(p.sleepers), For: link.Balanced}, // A request that is refused wakes no model.
		{Middleware: link.Func(timeout.Middleware), For: link.Forwarded, Filter: filter.Timeout},
		{Middleware: fallback.ToServices(p.providers), For: link.Balanced},

		// The following links run for each attempt. Sessions and hash keys are read before the route rewrites the headers.
		{Middleware: link.Func(fallback.SkipIfDown), For: link.Balanced},
		{Middleware: fallback.Count(o.Registry), For: link.Balanced | link.Fallback},
		{Middleware: usageoption.Final(), For: link.Forwarded | link.Fallback},
		{Middleware: usageoption.Running(p.policies, p.providers), For: link.Forwarded | link.Fallback},
		{Middleware: cachesalt.Middleware{}, For: link.Forwarded},
		{Middleware: batch.New(queues), For: link.Balanced}, // Each part of a list of prompts passes the rest alone.
		{Middleware: link.Func(session.Middleware), For: link.Balanced},
		{Middleware: link.Func(hashkey.Middleware), For: link.Forwarded},
		{Middleware: requestid.New(), For: link.Forwarded},
		{Middleware: link.Func(rewrite.Middleware), For: link.Forwarded | link.Fallback},
		{Middleware: link.Func(resumable.Middleware), For: link.Forwarded},
		{Middleware: picker.New(o.PickerTimeout, o.Registry), For: link.Balanced | link.Continued, Filter: filter.EndpointPicker},

		// Which server, and when? The body is final from here on.
		{Middleware: prompt.New(p.policies), For: link.Forwarded},
		{Middleware: link.Func(rank.Middleware), For: link.Forwarded},
		{Middleware: link.Func(prefill.Middleware), For: link.Forwarded},
		{Middleware: queueing.New(queues, p.sleepers, p.upstream.Load(), o.Registry), For: link.Forwarded},
		{Middleware: auditing.Admit(p.audit), For: link.Forwarded | link.Fallback}, // No backend gets a request before this.
		{Middleware: mirror.New(models), For: link.Balanced, Filter: filter.Mirror},
		{Middleware: link.Func(retry.Middleware), For: link.Forwarded, Filter: filter.Retry},
		// An AIService is last, so that no mirror gets its credential.
		{Middleware: hosted.New(p.providers), For: link.Forwarded | link.Fallback, Filter: filter.Provider},
	}
}

// endOfChain sends a request that has passed all links, or answers it.
func endOfChain(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
	switch {
	case attempt.RespondForHost != nil:
		return attempt.RespondForHost()
	case attempt.Destination == nil:
		return responseOfRoute(req, r), nil
	case attempt.ToModel():
		// The drain of a server may have ended while the body arrived, or since the last retry.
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
	// This is how the control plane describes a rule whose backends are invalid.
	isBrokenRule := route.Response.Status == http.StatusInternalServerError && route.Response.Body == ""
	if isBrokenRule && req.ExpectsAPIErrors() {
		return req.ReplyError(&request.Error{Status: route.Response.Status, Code: "no_backend", Message: "the route has no valid backend", Header: h})
	}
	return req.Reply(route.Response.Status, h, route.Response.Body)
}
