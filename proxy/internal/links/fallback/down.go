package fallback

import (
	"cmp"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
)

var errDown = &request.Error{Status: http.StatusServiceUnavailable, Code: "no_server", Message: "all servers of the model are frozen or failing"}

// SkipIfDown fails a request at once if its model is down and another backend can take it. A frozen engine would keep the request
// until its client gives up. The link comes after the guards of the route, so that an outage is no way around them.
func SkipIfDown(t link.Target, next link.Handler) link.Handler {
	if !t.Cluster.Model {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if !req.HasStandIn || !attempt.RunsModel() {
			return next(req, attempt, r)
		}
		attempt.UseLatestServers(req.Config)
		visit, isAdmitted := attempt.Cluster.Admit()
		if !isAdmitted {
			// A request in quarantine gets its own status, so that its client does not retry.
			return nil, cmp.Or[error](attempt.Call.Quarantine.Check(r.Context()), errDown)
		}
		attempt.Call.HasStandIn, req.IsProbe = true, visit.IsProbe
		response, err := next(req, attempt, r)
		if err != nil {
			visit.Unanswered()
		}
		switch {
		case !visit.IsProbe:
		case err != nil || response.StatusCode >= http.StatusBadRequest:
			visit.EndProbe()
		default: // The headers of a stream do not show that its engine works.
			req.AtEnd(visit.EndProbe)
		}
		return response, err
	}
}

// SkipAfterQueue is for the requests whose model has gone down while they waited. Each would otherwise get a slot of a frozen
// engine in turn.
func SkipAfterQueue(t link.Target, next link.Handler) link.Handler {
	if !t.Cluster.Model || !t.IsQueued() {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if req.HasStandIn && !req.IsProbe && attempt.RunsModel() && attempt.Cluster.IsDown() {
			return nil, errDown
		}
		return next(req, attempt, r)
	}
}
