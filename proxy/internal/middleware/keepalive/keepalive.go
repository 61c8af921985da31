// Package keepalive is the link that starts the keep-alives of a request, if the BackendLBPolicy of its backend asks for them.
package keepalive

import (
	"cmp"
	"maps"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
)

// Middleware neither changes nor refuses a body that it cannot read. Such a request gets keep-alives once its stream has begun.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	interval := t.Cluster.Balancing.KeepAlive
	if interval <= 0 {
		return next
	}
	// A new session begins with the headers of its server, so these go out as early as without keep-alives.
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
		req.Client.KeepAlives = cmp.Or(req.Client.KeepAlives, plan.Gate) // Only the first plan of a request counts.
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

// asksForStream has loaded the whole body if it reports true. With HTTP/1.1, headers would end an upload that is under way.
func asksForStream(req *request.Request, r *http.Request) (bool, error) {
	if !keepalive.MayStream(req.Operation()) {
		return false, nil
	}
	p, err := req.Body.Peek(r)
	return p != nil && keepalive.AsksForStream(req.Operation(), p), err
}

// pageWithoutFilter returns the origin of a web page of another site if the route leaves CORS to its servers, or else "".
func pageWithoutFilter(req *request.Request, r *http.Request) string {
	origin := r.Header.Get("Origin")
	isOwnSite := origin == "https://"+req.Log.Host || origin == "http://"+req.Log.Host
	if req.Route.CORS != nil || isOwnSite {
		return ""
	}
	return origin
}

// earlyHeader returns the headers that a stream has whichever server answers.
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
