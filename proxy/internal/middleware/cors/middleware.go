package cors

import (
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Middleware answers the preflights of a route with a CORS filter, and lets web pages read all its other responses, also errors.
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
			// Engines allow all pages by default, which would defeat the filter.
			response.Header.Del("Access-Control-Allow-Origin")
			response.Header.Del("Access-Control-Allow-Credentials")
			response.Header.Del("Access-Control-Expose-Headers")
		}
		return response, err
	}
}
