// Package rewrite is the link that turns the request of the client into that for the backend, and the response of the backend
// into that for the client.
package rewrite

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware applies the rules of HTTP for proxies, and the changes of headers, host and path that the route asks for.
func Middleware(t middleware.Target, next middleware.Handler) middleware.Handler {
	if t.Config.Clusters[t.Destination.Cluster] == nil {
		return middleware.Refuse(&request.Error{Status: t.Route.Forward.UnknownClusterStatus, Code: "backend_not_found", Message: "the route's backend does not exist"})
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		// With other protocols, requests would not pass through the routes.
		webSocket := req.Client.MayUpgrade && request.IsWebSocket(r.Header)
		rewriteHeaders(req, r.Header, webSocket)
		attempt.Destination.RequestHeaders.Apply(r.Header)
		if r.Header["User-Agent"] == nil {
			r.Header["User-Agent"] = nil // Without the entry, net/http sends its own.
		}
		rewriteTarget(req, r)

		response, err := next(req, attempt, r)
		switch {
		case err != nil:
			return nil, err
		case response.StatusCode != http.StatusSwitchingProtocols:
			request.RemoveHopByHop(response.Header)
		case !webSocket || !request.IsWebSocket(response.Header):
			_ = response.Body.Close()
			return nil, errors.New("the server switched to a protocol that was not requested")
		}
		req.AddID(response.Header)
		attempt.Destination.ResponseHeaders.Apply(response.Header)
		if response.Header["Content-Type"] == nil {
			response.Header["Content-Type"] = nil // Without the entry, net/http guesses one.
		}
		return response, nil
	}
}

func rewriteHeaders(req *request.Request, h http.Header, webSocket bool) {
	acceptsTrailers := httpguts.HeaderValuesContainsToken(h["Te"], "trailers")
	request.RemoveHopByHop(h)
	delete(h, "Expect") // net/http answers it when the body is read.
	for _, name := range req.Client.UserHeaders {
		delete(h, name)
	}
	if acceptsTrailers {
		h["Te"] = []string{"trailers"}
	}
	if webSocket {
		h["Connection"], h["Upgrade"] = []string{"Upgrade"}, []string{"websocket"}
	}
	req.Client.SetForwardedHeaders(h)
	h[request.IDHeader] = []string{req.Log.RequestID}
}

func rewriteTarget(req *request.Request, r *http.Request) {
	r.Host = cmp.Or(req.Route.Forward.Host, r.Host)
	r.URL.RawPath = req.BackendPath()
	r.URL.Path, _ = url.PathUnescape(r.URL.RawPath) // All its escapes are valid.
	// A query can have spaces in HTTP/2, but not in a request line.
	r.URL.RawQuery = strings.ReplaceAll(r.URL.RawQuery, " ", "%20")
	r.Close = false
}
