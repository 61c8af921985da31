// Package keepalive is the middleware that starts sending keep-alives to a waiting client, if the backend's
// BackendLBPolicy enables them.
package keepalive

import (
	"cmp"
	"maps"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
)

// Middleware schedules a request's keep-alives. It does not modify or reject a body that it cannot parse. Such a
// request gets keep-alives only after its response stream has begun.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	interval := t.Cluster.Balancing.KeepAlive
	if interval <= 0 {
		return next
	}
	// A new session is established through the headers of the server's response. So if the route uses sessions, those
	// headers are sent as early as they would be without keep-alives. The exception is a request that has a fallback.
	hasSessions := t.Config.Sessions(t.Route.Forward, t.Destination.Cluster) != nil
	holdsHeaders := !hasSessions || len(t.Route.Forward.Reserves()) > 0
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if attempt.GRPC || r.Method == http.MethodHead {
			return next(req, attempt, r)
		}
		streams, err := asksForStream(req, r)
		if err != nil {
			return nil, err
		}
		plan := keepalive.Plan{Interval: interval, Form: keepalive.FormFor(req.Operation(), r)}
		plan.Gate = &keepalive.Gate{AsksForStream: streams}
		req.Client.KeepAlives = cmp.Or(req.Client.KeepAlives, plan.Gate) // Only a request's first keep-alive plan takes effect.
		if streams {
			plan.Page = pageWithoutFilter(req, r)
			plan.EarlyHeader = keepalive.NewEarlyHeader(earlyHeader(req, attempt, plan))
			req.EarlyHeader = cmp.Or(req.EarlyHeader, plan.EarlyHeader)
			attempt.NeedPlainResponse(r)
			if attempt.Call != nil {
				attempt.Call.BuffersUntilOutput = holdsHeaders || req.HasFallback
			}
		}
		req.Client.Connection.KeepAlive(plan)
		return next(req, attempt, r)
	}
}

// asksForStream reports whether the request asks for a streaming response. If it returns true, the whole body has been
// loaded. That matters because, with HTTP/1.1, sending response headers would end an upload that is still in progress.
func asksForStream(req *request.Request, r *http.Request) (bool, error) {
	if !keepalive.MayStream(req.Operation()) {
		return false, nil
	}
	p, err := req.Body.Peek(r)
	return p != nil && keepalive.AsksForStream(req.Operation(), p), err
}

// pageWithoutFilter returns the Origin of a cross-origin request if the route has no CORS filter and so leaves CORS to
// its servers. Otherwise it returns "".
func pageWithoutFilter(req *request.Request, r *http.Request) string {
	origin := r.Header.Get("Origin")
	isOwnSite := origin == "https://"+req.Log.Host || origin == "http://"+req.Log.Host
	if req.Route.CORS != nil || isOwnSite {
		return ""
	}
	return origin
}

// earlyHeader returns the response headers that a keep-alive can send before a server responds. They are the same for a
// stream from any server.
func earlyHeader(req *request.Request, attempt *request.Attempt, plan keepalive.Plan) http.Header {
	h := http.Header{"Content-Type": {plan.Form.ContentType()}, "Cache-Control": {"no-cache"}}
	if plan.Page != "" {
		h.Set("Access-Control-Allow-Origin", plan.Page)
		h.Set("Vary", "Origin")
	}
	req.AddID(h)
	attempt.Destination.ResponseHeaders.Apply(h)
	maps.Copy(h, req.ResponseHeaders())
	return h
}
