package cors

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Middleware applies a route's CORS filter. It responds to preflight requests, and adds the filter's headers to all
// other responses, including errors, so that allowed web pages can read them.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	filter := t.Route.CORS
	if filter == nil {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		filter.Apply(r, req.ResponseHeaders())
		if routing.IsPreflight(r) {
			return req.Reply(http.StatusOK, http.Header{}, ""), nil
		}
		response, err := next(req, attempt, r)
		if err == nil && req.Attempt.ToModel() {
			// Engines allow all origins by default, which would defeat the filter.
			response.Header.Del("Access-Control-Allow-Origin")
			response.Header.Del("Access-Control-Allow-Credentials")
			response.Header.Del("Access-Control-Expose-Headers")
		}
		return response, err
	}
}
