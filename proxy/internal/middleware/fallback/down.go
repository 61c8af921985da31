package fallback

import (
	"cmp"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// SkipIfDown fails a request immediately if its model is down and another backend can take the request. Otherwise a
// frozen engine would keep the request until the client gives up. This middleware runs after the route's access
// policies, so that an outage does not bypass them.
func SkipIfDown(t middleware.Target, next middleware.Handler) middleware.Handler {
	if !t.Cluster.Model {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if !req.HasAlternativeBackend || !attempt.RunsModel() {
			return next(req, attempt, r)
		}
		attempt.UseLatestServers(req.Config)
		visit, isAdmitted := attempt.Cluster.Admit(attempt.Call.Client)
		if !isAdmitted {
			// A quarantined request (one that is suspected of crashing servers) gets its own status, so that its client
			// does not retry.
			return nil, cmp.Or[error](attempt.Call.Quarantine.Check(r.Context()), request.ErrDown)
		}
		attempt.Call.HasFallback, req.IsProbe = true, visit.IsProbe
		response, err := next(req, attempt, r)
		if err != nil {
			visit.NoteNoResponse()
		}
		switch {
		case !visit.IsProbe:
		case err != nil || response.StatusCode >= http.StatusBadRequest:
			visit.EndProbe()
		default: // A stream's headers do not prove that the engine works, so the probe lasts until the request ends.
			req.AtEnd(visit.EndProbe)
		}
		return response, err
	}
}
