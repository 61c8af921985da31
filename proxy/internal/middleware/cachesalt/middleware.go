// Package cachesalt is the middleware that isolates prefix caches. It sets cache_salt in each request to an engine, so that the
// engine does not reuse cached tokens across clients or users.
package cachesalt

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

var (
	errForm = &request.Error{
		Status: http.StatusBadRequest, Code: "unreadable_body", Message: "this model isolates its cache, which requires a JSON request body; send JSON instead of a form",
	}
	errSaltType = &request.Error{Status: http.StatusBadRequest, Code: "invalid_cache_salt", Message: "cache_salt must be a string; send one string, or omit the field"}
)

// Middleware sets cache_salt in requests whose policies require cache isolation. It must come after the fallback
// middleware, so that a provider gets the original request, and before all middleware that splits, copies or hashes the
// body.
type Middleware struct{}

// Configure implements middleware.Middleware.
func (Middleware) Configure(c *request.Config) middleware.Func {
	all := readPolicies(c)
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		isProvider := t.Config.Provider(t.Destination.Cluster) != nil
		// A route without cache isolation still needs the middleware if another route has isolation, because it can be
		// that route's fallback.
		if len(all) == 0 || isProvider && len(t.Route.Forward.Mirrors) == 0 {
			return next
		}
		own := all.of(t.Route)
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			var s scope
			for route, accounts := range req.EarlierRoutes {
				s.add(all.of(route), accounts)
			}
			s.add(own, req.Client.Accounts)
			if s.err != nil {
				return nil, request.ErrClosed.Because(s.err)
			}
			if s.key == nil || !req.Operation().TakesCacheSalt() {
				return next(req, attempt, r)
			}
			// The request is rejected if its body cannot be read, because the engine might still serve it from the shared cache.
			original, err := req.Body.Payload(r)
			if err != nil {
				return nil, err
			}
			if original == nil {
				return next(req, attempt, r)
			}
			salted, err := withSalt(original, &s)
			if err != nil {
				return nil, err
			}
			if isProvider {
				attempt.ProviderPayload = original // The provider gets the original request body, so only the mirrors get the salt.
			}
			changed := r.Clone(r.Context())
			if err := req.Body.SetPayload(changed, salted); err != nil {
				return nil, err
			}
			return next(req, attempt, changed)
		}
	}
}

// withSalt returns a copy of the request body with exactly one cache_salt field. It removes every spelling of the field
// that the caller sent, because engines differ in which duplicate key they read, and some ignore the case of keys.
func withSalt(p *payload.Request, s *scope) (*payload.Request, error) {
	if p.Form {
		return nil, errForm
	}
	// SGLang also accepts a list with one salt per prompt. Such a request is rejected, because replacing the list with
	// a single salt would let its prompts share a cache.
	var ofRequest string
	if p.Has(payload.CacheSalt) && json.Unmarshal(p.Raw(payload.CacheSalt), &ofRequest) != nil {
		return nil, errSaltType
	}
	salt := s.salt(ofRequest)
	isSalt := func(name string) bool { return strings.EqualFold(name, payload.CacheSalt.String()) }
	topLevelOnly := func(string) bool { return false }
	return p.Without(isSalt, topLevelOnly).With(payload.Edit{Field: payload.CacheSalt, Value: []byte(`"` + salt + `"`)}), nil
}
