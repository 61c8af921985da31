package proxy

import (
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// handler returns the response to a request as soon as its headers are known. It may change the request, whose body is a
// *body.Body or nil. It must not wait for the body of the response, but it can wrap it.
type handler func(e *exchange, r *http.Request) (*http.Response, error)

// target is where a request goes.
type target struct {
	route *routing.Route
	// destination is nil if the route responds itself.
	destination *routing.Destination
	// pin is set for the rest of a chain, after a stored response has selected the server.
	pin pin
	// table is set while the chain is built.
	table *routing.Table
}

// links are the steps between matching a route and selecting a server, in order.
var links = []struct {
	// name is empty for what all data planes do.
	name string
	// local links also apply to routes that respond themselves.
	local bool
	// wrap returns next if the target does not need the link.
	wrap func(t target, next handler) handler
}{
	{name: filter.CORS, wrap: withCORS, local: true},
	{wrap: withPolicyCheck, local: true},
	{name: filter.TokenPolicy, wrap: withAPIKeys, local: true},
	{name: filter.Wasm, wrap: withPlugins, local: true},
	{name: filter.StoredResponses, wrap: withStoredResponses},
	{wrap: withGate, local: true},
	{wrap: withAlias},
	{wrap: withInference},
	{wrap: withOpenLimits},
	{wrap: withTokenLimits},
	{name: filter.Timeout, wrap: withTimeout},
	{wrap: unlessPinned(withFallback)},
	{wrap: withUsageOption},
	{wrap: unlessPinned(withSession)},
	{wrap: withHashKey},
	{wrap: withRewrite},
	{name: filter.EndpointPicker, wrap: withEndpointPicker},
	{wrap: withPrompt},
	{wrap: withPair},
	{wrap: withQueue},
	{name: filter.Mirror, wrap: unlessPinned(withMirrors)},
	{name: filter.Retry, wrap: withRetries},
	{name: filter.Provider, wrap: withProvider},
}

// handler returns the chain of a target. It is built for its first request, so that a change of the configuration costs
// nothing for each route.
func (c *config) handler(t target) handler {
	if h, ok := c.handlers.Load(t); ok {
		return h.(handler)
	}
	key := t
	t.table = c.table
	h := handler(attempt)
	if t.destination == nil {
		h = respondLocally
	}
	for _, link := range slices.Backward(links) {
		if link.name == filter.StoredResponses && t.pin != notPinned {
			break
		}
		if link.local || t.destination != nil {
			h = link.wrap(t, h)
		}
	}
	c.handlers.Store(key, h)
	return h
}

// attempt ends the chain of a route with backends.
func attempt(e *exchange, r *http.Request) (*http.Response, error) {
	if e.config.table != e.server.latest.Load().table && e.cluster != nil && e.cluster.Model() {
		e.useLatestServers() // The drain of a server may have ended while the body arrived, or between two attempts.
	}
	e.attempts.Span, e.attempts.Decompress = e.span, e.readsAnswer
	if i := e.inference; i != nil {
		e.attempts.Call, e.attempts.Operation = &i.call, &i.call.Operation
	} else if e.toModel() {
		e.attempts.Operation = new(e.operation(r.Method))
	}
	return e.attempts.RoundTrip(r)
}

// respondLocally ends the chain of a route with a redirect or a fixed response, and that of an answer for a host.
func respondLocally(e *exchange, r *http.Request) (*http.Response, error) {
	if e.host != nil && e.host.answer != nil {
		return e.host.answer(e, r)
	}
	h, route := http.Header{}, e.route
	if route.Redirect == nil {
		route.ResponseHeaders.Apply(h)
		if broken := route.Response.Status == errBrokenRule.status && route.Response.Body == ""; broken && e.wantsDialect() {
			return e.apiError(errBrokenRule, h), nil
		}
		return e.reply(route.Response.Status, h, route.Response.Body), nil
	}
	h.Set("Location", route.Redirect.Location(r, e.origin.scheme, e.path))
	route.ResponseHeaders.Apply(h)
	return e.reply(route.Redirect.Status, h, ""), nil
}
