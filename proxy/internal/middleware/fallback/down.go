package fallback

import (
	"cmp"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// SkipIfDown fails a request at once if its model is down and another backend can take it. A frozen engine would keep the request
// until its client gives up. The link comes after the guards of the route, so that an outage is no way around them.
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
			// A request in quarantine gets its own status, so that its client does not retry.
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
		default: // The headers of a stream do not show that its engine works.
			req.AtEnd(visit.EndProbe)
		}
		return response, err
	}
}
